#!/usr/bin/env python3
"""The Python router with bugs that apply two rules in the wrong order, or count identical routes separately.

It takes the options of router.py. The deduplication bugs show only with `--pick random`.
"""

import sys
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
import router  # noqa: E402
from variants.deviations import fault  # noqa: E402

Route = SimpleNamespace
Routes = list[Route]
Method = Callable[..., Any]

# Maps each bug to the order that it breaks, as the case ids of rules/order-of-rules spell it.
BROKEN_ORDERS: dict[str, str] = {}
# Maps each bug to a shape of `conform --deduplication` that must catch it.
FAILING_SHAPES: dict[str, str] = {}


def swapped(first: str, second: str, rule: str, what: str, variant: str = "", **replacements: Method) -> None:
    name = f"{second}-before-{first}{variant}"
    BROKEN_ORDERS[name] = f"{first}-before-{second}"
    fault(name, rule, what, **replacements)


def whole_table(self: Any) -> Routes:
    return list(self.scope_2() if self.incoming else self.scope_1())


def best_ranked(self: Any, routes: Routes) -> Routes:
    return next((found for step in self.choose_steps() if (found := step(routes))), routes)


def usable(self: Any, routes: Routes) -> Routes:
    """Prefers the routes that the forwarding check would accept."""
    is_blocked = self.incoming and not self.is_forwarding_active()
    return [route for route in routes if self.is_local(route) or not is_blocked] or routes


def could_match(self: Any, table: Routes) -> Routes:
    return [route for route in table if route.remote_service_name is None or self.names_service(route)]


def merged_before_expiry(variant: str, what: str, merge: Callable[[Routes], Route]) -> None:
    swapped("expiry", "merging", "EXPIRY-1", what, variant,
            expiry_1=lambda self, rule, routes: rule([merge(group) for group in self.counting_as_one(routes)]))


def with_longest_lifetime(route: Route, group: Routes) -> Route:
    lifetimes = [member.lifetime for member in group]
    return Route(**vars(route) | {"lifetime": None if None in lifetimes else max(lifetimes)})


def preferring_mirrors(group: Routes) -> Route:
    return max(group, key=lambda route: route.mirror_address is not None)


def with_expired_rivals(self: Any, matched: Routes) -> Routes:
    keys = {(route.remote_service_name, route.broker_instance) for route in matched}
    table = whole_table(self)
    return matched + [route for route in table if (route.remote_service_name, route.broker_instance) in keys and not self.expiry_1([route])]


def dropping_by_expired_routes(self: Any, rule: Method, table: Routes) -> Any:
    named = self.match_2(whole_table(self))
    if self.incoming and not self.is_forwarding_active() and named and not any(map(self.is_local, named)):
        return self.forward_1()
    return rule(table)


swapped("expiry", "matching", "EXPIRY-1", "Expired routes are removed from the matched routes.",
        table_in_scope=lambda self, rule: whole_table(self),
        choose=lambda self, rule, matched: rule(self.expiry_1(matched)))
swapped("expiry", "pick", "EXPIRY-1", "An identifier is picked before its routes are checked for expiry.",
        match_3=lambda self, rule, table: self.expiry_1(rule(whole_table(self))))
merged_before_expiry("-first-row", "The first identical route represents the others, even if it has expired.", lambda group: group[0])
merged_before_expiry("-last-row", "The last identical route represents the others, even if it has expired.", lambda group: group[-1])
merged_before_expiry("-loses-replacement", "A mirrored route represents its identical routes, even if it has expired.",
                     lambda group: preferring_mirrors(
                         sorted(group, key=lambda route: (route.lifetime is None, route.lifetime), reverse=True)))
merged_before_expiry("-retired-mirror", "Identical routes are merged into one with a mirror and the longest lifetime.",
                     lambda group: with_longest_lifetime(preferring_mirrors(group), group))
swapped("expiry", "choice", "EXPIRY-1", "Expired routes outrank live ones, and are removed afterward.",
        choose_0=lambda self, rule, matched: rule(self.expiry_1(best_ranked(self, with_expired_rivals(self, matched)))))
swapped("expiry", "forwarding", "EXPIRY-1", "With forwarding off, an expired network route causes a drop.",
        match=dropping_by_expired_routes)
swapped("matching", "pick", "MATCH-3", "An identifier is picked among the routes of all services.",
        match_3=lambda self, rule, table: rule(self.of_one_identifier([route for route in table if route.broker_instance is not None])))
swapped("matching", "choice", "MIRROR-1", "Routes are ranked before the matching steps run.",
        match=lambda self, rule, table: rule(
            best_ranked(self, could_match(self, table)) + list(filter(self.is_to_dynamic_routing_service, table))))
swapped("matching", "forwarding", "FORWARD-1", "With forwarding off, network routes do not match.",
        match=lambda self, rule, table: rule(usable(self, table)))
swapped("pick", "choice", "MATCH-3", "Only the identifiers of the best-ranked routes are picked.",
        of_one_identifier=lambda self, rule, routes: rule(best_ranked(self, routes)))
swapped("pick", "forwarding", "MATCH-3", "With forwarding off, only the identifiers of LOCAL routes are picked.",
        of_one_identifier=lambda self, rule, routes: rule(usable(self, routes)))
swapped("choice", "forwarding", "FORWARD-1", "With forwarding off, only LOCAL routes are chosen.",
        choose=lambda self, rule, matched: rule(usable(self, matched)))


def miscounted(name: str, shape: str, what: str, extra_identity: Callable[[Any, Route], object]) -> None:
    """Identical routes count separately if `extra_identity` differs for them."""
    def groups(self: Any, rule: Method, routes: Routes) -> list[Routes]:
        parts: dict[object, Routes] = {}
        for route in routes:
            parts.setdefault(extra_identity(self, route), []).append(route)
        return [group for part in parts.values() for group in rule(part)]

    FAILING_SHAPES[name] = shape
    fault(name, "CHOOSE-0", what, counting_as_one=groups)


miscounted("no-deduplication", "service-name", "Identical routes count separately.", lambda self, route: route.name)
miscounted("no-deduplication-incoming", "incoming", "Identical routes count separately for incoming messages.",
           lambda self, route: self.incoming and route.name)
miscounted("no-deduplication-mirrored", "mirrored", "Identical mirrored routes count separately.",
           lambda self, route: route.mirror_address and route.name)
miscounted("no-deduplication-catch-all", "catch-all", "Identical catch-all routes count separately.",
           lambda self, route: route.remote_service_name is None and route.name)
miscounted("no-deduplication-identifier", "given-identifier", "Identical routes with an identifier count separately.",
           lambda self, route: route.broker_instance and route.name)
miscounted("no-deduplication-picked-identifier", "picked-identifier", "Identical routes count separately after MATCH-3.",
           lambda self, route: self.message.to_broker_instance is None and route.broker_instance and route.name)
miscounted("identity-with-lifetime", "different-lifetimes", "Routes with different lifetimes are not identical.",
           lambda self, route: route.lifetime)
miscounted("identity-with-mirror", "different-mirrors", "Routes with different mirrors are not identical.",
           lambda self, route: route.mirror_address)
miscounted("identity-with-address-spelling", "address-spellings", "Addresses must be spelled alike for routes to be identical.",
           lambda self, route: route.address)
miscounted("identity-with-identifier-spelling", "identifier-spellings", "GUIDs must be spelled alike for routes to be identical.",
           lambda self, route: route.broker_instance)


def merging_neighbors(self: Any, rule: Method, routes: Routes) -> list[Routes]:
    groups: list[Routes] = []
    for route in routes:
        if groups and len(rule([groups[-1][0], route])) == 1:
            groups[-1].append(route)
        else:
            groups.append([route])
    return groups


def picking_by_row(self: Any, rule: Method, routes: Routes) -> Routes:
    picked = self.way.pick(routes).broker_instance if routes else None
    return [route for route in routes if self.same_identifier(route.broker_instance, picked)]


FAILING_SHAPES["merges-only-neighbors"] = FAILING_SHAPES["merges-only-neighbors-by-name"] = "interleaved"
fault("merges-only-neighbors", "CHOOSE-0", "Identical routes count as one only if their rows are adjacent.",
      counting_as_one=merging_neighbors)
fault("merges-only-neighbors-by-name", "CHOOSE-0", "Identical routes count as one only if they are adjacent in name order.",
      counting_as_one=lambda self, rule, routes: merging_neighbors(self, rule, sorted(routes, key=lambda route: route.name)))
fault("picks-identifier-by-row", "MATCH-3", "The identifier of a random row is picked, so copies raise its share.",
      of_one_identifier=picking_by_row)

if __name__ == "__main__":
    router.main()
