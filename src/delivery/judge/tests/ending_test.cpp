// Lifetimes, errors and new broker identifiers, which end a side.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, DiscardsAMessageAfterItsLifetime) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(30, at_store), end(300)});
    parts.conversations[0].lifetime = 10;
    History const held = {step(0, "shop", "m", Kind::send, "hub"),
                          step(0, "hub", "m", Kind::unreachable, "store")};
    EXPECT_EQ(verdict(joined({held, {step(60, "hub", "m", Kind::discard, "too old")}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {step(60, "hub", "m", Kind::drop)}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {step(5, "hub", "m", Kind::discard, "lifetime")}})), "2 LOOP-2");
    auto const forwarded = joined({held, {step(60, "hub", "m", Kind::forward, "store")}});
    EXPECT_EQ(verdict(forwarded), "2 LOOP-2");
    EXPECT_THAT(suggestions(forwarded), ElementsAre("discard LOOP-2"));

    auto const expired = joined({held, {step(60, "hub", "m", Kind::expire)}});
    EXPECT_EQ(verdict(expired), "permitted");
    EXPECT_EQ(verdict(joined({expired, {step(60, "hub", "m", Kind::discard)}})), "3 FORWARD-2");
    EXPECT_EQ(verdict(joined({expired, {delivery(60)}})), "3 FORWARD-2");
    EXPECT_EQ(verdict(joined({held, {step(60, "spare", "m", Kind::expire)}})), "2 FORWARD-2");
}

TEST_F(ValidatorTest, RejectsAnArrivalAfterTheLifetimeAndTheTolerance) {
    checks = Checks::steps;
    set_up({route_to("store")}, {send(0, "m"), send(10, "n"), send(10, "o")});
    parts.conversations[0].lifetime = 10;
    auto const arrives = [&](Seconds when, std::string const& message, Kind kind) {
        return verdict(joined(
            {direct(0),
             {step(11, "shop", message, Kind::send, "store"), step(when, "store", message, kind, "Parts")}}));
    };
    EXPECT_EQ(arrives(11, "n", Kind::deliver), "permitted");
    EXPECT_EQ(arrives(12, "n", Kind::deliver), "3 LOOP-2");
    EXPECT_EQ(arrives(11, "o", Kind::hold), "permitted");
    EXPECT_EQ(arrives(12, "o", Kind::hold), "3 LOOP-2");
}

TEST_F(ValidatorTest, AcknowledgesAReplyToEitherIdentifierOfARestoredTarget) {
    auto const identified = [](auto const& guid, std::string const& name) {
        return route(name).to("OrderParts").with(guid).at(address_of(name));
    };
    set_up({identified(guid_1, "store")},
           {send(0, "first"), event(10, SendMessage{"m", 0, SentBy::target}), restore(20),
            event(20, RouteCreated{{at_shop, "Shop"}, identified(guid_2, "spare")}),
            event(20, RouteCreated{{at_shop, "Shop"}, route_to("hub")}), down(25, at_store),
            down(25, at_spare), down(25, at_hub), event(30, Acknowledge{"m"}), end(300)});
    auto const acknowledged_to = [&](std::string const& name) {
        return verdict(
            joined({direct(0, "first"),
                    {step(10, "store", "m", Kind::send, "shop"), step(10, "shop", "m", Kind::deliver, "Shop"),
                     answer(30, "shop", Kind::unreachable, name)}}));
    };
    EXPECT_EQ(acknowledged_to("store"), "permitted");
    EXPECT_EQ(acknowledged_to("spare"), "permitted");
    EXPECT_EQ(acknowledged_to("hub"), "4 MATCH-1");
}

TEST_F(ValidatorTest, BlamesTheMatchingRuleIfAMissingRouteIsTreatedAsAnError) {
    set_up({}, {send(0, "m")});
    EXPECT_THAT(verdict({step(0, "shop", "m", Kind::error)}), StartsWith("0 MATCH-7"));
}

TEST_F(ValidatorTest, StopsASenderThatHasReceivedAnError) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    set_up({route_to("hub")}, {send(0, "m"), send(10, "n")});
    // The hub routes the message to itself and does not have the service (LOCATE-4).
    parts.instances[at_hub] = forwarder("hub", {route("Local"), return_route()});
    History error = {step(0, "hub", "m", Kind::send, "shop"), step(0, "shop", "m", Kind::error)};
    for (auto& one : error) one.part = Part::error;
    auto const ended =
        joined({{step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::drop)}, error});
    EXPECT_EQ(verdict(joined({ended, {step(10, "shop", "n", Kind::error)}})), "permitted");
    EXPECT_EQ(verdict(joined({ended, {step(10, "shop", "n", Kind::send, "hub")}})), "4 ACK-1");
}

TEST_F(ValidatorTest, LetsATargetGiveUpOneMessageAndSendAnotherAfterTheInitiatorHasEnded) {
    auto const reply = [](Seconds when, std::string name) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target});
    };
    set_up({route_to("store")},
           {send(0, "m"), event(5, IdentifierChanged{{at_shop, "Shop"}, BrokerIdentifier(guid_2)}),
            down(5, at_shop), reply(10, "r"), reply(20, "s")});
    EXPECT_EQ(verdict(joined({direct(0),
                              {step(10, "store", "r", Kind::error),
                               step(20, "store", "s", Kind::unreachable, "shop")}})),
              "permitted");
}

TEST_F(ValidatorTest, LetsOnlyTheTargetRejectAMessageAfterItGetsANewIdentifier) {
    set_up({route_to("store")}, {send(0, "m"), restore(10), send(20, "n"), end(25)});
    EXPECT_THAT(verdict(joined({direct(0), {step(20, "shop", "n", Kind::error)}})), StartsWith("2 "));

    set_up({route_to("store")},
           {send(0, "m"), restore(10), event(20, SendMessage{"r", 0, SentBy::target}), end(25)});
    EXPECT_EQ(verdict(joined({direct(0), {step(20, "store", "r", Kind::error)}})), "permitted");
}

TEST_F(ValidatorTest, RepeatsADeliveryThatCoincidedWithARestoreOnlyOnce) {
    set_up({route_to("store")}, {send(0, "m"), restore(0), end(10)});
    parts.parameters.resend_after = {4};
    EXPECT_EQ(verdict(joined({direct(0), direct(4)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(4, "m", Kind::duplicate)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(4), direct(8)})), "5 ORDER-1");
}

TEST_F(ValidatorTest, HoldsAMessageWhosePredecessorCoincidedWithARestore) {
    set_up({route_to("store")}, {send(0, "m"), restore(0), send(3, "n"), end(10)});
    parts.parameters.resend_after = {4};
    auto const held = joined({direct(0), direct(3, "n", Kind::hold)});
    EXPECT_EQ(verdict(joined({direct(0), direct(3, "n")})), "permitted");
    EXPECT_EQ(verdict(held), "permitted");
    EXPECT_EQ(verdict(joined({held, direct(4), {delivery(4, "n")}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {delivery(4, "n")}})), "4 ORDER-1");
}

TEST_F(ValidatorTest, AnUnloggedHoldOfAResentMessageStartsANewTarget) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), restore(10),
                                 event(30, SendMessage{"reply", 0, SentBy::target}), end(40)});
    parts.parameters.resend_after = {20};
    auto const before = joined({direct(0), direct(0, "n")});
    History const reply = {step(30, "store", "reply", Kind::send, "shop"),
                           step(30, "shop", "reply", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({before, {step(20, "shop", "n", Kind::send, "store")}, reply})), "permitted");
    EXPECT_EQ(verdict(joined({before, reply})), "4 ACK-1");
}

TEST_F(ValidatorTest, LetsAnUnloggedTargetRejectAReplyAfterTheLifetime) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n"),
                                 event(30, SendMessage{"reply", 0, SentBy::target})});
    auto const rejected_as = [&](Kind kind, Seconds lifetime) {
        parts.conversations.front().lifetime = lifetime;
        return verdict({step(0, "shop", "m", Kind::unreachable, "store"),
                        step(10, "shop", "n", Kind::send, "store"), step(30, "store", "reply", kind)});
    };
    for (auto const kind : {Kind::expire, Kind::error, Kind::discard, Kind::drop}) {
        EXPECT_EQ(rejected_as(kind, 20), "permitted") << entry(kind).word;
        EXPECT_THAT(rejected_as(kind, 40), StartsWith("2 ")) << entry(kind).word;
    }
}

TEST_F(ValidatorTest, RequiresARestoredTargetToStartANewSequence) {
    auto const reply = [](Seconds when, std::string name) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target});
    };
    std::vector events = {send(0, "m"),    down(5, at_shop), reply(10, "lost"),
                          up(20, at_shop), send(30, "n"),    reply(40, "next")};
    auto const arrives = [&](Kind second_message, Kind second_reply) {
        return verdict(joined({direct(0),
                               {step(10, "store", "lost", Kind::unreachable, "shop")},
                               direct(30, "n", second_message),
                               {step(40, "store", "next", Kind::send, "shop"),
                                step(40, "shop", "next", second_reply, "Shop")}}));
    };
    set_up({route_to("store")}, events);
    EXPECT_EQ(arrives(Kind::deliver, Kind::deliver), "6 ORDER-1");

    events.insert(events.begin() + 3, restore(15));
    set_up({route_to("store")}, events);
    EXPECT_EQ(arrives(Kind::hold, Kind::deliver), "permitted");
    EXPECT_EQ(arrives(Kind::hold, Kind::hold), "6 ORDER-1");
}

TEST_F(ValidatorTest, NeitherRequiresNorAcceptsTheAcknowledgementOfARemovedSide) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const late = joined({direct(0), {answer(20, "store", Kind::send, "shop")}});
    set_up({route_to("store")}, {send(0, "m"), restore(10), end(300)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), {answer(10, "store", Kind::drop)}})), "permitted");
    EXPECT_EQ(verdict(late), "2 ACK-1");

    set_up({route_to("store")}, {send(0, "m"), restore(100), end(300)});
    EXPECT_EQ(verdict(direct(0)), "missing ACK-1");
}

TEST_F(ValidatorTest, AnAcknowledgementAfterTheLifetimeIsOptional) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.conversations[0].lifetime = 10;
    auto const late = joined({direct(0), {answer(20, "store", Kind::send, "shop")}});
    set_up({route_to("store")}, {send(0, "m"), end(300)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    EXPECT_EQ(verdict(late), "permitted");
    set_up({route_to("store")}, {send(0, "m"), restore(15), end(300)});
    EXPECT_EQ(verdict(late), "2 ACK-1");
}

TEST_F(ValidatorTest, AcceptsALateLocalAcknowledgementUnlessItsSideIsRemoved) {
    set_up({}, {send(0, "m")});
    parts.instances = {instance(
        "shop", {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route("Local")}),
                 target(guid_1).routing_by({route("Local")})})};
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.conversations[0].lifetime = 10;
    auto const delivered = step(0, "shop", "m", Kind::deliver, "Parts");
    EXPECT_EQ(verdict({delivered, answer(5, "shop", Kind::pin, guid_1)}), "permitted");
    EXPECT_EQ(verdict({delivered, answer(20, "shop", Kind::pin, guid_1)}), "permitted");

    parts.events.push_back(event(15, IdentifierChanged{{at_shop, "Parts"}, BrokerIdentifier(guid_2)}));
    EXPECT_EQ(verdict({delivered, answer(20, "shop", Kind::pin, guid_1)}), "1 ACK-1");
}

TEST_F(ValidatorTest, DoesNotCountARemovedAcknowledgementAgainstAForwardersMemory) {
    set_up({route_to("store")},
           {send(0, "m"), restore(10),
            event(20, RouteAltered{{at_store, "Parts"}, route("Back").to("Orders").at(address_of("hub"))})});
    parts.instances = {
        parts.instances[at_shop],
        forwarder("store", {route("Local"), return_route()}, {target(guid_1).routing_by({return_route()})}),
        forwarder("hub", {catch_all_route()})};
    parts.parameters = {.resend_after = {60}};
    EXPECT_EQ(
        verdict(joined({direct(0),
                        {answer(10, "store", Kind::drop)},
                        direct(120),
                        {answer(120, "store", Kind::send, "hub"), answer(120, "hub", Kind::forward, "store"),
                         answer(120, "store", Kind::drop)}})),
        "permitted");
}

TEST_F(ValidatorTest, RejectsAReplyThatLeavesAfterItsSideWasRemoved) {
    set_up({route_to("store")},
           {send(0, "m"), down(5, at_shop), event(10, SendMessage{"r", 0, SentBy::target}), restore(15),
            up(20, at_shop), send(30, "n")});
    auto const history =
        joined({direct(0),
                {step(10, "store", "r", Kind::unreachable, "shop")},
                direct(30, "n", Kind::hold),
                {step(70, "store", "r", Kind::send, "shop"), step(70, "shop", "r", Kind::deliver, "Shop")}});
    EXPECT_EQ(verdict(history), "5 ACK-1");
    EXPECT_EQ(deliveries(history), "6 SEND-1");
}

TEST_F(ValidatorTest, RequiresTheExpiryByTheDeadlineOfARetry) {
    parts.conversations[0].lifetime = 20;
    parts.parameters.resend_after = {5, 60};
    auto const blocked = step(0, "shop", "m", Kind::unreachable, "store");
    set_up({route_to("store")}, {cut(0), send(0, "m"), end(110)});
    EXPECT_EQ(verdict({blocked, step(110, "shop", "m", Kind::expire)}), "permitted");
    EXPECT_EQ(verdict({blocked, step(111, "shop", "m", Kind::expire)}), "1 LOOP-2");
    EXPECT_EQ(verdict({blocked}), "missing LOOP-2");

    set_up({route_to("store")}, {cut(0), send(0, "m"), end(109)});
    EXPECT_EQ(verdict({blocked}), "permitted");
    EXPECT_EQ(verdict({blocked, step(500, "shop", "m", Kind::expire)}), "permitted");
}

TEST_F(ValidatorTest, RequiresNoExpiryWhileTheSenderHasNoPrincipal) {
    parts.conversations[0].lifetime = 20;
    auto const mirror_between = [&](Seconds from, Seconds to) {
        set_up({route_to("store")},
               {cut(0), send(0, "m"), event(from, RoleChanged{at_shop, MirrorRole::mirror}),
                event(to, RoleChanged{at_shop, MirrorRole::principal}), end(900)});
        parts.instances[at_shop].mirrored_databases = {{"Shop", MirrorRole::principal}};
        return verdict({step(0, "shop", "m", Kind::unreachable, "store")});
    };
    EXPECT_EQ(mirror_between(10, 800), "permitted");
    EXPECT_EQ(mirror_between(5, 10), "missing LOOP-2");
    EXPECT_EQ(mirror_between(700, 800), "missing LOOP-2");
}

TEST_F(ValidatorTest, LetsTheSenderOnlyGiveUpAMessageAfterTheLifetime) {
    parts.conversations[0].lifetime = 20;
    set_up({route_to("store")}, {cut(0), send(0, "m"), end(60)});
    auto const blocked = [](Seconds when) { return step(when, "shop", "m", Kind::unreachable, "store"); };
    auto const expired = [](Seconds when) { return step(when, "shop", "m", Kind::expire); };
    EXPECT_EQ(verdict({blocked(0), blocked(21), expired(21)}), "permitted");
    EXPECT_EQ(verdict({blocked(0), blocked(22)}), "1 LOOP-2");
    EXPECT_EQ(verdict({blocked(0), expired(20), blocked(20)}), "2 LOOP-2");
    EXPECT_EQ(verdict({blocked(0), expired(20), expired(50)}), "2 LOOP-2");

    timing.network_timeout = 15;
    EXPECT_EQ(verdict({blocked(0), expired(20), blocked(35)}), "permitted");
    EXPECT_EQ(verdict({blocked(0), expired(20), blocked(40)}), "2 LOOP-2");
}

TEST_F(ValidatorTest, GivesUpNoMessageThatWasAcknowledgedBeforeTheEnd) {
    parts.conversations[0].lifetime = 20;
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    set_up({route_to("store")}, {send(0, "m"), end(60)});
    for (auto const kind : {Kind::expire, Kind::error, Kind::discard, Kind::drop}) {
        History const given_up = {step(25, "shop", "m", kind)};
        EXPECT_EQ(verdict(joined({direct(0), pinning(10), given_up})), "4 LOOP-2") << entry(kind).word;
        EXPECT_EQ(verdict(joined({direct(0), pinning(22), given_up})), "permitted") << entry(kind).word;
    }
}

TEST_F(ValidatorTest, LetsOnlyATargetRejectAReplyAndOnlyOnce) {
    parts.conversations[0].lifetime = 20;
    set_up({route_to("store")}, {send(0, "m"), restore(10), send_reply(30, "r")});
    auto const rejected = [](std::string const& name) { return History{step(30, name, "r", Kind::error)}; };
    EXPECT_EQ(verdict(joined({direct(0), rejected("store")})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), rejected("store"), rejected("store")})), "3 ACK-1");
    for (auto const* name : {"shop", "hub", "spare"})
        EXPECT_EQ(verdict(joined({direct(0), rejected(name)})), "2 ACK-1") << name;
}

TEST_F(ValidatorTest, ReturnsAnErrorForTheSendersOwnDropOnlyAfterLoop1) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    profile.decision.prefer(Reading::absent_service_outgoing,
                            static_cast<AnswerNumber>(AbsentServiceOutgoing::drop));
    History history = {step(0, "shop", "m", Kind::drop), step(0, "shop", "m", Kind::error)};
    history.back().part = Part::error;
    set_up({route_to("shop")}, {send(0, "m")});
    EXPECT_EQ(verdict(history), "permitted");
    set_up({route("Local")}, {send(0, "m")});
    EXPECT_EQ(verdict(history), "1 FORWARD-2");
}

TEST_F(ValidatorTest, RejectsTheExpiryOfAReplyThatNoTargetSent) {
    parts.conversations[0].lifetime = 60;
    History const expiry = {step(60, "store", "r", Kind::expire)};
    set_up({route_to("store")}, {cut(0), send(0, "m"), send_reply(5, "r"), repair(10)});
    EXPECT_EQ(verdict(joined({{step(0, "shop", "m", Kind::unreachable, "store")}, direct(10), expiry})),
              "3 ACK-1");
    set_up({route_to("store")}, {send(0, "m"), send_reply(60, "r")});
    EXPECT_EQ(verdict(joined({direct(0), expiry})), "permitted");
}

// The expiry is due 90 seconds after the resend at second 60.
TEST_F(ValidatorTest, RequiresAnExpiryThatWasDueBeforeTheAcknowledgement) {
    parts.parameters.resend_after = {60};
    parts.conversations[0].lifetime = 10;
    auto const acknowledged_at = [&](Seconds when, History const& before = {}, History const& after = {}) {
        set_up({route_to("store")}, {send(0, "m"), event(when, Acknowledge{"m"}), end(900)});
        return verdict(joined({direct(0), before, pinning(when), after}));
    };
    EXPECT_EQ(acknowledged_at(150), "permitted");
    EXPECT_EQ(acknowledged_at(151), "missing LOOP-2");
    EXPECT_EQ(acknowledged_at(500, {step(10, "shop", "m", Kind::expire)}), "permitted");
    EXPECT_EQ(acknowledged_at(500, {}, {step(800, "shop", "m", Kind::expire)}), "4 LOOP-2");
}

TEST_F(ValidatorTest, ExcusesAStepOnlyIfTheLifetimeEndsByItsDeadline) {
    auto const is_excused_until = [&](Seconds lifetime, History const& history,
                                      std::string const& otherwise) {
        parts.conversations[0].lifetime = lifetime;
        EXPECT_EQ(verdict(history), "permitted") << otherwise;
        parts.conversations[0].lifetime = lifetime + 1;
        EXPECT_EQ(verdict(history), otherwise);
    };
    set_up({route_to("store")}, {send(0, "m"), send(9, "n")});
    is_excused_until(10, direct(0), "missing SEND-1");
    set_up({mirrored_route()}, {send(0, "m")});
    is_excused_until(1, {step(0, "shop", "m", Kind::claims, "store")}, "missing MIRROR-2");
    set_up({dynamic_route()}, {send(0, "m")});
    is_excused_until(1, {step(0, "shop", "m", Kind::delay)}, "missing DYNAMIC-1");
    set_up({dynamic_route()},
           {send(0, "m"), create_route(10, route_to("store")), request_ended(30), end(40)});
    is_excused_until(31, {route_request(0)}, "missing DYNAMIC-1");
    set_up({route_to("store")}, {send(0, "m"), acknowledge(10), end(200)});
    is_excused_until(101, direct(0), "missing ACK-1");
    set_up({route_to("store")}, {send(0, "m"), end(200)});
    parts.parameters.resend_after = {60};
    is_excused_until(150, direct(0), "missing ACK-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
