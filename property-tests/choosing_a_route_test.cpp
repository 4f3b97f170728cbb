// "Choosing a route", and what the TRANSPORT rules make of one.
#include <algorithm>

#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

// Beside `route`: the same service name and identifier, so that both match or neither.
ScenarioParts with_route_beside(ScenarioParts parts, Route const& route, Route added) {
    added.remote_service_name = route.remote_service_name;
    added.broker_instance = route.broker_instance;
    added.lifetime = route.lifetime;
    add_route(parts.searched(), std::move(added));
    return parts;
}

// Some way's first choice, if the table that is searched has the route: MATCH-6 supposes one that no table
// has.
std::optional<Route> a_first_choice(ScenarioParts const& parts) {
    auto const all_ways = ways(parts);
    auto const* match = all_ways.front().first_match();
    if (match == nullptr || match->rule == Rule::match_6) return std::nullopt;
    return all_ways.front().chosen_first();
}

Rule step_of_first_choice(ScenarioParts const& parts) {
    auto const all_ways = ways(parts);
    auto const& steps = all_ways.front().steps;
    return std::find_if(steps.begin(), steps.end(),
                        [](StepSeen const& step) { return step.chosen.has_value(); })
        ->rule;
}

ScenarioParts where_routes_meet(Shape const& shape = {}) {
    auto parts = *scenario_parts(shape);
    SeededDice dice(*seeds());
    let_routes_meet(dice, parts);
    return parts;
}

PROPERTY(RoutesThatDifferInAnythingThatCountsAreDifferentChoices, "CHOOSE-0, CHOOSE-3", at_least(10)) {
    auto parts = where_routes_meet({.from = From::a_database});
    parts.addresses.clear();  // nothing comes back
    auto const chosen = a_first_choice(parts);
    if (!chosen || chosen->mirror_address || !chosen->address.is_network()) return;
    auto other = *chosen;
    other.address = Address("TCP://elsewhere:4022");
    interest.when(true);
    RC_ASSERT(permitted(with_route_beside(parts, *chosen, other)) ==
              joined(permitted(parts), Lines{line(Send{other.address})}));
}

// Well-formed routes, some of them mirrored and matching more often than chance would have it.
ScenarioParts with_mirrored_routes() {
    auto parts = *scenario_parts({.definitions = Definitions::well_formed});
    SeededDice dice(*seeds());
    auto const& message = parts.message;
    auto const identifier =
        message.to_broker_instance.value_or(BrokerIdentifier("aaaaaaaa-0000-0000-0000-00000000000a"));
    if (message.to_service_name.text().empty() || identifier.text().empty()) return parts;
    if (message.to_service_name.text() == dynamic_routing_service) return parts;
    Route const mirrored{"",           message.to_service_name, identifier,
                         std::nullopt, Address("TCP://a:4022"), Address("TCP://b:4022")};
    for (auto* database : {&parts.searched(), &parts.database("msdb")})
        if (dice.percent(80)) add_route(*database, mirrored);
    return parts;
}

PROPERTY(BesideAMirroredRouteUnmirroredOnesDoNotMatter, "CHOOSE-1", at_least(45)) {
    auto const parts = with_mirrored_routes();
    auto other = *routes(parts.message);
    other.mirror_address.reset();
    auto const chosen = a_first_choice(parts);
    if (!chosen || !chosen->mirror_address) return;
    interest.when(true);
    RC_ASSERT(permitted(with_route_beside(parts, *chosen, other)) == permitted(parts));
}

PROPERTY(BesideALocalRouteToAServiceHereOtherRoutesDoNotMatter, "CHOOSE-2, CHOOSE-3, CHOOSE-4", at_least(9)) {
    auto parts = where_routes_meet();
    SeededDice dice(*seeds());
    let_services_be_found(dice, parts, 50);
    auto other = *routes(parts.message);
    other.mirror_address.reset();
    if (other.address.is_local()) other.address = Address("TCP://elsewhere:4022");
    auto const chosen = a_first_choice(parts);
    // Where the service may not be found, the process may go back to the other routes.
    if (!chosen || step_of_first_choice(parts) != Rule::choose_2 || may_pass(parts, Rule::locate_4)) return;
    interest.when(true);
    RC_ASSERT(permitted(with_route_beside(parts, *chosen, other)) == permitted(parts));
}

PROPERTY(WithoutTheServiceALocalRouteIsAsIfItWereNotThere, "CHOOSE-2, CHOOSE-5, ENABLED-1", at_least(40)) {
    auto parts = where_routes_meet();
    for (auto& database : parts.databases) std::erase(database.services, parts.message.to_service_name);
    auto local = *routes(parts.message);
    local.mirror_address.reset();
    local.address = Address("LOCAL");
    auto const chosen = a_first_choice(parts);
    if (!chosen || chosen->address.is_local()) return;
    interest.when(true);
    RC_ASSERT(permitted(with_route_beside(parts, *chosen, local)) == permitted(parts));
}

PROPERTY(TransportIsChosenOnlyWhenNothingElseCouldBe, "CHOOSE-4, CHOOSE-3, CHOOSE-1", at_least(20)) {
    auto const parts = where_routes_meet();
    auto transport = *routes(parts.message);
    transport.mirror_address.reset();
    transport.address = Address("TRANSPORT");
    auto const chosen = a_first_choice(parts);
    if (!chosen || !chosen->address.is_network()) return;
    interest.when(true);
    RC_ASSERT(permitted(with_route_beside(parts, *chosen, transport)) == permitted(parts));
}

// All routes of every table say TRANSPORT and are not mirrored.
ScenarioParts by_transport_only(ScenarioParts parts, std::string const& service) {
    rename_service(parts, parts.message.to_service_name, ServiceName(service));
    for (auto& database : parts.databases)
        for (auto& route : database.routes) {
            route.address = Address("TRANSPORT");
            route.mirror_address.reset();
        }
    return parts;
}

ScenarioParts with_all_addresses(ScenarioParts parts, std::string const& address) {
    for (auto& database : parts.databases)
        for (auto& route : database.routes) route.address = Address(address);
    return parts;
}

PROPERTY(ATransportRouteIsAsIfTheAddressOfTheNameStoodInIt,
         "TRANSPORT-1, SEND-1, FORWARD-2, transport-self-address", at_least(40)) {
    struct Name {
        std::string whole;
        std::string address;
    };
    auto const name = *rc::gen::elementOf(std::vector<Name>{{"TCP://a:4022/Svc", "TCP://a:4022"},
                                                            {"tcp://A:04022", "tcp://A:04022"},
                                                            {"TCP://own:4022/x/y", "TCP://own:4022"},
                                                            {"TCP://[::1]:65535/Svc", "TCP://[::1]:65535"}});
    auto const parts = by_transport_only(where_routes_meet(), name.whole);
    auto const as_network = with_all_addresses(parts, name.address);
    interest.when(may_pass(parts, Rule::transport_1));
    RC_ASSERT(permitted(parts) == permitted(as_network));
    // The address is spelled as in the name.
    for (auto const& way : ways(parts)) {
        if (auto const* send = std::get_if<Send>(&way.outcome))
            RC_ASSERT(send->address.text() == name.address);
        if (auto const* forward = std::get_if<Forward>(&way.outcome))
            RC_ASSERT(forward->address.text() == name.address);
    }
}

PROPERTY(WithoutAnAddressInTheNameATransportRouteEndsAsALocalOneToAnAbsentService,
         "TRANSPORT-2, CHOOSE-5, CHOOSE-4", at_least(40)) {
    auto const name = *rc::gen::element<std::string>(
        "Svc", "", "TCP://a", "TCP://a:70000/x", "TCP://a:0/x", " TCP://a:1", "TCP://a:4022x", "TCP:/a:4022",
        "HTTP://a:4022", "TCP://:4022", "TCP://a b:4022", "TCP://a:+22", "TCP://a:");
    auto parts = by_transport_only(where_routes_meet(), name);
    for (auto& database : parts.databases) std::erase(database.services, parts.message.to_service_name);
    interest.when(may_pass(parts, Rule::transport_2));
    RC_ASSERT(permitted(parts) == permitted(with_all_addresses(parts, "LOCAL")));
}

}  // namespace
}  // namespace ssbroute::testing
