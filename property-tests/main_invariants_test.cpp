// Expired-route exclusion and identical-route deduplication.
#include <algorithm>

#include "support/asking.hpp"
#include "support/generators.hpp"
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

void expect_expired_routes_to_be_ignored(Interest& interest, ScenarioParts const& scenario) {
    interest.when(first_route_would_matter_if_live(scenario));
    RC_ASSERT(spelled_answer(scenario) == spelled_answer(without_expired_routes(scenario)));
}

PROPERTY(AnExpiredRouteIsAsIfItWereNotThere, "EXPIRY-1", at_least(90)) {
    expect_expired_routes_to_be_ignored(interest, *scenarios_with_expired(PlantedRoute::any));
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

PROPERTY(AnEqualRouteChangesNothingNotEvenTheNumberOfChoices, "CHOOSE-0, identical-routes", at_least(45)) {
    auto const scenario = *scenarios_with_copied_route();
    auto const deduplicated = without_copied_routes(scenario);
    interest.when(may_pass(scenario, Rule::choose_0));
    RC_ASSERT(whole_answer(scenario) == whole_answer(deduplicated));
    for (auto const others : {OtherReadings::left_out, OtherReadings::explored})
        RC_ASSERT(ways(scenario, {}, others).size() == ways(deduplicated, {}, others).size());
}

}  // namespace
}  // namespace ssbroute::testing
