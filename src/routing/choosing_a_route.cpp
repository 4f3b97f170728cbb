#include "routing/choosing_a_route.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "routing/locating_the_destination_service.hpp"
#include "routing/sending_on.hpp"

namespace ssbroute::routing {
namespace {

// The reading identical-routes, one-representative: of identical routes that differ in mirror address one,
// picked arbitrarily, stands for all, and the steps see no other.
ArrangedRoutes pick_representatives(Decision const& decision, RouteSet const& routes) {
    std::vector<Route> representatives;
    for (auto rest = routes.distinct(); !rest.empty();) {
        auto const end = std::find_if_not(rest.begin(), rest.end(),
                                          [&](Route const& one) { return are_identical(one, rest.front()); });
        auto const members = rest.first(static_cast<std::size_t>(end - rest.begin()));
        Route const& picked = members[decision.arbiter.pick(Rule::choose_0, members.size())];
        if (members.size() > 1) {
            auto const what = "'" + picked.name + "' represents its identical routes";
            decision.observer.passed({Rule::choose_0, Reason{what}});
        }
        representatives.push_back(picked);
        rest = rest.subspan(members.size());
    }
    return ArrangedRoutes(std::move(representatives));
}

// CHOOSE-0. Routes with the same broker identifier, service name and network address count as one route when
// choosing.
//
// The lists of a RouteSet count them so. Nothing: all of the routes stay in the running.
std::optional<ArrangedRoutes> choose_0(Decision const& decision, RouteSet const& routes) {
    if (routes.has_identical()) decision.observer.passed({Rule::choose_0, RoutesFound{routes.all()}});
    bool const one_stands_for_all =
        routes.identical_differ_in_mirror_address() &&
        decision.arbiter.answer<IdenticalRoutes>() == IdenticalRoutes::one_representative;
    if (!one_stands_for_all) return std::nullopt;
    return pick_representatives(decision, routes);
}

// One of the candidates of a step; nullptr if it has none.
Route const* choose_one(Decision const& decision, Step const& step_without_candidate,
                        std::span<Route const> candidates) {
    if (candidates.empty()) {
        decision.observer.handed_on(step_without_candidate);
        return nullptr;
    }
    Rule const rule = step_without_candidate.rule;
    Route const& route = candidates[decision.arbiter.pick(rule, candidates.size())];
    decision.observer.passed(
        {rule, RouteChosen{route, candidates}, step_without_candidate.file, step_without_candidate.line});
    return &route;
}

// CHOOSE-1. A route with a mirror address is chosen, regardless of its network address.
Route const* choose_1(Decision const& decision, RouteSet const& routes) {
    return choose_one(decision, {Rule::choose_1, RoutesFound{}}, routes.mirrored());
}

// CHOOSE-2. If the instance has the target service, a route with the address LOCAL is chosen.
Route const* choose_2(Decision const& decision, RouteSet const& routes) {
    bool const has_service = !decision.instance().databases_with_service(decision.service()).empty();
    if (!routes.local().empty() && !has_service) {
        decision.observer.handed_on({Rule::choose_2, Reason{"no database of the instance has the service"}});
        return nullptr;
    }
    return choose_one(decision, {Rule::choose_2, RoutesFound{}}, routes.local());
}

// CHOOSE-3. A route with a network address is chosen.
Route const* choose_3(Decision const& decision, RouteSet const& routes) {
    return choose_one(decision, {Rule::choose_3, RoutesFound{}}, routes.network());
}

// CHOOSE-4. A route with the address TRANSPORT is chosen.
Route const* choose_4(Decision const& decision, RouteSet const& routes) {
    return choose_one(decision, {Rule::choose_4, RoutesFound{}}, routes.transport());
}

Route const* choose(Decision const& decision, RouteSet const& routes) {
    if (auto const* route = choose_1(decision, routes)) return route;
    if (auto const* route = choose_2(decision, routes)) return route;
    if (auto const* route = choose_3(decision, routes)) return route;
    return choose_4(decision, routes);
}

// The reading only-route, taken: the steps are for several routes, and an only one is taken as it is.
Route const* take_only_route(Decision const& decision, RouteSet const& routes) {
    auto const counted = routes.distinct();
    if (counted.size() != 1 || decision.arbiter.answer<OnlyRoute>() == OnlyRoute::chosen) return nullptr;
    decision.observer.passed({Rule::choose_0, RouteChosen{counted.front(), counted}});
    return &counted.front();
}

}  // namespace

// CHOOSE-5. If no step has a candidate, an outgoing message's conversation is delayed and an incoming message
// is dropped.
Outcome nothing_can_be_chosen(Decision const& decision) {
    decision.observer.passed({Rule::choose_5, RoutesFound{}});
    if (decision.is_outgoing()) {
        if (decision.arbiter.answer<AbsentServiceOutgoing>() == AbsentServiceOutgoing::drop) return Drop{};
        return Delay{};
    }
    if (decision.arbiter.answer<AbsentServiceIncoming>() == AbsentServiceIncoming::delay) return Delay{};
    return Drop{};
}

Outcome choose_and_follow(Decision const& decision, RouteSet const& matching) {
    auto const representatives = choose_0(decision, matching);
    RouteSet const& routes = representatives ? representatives->sets().front() : matching;
    auto const* chosen = choose(decision, routes);
    if (chosen == nullptr) chosen = take_only_route(decision, routes);
    if (chosen == nullptr) return nothing_can_be_chosen(decision);

    // What follows hangs on the chosen route's address alone, by whichever step it was chosen.
    if (!chosen->address.is_local()) return send_on(decision, *chosen);

    auto const& given = decision.identifier() ? decision.identifier() : chosen->broker_instance;
    return deliver_here(decision, given, routes);
}

}  // namespace ssbroute::routing
