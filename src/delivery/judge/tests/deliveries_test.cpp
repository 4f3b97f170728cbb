// The level `deliveries`.
#include <gtest/gtest.h>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, DoesNotListTheMessagesOfAHugeEvent) {
    SendMessage many{"m"};
    many.count = 1'000'000'000;
    set_up({route_to("store")}, {event(0, many), end(300)});
    EXPECT_EQ(verdict(direct(0, "m-999999999", Kind::hold)), "missing SEND-1");
    parts.parameters.resend_after = {60};
    EXPECT_EQ(deliveries({delivery(0, "m-1")}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesAreExactlyOnceAndInOrder) {
    set_up({route_to("store")}, {send(0, "m"), send(5, "n")});
    EXPECT_EQ(deliveries({delivery(0), delivery(5, "n")}), "permitted");
    EXPECT_EQ(deliveries({delivery(5, "n"), delivery(5)}), "0 ORDER-1");
    EXPECT_EQ(deliveries({delivery(0), delivery(5)}), "1 ORDER-1");
    EXPECT_EQ(deliveries({delivery(0), delivery(0, "n")}), "1 SEND-1");
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
    EXPECT_EQ(deliveries({step(0, "spare", "m", Kind::deliver, "Parts")}), "0 LOCATE-1");
}

TEST_F(ValidatorTest, DeliveriesThroughAForwarderAreRequiredOnlyWithResends) {
    set_up({route_to("hub")}, {send(0, "m"), end(300)});
    EXPECT_EQ(deliveries({}), "permitted");
    parts.parameters.resend_after = {60};
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesNeedAPathThatIsOpenInOrder) {
    auto const link = [](Seconds when, InstanceNumber other, Reach reach) {
        return event(when, LinkReach{at_hub, other, reach});
    };
    // The two links are never up together, but the hub can hold the message.
    set_up({route_to("hub")}, {link(0, at_store, Reach::down), send(0, "m"), link(10, at_shop, Reach::down),
                               link(20, at_store, Reach::up), end(300)});
    EXPECT_EQ(deliveries({delivery(30)}), "permitted");
    EXPECT_EQ(deliveries({delivery(5)}), "0 SEND-1");
    set_up({route_to("hub")}, {link(0, at_shop, Reach::down), send(0, "m"), link(10, at_store, Reach::down),
                               link(20, at_shop, Reach::up), end(300)});
    EXPECT_EQ(deliveries({delivery(30)}), "0 SEND-1");
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesAreRequiredAfterAQuietPeriod) {
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(100, at_store), end(249)});
    EXPECT_EQ(deliveries({}), "permitted");
    parts.events.push_back(end(250));
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    parts.conversations[0].lifetime = 200;
    EXPECT_EQ(deliveries({}), "permitted");
    EXPECT_EQ(deliveries({delivery(210)}), "0 LOOP-2");
}

TEST_F(ValidatorTest, DeliveriesAreExcusedByAnErrorOnlyIfAnInstanceCanDropTheMessage) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(100, at_store), end(300)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    // The mirror has no service to deliver to.
    set_up({route_to("spare")},
           {send(0, "m"), event(100, RouteAltered{{at_shop, "Shop"}, route_to("store")}), end(300)});
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesWaitForARequestOnlyWithDynamicRouting) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    std::vector const events = {send(0, "m"), event(100, RouteCreated{{at_shop, "Shop"}, route_to("store")}),
                                end(300)};
    set_up({}, events);
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    set_up({dynamic_route()}, events);
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesCannotBeLostAtAMirrorThatWasNeverThePrincipal) {
    profile.prefer(ReadingOverTime::role_given_up, 1);
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    set_up({mirrored_route()}, {down(0, at_store), send(0, "m"), up(100, at_store), end(300)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesAllowARoundOfResendsAfterThePredecessor) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {cut(0), send(0, "m"), send(5, "n"), repair(100), end(299)});
    EXPECT_EQ(deliveries({delivery(150)}), "permitted");
    EXPECT_EQ(deliveries({delivery(149)}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesExcuseALossInFlightOnlyWithoutResends) {
    set_up({route_to("store")}, {send(0, "m"), cut(5), repair(10), end(300)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    set_up({route_to("store")}, {send(0, "m"), cut(1), repair(10), end(300)});
    EXPECT_EQ(deliveries({}), "permitted");
    parts.parameters.resend_after = {60};
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesExcuseAMessageThatCanHaveOvertakenItsPredecessor) {
    auto const second_sent_at = [&](Seconds when) {
        set_up({route_to("store")}, {send(0, "m"), send(when, "n"), end(300)});
        return deliveries({delivery(0)});
    };
    EXPECT_EQ(second_sent_at(1), "permitted");
    EXPECT_EQ(second_sent_at(2), "missing ACK-1");

    // Only a message in transit may be discarded for arriving early.
    set_up_local({route("Local")}, {send(0, "m"), send(0, "n")});
    EXPECT_EQ(deliveries({step(0, "shop", "m", Kind::deliver, "Parts")}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesDoNotExcuseALossWithAnOutageBeforeThePredecessor) {
    auto const second_sent_at = [&](Seconds when) {
        set_up({route_to("store")}, {cut(0), send(0, "m"), repair(10), send(when, "n"), end(900)});
        return deliveries({delivery(20)});
    };
    EXPECT_EQ(second_sent_at(21), "permitted");
    EXPECT_EQ(second_sent_at(22), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesOrderTheRepliesThatPrecedeARestore) {
    History const reversed = {delivery(0), step(30, "shop", "s", Kind::deliver, "Shop"),
                              step(40, "shop", "r", Kind::deliver, "Shop")};
    set_up({route_to("hub")}, {send(0, "m"), send_reply(5, "r"), send_reply(20, "s"), restore(500)});
    EXPECT_EQ(deliveries(reversed), "1 ORDER-1");
    // A new target sends the second reply.
    set_up({route_to("hub")},
           {send(0, "m"), send_reply(5, "r"), restore(10), send(15, "n"), send_reply(20, "s")});
    EXPECT_EQ(deliveries(reversed), "permitted");
}

// The longest wait is 60 seconds, so a quiet period lasts 150.
TEST_F(ValidatorTest, ADeliveryIsLateAfterAQuietPeriodWithoutAForwarder) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), end(1000)});
    EXPECT_EQ(deliveries({delivery(150), delivery(300, "n")}), "permitted");
    EXPECT_EQ(deliveries({delivery(160), delivery(160, "n")}), "0 ACK-1");
    EXPECT_EQ(deliveries({delivery(150), delivery(310, "n")}), "1 ACK-1");
    set_up({route_to("hub")}, {send(0, "m"), end(1000)});
    EXPECT_EQ(deliveries({delivery(900)}), "permitted");
}

TEST_F(ValidatorTest, ALaterOutageDoesNotExcuseALateDelivery) {
    parts.parameters.resend_after = {60};
    auto const with_cut_at = [&](Seconds cut_at, Seconds delivered_at) {
        set_up({route_to("store")}, {send(0, "m"), cut(cut_at), repair(500), end(1000)});
        return deliveries({delivery(delivered_at)});
    };
    EXPECT_EQ(with_cut_at(400, 300), "0 ACK-1");
    EXPECT_EQ(with_cut_at(400, 510), "0 ACK-1");
    EXPECT_EQ(with_cut_at(140, 650), "permitted");
    EXPECT_EQ(with_cut_at(140, 660), "0 ACK-1");
}

TEST_F(ValidatorTest, ADeliveryNeedsAPathWithinTheForwardLimit) {
    set_up({route_to("far")}, {send(0, "m")});
    parts.instances.push_back(forwarder("far", {route_to("hub")}));
    parts.parameters.forward_limit = 2;
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
    parts.parameters.forward_limit = 1;
    EXPECT_EQ(deliveries({delivery(0)}), "0 LOOP-2");
    profile.prefer(ReadingOverTime::forward_limit, 1);
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");

    profile = {};
    parts.instances.back() =
        forwarder("far", {route_to("hub"), route("Short").to("OrderParts").at(address_of("store"))});
    EXPECT_EQ(deliveries({delivery(0)}), "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
