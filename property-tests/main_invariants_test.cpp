// Expired-route exclusion and identical-route deduplication.
#include <algorithm>

#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/odds.hpp"
#include "support/planted_routes.hpp"
#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

ScenarioParts without_expired_routes(ScenarioParts scenario) {
    for (auto& database : scenario.databases)
        std::erase_if(database.routes,
                      [&](Route const& route) { return route.lifetime && route.lifetime < scenario.now; });
    return scenario;
}

// Expired-route exclusion: removing the expired routes never changes the answer.
PROPERTY(AnExpiredRouteIsAsIfItWereNotThere, "EXPIRY-1", at_least(90)) {
    auto const scenario = *scenarios_with_expired(PlantedRoute::any);
    REQUIRE_EQ(spelled_answer(scenario), spelled_answer(without_expired_routes(scenario)));
    interest.when(first_route_would_matter_if_live(scenario));
}

// Identical-route deduplication: routes with the same identifier, service name and address count as one.
PROPERTY(CopiesOfALiveRouteDoNotChangeTheOddsOfAnyAddress, "CHOOSE-0", at_least(35)) {
    auto const scenario = *scenarios_with_competing_routes();
    auto const with_copies = with_identical_routes(scenario);
    REQUIRE_EQ(odds_by_address(with_copies), odds_by_address(scenario));
    interest.when(odds_by_address(scenario).size() > 1 && may_pass(with_copies, Rule::choose_0));
}

// The converse: routes to different addresses are not identical, so each keeps its own share.
PROPERTY(RoutesToDifferentAddressesHaveEqualOdds, "CHOOSE-0", at_least(60)) {
    auto scenario = *scenario_parts({.from = From::a_database});
    auto const count = *rc::gen::inRange<std::size_t>(2, 6);
    scenario.addresses.clear();
    scenario.searched().routes.clear();
    for (std::size_t port = 1; port <= count; ++port)
        add_route(scenario.searched(),
                  {.name = "R", .address = Address("TCP://host:" + std::to_string(port))});
    if (scenario.searched().broker != Broker::enabled) return;
    interest.when(true);
    for (auto const& entry : odds_by_address(scenario))
        REQUIRE_EQ(entry.second, "1/" + std::to_string(count));
}

void expect_expired_routes_to_be_ignored(Interest& interest, ScenarioParts const& scenario) {
    interest.when(first_route_would_matter_if_live(scenario));
    REQUIRE_EQ(spelled_answer(scenario), spelled_answer(without_expired_routes(scenario)));
}

PROPERTY(AnExpiredLocalRouteIsIgnored, "EXPIRY-1", at_least(90)) {
    expect_expired_routes_to_be_ignored(interest, *scenarios_with_expired(PlantedRoute::local));
}

PROPERTY(AnExpiredNetworkRouteIsIgnored, "EXPIRY-1", at_least(90)) {
    expect_expired_routes_to_be_ignored(interest, *scenarios_with_expired(PlantedRoute::network));
}

PROPERTY(AnExpiredMirroredRouteIsIgnored, "EXPIRY-1", at_least(90)) {
    expect_expired_routes_to_be_ignored(interest, *scenarios_with_expired(PlantedRoute::mirrored));
}

PROPERTY(AnExpiredTransportRouteIsIgnored, "EXPIRY-1", at_least(90)) {
    expect_expired_routes_to_be_ignored(interest, *scenarios_with_expired(PlantedRoute::transport));
}

PROPERTY(AnExpiredDynamicRoutingRouteIsIgnored, "EXPIRY-1", at_least(90)) {
    expect_expired_routes_to_be_ignored(interest, *scenarios_with_expired(PlantedRoute::dynamic_routing));
}

bool differ_only_in_name(Route const& a, Route const& b) {
    return a.remote_service_name == b.remote_service_name && a.broker_instance == b.broker_instance &&
           a.lifetime == b.lifetime && a.address == b.address && a.mirror_address == b.mirror_address;
}

ScenarioParts without_copied_routes(ScenarioParts scenario) {
    std::vector<Route> kept;
    for (auto const& route : scenario.searched().routes)
        if (std::none_of(kept.begin(), kept.end(),
                         [&](Route const& one) { return differ_only_in_name(one, route); }))
            kept.push_back(route);
    scenario.searched().routes = kept;
    return scenario;
}

// A copy that differs only in name and spelling adds no path, under any reading.
PROPERTY(AnEqualRouteChangesNothingNotEvenTheNumberOfChoices, "CHOOSE-0, identical-routes", at_least(45)) {
    auto const scenario = *scenarios_with_copied_route();
    auto const deduplicated = without_copied_routes(scenario);
    interest.when(may_pass(scenario, Rule::choose_0));
    REQUIRE_EQ(whole_answer(scenario), whole_answer(deduplicated));
    for (auto const others : {OtherReadings::left_out, OtherReadings::explored})
        REQUIRE_EQ(ways(scenario, {}, others).size(), ways(deduplicated, {}, others).size());
}

}  // namespace
}  // namespace ssbroute::testing
