// Copies at a forwarder (FORWARD-2, LOOP-2).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, RequiresAForwarderToPassOnWhatItHolds) {
    History const held = {step(0, "shop", "m", Kind::send, "hub"),
                          step(0, "hub", "m", Kind::unreachable, "store")};
    auto const passed_on = joined({held, {step(60, "hub", "m", Kind::forward, "store"), delivery(60)}});
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(30, at_store), end(300)});
    EXPECT_EQ(verdict(passed_on), "permitted");
    EXPECT_EQ(verdict(held), "missing FORWARD-2");

    set_up({route_to("hub")},
           {down(0, at_store), send(0, "m"), down(10, at_hub), up(20, at_hub), up(30, at_store), end(300)});
    EXPECT_EQ(verdict(passed_on), "2 FORWARD-2");
    EXPECT_EQ(verdict(held), "permitted");
}

TEST_F(ValidatorTest, LetsAForwarderDiscardACopyThatIsThenResent) {
    set_up({route_to("hub")}, {send(0, "m"), end(200)});
    parts.parameters.resend_after = {60};
    auto const discarded = [](Seconds when, std::string because = "memory") {
        return History{step(when, "shop", "m", Kind::send, "hub"),
                       step(when, "hub", "m", Kind::discard, std::move(because))};
    };
    History const forwarded = {step(120, "shop", "m", Kind::send, "hub"),
                               step(120, "hub", "m", Kind::forward, "store"), delivery(120)};
    EXPECT_EQ(verdict(joined({discarded(0), discarded(60), forwarded, discarded(180)})), "permitted");
    EXPECT_EQ(verdict(joined({discarded(0), discarded(60), discarded(120)})), "5 FORWARD-2");
    EXPECT_EQ(verdict(discarded(0)), "missing ACK-1");
    EXPECT_EQ(verdict(discarded(0, "forward count")), "1 LOOP-2");
}

TEST_F(ValidatorTest, LetsAForwarderGiveUpForAsLongAsTheNextHopIsDown) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), end(200)});
    parts.parameters.resend_after = {100};
    auto const given_up = [](Seconds when) {
        return History{step(when, "shop", "m", Kind::send, "hub"),
                       step(when, "hub", "m", Kind::unreachable, "store"),
                       step(when, "hub", "m", Kind::drop)};
    };
    EXPECT_EQ(verdict(joined({given_up(0), given_up(100), given_up(200)})), "permitted");
}

TEST_F(ValidatorTest, LetsAForwarderDiscardADelayedCopyThatIsThenResent) {
    parts.parameters.resend_after = {60};
    auto const discarded_until = [&](Seconds last, Kind kind) {
        set_up({route_to("hub")}, {send(0, "m"), end(last)});
        parts.instances[at_hub] = forwarder("hub", {});
        return verdict({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::delay),
                        step(30, "hub", "m", kind)});
    };
    EXPECT_EQ(discarded_until(149, Kind::discard), "permitted");
    EXPECT_EQ(discarded_until(149, Kind::drop), "permitted");
    EXPECT_EQ(discarded_until(150, Kind::discard), "missing ACK-1");
}

TEST_F(ValidatorTest, LetsAForwarderDiscardANewCopyOnceItHasKeptAnother) {
    add_second_conversation();
    auto const other_kept_at = [&](Seconds when) {
        std::vector events = {send(10, "m"), end(400)};
        events.insert(events.begin() + (when < 10 ? 0 : 1), event(when, SendMessage{"other", 1}));
        set_up({route_to("hub")}, std::move(events));
        parts.instances[at_hub] = forwarder("hub", {});
        return verdict({step(when, "shop", "other", Kind::send, "hub"),
                        step(when, "hub", "other", Kind::delay), step(10, "shop", "m", Kind::send, "hub"),
                        step(10, "hub", "m", Kind::discard)});
    };
    EXPECT_EQ(other_kept_at(0), "permitted");
    EXPECT_EQ(other_kept_at(11), "permitted");
    EXPECT_EQ(other_kept_at(12), "3 FORWARD-2");
}

TEST_F(ValidatorTest, DoesNotCountADelayedCopyAgainstAForwardersMemory) {
    set_up({route_to("hub")}, {send(0, "m"), end(250)});
    parts.instances[at_hub] = forwarder("hub", {});
    parts.parameters.resend_after = {100};
    auto const sent = [](Seconds when) { return step(when, "shop", "m", Kind::send, "hub"); };
    auto const discarded = [](Seconds when) { return step(when, "hub", "m", Kind::discard); };
    EXPECT_EQ(verdict({sent(0), step(0, "hub", "m", Kind::delay), discarded(10), sent(100), discarded(100),
                       sent(200), discarded(200)}),
              "permitted");
}

TEST_F(ValidatorTest, LetsAForwarderDiscardADelayedCopyThatItFailedToForward) {
    set_up({route_to("hub")},
           {down(0, at_store), send(0, "m"), event(10, RouteDropped{{at_hub, "msdb"}, "Out"}), end(400)});
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::unreachable, "store"),
                 step(60, "hub", "m", Kind::delay), step(120, "hub", "m", Kind::discard)}),
        "permitted");
}

TEST_F(ValidatorTest, DoesNotCountAnEarlyMessageAgainstAForwardersMemory) {
    set_up({route_to("hub")}, {down(0, at_hub), send(0, "m"), up(5, at_hub), send(10, "n"),
                               event(20, RouteAltered{{at_hub, "msdb"}, route_to("store")}), end(110)});
    parts.instances[at_hub] = forwarder("hub", {route("Out").to("OrderParts")}, {target(guid_2)});
    parts.parameters.resend_after = {100};
    auto const discarded = [](Seconds when) {
        return History{step(when, "shop", "n", Kind::send, "hub"), step(when, "hub", "n", Kind::discard)};
    };
    EXPECT_EQ(
        verdict(joined({{step(0, "shop", "m", Kind::unreachable, "hub")}, discarded(10), discarded(110)})),
        "permitted");
}

TEST_F(ValidatorTest, RejectsAForwardBeyondTheLimit) {
    set_up({route_to("hub")}, {send(0, "m")});
    History const forwarded = {step(0, "shop", "m", Kind::send, "hub"),
                               step(0, "hub", "m", Kind::forward, "store"), delivery(0)};
    parts.parameters.forward_limit = 1;
    EXPECT_EQ(verdict(forwarded), "permitted");
    parts.parameters.forward_limit = 0;
    EXPECT_EQ(verdict(forwarded), "1 LOOP-2");
}

TEST_F(ValidatorTest, MergesACopyOnlyWithOneThatWasHeldAtItsArrival) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), down(10, at_hub), up(15, at_hub), end(40)});
    parts.parameters.resend_after = {60};
    auto const sent = [](Seconds when) { return step(when, "shop", "m", Kind::send, "hub"); };
    auto const blocked = [](Seconds when) { return step(when, "hub", "m", Kind::unreachable, "store"); };
    EXPECT_EQ(verdict({sent(0), blocked(0), sent(5), sent(20), blocked(20)}), "permitted");
    EXPECT_EQ(verdict({sent(0), blocked(0), sent(5), sent(20)}), "missing FORWARD-2");
}

TEST_F(ValidatorTest, MergesACopyWithOneThatArrivedAsTheForwarderStarted) {
    set_up({route_to("hub")}, {down(0, at_store), down(0, at_hub), up(10, at_hub), send(10, "m"), end(40)});
    parts.parameters.resend_after = {60};
    EXPECT_EQ(
        verdict({step(10, "shop", "m", Kind::send, "hub"), step(10, "hub", "m", Kind::unreachable, "store"),
                 step(20, "shop", "m", Kind::send, "hub")}),
        "permitted");
}

TEST_F(ValidatorTest, LimitsAForwardersDiscardsAcrossMessages) {
    add_second_conversation();
    auto const at_hub_as = [](Seconds when, std::string const& message, Kind kind, std::string object) {
        return History{step(when, "shop", message, Kind::send, "hub"),
                       step(when, "hub", message, kind, std::move(object))};
    };
    auto const discards = [&](Seconds last) {
        return joined(
            {at_hub_as(0, "m", Kind::discard, "memory"), at_hub_as(last, "n", Kind::discard, "memory")});
    };
    set_up({route_to("hub")}, {send(0, "m"), send(90, "n")});
    EXPECT_EQ(verdict(discards(90)), "permitted");
    set_up({route_to("hub")}, {send(0, "m"), send(91, "n")});
    EXPECT_EQ(verdict(discards(91)), "missing FORWARD-2");
    EXPECT_EQ(judged(discards(91)).instead.at(0), step(91, "hub", "n", Kind::forward, "store"));

    set_up({route_to("hub")}, {send(0, "m"), event(40, SendMessage{"other", 1}), send(91, "n")});
    EXPECT_EQ(verdict(joined(
                  {discards(91), at_hub_as(40, "other", Kind::forward, "store"), {delivery(40, "other")}})),
              "permitted");
}

TEST_F(ValidatorTest, AcceptsGoRoundOnlyInALoop) {
    profile.prefer(ReadingOverTime::forward_limit, 1);
    set_up({route_to("hub")}, {send(0, "m")});
    parts.parameters.forward_limit = 0;
    History const stopped = {step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::go_round)};
    EXPECT_EQ(verdict(stopped), "1 LOOP-2");
    EXPECT_EQ(verdict({stopped.front(), step(0, "hub", "m", Kind::forward, "store"), delivery(0)}),
              "permitted");
    parts.instances[at_store] = forwarder("store", {route_to("hub")});
    EXPECT_EQ(verdict(stopped), "permitted");
}

TEST_F(ValidatorTest, OrdersAForwardAndADiscardInOneSecondOnlyWithinAConversation) {
    auto const at_hub_at = [](Seconds when, std::string const& message, Kind kind) {
        History steps = {step(when, "shop", message, Kind::send, "hub"),
                         step(when, "hub", message, kind, kind == Kind::forward ? "store" : "")};
        if (kind == Kind::forward) steps.push_back(delivery(when, message));
        return steps;
    };
    add_second_conversation();
    // Message f is forwarded, and the others are discarded.
    auto const forwarded_at = [&](Seconds when, std::size_t conversation, std::ptrdiff_t place) {
        std::vector events = {send(0, "m"), send(300, "n")};
        events.insert(events.begin() + 1, event(when, SendMessage{"f", conversation}));
        set_up({route_to("hub")}, std::move(events));
        auto history = joined({at_hub_at(0, "m", Kind::discard), at_hub_at(300, "n", Kind::discard)});
        auto forward = at_hub_at(when, "f", Kind::forward);
        if (conversation == 0) forward.back().kind = Kind::hold;
        history.insert(history.begin() + place, forward.begin(), forward.end());
        return verdict(history);
    };
    EXPECT_EQ(forwarded_at(0, 0, 0), "missing FORWARD-2");
    EXPECT_EQ(forwarded_at(0, 0, 2), "permitted");
    EXPECT_EQ(forwarded_at(0, 1, 0), "permitted");
    EXPECT_EQ(forwarded_at(300, 0, 4), "missing FORWARD-2");
    EXPECT_EQ(forwarded_at(300, 0, 2), "permitted");
    EXPECT_EQ(forwarded_at(300, 1, 4), "permitted");
}

TEST_F(ValidatorTest, CallsTheBanOnDiscardingTheFirstDelayedMessageInferred) {
    set_up({route_to("hub")}, {send(0, "m"), end(100)});
    parts.instances[at_hub] = forwarder("hub", {});
    History const sent = {step(0, "shop", "m", Kind::send, "hub")};
    auto const discarded = joined({sent, {step(0, "hub", "m", Kind::discard)}});
    EXPECT_EQ(verdict(discarded), "1 FORWARD-2");
    EXPECT_THAT(judged(discarded).reason, HasSubstr("inferred"));
    EXPECT_EQ(judged(joined({sent, {step(0, "hub", "m", Kind::drop)}})).reason,
              "no permitted decision leads to this step");
}

// The shop's database has moved to the hub, so its route leads to its own instance (LOOP-1).
TEST_F(ValidatorTest, TreatsAMessageToTheSendersOwnAddressAsIncoming) {
    profile.prefer(ReadingOverTime::forward_limit, 1);
    set_up({route_to("hub")}, {event(0, DatabaseMoved{{at_shop, "Shop"}, at_hub}), send(10, "m")});
    EXPECT_EQ(verdict({}), "missing SEND-1");
    parts.parameters.forward_limit = 0;
    History const stopped = {step(10, "hub", "m", Kind::go_round)};
    EXPECT_EQ(verdict(stopped), "0 LOOP-2");
    parts.instances[at_store] = forwarder("store", {route_to("hub")});
    EXPECT_EQ(verdict(stopped), "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
