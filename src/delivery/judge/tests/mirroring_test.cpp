// Mirrored routes and databases (MIRROR-2 to MIRROR-6).
#include <algorithm>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, KnowsTheLastPrincipalOfARouteThatWasJustAltered) {
    profile.prefer(ReadingOverTime::role_given_up, 1);
    set_up({mirrored_route()}, {down(0, at_store), send(0, "m"), up(3, at_store),
                                event(3, RouteAltered{{at_shop, "Shop"}, mirrored_route()}),
                                event(20, RoleChanged{at_store, MirrorRole::mirror}), send(30, "n")});
    EXPECT_EQ(
        verdict(joined(
            {{step(0, "shop", "m", Kind::no_answer, "store"), step(4, "shop", "m", Kind::claims, "store")},
             direct(4),
             {step(30, "shop", "n", Kind::denies, "store"), step(30, "shop", "n", Kind::denies, "spare"),
              step(30, "shop", "n", Kind::send, "store"), step(30, "store", "n", Kind::drop)}})),
        "permitted");
}

TEST_F(ValidatorTest, AcceptsOneAcknowledgementForArrivalsAtBothPartners) {
    set_up({route_to("store")}, {send(0, "m"), event(2, RoleChanged{at_spare, MirrorRole::principal}),
                                 event(2, RouteAltered{{at_shop, "Shop"}, route_to("spare")}), end(300)});
    parts.parameters = {};
    History const unanswered = joined(
        {direct(0),
         {step(4, "shop", "m", Kind::send, "spare"), step(4, "spare", "m", Kind::duplicate, "Parts")}});
    EXPECT_EQ(
        verdict(joined(
            {unanswered, {answer(4, "spare", Kind::send, "shop"), answer(4, "shop", Kind::pin, guid_1)}})),
        "permitted");
    EXPECT_EQ(verdict(unanswered), "missing ACK-1");
}

TEST_F(ValidatorTest, LetsAReplyWaitAtEitherOfTwoPrincipals) {
    auto const reply = event(10, SendMessage{"r", 0, SentBy::target});
    auto const with_two_principals = [&](std::vector<Event> events) {
        set_up({route_to("store")}, std::move(events));
        parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    };
    with_two_principals({send(0, "m"), down(5, at_spare), reply, end(300)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    parts.conversations.front().lifetime = 50;
    EXPECT_EQ(verdict(direct(0)), "permitted");
    parts.conversations.front().lifetime.reset();

    with_two_principals({send(0, "m"), down(5, at_spare), reply, up(20, at_spare), end(300)});
    EXPECT_EQ(verdict(direct(0)), "missing ACK-1");

    // The deadline counts from the first step, because the reply may have been at the spare until then.
    with_two_principals({send(0, "m"), down(5, at_spare), reply,
                         event(200, RoleChanged{at_store, MirrorRole::principal}), end(300)});
    parts.events.insert(parts.events.begin(), event(0, RouteAltered{{at_store, "Parts"},
                                                                    route("Back")
                                                                        .to("Orders")
                                                                        .with(guid_3)
                                                                        .at(address_of("shop"))
                                                                        .mirrored_at(address_of("hub"))}));
    parts.instances[at_shop].role = MirrorRole::principal;
    EXPECT_EQ(
        verdict(joined(
            {direct(0),
             {step(200, "store", "r", Kind::denies, "hub"), step(200, "store", "r", Kind::claims, "shop"),
              step(200, "store", "r", Kind::send, "shop"), step(200, "shop", "r", Kind::deliver, "Shop")}})),
        "permitted");

    // The failed attempt shows that the reply is at the store.
    with_two_principals(
        {send(0, "m"), down(5, at_spare), down(5, at_shop), reply, up(20, at_shop), end(300)});
    EXPECT_EQ(verdict(joined({direct(0), {step(10, "store", "r", Kind::unreachable, "shop")}})),
              "missing ACK-1");
}

TEST_F(ValidatorTest, AcceptsARetryThatQueriesBothPartners) {
    set_up({mirrored_route()}, {send(0, "m"), down(10, at_store), send(20, "n"), up(30, at_store), end(300)});
    auto const query = [](Seconds when, Kind kind, std::string name) {
        return step(when, "shop", "n", kind, std::move(name));
    };
    auto const lost = joined({{step(0, "shop", "m", Kind::claims, "store")},
                              direct(0),
                              {query(20, Kind::unreachable, "store"), query(20, Kind::denies, "spare")}});
    EXPECT_EQ(
        verdict(joined(
            {lost, {query(40, Kind::claims, "store"), query(40, Kind::denies, "spare")}, direct(40, "n")})),
        "permitted");
    // Queries that lead nowhere do not postpone the deadline.
    EXPECT_EQ(verdict(joined({lost, {query(100, Kind::denies, "spare"), query(160, Kind::denies, "spare")}})),
              "missing MIRROR-6");
}

TEST_F(ValidatorTest, ForgetsThePrincipalWhenTheRouteIsAltered) {
    set_up({mirrored_route()},
           {send(0, "m"), event(1, RouteAltered{{at_shop, "Shop"}, mirrored_route()}), send(2, "n")});
    auto const used = joined({{step(0, "shop", "m", Kind::claims, "store")}, direct(0)});
    EXPECT_EQ(verdict(joined({used, direct(2, "n")})), "3 MIRROR-2");
    EXPECT_EQ(verdict(joined({used, {step(2, "shop", "n", Kind::claims, "store")}, direct(2, "n")})),
              "permitted");
}

TEST_F(ValidatorTest, AcceptsTheMirrorsLateAnswerOnlyOnce) {
    set_up({mirrored_route()}, {send(0, "m")});
    auto const denial = step(0, "shop", "m", Kind::denies, "spare");
    auto const used = joined({{step(0, "shop", "m", Kind::claims, "store")}, direct(0), {denial}});
    EXPECT_EQ(verdict(used), "permitted");
    EXPECT_NE(verdict(joined({used, {denial}})), "permitted");
}

TEST_F(ValidatorTest, AcceptsAQueryToTheMirrorOnlyIfThePrincipalWasUnavailableSinceItsLastMessage) {
    auto const with = [&](Event const& failure, Event const& recovery) {
        std::vector events = {failure, recovery, send(10, "m"), send(60, "n")};
        std::stable_sort(events.begin(), events.end(),
                         [](Event const& a, Event const& b) { return a.at < b.at; });
        set_up({mirrored_route()}, events);
        return verdict(joined({{step(10, "shop", "m", Kind::claims, "store")},
                               direct(10),
                               {step(60, "shop", "n", Kind::denies, "spare")},
                               direct(60, "n")}));
    };
    EXPECT_EQ(with(down(20, at_store), up(30, at_store)), "permitted");
    EXPECT_EQ(with(event(20, RoleChanged{at_spare, MirrorRole::principal}),
                   event(30, RoleChanged{at_store, MirrorRole::principal})),
              "permitted");
    EXPECT_EQ(with(down(20, at_spare), up(30, at_spare)), "3 MIRROR-3");
    EXPECT_EQ(with(down(0, at_store), up(10, at_store)), "3 MIRROR-3");
    EXPECT_EQ(with(down(70, at_store), up(80, at_store)), "3 MIRROR-3");
}

TEST_F(ValidatorTest, OneFailedQueryServesEveryWaitingMessage) {
    set_up({mirrored_route()}, {down(0, at_store), send(5, "m"), send(8, "n"), up(20, at_store), end(300)});
    History const failed = {step(5, "shop", "m", Kind::no_answer, "store"),
                            step(5, "shop", "m", Kind::denies, "spare")};
    auto const retry = joined({{step(65, "shop", "m", Kind::claims, "store")}, direct(65)});
    EXPECT_EQ(verdict(joined({failed, retry, direct(65, "n")})), "permitted");
    EXPECT_EQ(verdict(joined({failed, retry})), "missing MIRROR-6");
    EXPECT_EQ(verdict(joined({retry, direct(65, "n")})), "0 SEND-1");
}

TEST_F(ValidatorTest, ADenialExcusesNoMessageWhileThePrincipalIsAvailable) {
    set_up({mirrored_route()}, {send(5, "m"), send(5, "n"), end(300)});
    History const query = {step(5, "shop", "m", Kind::denies, "spare"),
                           step(5, "shop", "m", Kind::claims, "store")};
    EXPECT_EQ(verdict(joined({query, direct(5), direct(9, "n")})), "4 SEND-1");
}

TEST_F(ValidatorTest, ReportsThatTheSendersCopyHasFailedOver) {
    SendMessage reply{"r"};
    reply.sent_by = SentBy::target;
    set_up({route_to("store")}, {send(0, "m"), fail_over(10), event(10, reply)});
    EXPECT_THAT(judged(joined({direct(0), {step(10, "store", "r", Kind::send, "shop")}})).reason,
                HasSubstr("at another instance"));
}

TEST_F(ValidatorTest, AcceptsALateAnswerForEachCopyThatWaitedAtTheFirstSend) {
    set_up({mirrored_route()}, {send(0, "m"), send(0, "n"), send(3, "o")});
    auto const denial = [](Seconds when, std::string message) {
        return History{step(when, "shop", std::move(message), Kind::denies, "spare")};
    };
    auto const first = joined({{step(0, "shop", "m", Kind::claims, "store")}, direct(0), denial(0, "m")});
    EXPECT_EQ(verdict(joined({first, direct(0, "n"), denial(1, "n"), direct(3, "o")})), "permitted");
    EXPECT_EQ(verdict(joined({first, denial(0, "n"), direct(0, "n"), direct(3, "o")})), "permitted");
    EXPECT_THAT(verdict(joined({first, denial(0, "n"), direct(0, "n"), denial(0, "n")})), StartsWith("7 "));
    EXPECT_THAT(verdict(joined({first, direct(0, "n"), denial(2, "n")})), StartsWith("6 "));
    EXPECT_EQ(verdict(joined({first, direct(0, "n"), denial(3, "o")})), "6 MIRROR-3");
}

TEST_F(ValidatorTest, CallsTheQueryInferredOnlyIfAnAlteredRouteKeepsItsPrincipal) {
    auto const reason_after = [&](std::vector<Event> events) {
        events.insert(events.begin(), send(0, "m"));
        events.push_back(send(20, "n"));
        set_up({mirrored_route()}, std::move(events));
        auto const history =
            joined({{step(0, "shop", "m", Kind::claims, "store")}, direct(0), direct(20, "n")});
        EXPECT_EQ(verdict(history), "3 MIRROR-2");
        return judged(history).reason;
    };
    auto const altered = event(10, RouteAltered{{at_shop, "Shop"}, mirrored_route()});
    EXPECT_THAT(reason_after({altered}), HasSubstr("inferred"));
    EXPECT_THAT(reason_after({altered, altered}), HasSubstr("inferred"));
    EXPECT_THAT(reason_after({event(10, RouteDropped{{at_shop, "Shop"}, "Out"}),
                              event(10, RouteCreated{{at_shop, "Shop"}, mirrored_route()})}),
                testing::Not(HasSubstr("inferred")));
    EXPECT_THAT(judged(direct(0)).reason, testing::Not(HasSubstr("inferred")));
}

TEST_F(ValidatorTest, AcceptsNoLateAnswerFromThePrincipal) {
    set_up({mirrored_route()}, {send(0, "m"), send(0, "n")});
    auto const sent = joined({{step(0, "shop", "m", Kind::claims, "store")},
                              direct(0),
                              {step(0, "shop", "n", Kind::denies, "spare")},
                              direct(0, "n")});
    EXPECT_EQ(verdict(sent), "permitted");
    EXPECT_THAT(verdict(joined({sent, {step(0, "shop", "n", Kind::claims, "store")}})), StartsWith("6 "));
}

// Message o was sent before the pin, when it still took the mirrored route.
TEST_F(ValidatorTest, ALaterPinDoesNotUndoASharedQuery) {
    set_up({route_to("depot", guid_2)},
           {down(0, at_store), send(0, "m"), drop_route(3, "depot"), create_route(3, mirrored_route()),
            send(5, "n"), send(5, "o"), acknowledge(10)});
    add_depot();
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::send, "depot"), step(0, "depot", "m", Kind::deliver, "Parts"),
                 step(5, "shop", "n", Kind::no_answer, "store"), answer(10, "depot", Kind::send, "shop"),
                 answer(10, "shop", Kind::pin, guid_2)}),
        "permitted");
}

TEST_F(ValidatorTest, ANewMessageMayShareAQueryThatBeganBeforeThereWasAPrincipal) {
    set_up({mirrored_route()},
           {event(100, RoleChanged{at_store, MirrorRole::principal}), send(110, "m"), send(110, "n")});
    parts.instances[at_store].mirrored_databases = {{"Parts", MirrorRole::mirror}};
    auto const history = joined(
        {{step(110, "shop", "m", Kind::denies, "spare"), step(110, "shop", "m", Kind::claims, "store")},
         direct(110)});
    EXPECT_EQ(verdict(history), "missing SEND-1");
    timing.network_timeout = 20;
    EXPECT_EQ(verdict(history), "permitted");
}

TEST_F(ValidatorTest, AnAcknowledgementThatSharesAFailedQueryNeedsNoRetry) {
    set_up(
        {route_to("store")},
        {alter_route(
             0, route("Back").to("Orders").with(guid_3).at(address_of("shop")).mirrored_at(address_of("hub")),
             {at_store, "Parts"}),
         send(0, "m"), event(0, SendMessage{"other", 1}), cut(5), acknowledge(10), acknowledge(10, "other"),
         repair(20), end(900)});
    add_second_conversation();
    parts.instances[at_shop].role = MirrorRole::principal;
    auto const delivered = joined({direct(0), direct(0, "other")});
    EXPECT_EQ(verdict(joined({delivered, {answer(10, "store", Kind::no_answer, "shop")}})), "permitted");
    EXPECT_EQ(verdict(delivered), "missing ACK-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
