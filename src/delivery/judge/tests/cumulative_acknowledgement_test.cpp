// One acknowledgement for several messages (ACK-1).
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/acknowledgement_log.hpp"
#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

UtcTime second(Seconds when) { return start.after_seconds(when); }

TEST(AcknowledgementLogTest, CoversOnlyMessagesThatArrivedBeforeItLeft) {
    judge::AcknowledgementLog log;
    log.record_departure({second(10), 5});
    EXPECT_FALSE(log.covers({second(0), 1}, second(0), second(30)));
    log.record_arrival({second(10), 5}, second(20));
    EXPECT_TRUE(log.covers({second(9), 6}, second(20), second(30)));
    EXPECT_TRUE(log.covers({second(10), 4}, second(19), second(30)));
    EXPECT_FALSE(log.covers({second(10), 5}, second(20), second(30)));
    EXPECT_FALSE(log.covers({second(11), 0}, second(20), second(30)));
    EXPECT_FALSE(log.covers({second(9), 1}, second(21), second(30)));
    EXPECT_FALSE(log.covers({second(9), 1}, second(17), second(19)));
}

TEST(AcknowledgementLogTest, KeepsTheLastArrivalWhenAnEarlierOneIsInferred) {
    judge::AcknowledgementLog log;
    log.record_departure({second(0), 1});
    log.record_departure({second(10), 5});
    log.record_arrival({second(10), 5}, second(10));
    log.record_arrival({second(0), 1}, second(0));
    EXPECT_TRUE(log.covers({second(5), 3}, second(10), second(30)));
}

TEST(AcknowledgementLogTest, StillCoversAfterAnOlderAcknowledgementArrives) {
    judge::AcknowledgementLog log;
    log.record_departure({second(0), 1});
    log.record_departure({second(10), 5});
    log.record_arrival({second(10), 5}, second(20));
    log.record_arrival({second(0), 1}, second(21));
    EXPECT_TRUE(log.covers({second(5), 3}, second(20), second(22)));
    EXPECT_FALSE(log.covers({second(5), 3}, second(21), second(23)));
}

TEST(AcknowledgementLogTest, ReplacesAnotherOnlyBetweenTheArrivalAndTheDeadline) {
    judge::AcknowledgementLog log;
    EXPECT_FALSE(log.may_replace({second(0), 1}, second(90), never()));
    log.record_departure({second(10), 5});
    EXPECT_TRUE(log.may_replace({second(10), 4}, second(10), never()));
    EXPECT_TRUE(log.may_replace({second(0), 1}, second(90), second(0)));
    EXPECT_FALSE(log.may_replace({second(10), 5}, second(90), never()));
    EXPECT_FALSE(log.may_replace({second(0), 1}, second(9), never()));
    log.record_departure({second(30), 8});
    EXPECT_TRUE(log.may_replace({second(10), 6}, second(90), never()));
}

TEST(AcknowledgementLogTest, ReplacesAnotherAfterItsArrivalOnlyIfTheMessageWasAcknowledgedByThen) {
    judge::AcknowledgementLog log;
    log.record_departure({second(10), 5});
    log.record_arrival({second(10), 5}, second(20));
    EXPECT_TRUE(log.may_replace({second(0), 1}, second(90), second(20)));
    EXPECT_FALSE(log.may_replace({second(0), 1}, second(90), second(21)));
}

// Message m arrives at second 0 and n at second 5. Only n has an `acknowledge` event, at second 10.
class CumulativeTest : public ValidatorTest {
public:
    CumulativeTest() {
        set_up({route_to("store")}, {send(0, "m"), send(5, "n"), event(10, Acknowledge{"n"}), end(20)});
    }

    static Observation covered(Seconds when, std::string message = "m") {
        return answer(when, "shop", Kind::acknowledge, "", std::move(message));
    }
    static Observation leaves(Seconds when) { return answer(when, "store", Kind::send, "shop", "n"); }
    static Observation pins(Seconds when) { return answer(when, "shop", Kind::pin, guid_1, "n"); }

    History arrived = joined({direct(0), direct(5, "n")});
    History acknowledged = joined({arrived, {leaves(10), pins(10)}});
};

TEST_F(CumulativeTest, EndsTheResendsOfACoveredMessageOnlyIfItIsLogged) {
    parts.parameters.resend_after = {60};
    parts.events.push_back(end(300));
    EXPECT_EQ(verdict(joined({acknowledged, {covered(10)}})), "permitted");
    EXPECT_EQ(verdict(acknowledged), "missing ACK-1");
    EXPECT_EQ(verdict(joined({acknowledged, {covered(10)}, direct(60, "m", Kind::duplicate)})), "7 ACK-1");
}

TEST_F(CumulativeTest, AcceptsOnlyAPromptAcknowledgeStepAtTheSender) {
    EXPECT_EQ(verdict(joined({acknowledged, {covered(11)}})), "permitted");
    EXPECT_EQ(verdict(joined({acknowledged, {covered(12)}})), "6 ACK-1");
    EXPECT_EQ(verdict(joined({acknowledged, {answer(10, "hub", Kind::acknowledge)}})), "6 ACK-1");
    EXPECT_EQ(verdict(joined({acknowledged, {answer(10, "shop", Kind::pin, guid_1)}})), "6 ACK-1");
}

TEST_F(CumulativeTest, AcceptsACoveredMessageBeforeTheAcknowledgementsOwnStep) {
    EXPECT_EQ(verdict(joined({arrived, {leaves(10), covered(10), pins(10)}})), "permitted");
    EXPECT_EQ(verdict(joined({arrived, {leaves(10), covered(10)}})), "missing ACK-1");
    EXPECT_EQ(verdict(joined({arrived, {covered(10), leaves(10), pins(10)}})), "4 ACK-1");
}

TEST_F(CumulativeTest, LetsARepeatedAcknowledgementCoverWithoutItsOwnStep) {
    parts.events.insert(parts.events.end() - 1, event(15, Acknowledge{"n"}));
    EXPECT_EQ(verdict(joined({acknowledged, {leaves(15), covered(16)}})), "permitted");
    EXPECT_EQ(verdict(joined({acknowledged, {leaves(15), covered(17)}})), "7 ACK-1");
}

TEST_F(CumulativeTest, DoesNotCoverAMessageThatArrivedAfterItLeft) {
    set_up({route_to("store")}, {send(0, "n"), event(10, Acknowledge{"n"}), send(10, "m")});
    EXPECT_EQ(verdict(joined({direct(0, "n"), direct(10), {leaves(10), pins(10), covered(10)}})),
              "permitted");
    EXPECT_EQ(verdict(joined({direct(0, "n"), {leaves(10)}, direct(10), {pins(10), covered(10)}})),
              "6 ACK-1");
}

TEST_F(CumulativeTest, CountsFromTheDepartureWhenAForwarderHoldsTheAcknowledgement) {
    auto const with_message_at = [&](Seconds when) {
        std::vector events = {
            event(0, RouteAltered{{at_store, "Parts"}, route("Back").to("Orders").at(address_of("hub"))}),
            event(0, LinkReach{at_hub, at_shop, Reach::down}), send(0, "n"), event(10, Acknowledge{"n"}),
            event(20, LinkReach{at_hub, at_shop, Reach::up})};
        events.insert(events.begin() + (when < 10 ? 3 : 4), send(when, "m"));
        set_up({route_to("store")}, std::move(events));
        parts.instances[at_hub] = forwarder("hub", {return_route()});
        History const held = {answer(10, "store", Kind::send, "hub", "n"),
                              answer(10, "hub", Kind::unreachable, "shop", "n")};
        return verdict(joined({direct(0, "n"),
                               when < 10 ? joined({direct(when), held}) : joined({held, direct(when)}),
                               {answer(30, "hub", Kind::forward, "shop", "n"), pins(30), covered(30)}}));
    };
    EXPECT_EQ(with_message_at(5), "permitted");
    EXPECT_EQ(with_message_at(15), "8 ACK-1");
}

TEST_F(CumulativeTest, CoversAHeldMessageEvenIfItsHoldIsNotLogged) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "first"), up(2, at_store), send(4, "m"),
                                 send(5, "n"), event(10, Acknowledge{"n"})});
    auto const history = joined(
        {{step(0, "shop", "first", Kind::unreachable, "store"), step(4, "shop", "m", Kind::send, "store")},
         direct(5, "n", Kind::hold),
         {leaves(10), pins(10)}});
    EXPECT_EQ(verdict(joined({history, {covered(10)}})), "permitted");
    EXPECT_EQ(verdict(joined({history, {covered(10, "first")}})), "6 ACK-1");
}

TEST_F(CumulativeTest, DoesNotCoverAnotherConversation) {
    add_second_conversation();
    parts.events[0] = event(0, SendMessage{"m", 1});
    EXPECT_EQ(verdict(joined({acknowledged, {covered(10)}})), "6 ACK-1");
    EXPECT_EQ(verdict(joined({arrived, {leaves(10), covered(10)}})), "5 ACK-1");
}

TEST_F(CumulativeTest, CoversMessagesWithinOneInstance) {
    parts.instances = {instance(
        "shop", {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route("Local")}),
                 target(guid_1).routing_by({route("Local")})})};
    History const delivered = {step(0, "shop", "m", Kind::deliver, "Parts"),
                               step(5, "shop", "n", Kind::deliver, "Parts")};
    EXPECT_EQ(verdict(joined({delivered, {pins(10), covered(10)}})), "permitted");
    EXPECT_EQ(verdict(joined({delivered, {covered(7), pins(10)}})), "2 ACK-1");
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.events.erase(parts.events.begin() + 2);
    EXPECT_EQ(verdict(joined({delivered, {covered(10), pins(10)}})), "permitted");
}

TEST_F(CumulativeTest, ReplacesTheOwnAcknowledgementOfAMessageThatItCovers) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.events = {send(0, "m"), send(5, "n"), end(300)};
    EXPECT_EQ(verdict(joined({arrived, {leaves(91), pins(91), covered(92)}})), "permitted");
    EXPECT_EQ(verdict(joined({arrived, {leaves(92), pins(92), covered(92)}})), "missing ACK-1");
    EXPECT_EQ(verdict(acknowledged), "missing ACK-1");
}

TEST_F(CumulativeTest, ReplacesTheOwnAcknowledgementOfAnEarlierMessageIfItIsLost) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.events = {event(0, RouteDropped{{at_store, "Parts"}, "Back"}), send(0, "m"), send(0, "n"),
                    end(300)};
    auto const lost = answer(0, "store", Kind::drop);
    EXPECT_EQ(verdict(joined({direct(0), direct(0, "n"), {lost}})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), {lost}, direct(0, "n")})), "missing ACK-1");
}

// The store has message n, and the depot has m and o. The store's acknowledgement pins the conversation.
TEST_F(CumulativeTest, CoversNothingAtAnotherTargetOrIfItIsRefusedOrIgnored) {
    set_up({route_to("store")},
           {send(0, "n"), event(2, RouteAltered{{at_shop, "Shop"}, route_to("depot")}), send(5, "m"),
            send(5, "o"), event(10, Acknowledge{"n"}), event(20, Acknowledge{"o"})});
    add_depot();
    auto const pinned =
        joined({direct(0, "n"),
                {step(5, "shop", "m", Kind::send, "depot"), step(5, "depot", "m", Kind::hold, "Parts"),
                 step(5, "shop", "o", Kind::send, "depot"), step(5, "depot", "o", Kind::hold, "Parts"),
                 leaves(10), pins(10)}});
    EXPECT_EQ(verdict(joined({pinned, {covered(10)}})), "8 ACK-1");
    auto const sent = joined({pinned, {answer(20, "depot", Kind::send, "shop", "o")}});
    for (auto const kind : {Kind::refuse, Kind::ignore}) {
        auto const rejected = joined({sent, {answer(20, "shop", kind, guid_2, "o")}});
        EXPECT_EQ(verdict(rejected), "permitted");
        EXPECT_EQ(verdict(joined({rejected, {covered(20)}})), "10 ACK-1");
        EXPECT_EQ(verdict(joined({sent, {covered(20)}})), "9 ACK-1");
        profile.prefer(ReadingOverTime::second_acknowledgement, 1);
    }
}

TEST_F(CumulativeTest, DoesNotReplaceThePinWithinOneInstance) {
    set_up_local({route("Local")}, {send(0, "m"), send(5, "n"), end(300)});
    parts.parameters = {};
    History const delivered = {step(0, "shop", "m", Kind::deliver, "Parts"),
                               step(5, "shop", "n", Kind::deliver, "Parts")};
    auto const unpinned = joined({delivered, {covered(5), covered(5, "n")}});
    EXPECT_EQ(verdict(unpinned), "missing ACK-1");
    EXPECT_THAT(suggestions(unpinned), ElementsAre("pin ACK-1"));
    EXPECT_EQ(verdict(joined({unpinned, {pins(6)}})), "permitted");
    EXPECT_EQ(verdict(joined({unpinned, {pins(7)}})), "4 ACK-1");
}

TEST_F(CumulativeTest, DoesNotPostponeThePinUntilALaterAcknowledgement) {
    parts.events.insert(parts.events.end() - 1, event(15, Acknowledge{"n"}));
    EXPECT_EQ(verdict(joined({arrived, {leaves(10), covered(10), leaves(15), pins(15)}})), "7 ACK-1");
}

TEST_F(CumulativeTest, NeedsNoPinIfTheInitiatorCrashesFirst) {
    parts.events.insert(parts.events.end() - 1, down(11, at_shop));
    EXPECT_EQ(verdict(joined({arrived, {leaves(10), covered(10)}})), "permitted");
}

// The store acknowledges n, and the depot o. Only one that has m can have covered it.
TEST_F(ValidatorTest, RequiresThePinOfATargetThatCanHaveCoveredTheMessage) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m"), send(2, "n"), alter_route(4, route_to("depot")), send(8, "o"),
                                 acknowledge(10, "n"), acknowledge(10, "o")});
    add_depot();
    auto const pinned_to_depot = [&](History const& resend) {
        return verdict(joined(
            {direct(0),
             direct(2, "n"),
             resend,
             {step(8, "shop", "o", Kind::send, "depot"), step(8, "depot", "o", Kind::hold, "Parts"),
              answer(10, "store", Kind::send, "shop", "n"), answer(10, "depot", Kind::send, "shop", "o"),
              answer(10, "shop", Kind::acknowledge), answer(10, "shop", Kind::pin, guid_2, "o"),
              answer(10, "shop", Kind::refuse, guid_1, "n")}}));
    };
    EXPECT_EQ(pinned_to_depot({}), "missing ACK-1");
    EXPECT_EQ(pinned_to_depot(
                  {step(6, "shop", "m", Kind::send, "depot"), step(6, "depot", "m", Kind::deliver, "Parts")}),
              "permitted");
}

TEST_F(ValidatorTest, AcceptsThePinOfATargetThatHeldTheCoveredMessageWithoutAStep) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m"), send(2, "n"), alter_route(4, route_to("depot")), send(8, "o"),
                                 acknowledge(10, "m"), acknowledge(10, "o")});
    add_depot();
    auto const pinned_to_depot = [&](History const& resend) {
        return verdict(joined(
            {direct(0),
             direct(2, "n"),
             resend,
             {step(8, "shop", "o", Kind::send, "depot"), answer(10, "store", Kind::send, "shop"),
              answer(10, "depot", Kind::send, "shop", "o"), answer(10, "shop", Kind::acknowledge, {}, "n"),
              answer(10, "shop", Kind::pin, guid_2, "o"), answer(10, "shop", Kind::refuse, guid_1)}}));
    };
    EXPECT_EQ(pinned_to_depot({}), "missing ACK-1");
    EXPECT_EQ(pinned_to_depot({step(6, "shop", "n", Kind::send, "depot")}), "permitted");
}

// The event concerns the depot, which held n first and without a step.
TEST_F(ValidatorTest, CoveringAMessageLeavesItsAcknowledgeEventToTheFirstRecipient) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")},
           {send(0, "m"), alter_route(2, route_to("depot")), send(4, "n"), alter_route(6, route_to("store")),
            acknowledge(12), acknowledge(15, "n"), end(40)});
    add_depot();
    EXPECT_EQ(verdict(joined({direct(0),
                              {step(4, "shop", "n", Kind::send, "depot")},
                              direct(10, "n"),
                              pinning(30),
                              {answer(30, "shop", Kind::acknowledge, {}, "n"),
                               answer(35, "depot", Kind::send, "shop", "n"),
                               answer(35, "shop", Kind::refuse, guid_2, "n")}})),
              "permitted");
}

// The store holds n before and after it is restored, and logs neither.
TEST_F(ValidatorTest, CoversAMessageWhoseSecondUnloggedCopyReachedTheDatabase) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(5), send(10, "n"), restore(15), send(20, "o"),
                                 acknowledge(30, "o")});
    auto const covered_after = [&](History const& resend) {
        return verdict(joined(
            {{step(0, "shop", "m", Kind::unreachable, "store"), step(10, "shop", "n", Kind::send, "store")},
             resend,
             {step(20, "shop", "o", Kind::send, "store"), answer(30, "store", Kind::send, "shop", "o"),
              answer(30, "shop", Kind::pin, guid_2, "o"), answer(30, "shop", Kind::acknowledge, {}, "n")}}));
    };
    EXPECT_EQ(covered_after({}), "5 ACK-1");
    EXPECT_EQ(covered_after({step(20, "shop", "n", Kind::send, "store")}), "permitted");
}

// The second acknowledgement of m needs no step at the shop, and can cover n.
TEST_F(ValidatorTest, RequiresACoveredMessagesStepOnlyIfTheAcknowledgementCannotBeLost) {
    set_up({route_to("store")},
           {send(0, "m"), acknowledge(5), send(10, "n"), acknowledge(20, "n"), acknowledge(20), end(300)});
    auto const history =
        joined({direct(0), pinning(5), direct(10, "n"), {answer(20, "store", Kind::send, "shop")}});
    EXPECT_EQ(verdict(history), "missing ACK-1");
    parts.events.insert(parts.events.end() - 1, cut(21));
    EXPECT_EQ(verdict(history), "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
