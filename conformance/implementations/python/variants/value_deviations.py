#!/usr/bin/env python3
"""The Python router with bugs that only real values, long lists or consecutive requests reveal.

It takes the options of router.py. Each bug names the topic of the required cases that must catch it.
"""

import copy
import functools
import json
import re
import struct
import sys
import unicodedata
import urllib.parse
import uuid
import zlib
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
import router  # noqa: E402
from variants.deviations import fault  # noqa: E402

Json = dict[str, Any]
TOPICS: dict[str, str] = {}


def bug(name: str, topic: str, rule: str, what: str, **replacements: Callable[..., Any]) -> None:
    TOPICS[name] = topic
    fault(name, rule, what, **replacements)


def routes_of(document: Json) -> Iterator[Json]:
    for database in document["instance"]["databases"]:
        yield from database.get("routes") or []


def misread(name: str, topic: str, rule: str, what: str, distort: Callable[[Json], object]) -> None:
    """A bug in the loader, which changes the request before the rules see it."""
    def read(original: Callable[[Json], Any], document: Json) -> Any:
        document = copy.deepcopy(document)
        distort(document)
        return original(document)
    bug(name, topic, rule, what, read=read)


# ---- Service names

def name_key(name: str, topic: str, what: str, key: Callable[[str], object]) -> None:
    bug(f"names-{name}", f"service-{topic}", "NAME-1", what, same_service=lambda self, rule, one, other: key(one) == key(other))


def hash_31(text: str) -> int:
    return sum(ord(character) * 31 ** place for place, character in enumerate(reversed(text))) % 2 ** 32


def like(pattern: str, text: str) -> bool:
    return re.fullmatch(re.escape(pattern).replace("%", ".*").replace("_", "."), text, re.DOTALL) is not None


name_key("normalized", "combining-accent", "Names are normalized to NFC.", lambda name: unicodedata.normalize("NFC", name))
name_key("in-latin-1", "chinese", "Names are stored in Latin-1.", lambda name: name.encode("latin-1", "replace"))
name_key("in-16-bits", "supplementary", "Code points are cut to 16 bits.", lambda name: [ord(one) & 0xFFFF for one in name])
name_key("without-bom", "byte-order-mark", "A byte order mark is removed.", lambda name: name.removeprefix("\ufeff"))
name_key("unquoted", "bracketed", "Brackets around a name are removed.", lambda name: name.strip("[]"))
name_key("url-decoded", "url-encoded-space", "Percent-encoding is decoded.", urllib.parse.unquote)
name_key("without-fragment", "url-fragment", "A fragment is ignored.", lambda name: name.partition("#")[0])
name_key("of-255-characters", "remote-length-256", "Names are cut to 255 characters.", lambda name: name[:255])
name_key("of-256-bytes", "length-128-chinese", "Names are cut to 256 bytes.", lambda name: name.encode()[:256])
name_key("as-numbers", "number", "Names of digits are read as numbers.", lambda name: int(name) if name.isdecimal() else name)
name_key("by-hash-code", "hash-31", "Names are compared by Java's hash code.", hash_31)
name_key("by-crc", "hash-crc-32", "Names are compared by CRC-32.", lambda name: zlib.crc32(name.encode()))
bug("route-name-is-a-pattern", "service-underscore", "NAME-1", "A route's service name is a LIKE pattern.",
    names_service=lambda self, rule, route: like(route.remote_service_name or "", self.message.to_service_name))
bug("target-is-a-pattern", "service-percent", "NAME-1", "The target's name is a LIKE pattern for the services of a database.",
    has_service=lambda self, rule, database: any(like(self.message.to_service_name, name) for name in self.services(database)))
bug("pending-list-is-joined", "service-list-separator", "MATCH-4", "Pending requests are kept in a comma-separated string.",
    is_request_pending=lambda self, rule: self.message.to_service_name in ",".join(self.instance.pending_route_requests).split(","))
bug("prototype-is-a-service", "service-prototype", "MATCH-6", "The service index is a plain JavaScript object.",
    has_service=lambda self, rule, database: rule(database) or self.message.to_service_name == "constructor")
bug("joined-route-key", "service-joined-key", "MATCH-1", "The route index joins the name and the identifier with a bar.",
    match_1=lambda self, rule, table: rule(table) + [
        route for route in table if route.remote_service_name == f"{self.message.to_service_name}|{self.message.to_broker_instance}"])


# ---- Identifiers

def identifier_key(name: str, topic: str, what: str, key: Callable[[uuid.UUID], object]) -> None:
    def replacement(self: router.Decision, rule: Callable[[str], tuple[str, str]], text: str) -> object:
        kind, value = rule(text)
        return key(uuid.UUID(value)) if kind == "guid" else value
    bug(f"guids-{name}", f"identifier-{topic}", "MATCH-1", what, identifier_key=replacement)


def forget_nil_guid(document: Json) -> None:
    for route in routes_of(document):
        if route.get("broker_instance") == str(uuid.UUID(int=0)):
            del route["broker_instance"]


identifier_key("without-version", "group-3", "The version digit is ignored.", lambda guid: guid.hex[:12] + guid.hex[13:])
identifier_key("folded", "swapped-halves", "GUIDs are folded to 64 bits.", lambda guid: guid.int >> 64 ^ guid.int % 2 ** 64)
identifier_key("in-either-byte-order", "byte-order", "Both byte orders match.", lambda guid: min(guid.bytes, guid.bytes_le))
bug("guids-of-version-4", "identifier-spelling", "MATCH-1", "Only a version 4 GUID is recognized.",
    identifier_key=lambda self, rule, text: rule(text) if text.strip("{}")[14:15] == "4" else text)
misread("nil-guid-is-null", "identifier-all-zeros", "MATCH-1", "The all-zero GUID means no identifier.", forget_nil_guid)


# ---- Addresses

def address_key(name: str, topic: str, what: str, key: Callable[[str, int], object]) -> None:
    def replacement(self: router.Decision, rule: Callable[[str], object], text: str) -> object:
        parts = router.network_address(text)
        return key(parts[1].encode().lower().decode(), parts[2]) if parts else rule(text)
    bug(f"addresses-{name}", f"address-{topic}", "LOOP-1", what, address_key=replacement)


address_key("by-first-label", "domain", "Only the first label of a host is compared.", lambda host, port: (host.split(".")[0], port))
address_key("joined", "port-joined", "Host and port are concatenated.", lambda host, port: f"{host}{port}")
address_key("with-15-bit-ports", "port-sign-bit", "A port loses its highest bit.", lambda host, port: (host, port % 2 ** 15))
bug("port-after-last-colon", "address-spelling", "TRANSPORT-1", "The port is read after the last colon of the service name.",
    transport_1=lambda self, rule: None if re.search(r"[0-9]/.*:", self.message.to_service_name) else rule())
bug("localhost-is-local", "address-loopback", "CHOOSE-2", "The host localhost is taken for LOCAL.",
    is_local=lambda self, rule, route: rule(route) or "//localhost:" in route.address)
bug("local-suffix", "address-local-in-host", "CHOOSE-2", "A host in the domain .local is taken for LOCAL.",
    is_local=lambda self, rule, route: rule(route) or ".local:" in route.address)
bug("no-ipv4-in-name", "address-ipv4", "TRANSPORT-1", "A host in a service name must start with a letter.",
    transport_1=lambda self, rule: None if self.message.to_service_name[6:7].isdigit() else rule())
bug("port-wraps", "transport-port-overflow", "TRANSPORT-2", "A port in a service name wraps around.",
    transport_1=lambda self, rule: rule() or next(iter(re.findall(r"^TCP://\w+:[0-9]{10}(?=/)", self.message.to_service_name)), None))


# ---- Times

def time_key(name: str, topic: str, what: str, key: Callable[[int, str], Any]) -> None:
    bug(f"times-{name}", f"time-{topic}", "EXPIRY-1", what,
        live=lambda self, rule, route, instant: key(*instant) < key(*route.lifetime))


def time_text(name: str, topic: str, what: str, pattern: str, replacement: str) -> None:
    def distort(document: Json) -> None:
        for route in routes_of(document):
            if route.get("lifetime"):
                route["lifetime"] = re.sub(pattern, replacement, route["lifetime"])
    misread(f"lifetimes-{name}", f"time-{topic}", "EXPIRY-1", what, distort)


def unix(seconds: int) -> int:
    return seconds - int(router.time("1970-01-01T00:00:00Z", "")[0])


time_key("in-32-bits", "int32-seconds", "Unix time has 32 bits.", lambda seconds, fraction: ((unix(seconds) + 2 ** 31) % 2 ** 32, fraction))
time_key("unsigned", "year-1970", "Unix time has no sign.", lambda seconds, fraction: (unix(seconds) % 2 ** 64, fraction))
time_key("as-floats", "noon", "Times are floats.", lambda seconds, fraction: struct.unpack("f", struct.pack("f", unix(seconds))))
time_key("with-integer-fractions", "fraction-lengths", "A fraction is read as an integer.",
         lambda seconds, fraction: (seconds, int(fraction or 0)))
time_text("at-noon", "noon", "The hour 12 is read as 0.", "T12", "T00")
time_text("without-leap-day", "leap-day", "February 29 becomes February 28.", "-02-29", "-02-28")
time_text("in-whole-hours-west", "offset-half-hour-west", "The minutes of a negative offset are lost.", r"(-[0-9]{2}):[0-9]{2}\Z", r"\1:00")
time_text("in-one-century", "year-2100", "The century is ignored.", "^[0-9]{2}", "20")


# ---- Names of databases and routes, and the form of the JSON

def assume_default_route(document: Json) -> None:
    for route in routes_of(document):
        if route["name"] == "AutoCreatedLocal":
            route.pop("lifetime", None)


def disable_on_null(document: Json) -> None:
    for database in document["instance"]["databases"]:
        database["is_broker_enabled"] = bool(database.get("is_broker_enabled", True))


bug("system-databases-skipped", "database-system", "LOCATE-3", "tempdb is not searched for services.",
    services=lambda self, rule, database: () if database.name == "tempdb" else rule(database))
bug("msdb-by-prefix", "database-msdb-in-name", "SCOPE-2", "The last database whose name starts with msdb is taken for it.",
    scope_2=lambda self, rule: [one for one in self.instance.databases if one.name.startswith("msdb")][-1].routes)
misread("default-route-never-expires", "route-altered-default", "EXPIRY-1", "AutoCreatedLocal never expires.", assume_default_route)
misread("null-is-false", "json-nulls", "ENABLED-1", "A null is_broker_enabled means false.", disable_on_null)


# ---- Long lists

def paged(entries: list[Any], size: int) -> list[Any]:
    """Loses the first entry of the second page."""
    return entries[:size] + entries[size + 1:]


def shorten(member: str, kept: Callable[[list[Any]], list[Any]]) -> Callable[[Json], None]:
    def distort(document: Json) -> None:
        for holder in [document["instance"], *document["instance"]["databases"]]:
            if holder.get(member):
                holder[member] = kept(holder[member])
    return distort


misread("first-1024-routes", "size-routes", "SCOPE-1", "A table holds 1,024 routes.", shorten("routes", lambda routes: routes[:1024]))
misread("last-1000-routes", "size-routes", "SCOPE-1", "Old routes are evicted.", shorten("routes", lambda routes: routes[-1000:]))
misread("routes-in-pages", "size-routes", "SCOPE-1", "Paging skips a route.", shorten("routes", lambda routes: paged(routes, 500)))
misread("top-200-routes", "size-routes", "SCOPE-1", "Routes are read with TOP 200 and ORDER BY name.",
        shorten("routes", lambda routes: sorted(routes, key=lambda route: route["name"])[:200]))
misread("services-in-pages", "size-services", "LOCATE-3", "Paging skips a service.", shorten("services", lambda names: paged(names, 64)))
misread("first-100-requests", "size-requests", "MATCH-4", "100 requests can be pending.",
        shorten("pending_route_requests", lambda names: names[:100]))
misread("first-16-addresses", "size-addresses", "LOOP-1", "An instance has 16 addresses.",
        shorten("addresses", lambda addresses: addresses[:16]))
bug("byte-sized-database-ids", "size-databases", "LOCATE-1", "Only 256 databases are indexed by identifier.",
    identifier=lambda self, rule, database: rule(database) if any(database is one for one in self.instance.databases[:256]) else None)
bug("long-tables-never-expire", "size-routes", "EXPIRY-1", "The index for long tables ignores lifetimes.",
    expiry_1=lambda self, rule, routes: routes if len(routes) > 200 else rule(routes))
bug("64-candidates", "size-outranked-routes", "CHOOSE-1", "Only 64 matched routes are ranked.",
    choose_0=lambda self, rule, matched: rule(matched[:64]))


# ---- Caches

def without(member: str, value: Any) -> Any:
    if isinstance(value, dict):
        return {name: without(member, inner) for name, inner in value.items() if name != member}
    return [without(member, inner) for inner in value] if isinstance(value, list) else value


def stale_cache(name: str, topic: str, key_of: Callable[[Json], object]) -> None:
    previous: dict[str, Any] = {}

    def read(original: Callable[[Json], Any], document: Json) -> Any:
        key = json.dumps(key_of(document))
        if key not in previous:
            previous.clear()
            previous[key] = original(document)
        return previous[key]
    bug(f"cache-ignores-{name.replace('_', '-')}", f"sequence-{topic}", "SCOPE-3", f"The cache of requests ignores {name}.", read=read)


def until(choose: Callable[..., str], document: Json, routes: Iterable[Json]) -> object:
    """A cache key that changes with the time only at one of the lifetimes."""
    return without("now", document), (document.get("now") or "") < choose(filter(None, (one.get("lifetime") for one in routes)), default="")


def first_table(document: Json) -> list[Json]:
    name = document["message"].get("origin_database") or "msdb"
    return next(one for one in document["instance"]["databases"] if one["name"] == name).get("routes") or []


def inherit_mirrors(document: Json) -> None:
    mirrors = {route["address"]: route["mirror_address"] for route in routes_of(document) if route.get("mirror_address")}
    for route in routes_of(document):
        route.setdefault("mirror_address", mirrors.get(route["address"]))


misread("mirror-by-address", "sequence-shared-address", "CHOOSE-1", "Mirrors are indexed by the route's address.", inherit_mirrors)
stale_cache("case", "route-service-case", lambda document: json.dumps(document).lower())
stale_cache("earlier-lifetimes", "earlier-lifetime", lambda document: until(max, document, routes_of(document)))
stale_cache("lifetimes-after-loop", "lifetime-after-loop", lambda document: until(min, document, first_table(document)))
for ignored in ("now", "is_message_forwarding_enabled", "addresses", "pending_route_requests", "databases",
                "name", "service_broker_guid", "is_broker_enabled", "services", "routes",
                "remote_service_name", "broker_instance", "lifetime", "address", "mirror_address",
                "origin_database", "sent_by", "to_service_name", "to_broker_instance"):
    stale_cache(ignored, "", functools.partial(without, ignored))

if __name__ == "__main__":
    router.main()
