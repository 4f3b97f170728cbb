// What an outage of an instance does to its copies (FORWARD-2, ACK-1).
#include <gtest/gtest.h>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

Observation to_hub(Seconds when) { return step(when, "shop", "m", Kind::send, "hub"); }
Observation blocked_at_hub(Seconds when) { return step(when, "hub", "m", Kind::unreachable, "store"); }
History passed_on(Seconds when) { return {step(when, "hub", "m", Kind::forward, "store"), delivery(when)}; }

TEST_F(ValidatorTest, TheSendersCopySurvivesARestart) {
    set_up({route_to("store")},
           {cut(0), send(0, "m"), down(10, at_shop), up(20, at_shop), repair(100), end(400)});
    EXPECT_EQ(verdict(joined({{step(0, "shop", "m", Kind::unreachable, "store")}, direct(150)})),
              "permitted");
}

TEST_F(ValidatorTest, AForwardersCopySurvivesOnlyAnOutageWithinTheTolerance) {
    auto const with_outage = [&](Seconds when, Seconds forwarded_at) {
        set_up({route_to("hub")},
               {down(0, at_store), send(0, "m"), down(when, at_hub), up(when, at_hub), up(when, at_store)});
        return verdict(joined({{to_hub(0), blocked_at_hub(0)}, passed_on(forwarded_at)}));
    };
    EXPECT_EQ(with_outage(1, 60), "permitted");
    EXPECT_EQ(with_outage(2, 60), "2 FORWARD-2");
    EXPECT_EQ(with_outage(10, 11), "permitted");
    EXPECT_EQ(with_outage(10, 12), "2 FORWARD-2");
    parts.events.insert(parts.events.begin() + 2, {down(1, at_hub), up(1, at_hub)});
    EXPECT_EQ(verdict(joined({{to_hub(0), blocked_at_hub(0)}, passed_on(11)})), "permitted");
}

TEST_F(ValidatorTest, AnEarlierOutageDoesNotExcuseTheRetryOfMergedCopies) {
    parts.parameters.resend_after = {300};
    set_up({route_to("hub")},
           {down(0, at_hub), down(0, at_store), up(30, at_hub), send(30, "m"), up(50, at_store), end(420)});
    EXPECT_EQ(verdict({to_hub(30), blocked_at_hub(30), to_hub(40)}), "missing FORWARD-2");
}

TEST_F(ValidatorTest, AForwarderMayStillHoldACopyWithAnotherIdentifier) {
    parts.parameters.resend_after = {300};
    auto const to = [](std::string const& name, std::string identifier) {
        return route("Out").to("OrderParts").with(std::move(identifier)).at(address_of(name));
    };
    auto const with_resend_to = [&](std::string const& identifier) {
        set_up({to("hub", guid_1)}, {down(0, at_store), send(0, "m"), alter_route(5, to("hub", identifier)),
                                     alter_route(15, to("store", guid_2), {at_hub, "msdb"}), end(40)});
        parts.instances[at_hub] =
            forwarder("hub", {route("Local"), to("store", guid_1), route_to("store", guid_2)});
        return verdict({to_hub(0), blocked_at_hub(0), to_hub(10), blocked_at_hub(10),
                        step(20, "hub", "m", Kind::drop), to_hub(30)});
    };
    EXPECT_EQ(with_resend_to(guid_2), "permitted");
    EXPECT_EQ(with_resend_to(guid_1), "missing FORWARD-2");
}

TEST_F(ValidatorTest, AForwarderHoldsNothingOnceTheCopiesWithBothIdentifiersAreDropped) {
    parts.parameters.resend_after = {300};
    auto const to_hub_with = [](std::string identifier) {
        return route("Out").to("OrderParts").with(std::move(identifier)).at(address_of("hub"));
    };
    set_up({to_hub_with(guid_1)}, {down(0, at_store), send(0, "m"), alter_route(5, to_hub_with(guid_2)),
                                   drop_route(15, "Out", {at_hub, "msdb"}), end(40)});
    parts.instances[at_hub] = forwarder("hub", {route("Local"), route_to("store")});
    auto const dropped = [&](Seconds when) { return step(when, "hub", "m", Kind::drop); };
    std::vector const both_dropped{to_hub(0),          blocked_at_hub(0), to_hub(10),
                                   blocked_at_hub(10), dropped(20),       dropped(20)};
    EXPECT_EQ(verdict(joined({both_dropped, {to_hub(30), dropped(30)}})), "permitted");
    EXPECT_EQ(verdict(joined({both_dropped, {to_hub(30)}})), "missing FORWARD-2");
}

TEST_F(ValidatorTest, AnOutageWithinTheToleranceMayHideTheFirstStepOfACopy) {
    auto const with_outage = [&](Seconds when) {
        set_up({route_to("hub")},
               {down(0, at_store), send(0, "m"), down(when, at_hub), up(when, at_hub), up(10, at_store)});
        return verdict(joined({{to_hub(0)}, passed_on(60)}));
    };
    EXPECT_EQ(with_outage(1), "permitted");
    EXPECT_EQ(with_outage(2), "1 FORWARD-2");
}

// While the request is pending, a new decision takes the catch-all route.
TEST_F(ValidatorTest, AnOutageDoesNotSeparateARequestFromItsDelay) {
    for (Seconds const when : {10, 11, 12}) {
        set_up({route_to("hub")}, {send(10, "m"), down(when, at_hub)});
        parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
        EXPECT_EQ(verdict({to_hub(10), route_request(10, "hub"), step(11, "hub", "m", Kind::delay)}),
                  "permitted")
            << when;
    }
}

TEST_F(ValidatorTest, AResendDoesNotInheritTheObligationsOfALostCopy) {
    parts.parameters.resend_after = {60};
    auto const set_up_outage = [&](std::vector<Route> routes, std::vector<Event> const& later) {
        set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), down(1, at_hub), up(5, at_hub)});
        parts.events.insert(parts.events.end(), later.begin(), later.end());
        parts.instances[at_hub] = forwarder("hub", std::move(routes));
    };
    // A second outage loses the resend in flight.
    set_up_outage({route_to("store")}, {up(10, at_store), down(151, at_hub)});
    EXPECT_EQ(verdict({to_hub(0), blocked_at_hub(0), to_hub(150)}), "permitted");

    set_up_outage({dynamic_route()}, {create_route(10, route_to("store"), {at_hub, "msdb"})});
    EXPECT_EQ(verdict({to_hub(0), step(0, "hub", "m", Kind::delay), to_hub(60), blocked_at_hub(60)}),
              "permitted");

    // A second outage hides the first step of the resend.
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up_outage({dynamic_route(), catch_all_route()}, {down(60, at_hub), up(60, at_hub), up(70, at_store)});
    EXPECT_EQ(verdict(joined({{to_hub(0), route_request(0, "hub"), to_hub(59)}, passed_on(80)})),
              "permitted");
}

TEST_F(ValidatorTest, ALaterOutageDoesNotExcuseAnUnfinishedAttempt) {
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")}, {send(0, "m"), down(5, at_hub), up(10, at_hub), down(61, at_hub)});
    parts.instances[at_hub] = forwarder("hub", {mirrored_route()});
    EXPECT_EQ(verdict({to_hub(0), step(0, "hub", "m", Kind::claims, "store"), to_hub(60)}),
              "missing MIRROR-2");
}

TEST_F(ValidatorTest, AnOutageLosesAnAcknowledgementUntilItIsDue) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const with = [&](std::vector<Event> events) {
        events.insert(events.begin(), send(0, "m"));
        events.push_back(end(900));
        set_up({route_to("store")}, std::move(events));
        return verdict(direct(0));
    };
    EXPECT_EQ(with({down(91, at_store), up(100, at_store)}), "permitted");
    EXPECT_EQ(with({down(92, at_store), up(100, at_store)}), "missing ACK-1");
    EXPECT_EQ(with({fail_over(10), down(20, at_spare), up(30, at_spare)}), "permitted");
    EXPECT_EQ(with({down(20, at_spare), up(30, at_spare)}), "missing ACK-1");
}

TEST_F(ValidatorTest, AnAcknowledgeEventDuringAnOutageNeedsNoStep) {
    set_up({route_to("store")},
           {send(0, "m"), down(5, at_store), acknowledge(10), up(20, at_store), end(900)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
}

TEST_F(ValidatorTest, AnOutageExcusesAnAcknowledgeEventThatFollowsAnImmediateAcknowledgement) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const with_outage_of = [&](InstanceNumber stopped) {
        set_up({route_to("store")}, {send(0, "m"), down(100, stopped), acknowledge(200), end(900)});
        parts.instances[at_store] = instance("store", {target(guid_1).routing_by({})});
        parts.instances.pop_back();
        return verdict(joined({direct(0), {answer(0, "store", Kind::drop)}}));
    };
    EXPECT_EQ(with_outage_of(at_store), "permitted");
    EXPECT_EQ(with_outage_of(at_hub), "missing ACK-1");
}

TEST_F(ValidatorTest, AnAcknowledgementMayLeaveFor90SecondsAfterARestart) {
    set_up({route_to("store")},
           {send(0, "m"), cut(5), acknowledge(10), down(20, at_store), up(30, at_store), repair(40)});
    auto const failed = joined({direct(0), {answer(10, "store", Kind::unreachable, "shop")}});
    EXPECT_EQ(verdict(joined({failed, pinning(121)})), "permitted");
    EXPECT_EQ(verdict(joined({failed, pinning(122)})), "3 ACK-1");
}

// The first copy of n may have been held just before the outage, which makes the second a duplicate.
TEST_F(ValidatorTest, AResendNeedsNoStepIfACopyMayHaveBeenHeldBeforeAnOutage) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")},
           {cut(0), send(0, "m"), repair(5), send(10, "n"), down(11, at_store), up(11, at_store)});
    auto const leaves = [](Seconds when) { return step(when, "shop", "n", Kind::send, "store"); };
    EXPECT_EQ(verdict(joined({{step(0, "shop", "m", Kind::unreachable, "store"), leaves(10)},
                              direct(30),
                              {leaves(40), delivery(50, "n")}})),
              "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
