// Implements "Choosing a route". CHOOSE-1 to CHOOSE-4 are Microsoft's steps 1 to 4. CHOOSE-0 is our number
// for the sentence before them, and CHOOSE-5 for the outcome that only "Service Broker Routing Examples"
// gives.
#include "routing/choosing_a_route.hpp"

#include <optional>
#include <tuple>
#include <vector>

#include "routing/enabled_databases.hpp"

namespace ssbroute::routing {
namespace {

// Part of CHOOSE-0. Routes are identical if these columns are equal.
auto identity_of(Route const& route) {
    return std::tie(route.address, route.broker_instance, route.remote_service_name);
}

// CHOOSE-0. Routes with the same broker identifier, service name and network address count as one route when
// choosing.
Route const& choose_0(Decision const& decision, Rule step, Routes candidates) {
    auto const groups = decision.group_by(candidates, identity_of);
    auto const& identical = groups[decision.arbiter.pick(step, groups.size())];

    // A group has several members only if their mirror addresses differ.
    if (identical.size() == 1) return identical.front();
    return identical[decision.arbiter.pick(step, identical.size())];
}

// Picks one of a step's candidates arbitrarily, and records the step. Returns nullptr if there is none.
Route const* choose_one(Decision const& decision, Step const& step) {
    auto const candidates = std::get<RoutesFound>(step.finding).routes;
    if (candidates.empty()) {
        decision.observer.handed_on(step);
        return nullptr;
    }
    Route const& route = choose_0(decision, step.rule, candidates);
    decision.observer.passed({step.rule, RouteChosen{route, candidates}, step.file, step.line});
    return &route;
}

// Part of CHOOSE-0. Identical routes with the same mirror address are interchangeable, so one is kept.
Routes without_copies(Decision const& decision, Routes routes) {
    if (decision.group_by(routes, identity_of).size() == routes.size()) return routes;
    decision.observer.passed({Rule::choose_0, RoutesFound{routes}});
    return decision.unique_by(routes, [](Route const& route) {
        return std::tuple_cat(identity_of(route), std::tie(route.mirror_address));
    });
}

// Part of CHOOSE-0. Under the reading identical-routes = one-representative, only one route of each group
// remains, whatever its mirror address.
std::optional<Routes> pick_representatives(Decision const& decision, Routes routes) {
    auto const groups = decision.group_by(routes, identity_of);
    if (groups.size() == routes.size()) return std::nullopt;
    if (decision.arbiter.answer<IdenticalRoutes>() == IdenticalRoutes::all_members) return std::nullopt;

    std::vector<Route> representatives;
    for (auto const& group : groups) {
        Route const& picked = group[decision.arbiter.pick(Rule::choose_0, group.size())];
        if (group.size() > 1)
            decision.observer.passed(
                {Rule::choose_0, Reason{"'" + picked.name + "' represents its identical routes"}});
        representatives.push_back(picked);
    }
    return decision.list([&] { return std::move(representatives); });
}

// CHOOSE-1. A route with a mirror address is chosen, regardless of its network address.
Route const* choose_1(Decision const& decision, Routes routes) {
    auto const mirrored =
        decision.filter(routes, [](Route const& route) { return route.mirror_address.has_value(); });
    return choose_one(decision, {Rule::choose_1, RoutesFound{mirrored}});
}

// CHOOSE-2. If the instance has the target service, a route with the address LOCAL is chosen.
Route const* choose_2(Decision const& decision, Routes routes) {
    auto const local = decision.filter(routes, [](Route const& route) { return route.address.is_local(); });
    if (!local.empty() && databases_with_service(decision).empty()) {
        decision.observer.handed_on({Rule::choose_2, Reason{"no database of the instance has the service"}});
        return nullptr;
    }
    return choose_one(decision, {Rule::choose_2, RoutesFound{local}});
}

// CHOOSE-3. A route with a network address is chosen.
Route const* choose_3(Decision const& decision, Routes routes) {
    auto const network =
        decision.filter(routes, [](Route const& route) { return route.address.is_network(); });
    return choose_one(decision, {Rule::choose_3, RoutesFound{network}});
}

// CHOOSE-4. A route with the address TRANSPORT is chosen.
Route const* choose_4(Decision const& decision, Routes routes) {
    auto const transport =
        decision.filter(routes, [](Route const& route) { return route.address.is_transport(); });
    return choose_one(decision, {Rule::choose_4, RoutesFound{transport}});
}

// Part of CHOOSE-0. Under the reading only-route = taken, a single route is chosen even if no step accepts
// it.
Route const* take_only_route(Decision const& decision, Routes routes) {
    if (routes.size() != 1 || decision.arbiter.answer<OnlyRoute>() == OnlyRoute::chosen) return nullptr;
    decision.observer.passed({Rule::choose_0, RouteChosen{routes.front(), routes}});
    return &routes.front();
}

}  // namespace

ChosenRoute choose_route(Decision const& decision, Routes matched) {
    auto routes = without_copies(decision, matched);
    if (auto const representatives = pick_representatives(decision, routes))
        matched = routes = *representatives;

    if (auto const* route = choose_1(decision, routes)) return {route, matched};
    if (auto const* route = choose_2(decision, routes)) return {route, matched};
    if (auto const* route = choose_3(decision, routes)) return {route, matched};
    if (auto const* route = choose_4(decision, routes)) return {route, matched};
    return {take_only_route(decision, routes), matched};
}

// CHOOSE-5. If no step has a candidate, an outgoing message's conversation is delayed and an incoming message
// is dropped.
Outcome choose_5(Decision const& decision) {
    decision.observer.passed({Rule::choose_5, RoutesFound{}});
    if (decision.is_outgoing()) {
        if (decision.arbiter.answer<AbsentServiceOutgoing>() == AbsentServiceOutgoing::drop) return Drop{};
        return Delay{};
    }
    if (decision.arbiter.answer<AbsentServiceIncoming>() == AbsentServiceIncoming::delay) return Delay{};
    return Drop{};
}

}  // namespace ssbroute::routing
