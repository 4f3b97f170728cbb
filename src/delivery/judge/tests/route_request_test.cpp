// Requests to the dynamic routing service (DYNAMIC-1).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, DoesNotExcuseAMissingRequestWithALaterOne) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(30), event(600, SendMessage{"other", 1})});
    add_second_conversation();
    auto const later = route_request(600, "shop", "other");
    EXPECT_EQ(verdict({step(0, "shop", "m", Kind::delay), later}), "1 DYNAMIC-1");
    EXPECT_EQ(verdict({route_request(0), later}), "1 DYNAMIC-1");
    EXPECT_EQ(verdict({route_request(0), route_request(90), step(600, "shop", "other", Kind::delay)}),
              "permitted");
}

TEST_F(ValidatorTest, DiscardsACopyThatWaitsForARequestOnlyForItsLifetime) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({route_to("hub")}, {send(0, "m"), end(30)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
    parts.parameters.forward_limit = 0;
    parts.conversations[0].lifetime = 20;
    auto const discarded_at = [&](Seconds when, Kind kind = Kind::discard) {
        return verdict(
            {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub"), step(when, "hub", "m", kind)});
    };
    EXPECT_EQ(discarded_at(10), "2 DYNAMIC-1");
    EXPECT_EQ(discarded_at(20), "permitted");
    EXPECT_EQ(discarded_at(20, Kind::drop), "permitted");
}

TEST_F(ValidatorTest, RestartsTheTimeoutAtTheEndOfAFruitlessRequest) {
    set_up({dynamic_route(), catch_all_route()}, {send(0, "m"), request_ended(30), end(200)});
    auto const requested_at = [&](Seconds when) {
        return verdict({route_request(0), step(30, "shop", "m", Kind::delay), route_request(when)});
    };
    EXPECT_EQ(requested_at(180), "permitted");
    EXPECT_EQ(requested_at(181), "2 DYNAMIC-1");
}

TEST_F(ValidatorTest, EnforcesWaitingForTheEndOfARequest) {
    set_up({dynamic_route()},
           {send(0, "m"), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}), end(300)});
    History const waiting = {step(0, "shop", "m", Kind::delay), route_request(0)};
    EXPECT_EQ(verdict(joined({waiting, direct(60)})), "permitted");
    EXPECT_EQ(verdict(waiting), "missing DELAY-1");
    EXPECT_EQ(verdict({waiting.front()}), "missing DYNAMIC-1");
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    EXPECT_EQ(verdict(joined({waiting, direct(60)})), "2 DYNAMIC-1");
    EXPECT_EQ(verdict(waiting), "permitted");
}

TEST_F(ValidatorTest, DoesNotResumeAMessageWhoseDatabaseIsAwayWhenTheRequestEnds) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    auto const with_request_ending_at = [&](Seconds when) {
        std::vector events = {send(0, "m"), event(10, DatabaseMoved{{at_shop, "Shop"}, at_hub}),
                              event(30, DatabaseMoved{{at_hub, "Shop"}, at_shop}), end(400)};
        events.insert(events.begin() + (when < 30 ? 2 : 3), request_ended(when));
        set_up({dynamic_route()}, std::move(events));
        return verdict({route_request(0)});
    };
    EXPECT_EQ(with_request_ending_at(20), "permitted");
    EXPECT_EQ(with_request_ending_at(40), "missing DYNAMIC-1");
}

TEST_F(ValidatorTest, StopsWaitingWhenTheRequestEnds) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({dynamic_route()},
           {send(0, "m"), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}), request_ended(30)});
    EXPECT_EQ(verdict(joined({{route_request(0)}, direct(30)})), "permitted");
    EXPECT_EQ(verdict(joined({{route_request(0)}, direct(28)})), "1 DYNAMIC-1");
}

TEST_F(ValidatorTest, DoesNotWaitForARequestThatWasMadeAfterTheDelay) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({dynamic_route(), catch_all_route()},
           {send(0, "m"), request_ended(30), event(30, SendMessage{"other", 1})});
    add_second_conversation();
    EXPECT_EQ(verdict(joined({{route_request(0), route_request(30, "shop", "other")}, direct(30)})),
              "permitted");
}

TEST_F(ValidatorTest, RoutesANewCopyWhileAnOlderOneWaitsForARequest) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({route_to("hub")}, {send(0, "m"), end(20)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
    parts.parameters.resend_after = {10};
    History const waiting = {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub")};
    History const passed_on = {step(10, "hub", "m", Kind::forward, "store"), delivery(10)};
    EXPECT_EQ(verdict(joined({waiting, {step(10, "shop", "m", Kind::send, "hub")}, passed_on})), "permitted");
    EXPECT_EQ(verdict(joined({waiting, passed_on})), "2 DYNAMIC-1");
}

// While the request is pending, a new decision takes the catch-all route.
TEST_F(ValidatorTest, AcceptsTheDelayOfARequestWithinTheTolerance) {
    set_up({route_to("hub")}, {send(0, "m"), end(10)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
    auto const delayed_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub"),
                        step(when, "hub", "m", Kind::delay)});
    };
    EXPECT_EQ(delayed_at(0), "permitted");
    EXPECT_EQ(delayed_at(1), "permitted");
    EXPECT_THAT(delayed_at(2), StartsWith("2 "));
}

TEST_F(ValidatorTest, DoesNotExcuseADelayWithTheRequestOfAnotherConversation) {
    set_up({dynamic_route(), catch_all_route()}, {send(0, "m"), event(0, SendMessage{"other", 1})});
    add_second_conversation();
    EXPECT_EQ(verdict(joined({{route_request(0)}, direct(0, "other")})), "permitted");
    EXPECT_THAT(verdict({route_request(0), step(0, "shop", "other", Kind::delay)}), StartsWith("1 "));
}

TEST_F(ValidatorTest, RepeatsAFruitlessRequestAfterTheTimeout) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(10), end(300)});
    EXPECT_EQ(verdict({route_request(0), route_request(70)}), "permitted");
    EXPECT_EQ(verdict({route_request(0), route_request(10)}), "1 DYNAMIC-1");
    EXPECT_EQ(verdict({route_request(0)}), "missing DYNAMIC-1");
    profile.prefer(ReadingOverTime::fruitless_request, 1);
    EXPECT_EQ(verdict({route_request(0), route_request(10)}), "permitted");
    EXPECT_EQ(verdict({route_request(0), route_request(70)}), "1 DYNAMIC-1");
}

TEST_F(ValidatorTest, RequiresARetryThatWouldRequestARouteDespiteTheDefaultRoute) {
    set_up({dynamic_route(), route("Local")}, {send(0, "m"), request_ended(10), end(400)});
    EXPECT_EQ(verdict({route_request(0), route_request(70)}), "permitted");
    EXPECT_EQ(verdict({route_request(0)}), "missing DYNAMIC-1");
}

TEST_F(ValidatorTest, ResumesAMessageThatMatchedOnlyTheDefaultRouteWhenTheRequestEnds) {
    set_up({dynamic_route(), route("Local")},
           {send(0, "m"), event(5, SendMessage{"other", 1}),
            event(20, RouteCreated{{at_shop, "Shop"}, route_to("store")}), request_ended(20), end(400)});
    add_second_conversation();
    auto const first_sent = joined({{route_request(0), step(5, "shop", "other", Kind::delay)}, direct(20)});
    EXPECT_EQ(verdict(joined({first_sent, direct(20, "other")})), "permitted");
    EXPECT_EQ(verdict(joined({first_sent, direct(65, "other")})), "4 DYNAMIC-1");
}

TEST_F(ValidatorTest, ExcusesALateRequestOnlyIfEveryWaitingMessageLogsADelay) {
    profile.prefer(ReadingOverTime::fruitless_request, 1);
    set_up({dynamic_route()}, {send(0, "m"), event(1, SendMessage{"other", 1}), request_ended(10), end(400)});
    add_second_conversation();
    History const first_delayed = {route_request(0), step(1, "shop", "other", Kind::delay),
                                   step(10, "shop", "m", Kind::delay)};
    EXPECT_EQ(verdict(joined({first_delayed, {step(10, "shop", "other", Kind::delay), route_request(70)}})),
              "permitted");
    EXPECT_EQ(verdict(joined({first_delayed, {route_request(70)}})), "3 DYNAMIC-1");
}

// A retry may come early, and the failed attempt at the end of the request need not be logged.
TEST_F(ValidatorTest, AcceptsARequestOneSecondAfterAFruitlessOne) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(10), end(20)});
    EXPECT_EQ(verdict({route_request(0), route_request(11)}), "permitted");
}

TEST_F(ValidatorTest, AcceptsARequestAtATimeoutThatCoincidesWithTheEndOfAFruitlessOne) {
    set_up({dynamic_route()}, {send(5, "m"), request_ended(65)});
    EXPECT_EQ(verdict({route_request(5), route_request(65)}), "permitted");

    set_up({dynamic_route()}, {send(0, "m"), request_ended(11), end(20)});
    parts.parameters.match_again_after = 1;
    EXPECT_EQ(verdict({route_request(0), route_request(11)}), "permitted");
    parts.parameters.match_again_after = 2;
    EXPECT_EQ(verdict({route_request(0), route_request(11)}), "1 DYNAMIC-1");
}

TEST_F(ValidatorTest, AcceptsAnEarlyRetryThatCoincidesWithTheEndOfAFruitlessRequest) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(70)});
    auto const after_retry_at = [&](Seconds when) {
        return verdict({route_request(0), step(when, "shop", "m", Kind::delay), route_request(70)});
    };
    EXPECT_EQ(after_retry_at(7), "permitted");
    EXPECT_EQ(after_retry_at(60), "2 DYNAMIC-1");
}

TEST_F(ValidatorTest, AcceptsADelayAfterItsRequestWhileAnotherCopyWaits) {
    set_up({route_to("hub")},
           {down(0, at_store), send(0, "m"), event(5, RouteDropped{{at_hub, "msdb"}, "Out"}), end(20)});
    parts.instances[at_hub] = forwarder("hub", {route_to("store"), dynamic_route(), catch_all_route()});
    parts.parameters.resend_after = {60};
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::unreachable, "store"),
                 step(10, "shop", "m", Kind::send, "hub"), route_request(10, "hub"),
                 step(10, "hub", "m", Kind::delay)}),
        "permitted");
}

TEST_F(ValidatorTest, LetsANewCopyRepeatAFruitlessRequest) {
    set_up({route_to("hub")}, {send(0, "m"), request_ended(10, at_hub), end(20)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route()});
    parts.parameters.resend_after = {10};
    History const waiting = {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub")};
    auto const resent = joined({waiting, {step(9, "shop", "m", Kind::send, "hub")}});
    EXPECT_EQ(verdict(joined({resent, {route_request(10, "hub")}})), "permitted");
    EXPECT_EQ(verdict(joined({resent, {step(9, "hub", "m", Kind::delay), route_request(10, "hub")}})),
              "permitted");
    EXPECT_EQ(verdict(joined({waiting, {route_request(10, "hub")}})), "2 DYNAMIC-1");
}

// The hub holds two copies. The first waits for a retry, not for the request that the second one made.
TEST_F(ValidatorTest, LetsTheRetryOfAnotherCopyRepeatAFruitlessRequest) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"),
                               event(5, RouteDropped{{at_hub, "msdb"}, "Out"}), request_ended(30, at_hub)});
    parts.instances[at_hub] = forwarder("hub", {route_to("store"), dynamic_route()});
    parts.parameters.resend_after = {10};
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::unreachable, "store"),
                 step(10, "shop", "m", Kind::send, "hub"), route_request(10, "hub"),
                 route_request(30, "hub")}),
        "permitted");
}

TEST_F(ValidatorTest, ResumesAConversationOnlyIfARequestEndsAfterItsDelay) {
    auto const resumed = [&](Seconds delayed_at, std::vector<Event> events) {
        events.push_back(send(10, "n"));
        set_up({}, std::move(events));
        auto& shop = parts.instances[at_shop].instance;
        shop = with_pending_requests(shop, {ServiceName("OrderParts")});
        return verdict(joined({{step(delayed_at, "shop", "m", Kind::delay)},
                               direct(10, "n", Kind::hold),
                               direct(10),
                               {delivery(10, "n")}}));
    };
    auto const created = event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")});
    EXPECT_EQ(resumed(0, {send(0, "m"), created, request_ended(10)}), "permitted");
    EXPECT_EQ(resumed(10, {send(10, "m"), created, request_ended(10)}), "permitted");
    EXPECT_EQ(resumed(5, {request_ended(0), send(5, "m"), created}), "1 DELAY-1");
}

TEST_F(ValidatorTest, RejectsAnImmediateRequestByAMessageThatWasDelayedBeforeTheFirst) {
    set_up({}, {send(0, "m"), event(5, RouteCreated{{at_shop, "Shop"}, dynamic_route()}),
                event(15, SendMessage{"other", 1}), request_ended(25), end(70)});
    add_second_conversation();
    auto const requested_at = [&](Seconds when) {
        return verdict(
            {step(0, "shop", "m", Kind::delay), route_request(15, "shop", "other"), route_request(when)});
    };
    EXPECT_EQ(requested_at(25), "2 DYNAMIC-1");
    EXPECT_EQ(requested_at(26), "permitted");
}

TEST_F(ValidatorTest, RecognizesAnEarlyRetryWithoutAPendingRequest) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(5), request_ended(90)});
    auto const retried_at = [&](Seconds when) {
        return verdict(
            {route_request(0), step(5, "shop", "m", Kind::delay), route_request(when), route_request(90)});
    };
    EXPECT_EQ(retried_at(15), "permitted");
    EXPECT_EQ(retried_at(65), "3 DYNAMIC-1");
}

TEST_F(ValidatorTest, RecognizesAForwardersEarlyRetry) {
    set_up({route_to("hub")}, {send(0, "m"), request_ended(70, at_hub)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route()});
    auto const retried_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub"),
                        step(when, "hub", "m", Kind::delay), route_request(70, "hub")});
    };
    EXPECT_EQ(retried_at(7), "permitted");
    EXPECT_EQ(retried_at(60), "3 DYNAMIC-1");
}

TEST_F(ValidatorTest, DoesNotTakeTheDelayAtTheEndOfARequestForATimeout) {
    auto const ended_at = [&](Seconds when) {
        set_up({dynamic_route()}, {send(0, "m"), request_ended(when)});
        return verdict({route_request(0), step(when, "shop", "m", Kind::delay), route_request(when)});
    };
    EXPECT_EQ(ended_at(30), "2 DYNAMIC-1");
    EXPECT_EQ(ended_at(60), "permitted");
}

TEST_F(ValidatorTest, AcceptsARequestWithinTheToleranceOfItsDelay) {
    set_up({dynamic_route()}, {send(0, "m")});
    auto const delay = [](Seconds when) { return step(when, "shop", "m", Kind::delay); };
    EXPECT_EQ(verdict({delay(0), route_request(1)}), "permitted");
    EXPECT_EQ(verdict({delay(1), route_request(0)}), "permitted");
    EXPECT_EQ(verdict({delay(0), route_request(2)}), "1 DYNAMIC-1");
}

TEST_F(ValidatorTest, RequiresAPromptAttemptAtTheEndOfARequestOnlyIfItCannotFail) {
    auto const with = [&](std::vector<Event> events, History const& later = {}) {
        events.insert(events.begin(), {send(0, "m"), create_route(10, route_to("store"))});
        events.insert(events.end(), {request_ended(30), end(40)});
        set_up({dynamic_route()}, std::move(events));
        return verdict(joined({{route_request(0)}, later}));
    };
    EXPECT_EQ(with({}, direct(31)), "permitted");
    EXPECT_EQ(with({}, direct(32)), "1 DYNAMIC-1");
    EXPECT_EQ(with({cut(20)}), "permitted");
    EXPECT_EQ(with({down(20, at_shop), up(25, at_shop)}), "permitted");
}

// Without the pin, the message may take the route to the depot, which is down.
TEST_F(ValidatorTest, RequiresAnAttemptAtTheEndOfARequestOnlyAfterThePin) {
    auto const pinned_at = [&](Seconds when) {
        set_up({route_to("store"), dynamic_route()},
               {down(0, at_hub), send(0, "m"), drop_route(5, "Out"), send(10, "n"),
                create_route(20, route_to("store", guid_1)), create_route(20, route_to("depot", guid_2)),
                acknowledge(when), request_ended(30), end(40)});
        add_depot();
        return verdict(joined({direct(0), {route_request(10, "shop", "n")}, pinning(when)}));
    };
    EXPECT_EQ(pinned_at(25), "missing DYNAMIC-1");
    EXPECT_EQ(pinned_at(30), "permitted");
}

TEST_F(ValidatorTest, RequiresTheRetryOfAMessageWhoseRequestStaysBehind) {
    set_up({dynamic_route()}, {send(0, "m"), event(10, DatabaseMoved{{at_shop, "Shop"}, at_hub}), end(400)});
    EXPECT_EQ(verdict({route_request(0)}), "missing DYNAMIC-1");
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    EXPECT_EQ(verdict({route_request(0)}), "permitted");
}

TEST_F(ValidatorTest, DoesNotTakeADatabaseForAwayBecauseItMovedBeforeTheMessageWasSent) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({dynamic_route()}, {event(0, DatabaseMoved{{at_shop, "Shop"}, at_hub}), send(0, "m"),
                               request_ended(1, at_hub), request_ended(50, at_hub), end(400)});
    EXPECT_EQ(verdict({route_request(0, "hub")}), "missing DYNAMIC-1");
}

// While its database was at the hub, m may have been delayed again without a step.
TEST_F(ValidatorTest, LetsAMessageWaitForARequestAtAnotherHostOfItsDatabase) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    add_second_conversation();
    set_up({}, {send(10, "m"), event(10, DatabaseMoved{{at_shop, "Shop"}, at_hub}),
                create_route(10, dynamic_route(), {at_hub, "Shop"}),
                event(120, DatabaseMoved{{at_hub, "Shop"}, at_shop}), create_route(120, route_to("store")),
                end(600)});
    auto const delayed = step(10, "shop", "m", Kind::delay);
    EXPECT_EQ(verdict({delayed}), "missing DELAY-1");
    for (Seconds const when : {10, 15}) {
        auto const other =
            parts.events.insert(parts.events.begin() + 3, event(when, SendMessage{"other", 1}));
        EXPECT_EQ(verdict({delayed, route_request(when, "hub", "other")}), "permitted");
        parts.events.erase(other);
    }
}

TEST_F(ValidatorTest, RequiresARetryDuringARequestOnlyUntilItEnds) {
    set_up_local({dynamic_route()},
                 {send(0, "m"), create_route(10, route("Here").to("OrderParts")), end(150)});
    EXPECT_EQ(verdict({route_request(0)}), "missing DELAY-1");

    set_up({dynamic_route(), catch_all_route()}, {send(0, "m"), request_ended(100), end(189)});
    EXPECT_EQ(verdict({route_request(0)}), "permitted");
    parts.events.push_back(end(190));
    EXPECT_EQ(verdict({route_request(0)}), "missing DYNAMIC-1");
}

TEST_F(ValidatorTest, PostponesARequestForThatOfAnotherServiceOnlyUnderThatReading) {
    auto const ending_at = [&](Seconds when) {
        ServiceName const other("Billing");
        set_up({}, {send(0, "m"), create_route(10, dynamic_route()), event(300, RequestEnded{at_shop, other}),
                    end(when)});
        auto& shop = parts.instances[at_shop].instance;
        shop = with_pending_requests(shop, {other});
        return verdict({step(0, "shop", "m", Kind::delay)});
    };
    EXPECT_EQ(ending_at(389), "missing DYNAMIC-1");
    profile.decision.prefer(Reading::pending_request_for, 1);
    EXPECT_EQ(ending_at(389), "permitted");
    EXPECT_EQ(ending_at(390), "missing DYNAMIC-1");
}

// The end of the first request restarts the timeout of m without a step, unless m was delayed after it.
TEST_F(ValidatorTest, AcceptsAnImmediateRequestByAMessageThatAnEarlierRequestResumed) {
    add_second_conversation();
    auto const delayed_at = [&](Seconds when) {
        set_up({}, {request_ended(10), send(when, "m"), create_route(15, dynamic_route()),
                    event(20, SendMessage{"other", 1}), request_ended(25)});
        auto& shop = parts.instances[at_shop].instance;
        shop = with_pending_requests(shop, {ServiceName("OrderParts")});
        return verdict(
            {step(when, "shop", "m", Kind::delay), route_request(20, "shop", "other"), route_request(25)});
    };
    EXPECT_EQ(delayed_at(11), "permitted");
    EXPECT_EQ(delayed_at(12), "2 DYNAMIC-1");
}

// The second copy arrives in the request's last second, and is merged with the first.
TEST_F(ValidatorTest, DoesNotTakeTheDelayAtTheEndOfARequestForANewCopys) {
    parts.parameters.resend_after = {7, 60};
    set_up({route_to("hub")}, {send(0, "m"), request_ended(8, at_hub), end(20)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), route("Any").at(address_of("nowhere"))});
    History history = {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub"),
                       step(8, "shop", "m", Kind::send, "hub"), step(8, "hub", "m", Kind::delay)};
    EXPECT_EQ(verdict(history), "permitted");
}

TEST_F(ValidatorTest, LetsAnAttemptTimeOutAfterTheRequestHasEnded) {
    set_up({dynamic_route(), route("Any").at(address_of("nowhere"))},
           {send(0, "n"), send(3, "m"), request_ended(5), end(12)});
    add_second_conversation();
    std::get<SendMessage>(parts.events[0].kind).conversation = 1;
    History const history = {route_request(0, "shop", "n"), step(5, "shop", "n", Kind::delay),
                             step(8, "shop", "m", Kind::unreachable, "nowhere")};
    timing.network_timeout = 11;
    EXPECT_EQ(verdict(history), "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
