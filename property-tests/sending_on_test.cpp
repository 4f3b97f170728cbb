// "Sending and forwarding".
#include <algorithm>
#include <utility>

#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// One matching route to a service that is also local. TRANSPORT has properties of its own.
ScenarioParts with_chosen_route(Shape const& shape = {}) {
    auto parts = with_one_matching_route(shape);
    auto dice = any_dice();
    auto& route = parts.searched().routes.front();
    if (route.address.is_transport()) route.address = draw_network_address(dice);
    if (dice.percent(30)) route.mirror_address = draw_network_address(dice);
    if (route.address.is_local() || dice.percent(50)) place_service(dice, parts);
    return parts;
}

void expect_delivery(ScenarioParts const& parts) {
    for (auto const& way : ways(parts)) REQUIRE_EQ(kind_of(way.outcome), "deliver");
}

// Asserts that the outcome is of this kind and has both addresses as the route spells them, unless the route
// is LOCAL. Returns whether the message leaves.
template <typename Kind>
bool expect_to_leave(ScenarioParts const& parts) {
    auto const& route = parts.searched().routes.front();
    if (route.address.is_local()) {
        expect_delivery(parts);
        return false;
    }
    expect_permitted(parts, Kind{route.address, route.mirror_address});
    auto const outcome = std::get<Kind>(ways(parts).front().outcome);
    REQUIRE_EQ(outcome.address.text(), route.address.text());
    if (route.mirror_address) REQUIRE_EQ(outcome.mirror_address->text(), route.mirror_address->text());
    return true;
}

PROPERTY(AnOutgoingMessageIsSentToTheChosenAddressUnlessItIsLocal, "SEND-1, FORWARD-1, FORWARD-2",
         at_least(50)) {
    interest.when(expect_to_leave<Send>(with_chosen_route({.from = From::a_database})));
}

PROPERTY(WithForwardingAnIncomingMessageIsForwardedToTheChosenAddressUnlessItIsLocal, "FORWARD-2, FORWARD-1",
         at_least(50)) {
    auto parts = with_chosen_route({.from = From::outside});
    parts.message_forwarding = MessageForwarding::enabled;
    interest.when(expect_to_leave<Forward>(parts));
}

PROPERTY(WithoutForwardingAnIncomingMessageIsDroppedUnlessTheChosenAddressIsLocal, "FORWARD-1, FORWARD-2",
         at_least(50)) {
    auto parts = with_chosen_route({.from = From::outside});
    parts.message_forwarding = MessageForwarding::disabled;
    auto route = parts.searched().routes.front();
    if (route.address.is_local()) {
        expect_delivery(parts);
        return;
    }
    interest.when(true);
    if (*rc::gen::arbitrary<bool>()) parts.searched().routes.front().address = Address("TRANSPORT");
    // A LOCAL route that lost to a mirrored one is not tried afterward.
    bool const is_mirrored = std::exchange(route.mirror_address, std::nullopt).has_value();
    route.address = Address("LOCAL");
    if (is_mirrored) add_route(parts.searched(), route);
    expect_permitted(with_shadowed_routes(parts), Drop{});
}

PROPERTY(AMessageToAnOwnAddressIsRoutedAgainAsIncoming, "LOOP-1", at_least(45)) {
    auto parts = with_one_matching_route({.from = From::a_database});
    auto dice = any_dice();
    auto& route = parts.searched().routes.front();
    if (!route.address.is_network()) route.address = draw_network_address(dice);
    parts.addresses = {draw_network_address(dice), draw_network_address(dice)};
    if (dice.percent(50)) parts.addresses[dice.below(2)] = respelled(dice, route.address);
    if (dice.percent(50)) parts.message.sent_by = SentBy::target;
    if (std::find(parts.addresses.begin(), parts.addresses.end(), route.address) == parts.addresses.end()) {
        expect_permitted(parts, Send{route.address, route.mirror_address});
        return;
    }
    auto incoming = parts;
    incoming.message.to_broker_instance = specified_identifier(parts);
    incoming.message.origin_database.reset();
    interest.when(true);
    expect_permitted(parts, permitted(incoming));
}

PROPERTY(ATransportRouteIsAsIfItHadTheAddressInTheName, "LOOP-1, TRANSPORT-1", at_least(25)) {
    auto parts = with_one_matching_route({.from = From::a_database});
    auto dice = any_dice();
    auto& route = parts.searched().routes.front();
    route.address = Address("TCP://named:4022");
    route.mirror_address.reset();
    rename_service(parts, parts.message.to_service_name, ServiceName("tcp://NAMED:4022/Svc"));
    if (dice.percent(50)) parts.addresses.push_back(route.address);
    interest.when(may_pass(parts, Rule::loop_1));
    auto const expected = permitted(parts);
    route.address = Address("TRANSPORT");
    expect_permitted(parts, expected);
}

// The outcome `send` does not show the identifier, so the message comes back to a table that does.
PROPERTY(AMessageLeavesWithItsOwnIdentifierOrElseThatOfItsRoute, "SEND-1, LOOP-1, route-identifier",
         at_least(8)) {
    auto parts = with_distinct_addresses(with_one_matching_route({.from = From::a_database}));
    if (parts.searched().name == "msdb") return;
    parts.message.sent_by = SentBy::initiator;
    parts.addresses = {parts.searched().routes.front().address};
    auto const& service = parts.message.to_service_name;
    auto const identifier = specified_identifier(parts);
    Address const with("TCP://with-identifier:4022");
    Address const plain("TCP://without-identifier:4022");
    auto& msdb = parts.database("msdb");
    enable(parts, msdb);
    msdb.routes = {{"With", service, identifier.value_or(common_identifier()), {}, with, {}},
                   {"Plain", service, {}, {}, plain, {}}};
    bool const has_own = parts.message.to_broker_instance.has_value();
    interest.when(identifier && !has_own);
    expect_permitted(parts, Forward{identifier ? with : plain});
    REQUIRE_EQ(permitted(parts, with_reading(RouteIdentifier::not_carried)),
               Lines{line(Forward{has_own ? with : plain})});
}

PROPERTY(OutgoingIsNeverDroppedOrForwardedUnlessItComesBack, "SEND-1, CHOOSE-5, MATCH-7, LOOP-1",
         at_least(65)) {
    auto parts = *scenario_parts({.from = From::a_database});
    auto dice = any_dice();
    if (dice.percent(50)) let_routes_meet(dice, parts);
    for (auto const& way : ways(parts)) {
        if (way.passes(Rule::loop_1)) continue;
        interest.when(first_matching_step(parts).has_value());
        REQUIRE_NE(kind_of(way.outcome), "drop");
        REQUIRE_NE(kind_of(way.outcome), "forward");
    }
}

PROPERTY(IncomingIsNeverSent, "FORWARD-2, FORWARD-1, SEND-1", at_least(11)) {
    auto parts = *scenario_parts({.from = From::outside});
    auto dice = any_dice();
    if (dice.percent(50)) let_routes_meet(dice, parts);
    for (auto const& way : ways(parts, {}, OtherReadings::explored)) {
        interest.when(is<Forward>(way.outcome));
        REQUIRE_NE(kind_of(way.outcome), "send");
    }
}

PROPERTY(WithoutForwardingNothingIsForwarded, "FORWARD-1, FORWARD-2, forwarding-inactive", at_least(14)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    if (dice.percent(50)) let_routes_meet(dice, parts);
    parts.message_forwarding = MessageForwarding::disabled;
    for (auto const& way : ways(parts, {}, OtherReadings::explored)) {
        interest.when(way.passes(Rule::forward_1));
        REQUIRE_NE(kind_of(way.outcome), "forward");
    }
}

PROPERTY(TurningForwardingOnChangesOnlyWhatWasDropped, "FORWARD-1, FORWARD-2", at_least(10)) {
    auto off = *scenario_parts();
    auto dice = any_dice();
    if (dice.percent(50)) let_routes_meet(dice, off);
    off.message_forwarding = MessageForwarding::disabled;
    auto on = off;
    on.message_forwarding = MessageForwarding::enabled;
    auto const before = ways(off);
    auto const after = ways(on);
    REQUIRE_EQ(before.size(), after.size());
    for (std::size_t i = 0; i < before.size(); ++i) {
        if (line(before[i].outcome) == line(after[i].outcome)) continue;
        interest.when(true);
        REQUIRE_EQ(kind_of(before[i].outcome), "drop");
        REQUIRE_EQ(kind_of(after[i].outcome), "forward");
    }
}

PROPERTY(WithoutForwardingNoAddressIsReadFromTheName, "FORWARD-1, TRANSPORT-1, TRANSPORT-2", at_least(30)) {
    auto parts = *scenario_parts({.from = From::outside});
    auto dice = any_dice();
    let_routes_meet(dice, parts);
    for (auto& route : parts.searched().routes)
        if (dice.percent(60)) route.address = Address("TRANSPORT");
    parts.message_forwarding = MessageForwarding::disabled;
    auto with_address = parts;
    auto without_address = parts;
    rename_service(with_address, parts.message.to_service_name, ServiceName("TCP://b:4022/Renamed"));
    rename_service(without_address, parts.message.to_service_name, ServiceName("Renamed"));
    for (auto const& way : ways(with_address)) {
        auto const chosen = way.chosen_last();
        interest.when(chosen && chosen->address.is_transport());
    }
    REQUIRE_EQ(whole_answer(with_address), whole_answer(without_address));
}

PROPERTY(OwnAddressesDoNotMatterToIncomingMessages, "LOOP-1, FORWARD-2", at_least(14)) {
    auto parts = *scenario_parts({.from = From::outside});
    auto dice = any_dice();
    let_routes_meet(dice, parts);
    point_to_itself(dice, parts);
    auto changed = parts;
    changed.addresses.clear();
    for (auto const& way : ways(parts)) interest.when(is<Forward>(way.outcome));
    REQUIRE_EQ(spelled_answer(changed), spelled_answer(parts));
}

PROPERTY(NothingIsSentToAnOwnAddress, "LOOP-1, SEND-1, transport-self-address, mirrored-self-address",
         at_least(20)) {
    auto parts = *scenario_parts({.from = From::a_database});
    auto dice = any_dice();
    if (dice.percent(60)) let_routes_meet(dice, parts);
    point_to_itself(dice, parts);
    for (auto const& way : ways(parts, {}, OtherReadings::explored)) {
        interest.when(way.passes(Rule::loop_1));
        auto const* send = std::get_if<Send>(&way.outcome);
        if (send == nullptr) continue;
        bool const own =
            std::find(parts.addresses.begin(), parts.addresses.end(), send->address) != parts.addresses.end();
        auto const exemption =
            send->mirror_address ? Reading::mirrored_self_address : Reading::transport_self_address;
        if (own) RC_ASSERT(way.deviations.contains(exemption));
    }
}

PROPERTY(AnOwnAddressThatNoRouteNamesDoesNotMatter, "LOOP-1", at_least(60)) {
    auto parts = *scenario_parts({.from = From::a_database});
    // The two words are no network addresses; as a mirror address one of them would be named.
    for (auto& database : parts.databases)
        for (auto& route : database.routes)
            if (route.mirror_address && !route.mirror_address->is_network()) route.mirror_address.reset();
    auto changed = parts;
    changed.addresses.emplace_back("TCP://nobody-names-this:4022");
    changed.addresses.emplace_back("LOCAL");
    changed.addresses.emplace_back("TRANSPORT");
    for (auto const& way : ways(parts)) interest.when(way.chosen_first().has_value());
    REQUIRE_EQ(spelled_answer(changed), spelled_answer(parts));
}

}  // namespace
}  // namespace ssbroute::testing
