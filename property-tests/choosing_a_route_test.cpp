// "Choosing a route", and what the TRANSPORT rules make of one.
#include <algorithm>

#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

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
    auto dice = any_dice();
    let_routes_meet(dice, parts);
    return parts;
}

bool is_mirrored(Route const& route) { return route.mirror_address.has_value(); }
bool is_local(Route const& route) { return route.address.is_local(); }
bool is_network(Route const& route) { return route.address.is_network(); }
bool is_transport(Route const& route) { return route.address.is_transport(); }

constexpr auto address_in_name = "TCP://named:4022";

// Matched routes of all kinds, for a service whose name starts with an address.
ScenarioParts reaching_the_choice(Dice& dice) {
    auto parts = with_matching_routes();
    rename_service(parts, parts.message.to_service_name, ServiceName(std::string(address_in_name) + "/Svc"));
    if (dice.percent(60)) parts.message_forwarding = MessageForwarding::enabled;
    for (auto route : std::vector(parts.searched().routes)) {
        route.address = draw_address(dice);
        if (dice.percent(50)) add_route(parts.searched(), route);
    }
    return parts;
}

// Asserts that `step` chooses if it has a candidate, and only then, and that every candidate and no other
// route is permitted. `home` is the database with the service. Returns whether there is a candidate.
bool expect_to_choose(ScenarioParts const& parts, std::string const& home, Rule step,
                      RoutePredicate const& is_candidate) {
    auto const outcome_of = [&](Route const& route) -> Outcome {
        if (is_local(route)) return Deliver{home};
        if (is_transport(route)) return passed_on(parts, Address(address_in_name));
        return passed_on(parts, route.address, route.mirror_address);
    };
    if (parts.searched().routes.empty()) return false;
    Lines expected;
    for (auto const& route : parts.searched().routes)
        if (is_candidate(route)) expected = joined(expected, {line(outcome_of(route))});
    if (!expected.empty()) expect_permitted(with_shadowed_routes(parts), expected);
    REQUIRE_EQ(may_pass(parts, step), !expected.empty());
    return !expected.empty();
}

// Gives the service to one database and returns its name, or removes the service and returns "".
std::string place_or_remove_service(Dice& dice, ScenarioParts& parts) {
    remove_service(parts);
    return dice.percent(50) ? place_service(dice, parts) : "";
}

PROPERTY(AnyMirroredRouteIsChosenFirst, "CHOOSE-1, MIRROR-1, CHOOSE-0", at_least(45)) {
    auto dice = any_dice();
    auto parts = reaching_the_choice(dice);
    auto const home = place_or_remove_service(dice, parts);
    // Identical routes with different mirror addresses are all candidates.
    auto twin = parts.searched().routes.front();
    twin.mirror_address = draw_network_address(dice);
    if (dice.percent(40)) add_route(parts.searched(), twin, dice.below(2));
    if (home.empty())
        parts =
            without_routes(parts, [](Route const& route) { return is_local(route) && is_mirrored(route); });
    interest.when(expect_to_choose(parts, home, Rule::choose_1, is_mirrored));
}

// LOCATE-4 can then stop, which shows that the route was chosen.
PROPERTY(AMirroredLocalRouteIsChosenEvenWithoutTheService, "CHOOSE-1, LOCATE-4", at_least(90)) {
    auto parts = with_distinct_addresses(with_matching_routes());
    remove_service(parts);
    auto const others = passed_on_by(parts, is_network);
    auto local = parts.searched().routes.front();
    local.address = Address("LOCAL");
    local.mirror_address = Address("TCP://mirror:4022");
    add_route(parts.searched(), local);
    interest.when(true);
    expect_permitted(parts, joined(others, {line(undeliverable(parts))}));
}

PROPERTY(ALocalRouteIsChosenNextIfTheInstanceHasTheService, "CHOOSE-2", at_least(20)) {
    auto dice = any_dice();
    auto parts = reaching_the_choice(dice);
    auto const home = place_or_remove_service(dice, parts);
    parts = without_routes(parts, is_mirrored);
    interest.when(expect_to_choose(parts, home, Rule::choose_2,
                                   [&](Route const& route) { return !home.empty() && is_local(route); }));
    auto const others = without_routes(parts, is_local);
    if (home.empty() && !others.searched().routes.empty()) expect_permitted(parts, permitted(others));
}

PROPERTY(TheServiceOfALocalRouteCanBeInADatabaseWithAnotherIdentifier, "CHOOSE-2, LOCATE-4", at_least(90)) {
    auto parts = with_distinct_addresses(with_matching_routes());
    auto dice = any_dice();
    misplace_service(dice, parts);
    auto const others = passed_on_by(parts, is_network);
    auto local = parts.searched().routes.front();
    local.address = Address("LOCAL");
    add_route(parts.searched(), local);
    interest.when(true);
    expect_permitted(parts, joined(others, {line(undeliverable(parts))}));
}

PROPERTY(AnyRouteWithANetworkAddressIsChosenNext, "CHOOSE-3", at_least(50)) {
    auto dice = any_dice();
    auto parts = reaching_the_choice(dice);
    auto const home = place_or_remove_service(dice, parts);
    parts = without_routes(
        parts, [&](Route const& route) { return is_mirrored(route) || (!home.empty() && is_local(route)); });
    interest.when(expect_to_choose(parts, home, Rule::choose_3, is_network));
}

PROPERTY(ATransportRouteIsChosenLast, "CHOOSE-4", at_least(25)) {
    auto dice = any_dice();
    auto parts = reaching_the_choice(dice);
    auto const home = place_or_remove_service(dice, parts);
    parts = without_routes(parts, [&](Route const& route) {
        return is_mirrored(route) || is_network(route) || (!home.empty() && is_local(route));
    });
    interest.when(expect_to_choose(parts, home, Rule::choose_4, is_transport));
}

PROPERTY(WithoutACandidateAnOutgoingMessageIsDelayedAndAnIncomingOneIsDropped, "CHOOSE-5", at_least(90)) {
    auto parts = with_matching_routes();
    remove_service(parts);
    auto candidate = parts.searched().routes.front();
    for (auto& route : parts.searched().routes) {
        route.address = Address("LOCAL");
        route.mirror_address.reset();
    }
    interest.when(true);
    expect_permitted(with_shadowed_routes(parts), parts.is_outgoing() ? Outcome(Delay{}) : Outcome(Drop{}));

    candidate.address = Address("TCP://candidate:4022");
    add_route(parts.searched(), candidate);
    expect_permitted(parts, passed_on(parts, candidate.address, candidate.mirror_address));
}

PROPERTY(RoutesThatDifferInAnythingThatCountsAreDifferentChoices, "CHOOSE-0, CHOOSE-3", at_least(10)) {
    auto parts = where_routes_meet({.from = From::a_database});
    parts.addresses.clear();  // nothing comes back
    auto const chosen = a_first_choice(parts);
    if (!chosen || chosen->mirror_address || !chosen->address.is_network()) return;
    auto other = *chosen;
    other.address = Address("TCP://elsewhere:4022");
    interest.when(true);
    REQUIRE_EQ(permitted(with_route_beside(parts, *chosen, other)),
               joined(permitted(parts), Lines{line(Send{other.address})}));
}

PROPERTY(BesideALocalRouteToAServiceHereOtherRoutesDoNotMatter, "CHOOSE-2, CHOOSE-3, CHOOSE-4", at_least(9)) {
    auto parts = where_routes_meet();
    auto dice = any_dice();
    let_services_be_found(dice, parts, 50);
    auto other = *routes(parts.message);
    other.mirror_address.reset();
    if (other.address.is_local()) other.address = Address("TCP://elsewhere:4022");
    auto const chosen = a_first_choice(parts);
    // Where the service may not be found, the process may go back to the other routes.
    if (!chosen || step_of_first_choice(parts) != Rule::choose_2 || may_pass(parts, Rule::locate_4)) return;
    interest.when(true);
    REQUIRE_EQ(permitted(with_route_beside(parts, *chosen, other)), permitted(parts));
}

PROPERTY(TransportIsChosenOnlyWhenNothingElseCouldBe, "CHOOSE-4, CHOOSE-3, CHOOSE-1", at_least(20)) {
    auto const parts = where_routes_meet();
    auto transport = *routes(parts.message);
    transport.mirror_address.reset();
    transport.address = Address("TRANSPORT");
    auto const chosen = a_first_choice(parts);
    if (!chosen || !chosen->address.is_network()) return;
    interest.when(true);
    REQUIRE_EQ(permitted(with_route_beside(parts, *chosen, transport)), permitted(parts));
}

PROPERTY(ATransportRouteUsesTheAddressAtTheStartOfTheServiceName, "TRANSPORT-1, TRANSPORT-2", at_least(50)) {
    auto const address = *rc::gen::element<std::string>("TCP://", "tcp://", "Tcp://") +
                         *rc::gen::element<std::string>("a", "A.b-c", "10.0.0.1", "[::1]") +
                         *rc::gen::element<std::string>(":1", ":4022", ":04022", ":65535");
    auto const path = *rc::gen::element<std::string>("", "/", "/Svc", "/x/TCP://y:1/z");
    auto parts = with_one_matching_route();
    parts.message_forwarding = MessageForwarding::enabled;
    rename_service(parts, parts.message.to_service_name, ServiceName(address + path));
    auto& route = parts.searched().routes.front();
    if (is_network(route)) expect_permitted(parts, passed_on(parts, route.address, route.mirror_address));

    // The route's mirror address is not used, and the address is spelled as in the name.
    route.address = Address("TRANSPORT");
    interest.when(true);
    expect_permitted(parts, passed_on(parts, Address(address)));
    auto const outcome = ways(parts).front().outcome;
    auto const& used =
        is<Send>(outcome) ? std::get<Send>(outcome).address : std::get<Forward>(outcome).address;
    REQUIRE_EQ(used.text(), address);
}

PROPERTY(WithoutAnAddressInTheNameATransportRouteIsUndeliverable,
         "TRANSPORT-2, TRANSPORT-1, CHOOSE-4, CHOOSE-5", at_least(90)) {
    auto const name = *rc::gen::element<std::string>(
        "Svc", "", "TCP://a", "TCP://a:65536/x", "TCP://a:0/x", " TCP://a:1", "TCP://a:4022x", "TCP:/a:4022",
        "HTTP://a:4022", "TCP://:4022", "TCP://a b:4022", "TCP://a:+22", "TCP://a:", "x/TCP://a:4022",
        "a:4022", "LOCAL");
    auto parts = with_distinct_addresses(with_matching_routes());
    auto dice = any_dice();
    rename_service(parts, parts.message.to_service_name, ServiceName(name));
    expect_permitted(parts, passed_on_by(parts, is_network));

    // Only a mirrored TRANSPORT route is chosen before the others, and they are not tried afterward.
    auto transport = parts.searched().routes.front();
    transport.address = Address("TRANSPORT");
    if (dice.percent(50))
        transport.mirror_address = Address("TCP://mirror:4022");
    else
        parts.searched().routes.clear();
    add_route(parts.searched(), transport);
    interest.when(true);
    expect_permitted(with_shadowed_routes(parts), undeliverable(parts));
    RC_ASSERT(may_pass(parts, Rule::transport_2));
    REQUIRE_EQ(permitted(parts, with_reading(AbsentServiceOutgoing::drop)), Lines{line(Drop{})});
    REQUIRE_EQ(permitted(parts, with_reading(AbsentServiceIncoming::delay)), Lines{line(Delay{})});
}

}  // namespace
}  // namespace ssbroute::testing
