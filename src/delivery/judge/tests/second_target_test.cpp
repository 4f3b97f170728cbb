// Conversations that reach two targets (ACK-1).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

// The first message reaches the store and the second the depot. Both reply at 30 seconds.
class TwoRepliesTest : public ValidatorTest {
public:
    void set_up_replies(std::vector<Event> const& before, std::vector<Event> const& after = {}) {
        std::vector events = {send(0, "m"), event(5, RouteAltered{{at_shop, "Shop"}, route_to("depot")}),
                              send(10, "n")};
        events.insert(events.end(), before.begin(), before.end());
        events.insert(events.end(), {reply(30, "own", at_store), reply(30, "other", at_hub)});
        events.insert(events.end(), after.begin(), after.end());
        set_up({route_to("store")}, std::move(events));
        add_depot();
    }
    static Event reply(Seconds when, std::string name, InstanceNumber from) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target, Endpoint{from, "Parts"}});
    }
    static Observation other(Kind kind, std::string object = {}) {
        return step(30, "shop", "other", kind, std::move(object));
    }

    Event acknowledgement = event(20, Acknowledge{"m"});
    History sent =
        joined({direct(0),
                {step(10, "shop", "n", Kind::send, "depot"), step(10, "depot", "n", Kind::hold, "Parts")}});
    History pinned =
        joined({sent, {answer(20, "store", Kind::send, "shop"), answer(20, "shop", Kind::pin, guid_1)}});
    History replies = {step(30, "store", "own", Kind::send, "shop"),
                       step(30, "depot", "other", Kind::send, "shop")};
    Observation own = step(30, "shop", "own", Kind::deliver, "Shop");
};

TEST_F(TwoRepliesTest, LetsAPinnedInitiatorRejectOnlyAnotherTargetsReply) {
    set_up_replies({acknowledgement});
    for (auto const& arrival : {other(Kind::deliver, "Shop"), other(Kind::drop), other(Kind::stray, "Shop"),
                                other(Kind::refuse, guid_2)})
        EXPECT_EQ(verdict(joined({pinned, replies, {own, arrival}})), "permitted")
            << entry(arrival.kind).word;
    EXPECT_THAT(verdict(joined({pinned, replies, {step(30, "shop", "own", Kind::drop)}})), StartsWith("8 "));
    EXPECT_THAT(suggestions(joined({pinned, replies, {own, other(Kind::delay)}})),
                ElementsAre("deliver ORDER-1"));
}

TEST_F(TwoRepliesTest, RequiresAnUnpinnedInitiatorToAcceptBothReplies) {
    set_up_replies({});
    EXPECT_EQ(verdict(joined({sent, replies, {own, other(Kind::deliver, "Shop")}})), "permitted");
    EXPECT_THAT(verdict(joined({sent, replies, {own, other(Kind::drop)}})), StartsWith("7 "));
    EXPECT_THAT(verdict(joined({sent, replies, {own, other(Kind::refuse, guid_2)}})), StartsWith("7 "));
}

TEST_F(TwoRepliesTest, LetsTheNextTargetFinishTheBurstOfARefusedOne) {
    set_up_replies({event(20, Acknowledge{"n"})},
                   {event(40, SendMessage{"burst", 0, SentBy::target, std::nullopt, 2}), end(50)});
    History const pinned_to_depot = {answer(20, "depot", Kind::send, "shop", "n"),
                                     answer(20, "shop", Kind::pin, guid_2, "n")};
    History const burst = {
        step(40, "store", "burst-1", Kind::send, "shop"), step(40, "shop", "burst-1", Kind::refuse, guid_1),
        step(40, "depot", "burst-2", Kind::send, "shop"), step(40, "shop", "burst-2", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({sent, pinned_to_depot, replies, {own, other(Kind::deliver, "Shop")}, burst})),
              "permitted");
}

TEST_F(TwoRepliesTest, KeepsTheConversationWithTheFirstTargetAfterARefusal) {
    set_up_replies({acknowledgement}, {reply(40, "more", at_store), end(50)});
    auto const refused = joined({pinned, replies, {own, other(Kind::refuse, guid_2)}});
    History const more = {step(40, "store", "more", Kind::send, "shop"),
                          step(40, "shop", "more", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({refused, more})), "permitted");
    EXPECT_EQ(verdict(refused), "missing SEND-1");
}

TEST_F(TwoRepliesTest, DoesNotCountARejectedReplyAgainstAForwardersMemory) {
    set_up_replies(
        {acknowledgement},
        {event(40, RouteCreated{{at_shop, "msdb"}, route("On").to("Orders").at(address_of("spare"))}),
         event(40, BrokerChanged{{at_shop, "Shop"}, Broker::disabled}), end(130)});
    parts.instances[at_shop] = forwarder(
        "shop", {route("Local")},
        {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route_to("store")})});
    parts.parameters.resend_after = {100};
    History const again = {step(130, "depot", "other", Kind::send, "shop"),
                           step(130, "shop", "other", Kind::discard)};
    EXPECT_EQ(verdict(joined({pinned, replies, {own, other(Kind::drop)}, again})), "permitted");
}

TEST_F(ValidatorTest, DoesNotConsultSecondAcknowledgementForTheFirstOne) {
    set_up({route_to("store")}, {send(0, "m"), event(5, Acknowledge{"m"})});
    ReadingSet consulted = 0;
    profile.consulted = &consulted;
    EXPECT_EQ(
        verdict(joined(
            {direct(0), {answer(5, "store", Kind::send, "shop"), answer(5, "shop", Kind::pin, guid_1)}})),
        "permitted");
    profile.consulted = nullptr;
    EXPECT_EQ(consulted & bit(ReadingOverTime::second_acknowledgement), 0U);
}

// The depot sends reply r, and is refused at second 30.
class RefusedTargetTest : public ValidatorTest {
public:
    RefusedTargetTest() {
        set_up({route_to("store")},
               {send(0, "first"), event(5, RouteAltered{{at_shop, "Shop"}, route_to("depot")}), send(10, "m"),
                reply(15, "r"), event(20, Acknowledge{"first"}), event(30, Acknowledge{"m"})});
        add_depot();
    }
    static Event reply(Seconds when, std::string name) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target, Endpoint{at_hub, "Parts"}});
    }
    static History sent(Seconds when, std::string const& name, Kind arrival) {
        return {step(when, "depot", name, Kind::send, "shop"), step(when, "shop", name, arrival, "Shop")};
    }

    History refused = joined(
        {direct(0, "first"),
         {step(10, "shop", "m", Kind::send, "depot"), step(10, "depot", "m", Kind::hold, "Parts")},
         sent(15, "r", Kind::deliver),
         {answer(20, "store", Kind::send, "shop", "first"), answer(20, "shop", Kind::pin, guid_1, "first"),
          answer(30, "depot", Kind::send, "shop"), answer(30, "shop", Kind::refuse, guid_2)}});
};

TEST_F(RefusedTargetTest, MayResendOrStopAtAnyTime) {
    parts.parameters.resend_after = {60};
    parts.events.insert(parts.events.end(), {event(31, RouteDropped{{at_shop, "Shop"}, "Out"}), end(600)});
    EXPECT_EQ(verdict(refused), "permitted");
    EXPECT_EQ(verdict(joined({refused, sent(75, "r", Kind::duplicate)})), "permitted");
    EXPECT_EQ(verdict(joined({refused, sent(500, "r", Kind::duplicate)})), "permitted");
}

TEST_F(RefusedTargetTest, MaySendOrRejectANewMessage) {
    parts.events.insert(parts.events.end(), {reply(40, "s"), reply(50, "t"), end(60)});
    auto const rejects = [](Seconds when, std::string name) {
        return History{step(when, "depot", std::move(name), Kind::error)};
    };
    EXPECT_EQ(verdict(refused), "permitted");
    EXPECT_EQ(verdict(joined({refused, sent(40, "s", Kind::deliver), sent(50, "t", Kind::deliver)})),
              "permitted");
    EXPECT_EQ(verdict(joined({refused, sent(40, "s", Kind::deliver), rejects(50, "t")})), "permitted");
    EXPECT_EQ(verdict(joined({refused, rejects(40, "s"), rejects(50, "t")})), "permitted");
    EXPECT_EQ(verdict(joined({refused, rejects(40, "s"), sent(50, "t", Kind::hold)})), "11 ACK-1");
}

TEST_F(RefusedTargetTest, KeepsItsSequenceWhileItContinues) {
    parts.events.insert(parts.events.end(),
                        {down(35, at_hub), reply(40, "s"), up(45, at_hub), reply(50, "t"), end(60)});
    EXPECT_EQ(verdict(joined({refused, sent(50, "t", Kind::hold)})), "permitted");
    EXPECT_EQ(verdict(joined({refused, sent(50, "t", Kind::deliver)})), "11 ORDER-1");
}

TEST_F(TwoRepliesTest, LetsARefusedTargetOrTheNextOneSendAReplyWithoutASender) {
    set_up_replies({event(20, Acknowledge{"n"})},
                   {event(40, SendMessage{"more", 0, SentBy::target}), end(50)});
    auto const refused =
        joined({sent,
                {answer(20, "depot", Kind::send, "shop", "n"), answer(20, "shop", Kind::pin, guid_2, "n")},
                replies,
                {step(30, "shop", "own", Kind::refuse, guid_1), other(Kind::deliver, "Shop")}});
    auto const sent_by = [&](std::string name, Kind arrival) {
        return verdict(joined({refused,
                               {step(40, std::move(name), "more", Kind::send, "shop"),
                                step(40, "shop", "more", arrival, "Shop")}}));
    };
    EXPECT_EQ(sent_by("store", Kind::hold), "permitted");
    EXPECT_EQ(sent_by("depot", Kind::deliver), "permitted");
    EXPECT_EQ(sent_by("spare", Kind::deliver), "10 ACK-1");
    EXPECT_EQ(verdict(refused), "permitted");
}

TEST_F(ValidatorTest, DoesNotDecideIfARejectionDependsOnWhichTargetReplied) {
    auto const through = [&](std::string const& next_hop, std::optional<Endpoint> from,
                             History const& rest = {}) {
        set_up({route_to("store")}, {send(0, "m"), event(10, Acknowledge{"m", Endpoint{at_store, "Parts"}}),
                                     event(20, Acknowledge{"m", Endpoint{at_store, "Annex"}}),
                                     event(30, SendMessage{"r", 0, SentBy::target, std::move(from)})});
        parts.parameters.resend_after = {60};
        parts.instances.pop_back();
        parts.instances[at_hub] = forwarder("hub", {return_route()});
        parts.instances[at_store] =
            instance("store", {target(guid_1).routing_by({return_route()}),
                               database("Annex")
                                   .identified_by(guid_2)
                                   .offering({"OrderParts"})
                                   .routing_by({route("Back").at(address_of("hub"))})});
        return judged(joined(
            {{step(0, "shop", "m", Kind::send, "store"), step(0, "store", "m", Kind::deliver, "Annex")},
             direct(5),
             pinning(10),
             {answer(20, "store", Kind::send, "hub"), answer(20, "hub", Kind::forward, "shop"),
              answer(20, "shop", Kind::refuse, guid_2), step(30, "store", "r", Kind::send, next_hop),
              step(30, "shop", "r", Kind::deliver, "Shop")},
             rest}));
    };
    EXPECT_EQ(through("shop", std::nullopt).verdict, Check::Verdict::permitted);
    EXPECT_TRUE(through("hub", std::nullopt).is_undecided);
    EXPECT_THAT(through("hub", std::nullopt).reason,
                HasSubstr("r has a wrong `send` on store at " + start.after_seconds(30).text() +
                          ": no permitted decision"));
    auto const unrelated = through("shop", std::nullopt, {delivery(35)});
    EXPECT_EQ(unrelated.verdict, Check::Verdict::not_permitted);
    EXPECT_FALSE(unrelated.is_undecided);
    auto const named = through("hub", Endpoint{at_store, "Parts"});
    EXPECT_EQ(named.verdict, Check::Verdict::not_permitted);
    EXPECT_FALSE(named.is_undecided);
}

// Message m reaches the store at second 0, and a resend reaches the depot.
class FirstTargetTest : public ValidatorTest {
public:
    void set_up_targets(std::vector<Event> events) {
        events.insert(events.begin(), send(0, "m"));
        set_up({route_to("store"), route("Other").to("OrderParts").at(address_of("depot"))},
               std::move(events));
        add_depot();
        parts.parameters.resend_after = {60};
    }
    [[nodiscard]] std::string with_depot_at(Seconds when, History const& rest) const {
        return verdict(joined(
            {direct(0),
             {step(when, "shop", "m", Kind::send, "depot"), step(when, "depot", "m", Kind::deliver, "Parts")},
             rest}));
    }
    static History reply_from(std::string name, std::string const& message = "r",
                              Kind arrival = Kind::deliver) {
        return {step(10, std::move(name), message, Kind::send, "shop"),
                step(10, "shop", message, arrival, "Shop")};
    }
};

TEST_F(FirstTargetTest, AcceptsAReplyFromAnyTargetReachedWithinTheToleranceOfTheFirst) {
    set_up_targets({send_reply(10, "r")});
    EXPECT_EQ(with_depot_at(1, reply_from("store")), "permitted");
    EXPECT_EQ(with_depot_at(1, reply_from("depot")), "permitted");
    EXPECT_EQ(with_depot_at(2, reply_from("depot")), "4 ACK-1");
    EXPECT_EQ(with_depot_at(1, {}), "missing SEND-1");
}

TEST_F(FirstTargetTest, LetsAReplyWaitAtAnyTargetThatMayBeTheFirst) {
    set_up_targets({down(5, at_store), send_reply(10, "r")});
    EXPECT_EQ(with_depot_at(1, {}), "permitted");
    set_up_targets({down(5, at_hub), send_reply(6, "r"), up(8, at_hub), send_reply(10, "s")});
    EXPECT_EQ(with_depot_at(1, reply_from("depot", "s", Kind::hold)), "permitted");
    EXPECT_EQ(with_depot_at(1, reply_from("depot", "s")), "5 ORDER-1");
    EXPECT_EQ(with_depot_at(2, {}), "missing SEND-1");
}

TEST_F(FirstTargetTest, AcceptsAnAcknowledgementFromAnyTargetReachedWithinTheToleranceOfTheFirst) {
    set_up_targets({event(10, Acknowledge{"m"})});
    History const from_depot = {answer(10, "depot", Kind::send, "shop"),
                                answer(10, "shop", Kind::pin, guid_2)};
    EXPECT_EQ(with_depot_at(1, pinning(10)), "permitted");
    EXPECT_EQ(with_depot_at(1, from_depot), "permitted");
    EXPECT_EQ(with_depot_at(2, from_depot), "4 ACK-1");
}

TEST_F(FirstTargetTest, LetsOnlyOneTargetGiveUpAReply) {
    auto const expired_at = [&](std::optional<Endpoint> from, std::vector<std::string> const& names) {
        set_up_targets({event(40, SendMessage{"r", 0, SentBy::target, std::move(from)})});
        parts.conversations[0].lifetime = 30;
        History steps;
        for (auto const& name : names) steps.push_back(step(40, name, "r", Kind::expire));
        return with_depot_at(5, steps);
    };
    EXPECT_EQ(expired_at(Endpoint{at_hub, "Parts"}, {"depot"}), "permitted");
    EXPECT_EQ(expired_at(Endpoint{at_hub, "Parts"}, {"store"}), "4 ACK-1");
    EXPECT_EQ(expired_at(std::nullopt, {"depot"}), "permitted");
    EXPECT_EQ(expired_at(std::nullopt, {"depot", "store"}), "5 LOOP-2");
}

}  // namespace
}  // namespace ssbroute::validator_test
