// Copies that are lost in flight, and the network timeout.
#include <gtest/gtest.h>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

Observation leaves_shop(Seconds when) { return step(when, "shop", "m", Kind::send, "store"); }
Observation fails_at_shop(Seconds when) { return step(when, "shop", "m", Kind::unreachable, "store"); }

TEST_F(ValidatorTest, LosesACopyOnlyIfItsConnectionFailsPromptlyAfterItLeft) {
    for (auto const& failure : {cut(1), down(1, at_shop), down(1, at_store)}) {
        set_up({route_to("store")}, {send(0, "m"), failure});
        EXPECT_EQ(verdict({leaves_shop(0)}), "permitted");
        EXPECT_EQ(verdict(direct(0)), "permitted");
    }
    for (auto const& failure : {cut(2), down(2, at_shop), cut(1, at_hub)}) {
        set_up({route_to("store")}, {send(0, "m"), failure});
        EXPECT_EQ(verdict({leaves_shop(0)}), "missing FORWARD-2");
    }
    set_up({route_to("store")}, {cut(0), repair(0), send(0, "m")});
    EXPECT_EQ(verdict({leaves_shop(0)}), "missing FORWARD-2");
}

TEST_F(ValidatorTest, ALostCopyMustBeResentAndCannotArriveLater) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m"), cut(1), repair(5), end(200)});
    EXPECT_EQ(verdict(joined({{leaves_shop(0)}, direct(60)})), "permitted");
    EXPECT_EQ(verdict({leaves_shop(0)}), "missing ACK-1");
    EXPECT_EQ(verdict({leaves_shop(0), delivery(6)}), "1 FORWARD-2");
}

TEST_F(ValidatorTest, AnEarlyMessageWithoutAStepMayBeLostOrHeld) {
    set_up({route_to("store")},
           {cut(0), send(0, "m"), repair(5), send(10, "n"), cut(11), repair(15), end(300)});
    auto const history = joined({{fails_at_shop(0), step(10, "shop", "n", Kind::send, "store")}, direct(60)});
    EXPECT_EQ(verdict(history), "permitted");
    EXPECT_EQ(verdict(joined({history, {delivery(60, "n")}})), "permitted");
}

TEST_F(ValidatorTest, AnAttemptMayTakeTheNetworkTimeoutToFail) {
    set_up({route_to("store")}, {cut(0), send(0, "m"), end(50)});
    EXPECT_EQ(verdict({fails_at_shop(20)}), "0 SEND-1");
    timing.network_timeout = 20;
    EXPECT_EQ(verdict({fails_at_shop(21)}), "permitted");
    EXPECT_EQ(verdict({fails_at_shop(22)}), "0 SEND-1");
    EXPECT_EQ(verdict({}), "missing SEND-1");
    set_up({route_to("store")}, {cut(0), send(0, "m"), down(10, at_shop), end(50)});
    EXPECT_EQ(verdict({}), "permitted");
    EXPECT_THAT(verdict({fails_at_shop(20)}), StartsWith("0 "));
}

TEST_F(ValidatorTest, AnAttemptTimesOutOnTheRouteThatItBeganWith) {
    timing.network_timeout = 20;
    set_up({route_to("store")},
           {cut(0), send(0, "m"), event(5, RouteAltered{{at_shop, "Shop"}, route_to("hub")})});
    EXPECT_EQ(verdict({fails_at_shop(20)}), "permitted");
}

TEST_F(ValidatorTest, TheNetworkTimeoutExcusesNothingOnAHealthyNetwork) {
    timing.network_timeout = 20;
    set_up({route_to("store")}, {send(0, "m"), end(50)});
    EXPECT_EQ(verdict(direct(5)), "0 SEND-1");
    EXPECT_EQ(verdict({leaves_shop(0), delivery(5)}), "1 FORWARD-2");
    EXPECT_THAT(verdict({fails_at_shop(0)}), StartsWith("0 "));
}

TEST_F(ValidatorTest, ANewMessageMayShareAnAttemptThatBeganBeforeTheRepair) {
    set_up({route_to("store")}, {cut(0), repair(100), send(110, "m")});
    timing.network_timeout = 20;
    EXPECT_EQ(verdict({fails_at_shop(120)}), "permitted");
    EXPECT_THAT(verdict({fails_at_shop(125)}), StartsWith("0 "));
}

TEST_F(ValidatorTest, ACopyOnADeadConnectionIsLost) {
    set_up({route_to("store")}, {cut(10), send(20, "m")});
    timing.network_timeout = 5;
    EXPECT_THAT(verdict({leaves_shop(20)}), StartsWith("0 "));
    timing.network_timeout = 10;
    EXPECT_EQ(verdict({leaves_shop(20)}), "permitted");
    EXPECT_EQ(verdict(direct(20)), "1 FORWARD-2");
}

TEST_F(ValidatorTest, AConnectionMayStayDeadAfterItsReceiverRestarts) {
    set_up({route_to("store")}, {down(10, at_store), up(15, at_store), send(20, "m"), end(400)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    timing.network_timeout = 10;
    EXPECT_EQ(verdict({leaves_shop(20)}), "permitted");
    EXPECT_EQ(verdict(direct(20)), "permitted");
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, TheNetworkTimeoutPostponesARetryAfterARepair) {
    timing.network_timeout = 20;
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(100), end(400)});
    EXPECT_EQ(verdict(joined({{fails_at_shop(0)}, direct(210)})), "permitted");
    EXPECT_EQ(verdict(joined({{fails_at_shop(0)}, direct(211)})), "1 ACK-1");
}

TEST_F(ValidatorTest, AnOutageCannotLoseACopyThatLeftAfterIt) {
    History const sent = {step(30, "shop", "m", Kind::send, "store")};
    set_up({route_to("store")}, {down(0, at_store), up(30, at_store), send(30, "m"), end(300)});
    EXPECT_EQ(verdict(sent), "missing FORWARD-2");
    EXPECT_EQ(verdict(joined({sent, {delivery(31)}})), "permitted");
    EXPECT_EQ(verdict(joined({sent, {delivery(32)}})), "1 FORWARD-2");

    set_up({route_to("store")}, {down(30, at_store), up(30, at_store), send(30, "m"), end(300)});
    EXPECT_EQ(verdict(sent), "missing FORWARD-2");
    set_up({route_to("store")}, {send(30, "m"), down(30, at_store), up(30, at_store), end(300)});
    EXPECT_EQ(verdict(sent), "permitted");
}

TEST_F(ValidatorTest, AnEarlierOutageExcusesNeitherARetryNorAnAcknowledgement) {
    set_up({route_to("hub")},
           {down(0, at_hub), down(0, at_store), up(30, at_hub), send(30, "m"), up(50, at_store), end(300)});
    EXPECT_EQ(
        verdict({step(30, "shop", "m", Kind::send, "hub"), step(30, "hub", "m", Kind::unreachable, "store")}),
        "missing FORWARD-2");

    set_up({route_to("store")}, {down(0, at_store), up(30, at_store), send(30, "m"), end(300)});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    EXPECT_EQ(verdict(direct(30)), "missing ACK-1");
    EXPECT_EQ(verdict(joined({direct(30), pinning(30)})), "permitted");
}

TEST_F(ValidatorTest, AResendMayTimeOutAfterItsMessageIsAcknowledged) {
    parts.parameters.resend_after = {60};
    timing.network_timeout = 20;
    set_up({route_to("store")}, {send(0, "m"), acknowledge(10), cut(11)});
    auto const followed_by = [&](Observation const& last) {
        return verdict(joined({direct(0), pinning(10), {last}}));
    };
    EXPECT_EQ(followed_by(step(15, "shop", "m", Kind::unreachable, "store")), "permitted");
    EXPECT_EQ(followed_by(step(30, "shop", "m", Kind::unreachable, "store")), "permitted");
    EXPECT_EQ(followed_by(step(31, "shop", "m", Kind::unreachable, "store")), "4 ACK-1");
    EXPECT_EQ(followed_by(step(15, "shop", "m", Kind::send, "store")), "4 ACK-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
