"""A route cache for the example broker (`broker.py --vary caches-routes`), and bugs in it (`--deviate NAME`).

The suite must accept the cache, and its replayed decisions must report each bug.
"""

from collections.abc import Callable, Hashable
from typing import NamedTuple

import router
from variants.broker_change import Change
from conversations import Broker, Copy, Decision
from network import Database, Json, Route

Time = tuple[int, str]  # as router.time() returns it


class Entry(NamedTuple):
    """The unexpired routes that can match a message."""

    database: Database
    service: str
    named: list[Route]
    general: list[Route]  # the catch-all routes, and those to the dynamic routing service
    until: Time | None


def is_general(route: Route) -> bool:
    return route.remote_service_name in (None, router.DYNAMIC_ROUTING_SERVICE)


class RouteCache:
    """The routes that can match a message are cached until one of them changes or expires."""

    def __init__(self) -> None:
        self.entries: dict[Hashable, Entry] = {}

    def key(self, copy: Copy, database: Database, service: str, identifier: str | None) -> Hashable:
        return database, service, identifier

    def expiry(self, named: list[Route], general: list[Route]) -> Time | None:
        return min((route.lifetime for route in named + general if route.lifetime), default=None)

    def store(self, key: Hashable, entry: Entry) -> None:
        self.entries[key] = entry

    def invalidate(self, database: Database, old: Route | None, new: Route | None) -> None:
        for route in (old, new):
            if route:
                self.forget(database, None if is_general(route) else route.remote_service_name)

    def forget(self, database: Database, service: str | None) -> None:
        """Removes the database's entries for one service, or for all."""
        self.entries = {key: entry for key, entry in self.entries.items()
                        if entry.database is not database or service not in (None, entry.service)}


class CachedDecision(Decision):
    """Takes the routes from the cache, and trusts it about their names."""

    def __init__(self, uncached: Decision, copy: Copy, cache: RouteCache) -> None:
        super().__init__(uncached, uncached.way)
        self.copy, self.cache = copy, cache
        self.named: list[Route] = []

    def table_in_scope(self) -> list[Route]:
        database = self.copy.instance.databases["msdb" if self.incoming else self.message.origin_database]
        service, identifier = self.message.to_service_name, self.message.to_broker_instance
        key = self.cache.key(self.copy, database, service, identifier)
        entry = self.cache.entries.get(key)
        if entry is None or (entry.until is not None and self.now >= entry.until):
            table = super().table_in_scope()
            candidates = [route for route in table if route.remote_service_name == service]
            named = [route for route in candidates if not route.broker_instance or self.same_identifier(route.broker_instance, identifier)]
            if not named and identifier is None:
                named = candidates
            general = [route for route in table if is_general(route) and route not in candidates]
            entry = Entry(database, service, named, general, self.cache.expiry(named, general))
            self.cache.store(key, entry)
        self.named = entry.named
        return entry.named + entry.general

    def names_service(self, route: Route) -> bool:
        return route in self.named


def caching(kind: type[RouteCache]) -> Change:
    def cache_of(broker: Broker) -> RouteCache:
        return vars(broker).setdefault(kind.__name__, kind())

    def decide(broker: Broker, uncached: Callable[[Copy], Decision], copy: Copy) -> Decision:
        # Under the other answer, the unexpired routes differ between conversations.
        is_cacheable = broker.profile["expired-route-existing-conversation"] == "ignored"
        return CachedDecision(uncached(copy), copy, cache_of(broker)) if is_cacheable else uncached(copy)

    def apply(broker: Broker, apply_event: Callable[[Json], None], event: Json) -> None:
        if event["event"].startswith("route-"):
            database = broker.network.database(event)
            new = router.read_route(event["route"], "/route") if "route" in event else None
            old = next((route for route in database.routes if route.name == (new.name if new else event["name"])), None)
            cache_of(broker).invalidate(database, old, new)
        apply_event(event)

    return Change(kind.__doc__ or "", decide=decide, apply=apply)


class FoldsCase(RouteCache):
    """The key has the service name in lowercase."""

    def key(self, copy: Copy, database: Database, service: str, identifier: str | None) -> Hashable:
        return database, service.lower(), identifier


class TruncatesNames(RouteCache):
    """The key has only the first 100 characters of the service name."""

    def key(self, copy: Copy, database: Database, service: str, identifier: str | None) -> Hashable:
        return database, service[:100], identifier


class OmitsIdentifier(RouteCache):
    """The key shows only whether the message has an identifier."""

    def key(self, copy: Copy, database: Database, service: str, identifier: str | None) -> Hashable:
        return database, service, identifier is None


class OmitsDatabase(RouteCache):
    """The user databases of an instance share their entries."""

    def key(self, copy: Copy, database: Database, service: str, identifier: str | None) -> Hashable:
        return copy.instance, database.name == "msdb", service, identifier


class IgnoresPin(RouteCache):
    """Each conversation has its own entries, which its pin does not change."""

    def key(self, copy: Copy, database: Database, service: str, identifier: str | None) -> Hashable:
        return database, service, copy.conversation


class IgnoresCatchAllExpiry(RouteCache):
    """Only the routes that name the service limit an entry's lifetime."""

    def expiry(self, named: list[Route], general: list[Route]) -> Time | None:
        return super().expiry(named, [])


class ExpiresLast(RouteCache):
    """An entry lasts until the last of its routes expires."""

    def expiry(self, named: list[Route], general: list[Route]) -> Time | None:
        return max((route.lifetime for route in named + general if route.lifetime), default=None)


class IgnoresNewLifetime(RouteCache):
    """Altering only a route's lifetime invalidates nothing."""

    def invalidate(self, database: Database, old: Route | None, new: Route | None) -> None:
        if not (old and new and vars(old) | {"lifetime": new.lifetime} == vars(new)):
            super().invalidate(database, old, new)


class IgnoresNewCatchAll(RouteCache):
    """Creating a catch-all route invalidates nothing, because it names no service."""

    def invalidate(self, database: Database, old: Route | None, new: Route | None) -> None:
        super().invalidate(database, old, None if not old and new and new.remote_service_name is None else new)


class AltersByName(RouteCache):
    """Altering a route invalidates only the services that it names before or after, if there are any."""

    def invalidate(self, database: Database, old: Route | None, new: Route | None) -> None:
        named = [route for route in (old, new) if route and route.remote_service_name is not None]
        super().invalidate(database, *((named[0], named[-1]) if named else (old, new)))


class KeepsEvictedKey(RouteCache):
    """A full cache reuses its oldest slot, but the old key still leads there."""

    CAPACITY = 256

    def store(self, key: Hashable, entry: Entry) -> None:
        if key not in self.entries and len(self.entries) >= self.CAPACITY:
            self.entries[list(self.entries)[-self.CAPACITY]] = entry
        super().store(key, entry)


CACHE_BUGS = {
    "cache-folds-case": caching(FoldsCase),
    "cache-truncates-names": caching(TruncatesNames),
    "cache-omits-identifier": caching(OmitsIdentifier),
    "cache-omits-database": caching(OmitsDatabase),
    "cache-ignores-pin": caching(IgnoresPin),
    "cache-ignores-catch-all-expiry": caching(IgnoresCatchAllExpiry),
    "cache-expires-last": caching(ExpiresLast),
    "cache-ignores-new-lifetime": caching(IgnoresNewLifetime),
    "cache-ignores-new-catch-all": caching(IgnoresNewCatchAll),
    "cache-alters-by-name": caching(AltersByName),
    "cache-keeps-evicted-key": caching(KeepsEvictedKey),
}
