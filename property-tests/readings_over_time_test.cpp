// spec/readings.md, "Readings over time". Each property draws one of the two answers and asserts its effect.
#include <algorithm>
#include <cstdint>
#include <gtest/gtest.h>
#include <string>

#include "delivery/rules/rule_over_time.hpp"
#include "support/property.hpp"
#include "support/simulating.hpp"

namespace ssbroute::testing {
namespace {

// A run is interesting if its answer is not the preferred one.
template <typename Answer>
Answer any_answer(Dice& dice, Interest& interest) {
    auto const number = dice.below(2);
    interest.when(number == 1);
    return static_cast<Answer>(number);
}

Route route_for(std::string const& service, std::string const& address) {
    return {.name = service, .remote_service_name = ServiceName(service), .address = Address(address)};
}

PROPERTY(ADelayHoldsBackLaterMessagesOfTheSameConversationOnly, "DELAY-1, delayed-conversation",
         at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<DelayedConversation>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::one_target);
    set_routes(parts, {at_a, "Shop"}, {});
    auto const later = parts.start.after_seconds(seconds_up_to(dice, 59));
    auto const timeout = parts.start.after_seconds(60);
    parts.events = {{parts.start, SendMessage{"first", 0}},
                    {later, RouteCreated{{at_a, "Shop"}, catch_all_route(address_of_b)}},
                    {later, SendMessage{"second", 0}},
                    {later, SendMessage{"unrelated", 1}},
                    {timeout.after_seconds(60), Advance{}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    REQUIRE_EQ(times_of(history, "first", ObservationKind::send), Times{timeout});
    REQUIRE_EQ(times_of(history, "second", ObservationKind::send),
               Times{reading == DelayedConversation::waits ? timeout : later});
    REQUIRE_EQ(times_of(history, "unrelated", ObservationKind::send), Times{later});
}

PROPERTY(UnacknowledgedMessagesShareATargetOnlyIfThePickIsKept, "picked-identifier, ACK-1", at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<PickedIdentifier>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::two_targets);
    parts.parameters.acknowledgements = Acknowledgements::by_event;
    parts.events = {{parts.start, SendMessage{"m1"}},
                    {parts.start.after_seconds(seconds_up_to(dice, 90)), SendMessage{"m2"}}};
    auto histories = all_histories(built(parts), answering(reading)).histories;
    Addresses const picked = {dice.percent(50) ? address_of_c : address_of_b};
    std::erase_if(histories, [&](History const& one) { return destinations_of({one}, "m1") != picked; });
    Addresses const both = {address_of_b, address_of_c};
    REQUIRE_EQ(destinations_of(histories, "m2"), reading == PickedIdentifier::kept ? picked : both);
}

PROPERTY(ASecondTargetsAcknowledgementIsRefusedOrIgnored, "second-acknowledgement, ACK-1", at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<SecondAcknowledgement>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::two_targets);
    parts.parameters.acknowledgements = Acknowledgements::by_event;
    set_routes(parts, {at_a, "Shop"}, {catch_all_route(address_of_b)});
    std::string first = "m1";
    std::string second = "m2";
    if (dice.percent(50)) first.swap(second);
    auto const later = parts.start.after_seconds(seconds_up_to(dice, 90));
    parts.events = {{parts.start, SendMessage{"m1"}},
                    {parts.start, RouteAltered{{at_a, "Shop"}, catch_all_route(address_of_c)}},
                    {parts.start, SendMessage{"m2"}},
                    {later, Acknowledge{first}},
                    {later, Acknowledge{second}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    REQUIRE_EQ(times_of(history, first, ObservationKind::pin, Part::acknowledgement), Times{later});
    REQUIRE_EQ(history.back().message, second);
    REQUIRE_EQ(entry(history.back().kind).word,
               reading == SecondAcknowledgement::refused ? "refuse" : "ignore");
}

PROPERTY(DuringARequestAMessageWaitsForTheTimeoutOrForTheRequest, "waiting-for-a-request, DYNAMIC-1, DELAY-1",
         at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<WaitingForARequest>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::requests);
    auto const timeout = parts.start.after_seconds(60);
    auto const end = timeout.after_seconds(seconds_up_to(dice, 200));
    parts.events = {
        {parts.start, SendMessage{"m"}},
        {parts.start.after_seconds(1), RouteCreated{{at_a, "Shop"}, route_for("OrderParts", address_of_b)}},
        {end, RequestEnded{at_a, ServiceName("OrderParts")}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    REQUIRE_EQ(times_of(history, "m", ObservationKind::send),
               Times{reading == WaitingForARequest::time_out ? timeout : end});
}

PROPERTY(AFruitlessRequestIsRepeatedAfterTheTimeoutOrAtOnce, "fruitless-request, DYNAMIC-1", at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<FruitlessRequest>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::requests);
    auto const end = parts.start.after_seconds(seconds_up_to(dice, 59));
    parts.events = {{parts.start, SendMessage{"m"}},
                    {end, RequestEnded{at_a, ServiceName("OrderParts")}},
                    {end.after_seconds(61), Advance{}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    REQUIRE_EQ(times_of(history, "m", ObservationKind::request_route),
               Times{parts.start, reading == FruitlessRequest::at_once ? end : end.after_seconds(60)});
}

PROPERTY(IfBothPartnersClaimTheRoleEitherOrNeitherGetsTheMessage, "both-claim, MIRROR-2", at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<BothClaim>(dice, interest);
    auto parts = mirrored_network(dice, at_b);
    parts.instances[at_c].role = MirrorRole::principal;
    parts.events = {{parts.start, SendMessage{"m"}},
                    {parts.start.after_seconds(seconds_up_to(dice, 90)), Advance{}}};
    auto const histories = all_histories(built(parts), answering(reading)).histories;
    Addresses const both = {address_of_b, address_of_c};
    REQUIRE_EQ(destinations_of(histories, "m"), reading == BothClaim::either ? both : Addresses());
}

PROPERTY(WithoutASuccessorTheLastPrincipalOrNeitherPartnerGetsTheMessage, "role-given-up, MIRROR-4, MIRROR-5",
         at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<RoleGivenUp>(dice, interest);
    auto const principal = dice.percent(50) ? at_c : at_b;
    auto parts = mirrored_network(dice, principal);
    auto const later = parts.start.after_seconds(seconds_up_to(dice, 90));
    parts.events = {
        {parts.start, SendMessage{"m1"}},
        {later, RoleChanged{principal, MirrorRole::mirror}},
        {later, InstanceReach{principal == at_b ? at_c : at_b, dice.percent(50) ? Reach::down : Reach::up}},
        {later, SendMessage{"m2"}}};
    auto const histories = all_histories(built(parts), answering(reading)).histories;
    Addresses const last = {principal == at_b ? address_of_b : address_of_c};
    REQUIRE_EQ(destinations_of(histories, "m2"), reading == RoleGivenUp::last_principal ? last : Addresses());
}

PROPERTY(AtTheForwardLimitAMessageIsDiscardedOrKeepsLooping, "forward-limit, LOOP-2", at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<ForwardLimit>(dice, interest);
    auto parts = forwarding_loop(dice);
    parts.parameters.forward_limit = static_cast<std::uint32_t>(1 + dice.below(3));
    parts.events = {{parts.start, SendMessage{"m"}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    std::size_t forwarders = 0;
    for (auto const& one : parts.instances)
        if (one.instance.message_forwarding() == MessageForwarding::enabled) ++forwarders;
    // A loop is certain only after a forward for each forwarder.
    std::size_t const limit = parts.parameters.forward_limit;
    REQUIRE_EQ(times_of(history, "m", ObservationKind::forward).size(),
               reading == ForwardLimit::discards ? limit : std::max(limit, forwarders));
    REQUIRE_EQ(entry(history.back().kind).word, reading == ForwardLimit::discards ? "discard" : "go-round");
}

PROPERTY(AnUnroutableMessageEndsItsConversationOnlyIfAnErrorIsReturned, "unroutable-forward, FORWARD-2",
         at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<UnroutableForward>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::forwarding);
    // The service name contains no address, so b drops the message.
    set_routes(parts, {at_b, "msdb"}, {catch_all_route("TRANSPORT"), route_for("Orders", address_of_a)});
    auto const later = parts.start.after_seconds(seconds_up_to(dice, 90));
    parts.events = {{parts.start, SendMessage{"m1"}}, {later, SendMessage{"m2"}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    bool const is_silent = reading == UnroutableForward::silent;
    REQUIRE_EQ(times_of(history, "m1", ObservationKind::drop), Times{parts.start});
    REQUIRE_EQ(times_of(history, "m1", ObservationKind::error, Part::error),
               is_silent ? Times() : Times{parts.start});
    REQUIRE_EQ(times_of(history, "m2", ObservationKind::send), is_silent ? Times{later} : Times());
}

PROPERTY(AForwardedMessageKeepsItsIdentifierAndGetsItsRoutesOnlyIfThatIsAdded,
         "forwarder-identifier, FORWARD-2", at_least(35)) {
    auto dice = any_dice();
    auto const reading = any_answer<ForwarderIdentifier>(dice, interest);
    auto parts = draw_network(dice, NetworkFocus::forwarding);
    bool const is_specified = dice.percent(30);
    BrokerIdentifier const identifier(guid_of_two);
    if (is_specified) parts.conversations.front().to_broker_instance = identifier;
    ServiceName const service("OrderParts");
    set_routes(parts, {at_b, "msdb"}, {{"Next", service, identifier, {}, Address(address_of_c), {}}});
    // Instance c delivers only a message that has the identifier.
    set_routes(parts, {at_c, "msdb"},
               {{"Local", service, identifier, {}, Address("LOCAL"), {}},
                route_for("OrderParts", "TCP://nowhere:4022")});
    parts.events = {{parts.start, SendMessage{"m"}}};
    auto const history = drawn_from(built(parts), 1, answering(reading));
    REQUIRE_EQ(times_of(history, "m", ObservationKind::forward), Times{parts.start});
    REQUIRE_EQ(times_of(history, "m", ObservationKind::deliver),
               is_specified || reading == ForwarderIdentifier::added ? Times{parts.start} : Times());
}

TEST(Properties, CoverEveryRuleAndReadingOverTime) {
    for (auto const& rule : rules_over_time) EXPECT_TRUE(has_property_about(rule.id)) << rule.id;
    for (auto const& reading : readings_over_time) EXPECT_TRUE(has_property_about(reading.id)) << reading.id;
}

}  // namespace
}  // namespace ssbroute::testing
