// "Equality", in the rules that depend on it. No expectation here uses the implementation's comparisons.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "support/asking.hpp"
#include "support/property.hpp"
#include "support/similar_values.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// A message from database A, which has these routes. msdb has none.
ScenarioParts sent_with(std::vector<Route> routes, std::string const& service = "Svc") {
    ScenarioParts parts{.now = noon(), .databases = {{"msdb"}}};
    parts.message = {.origin_database = "A", .to_service_name = ServiceName(service)};
    parts.searched().routes = std::move(routes);
    return parts;
}

Route route_to(std::string const& address, std::string const& name = "R") {
    return {.name = name, .address = Address(address)};
}

PROPERTY(RoutesAreIdenticalOnlyIfTheirHostsAndPortsAreEqual, "CHOOSE-0, CHOOSE-1, CHOOSE-3", at_least(50)) {
    auto dice = any_dice();
    auto const addresses = draw_similar_addresses(dice);
    std::vector table = {route_to(addresses.first, "First"), route_to(addresses.second, "Second")};
    if (dice.percent(30))
        for (auto& route : table)
            route.mirror_address = std::exchange(route.address, Address("TCP://principal:4022"));
    auto const parts = sent_with(table);
    interest.when(!addresses.are_equal);
    REQUIRE_EQ(answer_of(parts).permitted.size(), addresses.are_equal ? 1U : 2U);
    REQUIRE_EQ(ways(parts).size(), addresses.are_equal ? 1U : 2U);
}

PROPERTY(AMessageComesBackOnlyIfTheHostAndThePortAreTheInstances, "LOOP-1, SEND-1, TRANSPORT-1",
         at_least(50)) {
    auto dice = any_dice();
    auto const addresses = draw_similar_addresses(dice);
    auto parts = dice.percent(30) ? sent_with({route_to("TRANSPORT")}, addresses.first + "/Svc")
                                  : sent_with({route_to(addresses.first)});
    parts.addresses = {Address(addresses.second)};
    interest.when(!addresses.are_equal);
    REQUIRE_EQ(spelled_answer(parts).at(0), addresses.are_equal ? "delay" : "send to " + addresses.first);
}

PROPERTY(ARouteMatchesAnIdentifierOnlyIfEveryDigitIsEqual, "MATCH-1, MATCH-3", at_least(50)) {
    auto dice = any_dice();
    auto const guids = draw_similar_guids(dice);
    Send const plain{Address("TCP://plain:4022")};
    Send const mirrored{Address("TCP://principal:4022"), Address("TCP://mirror:4022")};
    auto parts =
        sent_with({{"Plain", ServiceName("Svc"), BrokerIdentifier(guids.first), {}, plain.address, {}},
                   {"Mirrored",
                    ServiceName("Svc"),
                    BrokerIdentifier(guids.second),
                    {},
                    mirrored.address,
                    mirrored.mirror_address}});
    interest.when(!guids.are_equal);
    // The mirrored route wins if both routes match together.
    auto const for_first = line(guids.are_equal ? mirrored : plain);
    expect_permitted(parts, joined({for_first}, {line(mirrored)}));
    parts.message.to_broker_instance = BrokerIdentifier(guids.first);
    expect_permitted(parts, Lines{for_first});
}

PROPERTY(ADatabaseHasAnIdentifierOnlyIfEveryDigitIsEqual, "LOCATE-1, REPLY-1, REPLY-2", at_least(50)) {
    auto dice = any_dice();
    auto const guids = draw_similar_guids(dice);
    auto parts = sent_with({route_to("LOCAL")});
    parts.databases.push_back({"B", BrokerIdentifier(guids.first), Broker::enabled, {ServiceName("Svc")}});
    parts.message.to_broker_instance = BrokerIdentifier(guids.second);
    interest.when(!guids.are_equal);
    expect_permitted(parts, guids.are_equal ? Outcome(Deliver{"B"}) : Delay{});

    parts.message.origin_database.reset();
    parts.message.sent_by = SentBy::target;
    parts.message_forwarding = MessageForwarding::enabled;
    parts.searched().routes = {route_to("TCP://next:4022")};
    expect_permitted(parts, guids.are_equal ? Outcome(Deliver{"B"}) : Forward{Address("TCP://next:4022")});
}

PROPERTY(ServiceNamesOutsideAsciiAreComparedByteByByte,
         "NAME-1, MATCH-1, MATCH-2, MATCH-3, MATCH-4, MATCH-6, CHOOSE-2, LOCATE-1, LOCATE-2, LOCATE-3",
         at_least(50)) {
    auto dice = any_dice();
    auto const names = draw_similar_names(dice);
    ServiceName const similar(names.second);
    auto const any_identifier = [&] {
        return dice.percent(50) ? std::optional(common_identifier()) : std::nullopt;
    };
    Address const address("TCP://host:4022");
    auto parts = sent_with({{"R", similar, any_identifier(), {}, address, {}}}, names.first);
    parts.message.to_broker_instance = any_identifier();
    interest.when(!names.are_equal);
    expect_permitted(parts, names.are_equal ? Outcome(Send{address}) : Delay{});

    parts.searched().routes.front().remote_service_name = ServiceName(dynamic_routing_service);
    parts.pending_route_requests = {similar};
    expect_permitted(parts, Delay{names.are_equal ? RouteRequest::none : RouteRequest::made});

    parts.searched().routes.clear();
    if (!parts.message.to_broker_instance) parts.searched().routes = {route_to("LOCAL")};
    auto& home = dice.percent(50) ? parts.database("B") : parts.searched();
    home.service_broker_guid = common_identifier();
    home.services = {similar};
    expect_permitted(parts, names.are_equal ? Outcome(Deliver{home.name}) : Delay{});
}

PROPERTY(DatabasesWithSimilarNamesHaveTheirOwnTables, "SCOPE-1", at_least(50)) {
    auto dice = any_dice();
    auto const names = draw_similar_names(dice);
    if (names.are_equal) return;
    auto parts = sent_with({});
    parts.database(names.first).routes = {route_to("TCP://first:4022")};
    parts.database(names.second).routes = {route_to("TCP://second:4022")};
    parts.message.origin_database = names.second;
    interest.when(true);
    expect_permitted(parts, Send{Address("TCP://second:4022")});
}

PROPERTY(ALifetimeIsAnInstantInAnyTimeZone, "EXPIRY-1", at_least(35)) {
    auto dice = any_dice();
    bool const has_expired = dice.percent(50);
    auto const milliseconds = draw_from<int>(dice, {1000, 3, 500, 60'000, 3'600'000, 50'000'000});
    auto const lifetime = draw_time_text(dice, has_expired ? -milliseconds : milliseconds);
    current_run().add_event("parse " + lifetime);
    auto route = route_to("TCP://host:4022");
    route.lifetime = UtcTime::parse(lifetime);
    RC_ASSERT(route.lifetime.has_value());
    auto parts = sent_with({route});
    parts.time_spellings = {{*route.lifetime, lifetime}};
    interest.when(has_expired);
    expect_permitted(parts, has_expired ? Outcome(Delay{}) : Send{route.address});
}

}  // namespace
}  // namespace ssbroute::testing
