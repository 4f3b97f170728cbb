// Implements "Finding matching routes". MATCH-1 to MATCH-7 are Microsoft's steps 1 to 7. NULL-1 and MIRROR-1
// are our numbers for remarks in "Service Broker Routing Examples" and under "Mirror addresses".
#include "routing/finding_matching_routes.hpp"

#include <optional>
#include <vector>

#include "routing/enabled_databases.hpp"

namespace ssbroute::routing {
namespace {

constexpr Reason no_identifier{"the conversation specifies no identifier"};

// Records a step that does not apply.
Routes skip(Decision const& decision, Step const& step) {
    decision.observer.handed_on(step);
    return {};
}

// Records a step, and returns the routes that it found.
Routes found(Decision const& decision, Step const& step) {
    auto const routes = std::get<RoutesFound>(step.finding).routes;
    routes.empty() ? decision.observer.handed_on(step) : decision.observer.passed(step);
    return routes;
}

// Part of MATCH-3. Picks one of the routes' identifiers arbitrarily, and returns the routes that have it.
Routes pick_identifier(Decision const& decision, Rule rule, Routes routes) {
    if (routes.empty()) return {};
    auto const groups = decision.group_by(routes, [](Route const& route) { return route.broker_instance; });
    return groups[decision.arbiter.pick(rule, groups.size())];
}

// MATCH-1. If the conversation specifies a broker identifier, a route matches if it has the same service name
// and identifier.
Routes match_1(Decision const& decision, Routes routes) {
    if (!decision.identifier()) return skip(decision, {Rule::match_1, no_identifier});
    auto const matched = decision.filter(routes, [&](Route const& route) {
        return route.remote_service_name == decision.service() &&
               route.broker_instance == decision.identifier();
    });
    return found(decision, {Rule::match_1, RoutesFound{matched}});
}

// MATCH-2. A route matches if it has the conversation's service name and no broker identifier.
Routes match_2(Decision const& decision, Routes routes) {
    auto const matched = decision.filter(routes, [&](Route const& route) {
        return route.remote_service_name == decision.service() && !route.broker_instance;
    });
    return found(decision, {Rule::match_2, RoutesFound{matched}});
}

// MATCH-3. If the conversation specifies no broker identifier, a route matches if it has the conversation's
// service name and an identifier. If these routes have different identifiers, one identifier is picked
// arbitrarily and only its routes match.
Routes match_3(Decision const& decision, Routes routes) {
    if (decision.identifier())
        return skip(decision, {Rule::match_3, Reason{"the conversation specifies an identifier"}});
    auto const matched = decision.filter(routes, [&](Route const& route) {
        return route.remote_service_name == decision.service() && route.broker_instance;
    });
    return found(decision, {Rule::match_3, RoutesFound{pick_identifier(decision, Rule::match_3, matched)}});
}

// Part of MATCH-4.
bool is_dynamic_routing_route(Route const& route) {
    return route.remote_service_name && route.remote_service_name->text() == dynamic_routing_service;
}

// Part of MATCH-4. The reading pending-request-for decides whether a request for another service counts.
bool is_request_pending(Decision const& decision) {
    if (decision.instance().is_route_request_pending(decision.service())) return true;
    if (decision.instance().pending_route_requests().empty()) return false;
    return decision.arbiter.answer<PendingRequestFor>() == PendingRequestFor::any_service;
}

// MATCH-4. If the table in scope has a route to the dynamic routing service, with or without an identifier,
// and no request is pending for the target service, the conversation is delayed and a route is requested.
std::optional<Outcome> match_4(Decision const& decision, Routes routes) {
    auto const to_dynamic_routing = decision.filter(routes, is_dynamic_routing_route);
    if (to_dynamic_routing.empty()) {
        decision.observer.handed_on({Rule::match_4, RoutesFound{}});
        return std::nullopt;
    }
    if (!is_request_pending(decision)) {
        decision.observer.passed({Rule::match_4, RoutesFound{to_dynamic_routing}});
        return Delay{RouteRequest::made};
    }
    if (decision.arbiter.answer<PendingRouteRequest>() == PendingRouteRequest::delay) {
        decision.observer.passed({Rule::match_4, Reason{"a request is pending: wait for its answer"}});
        return Delay{};
    }
    decision.observer.handed_on({Rule::match_4, Reason{"a request for a route is pending"}});
    return std::nullopt;
}

// Part of MATCH-5. Routes with an identifier but no service name match only under the reading
// identifier-only-route = last-resort.
Routes identifier_only_routes(Decision const& decision, Routes routes) {
    auto const matched = decision.filter(routes, [&](Route const& route) {
        if (route.remote_service_name || !route.broker_instance) return false;
        return !decision.identifier() || route.broker_instance == decision.identifier();
    });
    if (matched.empty() || decision.arbiter.answer<IdentifierOnlyRoute>() == IdentifierOnlyRoute::never)
        return {};
    return decision.identifier() ? matched : pick_identifier(decision, Rule::match_5, matched);
}

// MATCH-5. A route matches if it has neither a service name nor a broker identifier.
Routes match_5(Decision const& decision, Routes routes) {
    auto const catch_all = decision.filter(
        routes, [](Route const& route) { return !route.remote_service_name && !route.broker_instance; });
    auto const matched = decision.merge(catch_all, identifier_only_routes(decision, routes));
    return found(decision, {Rule::match_5, RoutesFound{matched}});
}

// MATCH-6. If the conversation specifies a broker identifier and the instance has the target service, the
// message is routed as if the table had a LOCAL route for that service.
Routes match_6(Decision const& decision) {
    if (!decision.identifier()) return skip(decision, {Rule::match_6, no_identifier});
    if (databases_with_service(decision).empty())
        return skip(decision, {Rule::match_6, Reason{"no database of the instance has the service"}});
    auto const implicit = decision.list([&] {
        return std::vector{Route{.remote_service_name = decision.service(), .address = Address("LOCAL")}};
    });
    decision.observer.passed({Rule::match_6, RouteAsIf{implicit.front()}});
    return implicit;
}

// MATCH-7. If no step matches, the conversation is delayed. This is not an error.
Outcome match_7(Decision const& decision) {
    decision.observer.passed({Rule::match_7, RoutesFound{}});
    if (decision.is_outgoing()) return Delay{};
    if (decision.arbiter.answer<NoMatchIncoming>() == NoMatchIncoming::drop) return Drop{};
    return Delay{};
}

}  // namespace

Matching find_matching_routes(Decision const& decision, Routes routes) {
    // NULL-1. NULL in remote_service_name matches any service, and NULL in broker_instance matches any
    // identifier. The MATCH rules determine when such a route is tried.
    // MIRROR-1. Mirror addresses do not affect matching, and take precedence when a route is chosen.
    if (auto const matched = match_1(decision, routes); !matched.empty()) return matched;
    if (auto const matched = match_2(decision, routes); !matched.empty()) return matched;
    if (auto const matched = match_3(decision, routes); !matched.empty()) return matched;

    // The reading dynamic-routing-order can move MATCH-4 to the end.
    bool const is_postponed =
        !decision.filter(routes, is_dynamic_routing_route).empty() &&
        decision.arbiter.answer<DynamicRoutingOrder>() == DynamicRoutingOrder::when_nothing_matches;
    if (!is_postponed)
        if (auto const outcome = match_4(decision, routes)) return *outcome;

    if (auto const matched = match_5(decision, routes); !matched.empty()) return matched;
    if (auto const matched = match_6(decision); !matched.empty()) return matched;

    if (is_postponed)
        if (auto const outcome = match_4(decision, routes)) return *outcome;
    return match_7(decision);
}

}  // namespace ssbroute::routing
