// "What a history cannot show" in spec/histories.md. Other files test the statements that are not here.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, CannotTellAMissingStepFromALossInAnOutage) {
    History const sent = {step(0, "shop", "m", Kind::send, "store")};
    set_up({route_to("store")}, {send(0, "m"), cut(1)});
    EXPECT_EQ(verdict(sent), "permitted");
    set_up({route_to("store")}, {send(0, "m"), cut(2)});
    EXPECT_EQ(verdict(sent), "missing FORWARD-2");

    parts.parameters.acknowledgements = Acknowledgements::at_once;
    set_up({route_to("store")}, {send(0, "m"), down(90, at_store)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    set_up({route_to("store")}, {send(0, "m"), down(95, at_store)});
    EXPECT_EQ(verdict(direct(0)), "missing ACK-1");
}

TEST_F(ValidatorTest, CannotTellWhetherAConnectionOrAnAttemptWasOpen) {
    timing.network_timeout = 30;
    set_up({route_to("store")}, {cut(5), send(10, "m")});
    EXPECT_EQ(verdict({step(10, "shop", "m", Kind::send, "store")}), "permitted");
    set_up({route_to("store")}, {cut(0), repair(5), send(10, "m")});
    EXPECT_EQ(verdict({step(10, "shop", "m", Kind::unreachable, "store")}), "permitted");
}

TEST_F(ValidatorTest, CannotTellWhichOfTwoCopiesIsAtTheForwardLimit) {
    set_up({route_to("hub"), route("Other").to("OrderParts").at(address_of("relay"))},
           {cut(0, at_hub), send(0, "m"), repair(10, at_hub), end(30)});
    parts.instances[at_spare] = forwarder("relay", {route_to("hub")});
    parts.parameters.resend_after = {60};
    parts.parameters.forward_limit = 1;
    History const relayed = {
        step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::unreachable, "store"),
        step(20, "shop", "m", Kind::send, "relay"), step(20, "relay", "m", Kind::forward, "hub")};
    History const forwarded = {step(20, "hub", "m", Kind::forward, "store"), delivery(20)};
    History const stopped = {step(20, "hub", "m", Kind::discard, "forward count")};
    EXPECT_EQ(verdict(joined({relayed, forwarded, stopped})), "permitted");
    EXPECT_EQ(verdict(joined({relayed, stopped, forwarded})), "permitted");
}

TEST_F(ValidatorTest, CannotTellWhichMirroredRouteQueriedAndWhetherAQueryWasOmitted) {
    auto const history = joined({{step(0, "shop", "m", Kind::claims, "store")},
                                 direct(0),
                                 {step(20, "shop", "n", Kind::denies, "spare")},
                                 direct(20, "n")});
    set_up({mirrored_route()}, {send(0, "m"), send(20, "n")});
    EXPECT_EQ(verdict(history), "3 MIRROR-3");
    auto twin = mirrored_route();
    twin.name = "Twin";
    set_up({mirrored_route(), twin}, {send(0, "m"), send(20, "n")});
    EXPECT_EQ(verdict(history), "permitted");
}

TEST_F(ValidatorTest, CannotTellWhetherAnExtraAcknowledgementAnswersALocalRetry) {
    set_up_local({route("Local")}, {send(0, "m")});
    parts.parameters = {};
    auto const again_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), answer(10, "shop", Kind::pin, guid_1),
                        answer(when, "shop", Kind::acknowledge)});
    };
    EXPECT_EQ(again_at(60), "permitted");
    EXPECT_EQ(again_at(200), "2 ACK-1");
}

TEST_F(ValidatorTest, CannotTellWhetherAForwarderLostOrMergedACopy) {
    set_up({route_to("hub")}, {cut(0, at_hub), send(0, "m"), repair(10, at_hub), end(160)});
    parts.parameters.resend_after = {60};
    History const held = {step(0, "shop", "m", Kind::send, "hub"),
                          step(0, "hub", "m", Kind::unreachable, "store")};
    EXPECT_EQ(verdict(joined({held,
                              {step(60, "shop", "m", Kind::send, "hub"),
                               step(60, "hub", "m", Kind::forward, "store"), delivery(60)}})),
              "permitted");
    parts.parameters.resend_after = {};
    EXPECT_EQ(verdict(held), "missing FORWARD-2");
}

TEST_F(ValidatorTest, DeliveriesDoNotShowALateRetryBehindAForwarder) {
    set_up({route_to("hub")}, {send(0, "m"), end(4000)});
    parts.parameters.resend_after = {60};
    EXPECT_EQ(deliveries({delivery(3000)}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesDoNotShowWhichTargetReplied) {
    set_up({route_to("store"), route("Other").to("OrderParts").at(address_of("depot"))},
           {send(0, "m"), send(0, "n"), send_reply(10, "r"), send_reply(20, "s")});
    auto const history = History{delivery(0), step(20, "shop", "s", Kind::deliver, "Shop")};
    EXPECT_EQ(deliveries(history), "1 ORDER-1");
    add_depot();
    EXPECT_EQ(deliveries(history), "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
