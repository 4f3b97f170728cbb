// Undelivered messages, and timelines that end before their deadlines.
#include <gtest/gtest.h>
#include <string>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

// The longest wait is 60 seconds, so a quiet period lasts 150.
class CoverageTest : public ValidatorTest, public testing::WithParamInterface<Level> {
public:
    // For example "1 of 2 undelivered, m until 150", with the time in seconds from the start.
    [[nodiscard]] std::string coverage(History const& history) const {
        auto const timeline = Timeline::create(parts).value();
        Judge checker(timeline, profile, {timing, GetParam()});
        for (auto const& one : history) checker.accept_step(one);
        auto const found = checker.coverage();
        if (!found) return "rejected";
        auto text =
            std::to_string(found->undelivered) + " of " + std::to_string(found->sent) + " undelivered";
        if (auto const& early = found->early_end)
            text += ", " + early->message + " until " +
                    std::to_string(early->record_until.unix_seconds() - start.unix_seconds());
        if (auto const& loss = found->unexplained)
            text += ", " + loss->message + ": " + std::string(loss->reason);
        return text;
    }

    void expect_loss_rejected_from(Seconds deadline, History const& history) {
        EXPECT_EQ(coverage(history), "1 of 1 undelivered, m until " + std::to_string(deadline));
        parts.events.push_back(end(deadline));
        EXPECT_EQ(coverage(history), "rejected");
    }
};

TEST_P(CoverageTest, NeedsNoQuietPeriodIfEverythingIsDelivered) {
    set_up({route_to("store")}, {send(0, "m"), send(5, "n")});
    EXPECT_EQ(coverage(joined({direct(0), direct(5, "n")})), "0 of 2 undelivered");
}

TEST_P(CoverageTest, WaitsForAnAcknowledgementOnlyAtTheLevelSteps) {
    set_up({route_to("store")}, {send(0, "m"), end(90)});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    bool const has_steps = GetParam() == Level::steps;
    EXPECT_EQ(coverage(direct(0)), has_steps ? "0 of 1 undelivered, m until 91" : "0 of 1 undelivered");
    parts.events.push_back(end(91));
    EXPECT_EQ(coverage(direct(0)), has_steps ? "rejected" : "0 of 1 undelivered");
}

TEST_P(CoverageTest, WaitsForTheDeliveryOfAHeldMessage) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), end(89)});
    auto const held = joined({direct(0, "n", Kind::hold), direct(0)});
    EXPECT_EQ(coverage(held), "1 of 2 undelivered, n until 150");
    parts.events.push_back(end(90));
    EXPECT_EQ(coverage(held), GetParam() == Level::steps ? "rejected" : "1 of 2 undelivered, n until 150");
}

TEST_P(CoverageTest, RecordingUntilTheNamedTimeRejectsALoss) {
    parts.parameters.resend_after = {60};
    for (Seconds const timeout : {0, 25, 300}) {
        timing.network_timeout = timeout;
        // The last event does not affect the path, so it does not postpone the deadline.
        set_up({route_to("store")}, {cut(0), send(5, "m"), repair(20), down(40, at_hub)});
        expect_loss_rejected_from(20 + timeout + 150, {step(5, "shop", "m", Kind::unreachable, "store")});
    }
}

TEST_P(CoverageTest, WaitsForTheRetryAfterALoggedDiscard) {
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")}, {send(0, "m"), end(70)});
    expect_loss_rejected_from(
        GetParam() == Level::steps ? 60 + 150 : 150,
        {step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::discard),
         step(60, "shop", "m", Kind::send, "hub"), step(60, "hub", "m", Kind::discard)});
}

TEST_P(CoverageTest, NeedsOneQuietPeriodForAMessageWithoutARoute) {
    History const delayed = {step(0, "shop", "m", Kind::delay)};
    set_up({}, {send(0, "m"), down(10, at_hub), end(100), end(159)});
    EXPECT_EQ(coverage(delayed), "1 of 1 undelivered, m until 160");
    parts.events.push_back(end(160));
    EXPECT_EQ(coverage(delayed), "1 of 1 undelivered");
}

TEST_P(CoverageTest, DoesNotWaitForTheExpiryOfARouteOnABrokenPath) {
    parts.parameters.resend_after = {60};
    auto expiring = route_to("store");
    expiring.lifetime = start.after_seconds(86'400);
    set_up({expiring}, {send(0, "m"), cut(0), end(150)});
    EXPECT_EQ(coverage({step(0, "shop", "m", Kind::send, "store")}), "1 of 1 undelivered");
}

TEST_P(CoverageTest, NamesTheFirstMessageAndTheLastDeadline) {
    parts.parameters.resend_after = {60};
    add_second_conversation();
    set_up({route_to("hub")}, {send(0, "m"), event(30, SendMessage{"n", 1})});
    EXPECT_EQ(coverage({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::discard),
                        step(30, "shop", "n", Kind::send, "hub"), step(30, "hub", "n", Kind::discard)}),
              "2 of 2 undelivered, m until 180");
}

TEST_P(CoverageTest, CountsAHugeEventWithoutListingIt) {
    SendMessage many{"m"};
    many.count = 1'000'000'000;
    set_up({route_to("store")}, {event(0, many), down(0, at_shop)});
    EXPECT_EQ(coverage(direct(0, "m-1")), "999999999 of 1000000000 undelivered, m-2 until 150");
}

TEST_P(CoverageTest, CountsAReplyOnlyIfItsTargetWasReached) {
    set_up({route_to("store")}, {event(0, SendMessage{"early", 0, SentBy::target}), send(5, "m"), cut(10),
                                 event(20, SendMessage{"reply", 0, SentBy::target})});
    EXPECT_EQ(coverage(joined({direct(5), {step(20, "store", "reply", Kind::unreachable, "shop")}})),
              "1 of 2 undelivered, reply until 170");
}

TEST_P(CoverageTest, DoubtsAReplyWithinTheToleranceOfItsTargetsFirstDelivery) {
    auto const reply_at = [&](Seconds when) {
        set_up({route_to("store")}, {cut(0), send(0, "m"), repair(30), send_reply(when, "r"), end(900)});
        return coverage(joined({{step(0, "shop", "m", Kind::unreachable, "store")}, direct(60)}));
    };
    EXPECT_EQ(reply_at(58), "0 of 1 undelivered");
    EXPECT_THAT(reply_at(59), testing::EndsWith("if the reply was never sent, remove its `send` event"));
    EXPECT_THAT(reply_at(60), StartsWith("1 of 2 undelivered, r: its target may have had no message yet"));
}

TEST_P(CoverageTest, APinExplainsTheLossOfAnotherTargetsReply) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store", guid_1), route_to("depot", guid_2)}, {});
    add_depot();
    SendMessage reply{"r", 0, SentBy::target};
    reply.from = {at_hub, "Parts"};
    parts.events = {send(0, "m"), acknowledge(70), event(80, reply), end(260)};
    auto history =
        joined({direct(0),
                {step(60, "shop", "m", Kind::send, "depot"), step(60, "depot", "m", Kind::deliver, "Parts")},
                pinning(70)});
    for (Seconds const when : {80, 140, 200, 260})
        history =
            joined({history,
                    {step(when, "depot", "r", Kind::send, "shop"), step(when, "shop", "r", Kind::discard)}});
    // Deliveries do not show the pin.
    if (GetParam() == Level::deliveries)
        EXPECT_THAT(coverage(history), HasSubstr("r: replies are optional"));
    else
        EXPECT_EQ(coverage(history), "1 of 2 undelivered");
}

TEST_P(CoverageTest, ALoggedDiscardExplainsALossWithoutResending) {
    set_up({route_to("hub")}, {send(0, "m"), end(150)});
    EXPECT_EQ(coverage({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::discard)}),
              GetParam() == Level::steps
                  ? "1 of 1 undelivered"
                  : "1 of 1 undelivered, m: resending is off, and its only copy may have been lost");
}

TEST_P(CoverageTest, DoubtsALossBehindASendWindow) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {event(0, SendMessage{.message = "m", .count = 17}), end(150)});
    History history;
    for (int number = 1; number <= 16; ++number)
        history = joined({history, direct(0, "m-" + std::to_string(number))});
    for (int number = 1; number <= 16; ++number)
        history = joined({history, direct(60, "m-" + std::to_string(number), Kind::duplicate)});
    EXPECT_EQ(coverage(history), "1 of 17 undelivered, m-17: it may be waiting for a send window");
}

// The histories have only deliveries.
class UnexplainedLossTest : public CoverageTest {
public:
    UnexplainedLossTest() { parts.parameters.resend_after = {60}; }
};

std::string const too_brief = "the path, the conversation or the recording ended within a quiet period";

TEST_P(UnexplainedLossTest, NeedsAPathThatIsOpenForOneAttempt) {
    auto const stopped_at = [&](Seconds when) {
        set_up({route_to("hub")}, {send(0, "m"), down(when, at_store), end(900)});
        return coverage({});
    };
    EXPECT_EQ(stopped_at(1), "1 of 1 undelivered");
    EXPECT_EQ(stopped_at(2), "1 of 1 undelivered, m: " + too_brief);
    EXPECT_EQ(stopped_at(149), "1 of 1 undelivered, m: " + too_brief);
    EXPECT_THAT(stopped_at(150), StartsWith("1 of 1 undelivered, m: a forwarder may have discarded it"));
    timing.network_timeout = 10;
    EXPECT_EQ(stopped_at(11), "1 of 1 undelivered");
    parts.conversations[0].lifetime = 149;
    EXPECT_EQ(stopped_at(150), "1 of 1 undelivered, m: " + too_brief);
}

TEST_P(UnexplainedLossTest, CountsThePeriodFromTheLatestDeliveryAndFromANoticedRepair) {
    set_up({route_to("hub")}, {send(0, "m"), send(0, "n"), down(200, at_store), end(900)});
    EXPECT_EQ(coverage({delivery(199)}), "1 of 2 undelivered");
    EXPECT_EQ(coverage({delivery(51)}), "1 of 2 undelivered, n: " + too_brief);
    EXPECT_THAT(coverage({delivery(50)}), StartsWith("1 of 2 undelivered, n: a forwarder"));
    set_up({route_to("hub")},
           {cut(0, at_hub), send(0, "m"), repair(40, at_hub), down(200, at_store), end(900)});
    timing.network_timeout = 11;
    EXPECT_EQ(coverage({}), "1 of 1 undelivered, m: " + too_brief);
    timing.network_timeout = 10;
    EXPECT_THAT(coverage({}), StartsWith("1 of 1 undelivered, m: a forwarder"));
}

TEST_P(UnexplainedLossTest, NamesAChoiceOfPaths) {
    set_up({route_to("store"), route("Other").to("OrderParts").at(address_of("nowhere"))},
           {send(0, "m"), end(900)});
    EXPECT_THAT(coverage({}), HasSubstr("m: the broker may have taken another permitted path"));
}

TEST_P(UnexplainedLossTest, NamesASecondTarget) {
    set_up({route_to("store", guid_1), route_to("depot", guid_2)},
           {send(0, "m"), send(1, "n"), send_reply(10, "r"), end(900)});
    add_depot();
    EXPECT_THAT(coverage({delivery(0), delivery(1, "n")}), HasSubstr("r: replies are optional"));
    EXPECT_THAT(coverage({delivery(0)}), HasSubstr("n: a second target may be holding it"));
}

TEST_P(UnexplainedLossTest, NeedsAPathToTheTargetThatGotThePredecessor) {
    set_up({route_to("store", guid_1), route_to("depot", guid_2)},
           {send(0, "m"), cut(5), send(10, "n"), end(900)});
    add_depot();
    EXPECT_EQ(coverage({delivery(0)}), "1 of 2 undelivered");
}

INSTANTIATE_TEST_SUITE_P(Deliveries, UnexplainedLossTest, testing::Values(Level::deliveries));
INSTANTIATE_TEST_SUITE_P(Steps, CoverageTest, testing::Values(Level::steps));
INSTANTIATE_TEST_SUITE_P(Deliveries, CoverageTest, testing::Values(Level::deliveries));

}  // namespace
}  // namespace ssbroute::validator_test
