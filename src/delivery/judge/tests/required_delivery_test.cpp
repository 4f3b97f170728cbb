// When the level `deliveries` requires a delivery, and when it is late.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, DeliveriesNameTheMissingStep) {
    set_up({route_to("store")}, {send(0, "m"), send_reply(10, "r")});
    EXPECT_THAT(judged({}, Level::deliveries).instead, ElementsAre(delivery(0)));
    EXPECT_THAT(judged({delivery(0)}, Level::deliveries).instead,
                ElementsAre(step(10, "shop", "r", Kind::deliver, "Shop")));
}

// The last attempt and the flight can each take the tolerance.
TEST_F(ValidatorTest, ADeliveryMayFollowTheQuietPeriodByTwiceTheTolerance) {
    parts.parameters.resend_after = {60};
    for (Seconds const last : {100, 1000}) {
        set_up({route_to("store")}, {send(0, "m"), end(last)});
        EXPECT_EQ(deliveries({delivery(152)}), "permitted");
    }
    EXPECT_EQ(deliveries({delivery(153)}), "0 ACK-1");
}

// The quiet period ends at second 150, and the last attempt and the flight can each take the tolerance.
TEST_F(ValidatorTest, DeliveriesDoNotExcuseALossWithALaterChange) {
    parts.parameters.resend_after = {60};
    auto const changes = [](Seconds when) {
        return std::vector{cut(when), down(when, at_store), down(when, at_shop), drop_route(when, "Out"),
                           restore(when)};
    };
    for (auto const& [when, expected] : {std::pair(152, "permitted"), std::pair(153, "missing ACK-1")})
        for (auto const& change : changes(when)) {
            set_up({route_to("store")}, {send(0, "m"), change, end(900)});
            EXPECT_EQ(deliveries({}), expected) << when << " " << change.kind.index();
        }
    set_up({route_to("store")},
           {send(0, "m"), alter_route(500, route_to("hub")), cut(800, at_hub), end(900)});
    EXPECT_THAT(judged({}, Level::deliveries).instead, ElementsAre(delivery(150)));
    EXPECT_THAT(judged({}, Level::deliveries).reason, StartsWith("the path worked,"));
    set_up({route_to("hub")}, {send(0, "m"), cut(800, at_hub), end(900)});
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesAtTheTimeOfARestoreMayAllBeRepeatedOnce) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), restore(10), end(100)});
    History const twice = {delivery(10), delivery(10, "n"), delivery(70), delivery(70, "n")};
    EXPECT_EQ(deliveries(twice), "permitted");
    EXPECT_EQ(deliveries(joined({twice, {delivery(80)}})), "4 ORDER-1");
}

TEST_F(ValidatorTest, DeliveriesAllowAQuietPeriodForAMessageThatMayHaveArrivedEarly) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), end(149)});
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
    parts.events.push_back(end(150));
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesExcuseAnEarlyArrivalWithinAnInstanceAfterADelay) {
    auto const second_sent_at = [&](Seconds when) {
        set_up_local({}, {send(0, "m"), create_route(10, route("Local")), send(when, "n"), end(900)});
        return deliveries({step(60, "shop", "m", Kind::deliver, "Parts")});
    };
    EXPECT_EQ(second_sent_at(15), "permitted");
    EXPECT_EQ(second_sent_at(100), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesDoNotExcuseALossWithAForwarderThatIsNoLongerUsed) {
    set_up({route_to("hub")}, {send(0, "m"), alter_route(10, route_to("store")), send(20, "n"), end(900)});
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");

    Endpoint const store{at_store, "Parts"};
    set_up({route_to("store")},
           {alter_route(0, return_route("hub"), store), send(0, "m"), alter_route(10, return_route(), store),
            send_reply(20, "r"), send_reply(40, "s"), end(900)});
    parts.instances[at_hub] = forwarder("hub", {return_route()});
    EXPECT_EQ(deliveries({delivery(0), step(20, "shop", "r", Kind::deliver, "Shop")}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesWaitForARequestOnlyIfTheSenderCanDelay) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({route_to("store"), dynamic_route()}, {send(0, "m"), end(300)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

// The first attempt and the flight can each take the tolerance.
TEST_F(ValidatorTest, DeliveriesExcuseALossWithAFailureWithinTwiceTheTolerance) {
    auto const with_cut_at = [&](Seconds when) {
        set_up({route_to("store")}, {send(0, "m"), cut(when), repair(10), send(50, "n"), end(900)});
        return deliveries({});
    };
    EXPECT_EQ(with_cut_at(2), "permitted");
    EXPECT_EQ(with_cut_at(3), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesDoNotExcuseALossWithAFailureThatThePredecessorSurvived) {
    set_up({route_to("store")}, {repair(0), send(0, "m"), cut(1), repair(10), send(50, "n"), end(900)});
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
}

// The target may hold m-2 when it is to send r and s, so either event may do nothing.
TEST_F(ValidatorTest, DeliveriesExcuseAReplyWhosePredecessorMayHaveBeenLost) {
    auto const with_cut_at = [&](Seconds when) {
        set_up({route_to("store")}, {event(0, SendMessage{"m", 0, SentBy::initiator, std::nullopt, 2}),
                                     send_reply(5, "r"), send_reply(10, "s"), send_reply(50, "t"), end(900)});
        parts.events.insert(parts.events.begin() + (when < 10 ? 2 : 3), {cut(when), repair(when)});
        return deliveries(
            {step(5, "shop", "r", Kind::deliver, "Shop"), delivery(20, "m-1"), delivery(20, "m-2")});
    };
    EXPECT_EQ(with_cut_at(11), "permitted");
    EXPECT_EQ(with_cut_at(8), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesExcuseALossOnADeadConnectionWithinTheNetworkTimeout) {
    timing.network_timeout = 10;
    auto const sent_at = [&](Seconds when) {
        set_up({route_to("store")}, {down(10, at_store), up(15, at_store), send(when, "m"), end(900)});
        return deliveries({});
    };
    EXPECT_EQ(sent_at(21), "permitted");
    EXPECT_EQ(sent_at(22), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesExcuseTheLossOfARetryInAnyLaterFailure) {
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(10), cut(50), repair(60), end(900)});
    EXPECT_EQ(deliveries({}), "permitted");
    set_up({route_to("store")}, {send(0, "m"), cut(50), repair(60), end(900)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesAreNotRequiredIfTheLifetimeEndsPromptlyAfterTheDeadline) {
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(100), end(900)});
    parts.conversations[0].lifetime = 251;
    EXPECT_EQ(deliveries({}), "permitted");
    parts.conversations[0].lifetime = 252;
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

// The outage removes any waiting copy of m, so the restored database cannot become a second target.
TEST_F(ValidatorTest, DeliveriesDoNotRequireTheReplyOfARestoredTarget) {
    Endpoint const store{at_store, "Parts"};
    set_up({route_to("store")},
           {send(0, "m"), drop_route(5, "Out"), drop_route(5, "Back", store), down(6, at_store),
            up(7, at_store), send_reply(10, "r"), create_route(100, return_route(), store), end(900)});
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
    parts.events.insert(parts.events.end() - 2, restore(50));
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesAreExcusedByAnErrorForAReply) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    auto const with_replies_sent_to = [&](std::string const& name) {
        set_up({route_to("store")}, {alter_route(0, return_route(name), {at_store, "Parts"}), send(0, "m"),
                                     send_reply(10, "r"), send(200, "n"), end(900)});
        auto const found = judged({delivery(0)}, Level::deliveries);
        return found.instead.empty() ? "nothing" : found.instead.front().message;
    };
    EXPECT_EQ(with_replies_sent_to("shop"), "n");
    EXPECT_EQ(with_replies_sent_to("spare"), "nothing");
}

// Either target can get m and n. The longest wait is 64 seconds, so a double quiet period lasts 308.
class TwoTargetsTest : public ValidatorTest {
public:
    TwoTargetsTest() {
        parts.parameters = {};
        set_up(routes, {send(0, "m"), send(10, "n"), end(900)});
        add_depot();
    }

    [[nodiscard]] std::string without_second_delivery() const { return deliveries({delivery(0)}); }

    std::vector<Route> routes = {route_to("store", guid_1), route_to("depot", guid_2)};
    Endpoint depot{at_hub, "Parts"};
};

TEST_F(TwoTargetsTest, RequiresALaterMessageAfterADoubleQuietPeriod) {
    parts.events.back() = end(317);
    EXPECT_EQ(without_second_delivery(), "permitted");
    parts.events.back() = end(318);
    EXPECT_EQ(without_second_delivery(), "missing ACK-1");
}

TEST_F(TwoTargetsTest, NeedsResendsAndAutomaticAcknowledgements) {
    parts.parameters = {.resend_after = {}};
    EXPECT_EQ(without_second_delivery(), "permitted");
    parts.parameters = {.acknowledgements = Acknowledgements::by_event};
    EXPECT_EQ(without_second_delivery(), "permitted");
}

TEST_F(TwoTargetsTest, CountsFromWhenEveryReturnPathWorks) {
    parts.events = {drop_route(0, "Back", depot), send(0, "m"), send(10, "n"),
                    create_route(100, return_route(), depot), end(407)};
    EXPECT_EQ(without_second_delivery(), "permitted");
    parts.events.back() = end(408);
    EXPECT_EQ(without_second_delivery(), "missing ACK-1");
}

TEST_F(TwoTargetsTest, IsNeverLateIfAReturnPathHasAForwarder) {
    History const late = {delivery(0), delivery(800, "n")};
    EXPECT_EQ(deliveries(late), "1 ACK-1");
    parts.instances.push_back(forwarder("hub", {return_route()}));
    parts.events.insert(parts.events.begin(), alter_route(0, return_route("hub"), depot));
    EXPECT_EQ(deliveries(late), "permitted");
}

TEST_F(TwoTargetsTest, HasNoDeadlineForASecondDelivery) {
    EXPECT_EQ(deliveries({delivery(0), delivery(10, "n"), step(800, "depot", "m", Kind::deliver, "Parts")}),
              "permitted");
}

// Resending is optional after the sender itself has delivered or dropped a message.
TEST_F(TwoTargetsTest, DoesNotRelyOnAResendAfterALocalArrivalOrDrop) {
    auto const shop = [&](Route route, std::vector<Database> databases) {
        databases.push_back(database("Shop")
                                .identified_by(guid_3)
                                .offering({"Orders"})
                                .routing_by({routes[0], routes[1], std::move(route)}));
        return instance("shop", std::move(databases));
    };
    std::string const third = "44444444-4444-4444-4444-444444444444";
    parts.instances[at_shop] =
        shop(route("Here").to("OrderParts").with(third), {target(third).routing_by({route("Local")})});
    EXPECT_EQ(without_second_delivery(), "permitted");

    parts.instances[at_shop] = shop(route_to("shop", third), {});
    parts.events.insert(parts.events.begin() + 1, drop_route(5, "shop"));
    EXPECT_EQ(without_second_delivery(), "permitted");
}

TEST_F(TwoTargetsTest, NeedsEveryTargetToHaveAnIdentifier) {
    set_up({route_to("store"), routes[0]},
           {send(0, "m"), alter_route(5, route_to("depot")), send(10, "n"), end(900)});
    parts.instances[at_hub] =
        instance("depot", {database("Parts").offering({"OrderParts"}).routing_by({return_route()})});
    EXPECT_EQ(without_second_delivery(), "permitted");
    parts.events.insert(parts.events.begin(), event(0, IdentifierChanged{depot, BrokerIdentifier(guid_2)}));
    EXPECT_EQ(without_second_delivery(), "missing ACK-1");
}

// Acknowledgements need an event, so nothing has to pin the conversation.
// The longest wait is 60 seconds, so n is due at second 150, and overdue after twice the tolerance.
TEST_F(ValidatorTest, DeliveriesAreNotExcusedByASecondTargetAfterAWholeQuietPeriod) {
    parts.parameters.resend_after = {60};
    auto const with_second_target_at = [&](Seconds when) {
        set_up({route_to("store", guid_1)},
               {send(0, "m"), send(0, "n"), create_route(when, route_to("depot", guid_2)), end(900)});
        add_depot();
        return deliveries({delivery(0)});
    };
    EXPECT_EQ(with_second_target_at(153), "missing ACK-1");
    EXPECT_EQ(with_second_target_at(152), "permitted");
    // The second target also counts if the path works for only one more second.
    parts.events.insert(parts.events.end() - 1, cut(153));
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
}

// The store gets m. The depot is reachable from second 10 on, and a reply from second 20 is due at 170.
class RivalTargetTest : public ValidatorTest {
public:
    void set_up_rival(std::vector<Event> events) {
        events.insert(events.begin(), {send(0, "m"), create_route(10, route_to("depot", guid_2))});
        events.push_back(end(900));
        set_up({route_to("store", guid_1)}, std::move(events));
        add_depot();
        parts.parameters.resend_after = {60};
    }
    static Event reply_from(InstanceNumber from, Seconds when, std::string name) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target, Endpoint{from, "Parts"}});
    }
    static Observation at_depot(Seconds when) { return step(when, "depot", "m", Kind::deliver, "Parts"); }
    static Observation returned(Seconds when, std::string name) {
        return step(when, "shop", std::move(name), Kind::deliver, "Shop");
    }
};

TEST_F(RivalTargetTest, ExcusesAReplyOnlyByADeliveryBeforeItIsOverdue) {
    set_up_rival({send_reply(20, "r")});
    EXPECT_EQ(deliveries({delivery(0), returned(20, "r")}), "permitted");
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
    EXPECT_EQ(deliveries({delivery(0), at_depot(172)}), "permitted");
    EXPECT_EQ(deliveries({delivery(0), at_depot(173)}), "missing ACK-1");
}

TEST_F(RivalTargetTest, MayHoldASecondMessageWithoutAStep) {
    set_up_rival({send_reply(20, "r"), send(172, "n")});
    EXPECT_EQ(deliveries({delivery(0), delivery(172, "n")}), "permitted");
    set_up_rival({send_reply(20, "r"), send(173, "n")});
    EXPECT_EQ(deliveries({delivery(0), delivery(173, "n")}), "missing ACK-1");
}

TEST_F(RivalTargetTest, LeavesRepliesInOrderUntilItCanHaveAMessage) {
    set_up_rival({send_reply(20, "r"), send_reply(30, "s")});
    EXPECT_EQ(deliveries({delivery(0), returned(30, "s")}), "1 ORDER-1");
    EXPECT_EQ(deliveries({delivery(0), at_depot(15), returned(30, "s")}), "permitted");
}

TEST_F(RivalTargetTest, ExcusesNoReplyOnceTheConversationIsPinned) {
    checks = Checks::deliveries;
    set_up_rival({send(15, "n"), send_reply(20, "r")});
    auto const pinned_at = [&](Seconds when) {
        return verdict(joined({direct(0), pinning(when), direct(15, "n")}));
    };
    EXPECT_EQ(pinned_at(13), "missing ACK-1");
    EXPECT_EQ(pinned_at(14), "permitted");
}

// A forwarder's copy can reach the depot after the pin. Its reply is optional, and has its own sequence.
TEST_F(RivalTargetTest, MaySendTheRepliesThatNameItAfterThePin) {
    checks = Checks::deliveries;
    auto const pinned = joined({direct(0), pinning(0), {at_depot(15)}});
    set_up_rival({reply_from(at_hub, 20, "r")});
    EXPECT_EQ(verdict(pinned), "permitted");
    EXPECT_EQ(verdict(joined({pinned, {returned(800, "r")}})), "permitted");
    set_up_rival({reply_from(at_store, 20, "r")});
    EXPECT_EQ(verdict(pinned), "missing ACK-1");
    set_up_rival({reply_from(at_store, 20, "r"), reply_from(at_hub, 30, "s"), reply_from(at_store, 40, "t")});
    EXPECT_EQ(verdict(joined({pinned, {returned(20, "r"), returned(40, "t"), returned(45, "s")}})),
              "permitted");
}

// The sender need not resend a message that the local target holds, so a pin to the store can strand it.
TEST_F(ValidatorTest, DeliveriesDoNotRequireAMessageThatALocalSecondTargetMayHold) {
    parts.parameters = {};
    set_up({route_to("store", guid_1), route_to("depot", guid_2)}, {send(0, "m"), send(0, "n"), end(900)});
    add_depot();
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
    parts.instances[at_hub] = instance("depot", {});
    parts.instances[at_shop] = instance(
        "shop", {database("Shop")
                     .identified_by(guid_3)
                     .offering({"Orders"})
                     .routing_by({route_to("store", guid_1), route("Here").to("OrderParts").with(guid_2)}),
                 target(guid_2).routing_by({route("Local")})});
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesAreNotExcusedByAPinFromBeforeTheConversation) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {restore(10), send(20, "m"), end(900)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    set_up({route_to("store")}, {restore(10), send(20, "m"), send(30, "n"), end(900)});
    EXPECT_EQ(deliveries({delivery(20)}), "missing ACK-1");
    set_up({route_to("store")}, {send(0, "m"), restore(10), send(30, "n"), end(900)});
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
}

// Both routes name only the service, so a pinned message can go to the wrong target.
TEST_F(ValidatorTest, DeliveriesAreExcusedByAPinOnlyIfATargetCanHaveAMessage) {
    parts.parameters.resend_after = {60};
    auto const loses_everything = [&](std::vector<Event> events) {
        set_up({route_to("store"), route("Other").to("OrderParts").at(address_of("depot"))},
               std::move(events));
        add_depot();
        return deliveries({});
    };
    EXPECT_EQ(loses_everything({send(0, "m"), end(900)}), "missing ACK-1");
    EXPECT_EQ(loses_everything({send(0, "m"), send(1, "n"), end(900)}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesAreNotExcusedByARestoreAfterAWholeQuietPeriod) {
    parts.parameters.resend_after = {60};
    auto const loses_a_reply = [&](Seconds restored) {
        set_up({route_to("store")}, {send(0, "m"), send_reply(10, "r"), restore(restored), end(900)});
        return deliveries({delivery(0)});
    };
    EXPECT_EQ(loses_a_reply(162), "permitted");
    EXPECT_EQ(loses_a_reply(163), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesWaitForARequestAtAForwarder) {
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")},
           {send(0, "m"), create_route(10, route_to("store"), {at_hub, "msdb"}), end(900)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route()});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    EXPECT_EQ(deliveries({}), "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
