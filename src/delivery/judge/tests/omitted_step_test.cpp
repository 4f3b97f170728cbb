// Steps that a history may omit, and that the judge infers.
#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/history_state.hpp"
#include "delivery/judge/omitted_arrivals.hpp"
#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, RequiresAnAcknowledgementForADuplicateThatIsNotLogged) {
    set_up({route_to("store")}, {send(0, "m"), end(91)});
    parts.parameters = {};
    History const repeated =
        joined({direct(0),
                {answer(0, "store", Kind::send, "shop"), step(0, "shop", "m", Kind::send, "store"),
                 answer(0, "shop", Kind::pin, guid_1)}});
    EXPECT_EQ(verdict(joined({repeated, {answer(0, "store", Kind::send, "shop")}})), "permitted");
    auto const late = joined({direct(0), {step(4, "shop", "m", Kind::send, "store")}});
    EXPECT_EQ(verdict(late), "missing ACK-1");
    EXPECT_EQ(verdict(joined({repeated, {step(4, "shop", "m", Kind::send, "store")}})), "5 ACK-1");
}

TEST_F(ValidatorTest, LetsTheOtherPrincipalAcknowledgeAnUnloggedDuplicate) {
    set_up({route_to("store")}, {send(0, "m"), end(10)});
    parts.parameters = {};
    parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    History const history =
        joined({direct(0),
                {answer(0, "spare", Kind::send, "shop"), step(0, "shop", "m", Kind::send, "store"),
                 answer(0, "shop", Kind::pin, guid_1), answer(0, "spare", Kind::send, "shop")}});
    EXPECT_EQ(verdict(history), "permitted");
    EXPECT_EQ(verdict(joined({history, {answer(0, "spare", Kind::send, "shop")}})), "6 ACK-1");
}

TEST_F(ValidatorTest, AcceptsALateAcknowledgementOfAnUnloggedLocalResend) {
    set_up({}, {send(0, "m"), end(300)});
    parts.parameters = {};
    parts.instances = {instance(
        "shop", {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route("Local")}),
                 target(guid_1).routing_by({route("Local")})})};
    parts.events.insert(
        parts.events.end() - 1,
        event(25, RouteCreated{{at_shop, "Parts"}, route("Back").to("Orders").at(address_of("nowhere"))}));
    auto const repeated_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), answer(20, "shop", Kind::pin, guid_1),
                        answer(when, "shop", Kind::drop)});
    };
    EXPECT_EQ(repeated_at(110), "permitted");
    EXPECT_EQ(repeated_at(112), "2 ACK-1");
    parts.parameters.resend_after = {};
    EXPECT_EQ(repeated_at(110), "2 ACK-1");
}

TEST_F(ValidatorTest, AcceptsThatAcknowledgementAfterBothDatabasesHaveMoved) {
    set_up_local({route("Local")}, {send(0, "m"), event(5, DatabaseMoved{{at_shop, "Shop"}, 1}),
                                    event(5, DatabaseMoved{{at_shop, "Parts"}, 1}), end(300)});
    parts.parameters = {};
    parts.instances.push_back(instance("away", {}));
    auto const repeated_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), answer(20, "away", Kind::pin, guid_1),
                        answer(when, "away", Kind::acknowledge)});
    };
    EXPECT_EQ(repeated_at(110), "permitted");
    EXPECT_EQ(repeated_at(112), "2 ACK-1");
}

TEST_F(ValidatorTest, JudgesAnUnloggedLocalHoldByTheIdentifierAtItsTime) {
    auto const with_second_message = [&](Seconds sent_at, History const& first_attempt) {
        set_up({}, {send(0, "m"), send(sent_at, "n"), down(40, at_store)});
        parts.parameters = {};
        parts.instances[at_shop] = instance(
            "shop", {database("Shop")
                         .identified_by(guid_3)
                         .offering({"Orders"})
                         .routing_by({route("There").to("OrderParts").with(guid_1).at(address_of("store")),
                                      route("Here").to("OrderParts").with(guid_2)}),
                     target(guid_2).routing_by({route("Local")})});
        return verdict(
            joined({direct(0),
                    first_attempt,
                    {answer(20, "store", Kind::send, "shop"), answer(20, "shop", Kind::pin, guid_1),
                     answer(30, "shop", Kind::refuse, guid_2, "n")}}));
    };
    EXPECT_EQ(with_second_message(10, {}), "permitted");
    EXPECT_EQ(with_second_message(10, direct(10, "n")), "permitted");
    EXPECT_EQ(with_second_message(25, {}), "4 SEND-1");
}

TEST_F(ValidatorTest, InfersAnUnloggedHoldAtARetryBetweenTwoChanges) {
    auto const acknowledged_at = [&](Seconds when) {
        set_up({}, {send(0, "m"), send(0, "n"), event(10, RouteCreated{{at_shop, "Shop"}, route("Local")}),
                    event(20, RouteDropped{{at_shop, "Shop"}, "Local"}), end(200)});
        parts.parameters = {};
        parts.instances = {instance("shop", {database("Shop").identified_by(guid_3).offering({"Orders"}),
                                             target(guid_1).routing_by({return_route()})})};
        return verdict({step(0, "shop", "m", Kind::delay), step(0, "shop", "n", Kind::delay),
                        answer(when, "shop", Kind::pin, guid_1, "n")});
    };
    // The pin lets MATCH-6 deliver the first message, which these histories leave out.
    EXPECT_EQ(acknowledged_at(30), "missing DELAY-1");
    EXPECT_EQ(acknowledged_at(120), "2 ACK-1");
}

TEST_F(ValidatorTest, CountsAnUnloggedHoldAsTheFirstSideReached) {
    set_up({route_to("store")},
           {down(0, at_store), send(0, "first"), up(5, at_store), send(10, "m"),
            event(15, RouteAltered{{at_shop, "Shop"}, route_to("depot")}), event(30, Acknowledge{"m"})});
    parts.parameters.resend_after = {10};
    add_depot();
    EXPECT_EQ(verdict({step(0, "shop", "first", Kind::unreachable, "store"),
                       step(10, "shop", "m", Kind::send, "store"), step(20, "shop", "m", Kind::send, "depot"),
                       step(20, "depot", "m", Kind::hold, "Parts"), answer(30, "store", Kind::send, "shop"),
                       answer(30, "shop", Kind::pin, guid_1)}),
              "permitted");
}

TEST_F(ValidatorTest, AnUnloggedHeldMessageSurvivesAFailover) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n"),
                                 event(20, RoleChanged{at_spare, MirrorRole::principal}),
                                 event(20, RouteAltered{{at_shop, "Shop"}, route_to("spare")}), end(30)});
    History const before = {step(0, "shop", "m", Kind::unreachable, "store"),
                            step(10, "shop", "n", Kind::send, "store"),
                            step(25, "shop", "m", Kind::send, "spare")};
    auto const first = step(25, "spare", "m", Kind::deliver, "Parts");
    auto const second = step(25, "spare", "n", Kind::deliver, "Parts");
    EXPECT_EQ(verdict(joined({before, {first, second}})), "permitted");
    EXPECT_EQ(verdict(joined({before, {second, first}})), "3 ORDER-1");

    parts.parameters.resend_after = {15};
    History const resent = {step(25, "shop", "n", Kind::send, "spare"),
                            step(25, "spare", "n", Kind::duplicate, "Parts")};
    EXPECT_EQ(verdict(joined({before, resent, {first, second}})), "permitted");
}

// Only a held message may be delivered this long after its arrival.
TEST_F(ValidatorTest, InfersAHoldOnlyWithinTheToleranceOfThePredecessorsDelivery) {
    auto const with_predecessor_at = [&](Seconds when) {
        set_up({route_to("store")}, {send(when, "m"), send(10, "n"), end(100)});
        return verdict(
            joined({direct(when), {step(10, "shop", "n", Kind::send, "store"), delivery(50, "n")}}));
    };
    EXPECT_EQ(with_predecessor_at(10), "permitted");
    EXPECT_EQ(with_predecessor_at(9), "permitted");
    EXPECT_EQ(with_predecessor_at(8), "3 FORWARD-2");
}

TEST_F(ValidatorTest, AnOmittedRetryCanDelayTheConversation) {
    std::vector events = {send(0, "m"), event(5, RouteDropped{{at_shop, "Shop"}, "Out"}),
                          event(15, RouteCreated{{at_shop, "Shop"}, route_to("store")}), send(30, "n")};
    History const delayed = {step(30, "shop", "n", Kind::delay)};
    auto const acknowledged = [](Seconds when) {
        return History{answer(when, "store", Kind::send, "shop"), answer(when, "shop", Kind::pin, guid_1)};
    };
    set_up({route_to("store")}, events);
    EXPECT_THAT(verdict(joined({direct(0), delayed})), StartsWith("2 "));

    parts.parameters.resend_after = {10};
    EXPECT_EQ(verdict(joined({direct(0), delayed})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(30, "n")})), "permitted");
    EXPECT_THAT(verdict(joined({direct(0), direct(20, "m", Kind::duplicate), delayed})), StartsWith("4 "));

    parts.parameters.acknowledgements = Acknowledgements::at_once;
    EXPECT_EQ(verdict(joined({direct(0), acknowledged(20), delayed})), "permitted");
    EXPECT_THAT(verdict(joined({direct(0), acknowledged(2), delayed})), StartsWith("4 "));
}

TEST_F(ValidatorTest, AMessageSentDuringAnOutageCanDelayTheConversationWithoutAStep) {
    auto const with_route_from = [&](Seconds when) {
        std::vector events = {down(0, at_shop), send(5, "m"), up(10, at_shop), send(30, "n")};
        events.insert(events.end() - (when < 10 ? 3 : 1),
                      event(when, RouteCreated{{at_shop, "Shop"}, route_to("store")}));
        set_up({}, events);
        return verdict({step(30, "shop", "n", Kind::delay)});
    };
    EXPECT_EQ(with_route_from(20), "permitted");
    EXPECT_THAT(with_route_from(2), StartsWith("0 "));
}

TEST_F(ValidatorTest, WaitsAgainAfterAnUnloggedLocalDuplicate) {
    set_up({route_to("store")},
           {send(0, "m"), event(5, DatabaseMoved{{at_shop, "Shop"}, at_store}), restore(80), end(400)});
    parts.parameters.resend_after = {10};
    EXPECT_EQ(verdict(joined({direct(0), {delivery(165)}})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), {delivery(185)}})), "2 ACK-1");
}

TEST_F(ValidatorTest, AnOmittedRetryCanEndADelayOnlyIfItCanFail) {
    auto const with_outage_of = [&](InstanceNumber stopped) {
        set_up({},
               {send(0, "m"), down(5, stopped), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}),
                up(20, stopped), send(30, "n")});
        return verdict(joined({{step(0, "shop", "m", Kind::delay)}, direct(30, "n", Kind::hold)}));
    };
    EXPECT_EQ(with_outage_of(at_store), "permitted");
    EXPECT_EQ(with_outage_of(at_hub), "1 DELAY-1");
}

TEST_F(ValidatorTest, InfersAnOmittedHoldAtAListenersFailover) {
    set_up({route_to("listener")},
           {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n"),
            event(10, RoleChanged{at_spare, MirrorRole::principal}), event(30, Acknowledge{"n"})});
    for (auto const replica : {at_store, at_spare})
        parts.instances[replica].mirrored_databases.front().listener = Address(address_of("listener"));
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::unreachable, "listener"),
                 step(10, "shop", "n", Kind::send, "listener"), step(20, "shop", "m", Kind::send, "listener"),
                 step(20, "spare", "m", Kind::deliver, "Parts"), answer(30, "spare", Kind::send, "shop", "n"),
                 answer(30, "shop", Kind::pin, guid_1, "n"), step(40, "spare", "n", Kind::deliver, "Parts")}),
        "permitted");
}

// The route exists from 100 to 120 seconds, and the second message can have been held in that time.
class OldHoldTest : public ValidatorTest {
public:
    std::string pinned_at(Seconds when, std::vector<Event> const& more) {
        std::vector events = {send(0, "m"), send(0, "n"),
                              event(100, RouteCreated{{at_shop, "Shop"}, route("Local")}),
                              event(120, RouteDropped{{at_shop, "Shop"}, "Local"}), end(when + 10)};
        events.insert(events.end(), more.begin(), more.end());
        std::stable_sort(events.begin(), events.end(),
                         [](Event const& one, Event const& other) { return one.at < other.at; });
        set_up_local({}, std::move(events));
        return verdict({step(0, "shop", "m", Kind::delay), step(0, "shop", "n", Kind::delay),
                        answer(when, "shop", Kind::pin, guid_1, "n")});
    }
};

TEST_F(OldHoldTest, IsInferredForALaterAcknowledgeEvent) {
    EXPECT_EQ(pinned_at(400, {event(400, Acknowledge{"n"})}), "permitted");
    EXPECT_EQ(pinned_at(430, {event(400, Acknowledge{"n"})}), "permitted");
    EXPECT_EQ(pinned_at(110, {event(80, Acknowledge{"n"})}), "2 ACK-1");
}

TEST_F(OldHoldTest, IsInferredOnlyIfAnOutageExcusesItsAcknowledgement) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    EXPECT_EQ(pinned_at(200, {}), "permitted");
    EXPECT_EQ(pinned_at(400, {}), "2 ACK-1");
    EXPECT_EQ(pinned_at(400, {down(130, at_shop), up(390, at_shop)}), "permitted");
    EXPECT_EQ(pinned_at(400, {down(300, at_shop), up(390, at_shop)}), "2 ACK-1");
}

TEST_F(ValidatorTest, AReplyThatWasHeldLocallyWithoutAStepMovesWithTheInitiator) {
    auto const return_by = [](Seconds when, Route const& back) {
        return event(when, RouteAltered{{at_shop, "Parts"}, back});
    };
    auto const with_local_route = [&](Route const& local) {
        set_up_local({route("Local")}, {send(0, "m"), return_by(2, route("Local").at(address_of("away"))),
                                        send_reply(5, "r"), return_by(8, local), send_reply(10, "s"),
                                        event(15, DatabaseMoved{{at_shop, "Shop"}, 1}),
                                        return_by(15, route("Local").at(address_of("away")))});
        parts.instances.push_back(instance("away", {}));
        parts.events.insert(parts.events.begin(), down(0, 1));
        parts.events.push_back(up(15, 1));
        return verdict(
            {step(0, "shop", "m", Kind::deliver, "Parts"), step(5, "shop", "r", Kind::unreachable, "away"),
             step(20, "shop", "r", Kind::send, "away"), step(20, "away", "r", Kind::deliver, "Shop"),
             step(20, "away", "s", Kind::deliver, "Shop")});
    };
    EXPECT_EQ(with_local_route(route("Local")), "permitted");
    EXPECT_THAT(with_local_route(route("Local").at(address_of("away"))), StartsWith("4 "));
}

TEST_F(ValidatorTest, KeepsAnInferredArrivalOnlyIfItsTransactionCommits) {
    set_up_local({route("Local")}, {send(0, "m"), send(0, "n")});
    auto const timeline = Timeline::create(parts).value();
    for (bool const commits : {false, true}) {
        judge::HistoryState state(std::make_shared<judge::Context>(timeline, profile, timing));
        auto const initiator = state.chronology.dialog(0).initiator;
        auto& message = state.add_message({1}, initiator, at_shop);
        {
            judge::Transaction transaction(state, message);
            state.add_message({0}, initiator, at_shop);
            judge::assume_arrival(state, message, message.copies.front(), at_shop, start);
            if (commits) transaction.commit();
        }
        EXPECT_EQ(state.messages.size(), commits ? 2U : 1U);
        EXPECT_EQ(message.receipts.size(), commits ? 1U : 0U);
        EXPECT_EQ(message.copies.front().count_fresh(), commits ? 0U : 1U);
        EXPECT_EQ(state.conversation(message).targets.size(), commits ? 1U : 0U);
    }
}

// A resend of n can have been held after the restore, and another can have been a duplicate before it.
TEST_F(ValidatorTest, InfersAHoldInARestoredDatabaseFromItsDuplicate) {
    parts.parameters = {};
    set_up_local({route("Local")},
                 {send(0, "m"), send(0, "n"),
                  event(10, IdentifierChanged{{at_shop, "Parts"}, BrokerIdentifier(guid_2)})});
    auto const arrives = [](Seconds when, std::string message, Kind kind) {
        return step(when, "shop", std::move(message), kind, "Parts");
    };
    History const first = {arrives(0, "m", Kind::deliver), arrives(0, "n", Kind::deliver)};
    EXPECT_EQ(verdict(joined({first, {arrives(15, "m", Kind::deliver), arrives(20, "n", Kind::duplicate)}})),
              "permitted");
    EXPECT_EQ(verdict(joined({first, {arrives(20, "m", Kind::duplicate)}})), "2 ORDER-1");
}

// The store held n before it failed over, so the resend is a duplicate at the spare.
TEST_F(ValidatorTest, InfersAHoldAtTheFormerPrincipalFromAResendWithoutAStep) {
    parts.parameters.resend_after = {60};
    auto const leaves = [](Seconds when, std::string message, std::string to) {
        return step(when, "shop", std::move(message), Kind::send, std::move(to));
    };
    auto const at_spare_as = [](Seconds when, std::string message) {
        return step(when, "spare", std::move(message), Kind::deliver, "Parts");
    };
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(5), send(10, "n"), fail_over(20),
                                 alter_route(20, route_to("spare"))});
    EXPECT_EQ(verdict({step(0, "shop", "m", Kind::unreachable, "store"), leaves(10, "n", "store"),
                       leaves(30, "m", "spare"), at_spare_as(30, "m"), leaves(40, "n", "spare"),
                       at_spare_as(50, "n")}),
              "permitted");
}

// Without a route, n delays the side. The resend of m is a duplicate within the instance, and ends the delay.
TEST_F(ValidatorTest, LetsAnOmittedDuplicateEndADelay) {
    auto const sends_during_the_delay = [&](std::vector<Seconds> resend_after) {
        parts.parameters.resend_after = std::move(resend_after);
        set_up_local({route("Local")}, {send(0, "m"), drop_route(5, "Local"), send(10, "n"),
                                        create_route(15, route("Local")), send(30, "o")});
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), step(10, "shop", "n", Kind::delay),
                        step(30, "shop", "o", Kind::hold, "Parts")});
    };
    EXPECT_EQ(sends_during_the_delay({20}), "permitted");
    EXPECT_EQ(sends_during_the_delay({}), "2 DELAY-1");
}

// The route leads back to the sender's instance, which lacks the service and drops the messages (LOOP-1).
TEST_F(ValidatorTest, LetsAnOmittedResendThatIsDroppedAgainEndADelay) {
    auto const sends_during_the_delay = [&](std::vector<Seconds> resend_after) {
        parts.parameters.resend_after = std::move(resend_after);
        set_up({route_to("shop")}, {send(0, "m"), drop_route(5, "Out"), send(10, "n"),
                                    create_route(15, route_to("shop")), send(30, "o")});
        return verdict({step(0, "shop", "m", Kind::drop), step(10, "shop", "n", Kind::delay),
                        step(30, "shop", "o", Kind::drop)});
    };
    EXPECT_EQ(sends_during_the_delay({20}), "permitted");
    EXPECT_EQ(sends_during_the_delay({}), "2 DELAY-1");
}

TEST_F(ValidatorTest, LetsAnOmittedDuplicateEndADelayBeforeItsAcknowledgement) {
    auto const sends_during_the_delay = [&](std::vector<Seconds> resend_after) {
        parts.parameters = {.resend_after = std::move(resend_after)};
        set_up_local({route("Local")}, {send(0, "m"), drop_route(5, "Local"), send(10, "n"),
                                        create_route(15, route("Local")), send(30, "o")});
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), step(10, "shop", "n", Kind::delay),
                        answer(25, "shop", Kind::pin, guid_1), step(30, "shop", "o", Kind::hold, "Parts")});
    };
    EXPECT_EQ(sends_during_the_delay({20}), "permitted");
    EXPECT_EQ(sends_during_the_delay({}), "3 DELAY-1");
}

TEST_F(ValidatorTest, LetsAnOmittedHoldFollowAnOmittedEndOfADelay) {
    auto const logs_nothing_for_o = [&](std::vector<Seconds> resend_after) {
        parts.parameters.resend_after = std::move(resend_after);
        set_up_local({route("Local")}, {send(0, "m"), drop_route(5, "Local"), send(10, "n"),
                                        create_route(15, route("Local")), send(30, "o")});
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), step(10, "shop", "n", Kind::delay)});
    };
    EXPECT_EQ(logs_nothing_for_o({20}), "permitted");
    EXPECT_EQ(logs_nothing_for_o({}), "missing SEND-1");
}

// Each attempt picks one of the routes' identifiers, and only the first has a database (CHOOSE-1).
TEST_F(ValidatorTest, LetsAnOmittedResendStartADelayWhileTheNetworkIsUnchanged) {
    auto const is_delayed_after_the_pin = [&](std::vector<Seconds> resend_after) {
        parts.parameters = {.resend_after = std::move(resend_after)};
        set_up_local({route("One").to("OrderParts").with(guid_1), route("Two").to("OrderParts").with(guid_2)},
                     {send(0, "m"), send(30, "n")});
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), answer(20, "shop", Kind::pin, guid_1),
                        step(30, "shop", "n", Kind::delay)});
    };
    EXPECT_EQ(is_delayed_after_the_pin({4}), "permitted");
    EXPECT_THAT(is_delayed_after_the_pin({}), StartsWith("2 "));
}

// After the route changes, a resend of n can reach Other, which holds it because it lacks m.
TEST_F(ValidatorTest, InfersAHoldInASecondDatabaseAfterTheMessageIsAcknowledged) {
    auto const is_refused = [&](Seconds route_changes_at) {
        parts.parameters = {};
        auto const to = [](std::string identifier) {
            return route("Out").to("OrderParts").with(std::move(identifier));
        };
        parts.instances = {instance(
            "shop",
            {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({to(guid_1)}),
             target(guid_1).routing_by({route("Local")}),
             database("Other").identified_by(guid_2).offering({"OrderParts"}).routing_by({route("Local")})})};
        parts.events = {send(0, "m"), send(1, "n"), alter_route(route_changes_at, to(guid_2)), end(30)};
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"),
                        step(1, "shop", "n", Kind::deliver, "Parts"), answer(20, "shop", Kind::pin, guid_1),
                        answer(20, "shop", Kind::acknowledge, {}, "n"),
                        answer(30, "shop", Kind::refuse, guid_2, "n")});
    };
    EXPECT_EQ(is_refused(10), "permitted");
    EXPECT_EQ(is_refused(25), "4 ACK-1");
    parts.events[2].at = start.after_seconds(10);
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::deliver, "Parts"), step(1, "shop", "n", Kind::deliver, "Parts"),
                 step(15, "shop", "m", Kind::deliver, "Other"), answer(20, "shop", Kind::pin, guid_1),
                 answer(20, "shop", Kind::acknowledge, {}, "n"),
                 step(30, "shop", "n", Kind::deliver, "Other")}),
        "permitted");
}

// n can have been held only before m was delivered, and so before its own last attempt.
TEST_F(ValidatorTest, InfersAHoldBeforeALaterAttempt) {
    parts.parameters = {};
    set_up_local(
        {}, {send(0, "m"), send(1, "n"), create_route(10, route("Local")), drop_route(20, "Local"), end(30)});
    History const delayed = {step(0, "shop", "m", Kind::delay), step(1, "shop", "n", Kind::delay)};
    EXPECT_EQ(
        verdict(joined({delayed,
                        {step(15, "shop", "m", Kind::deliver, "Parts"), step(25, "shop", "n", Kind::delay),
                         answer(30, "shop", Kind::pin, guid_1, "n")}})),
        "permitted");
    EXPECT_EQ(verdict(joined({delayed, {answer(5, "shop", Kind::pin, guid_1, "n")}})), "2 ACK-1");
}

TEST_F(ValidatorTest, LetsAnOmittedHoldEndADelayEarlyOnlyIfTheBrokerRetriesEarly) {
    parts.parameters.resend_after = {4};
    set_up_local({}, {send(0, "m"), send(1, "n"), event(1, SendMessage{"other", 1}),
                      create_route(10, route("Local")), send(30, "o")});
    add_second_conversation();
    History const delayed = {step(0, "shop", "m", Kind::delay), step(1, "shop", "n", Kind::delay),
                             step(1, "shop", "other", Kind::delay)};
    History const held = {step(30, "shop", "o", Kind::hold, "Parts")};
    EXPECT_EQ(verdict(joined({delayed, held})), "3 DELAY-1");
    EXPECT_EQ(verdict(joined({delayed, {step(8, "shop", "other", Kind::delay)}, held})), "permitted");
}

TEST_F(ValidatorTest, AcceptsTheAcknowledgementOfALocalResendAfterTheSenderHasMoved) {
    set_up_local({route("Local")}, {send(0, "m"), event(25, DatabaseMoved{{at_shop, "Shop"}, 1}), end(300)});
    parts.parameters = {};
    parts.instances.push_back(instance("away", {}));
    auto const repeated_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), answer(20, "shop", Kind::pin, guid_1),
                        answer(when, "shop", Kind::drop)});
    };
    EXPECT_EQ(repeated_at(110), "permitted");
    EXPECT_EQ(repeated_at(112), "2 ACK-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
