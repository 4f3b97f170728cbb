// Messages that wait for earlier acknowledgements (SEND-1).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

using testing::Not;

class SendWindowTest : public ValidatorTest {
public:
    static std::string name(int number) { return "m-" + std::to_string(number); }

    // The shop sends m-1 to m-17 at second 0.
    void send_burst(std::vector<Event> later, std::vector<Event> earlier = {}) {
        earlier.push_back(event(0, SendMessage{.message = "m", .count = 17}));
        earlier.insert(earlier.end(), later.begin(), later.end());
        set_up({route_to("store")}, std::move(earlier));
    }
    void acknowledge_automatically() {
        parts.parameters.resend_after = {60};
        parts.parameters.acknowledgements = Acknowledgements::at_once;
    }

    static History first(int count) {
        History history;
        for (int number = 1; number <= count; ++number) history = joined({history, direct(0, name(number))});
        return history;
    }
    static History acknowledged(Seconds when, int number) {
        return {answer(when, "store", Kind::send, "shop", name(number)),
                answer(when, "shop", Kind::pin, guid_1, name(number))};
    }
    static Event no_return_route(Seconds when) { return drop_route(when, "Back", {at_store, "Parts"}); }
};

TEST_F(SendWindowTest, OnlyMessagesAfterThe16thMayWait) {
    send_burst({end(900)});
    EXPECT_EQ(verdict(first(17)), "permitted");
    EXPECT_EQ(verdict(first(16)), "permitted");
    EXPECT_EQ(verdict(first(15)), "missing SEND-1");
    EXPECT_THAT(judged(first(15)).reason, HasSubstr("that bound is ours"));
    EXPECT_THAT(judged(first(1)).reason, HasSubstr("that bound is ours"));
    EXPECT_THAT(judged(first(0)).reason, Not(HasSubstr("window")));
}

// Without resending, a retry waits for the 60 seconds of `match_again_after`.
TEST_F(SendWindowTest, TheFirstAttemptIsDueLikeARetryOnceTheWindowOpens) {
    send_burst({acknowledge(100, name(1)), end(900)});
    auto const opened = joined({first(16), acknowledged(100, 1)});
    EXPECT_EQ(verdict(joined({opened, direct(250, name(17))})), "permitted");
    EXPECT_EQ(verdict(joined({opened, direct(251, name(17))})), "34 SEND-1");
    EXPECT_EQ(verdict(opened), "missing SEND-1");
}

TEST_F(SendWindowTest, OneMissingAcknowledgementKeepsTheWindowClosed) {
    auto const second_then_first_acknowledged = [&](std::vector<Event> more, History const& steps) {
        more.insert(more.begin(), {acknowledge(10, name(2)), send(20, "n")});
        send_burst(std::move(more));
        return verdict(joined({first(17), acknowledged(10, 2), steps}));
    };
    EXPECT_EQ(second_then_first_acknowledged({end(900)}, {}), "permitted");
    EXPECT_EQ(second_then_first_acknowledged({acknowledge(500, name(1)), end(649)}, acknowledged(500, 1)),
              "permitted");
    EXPECT_EQ(second_then_first_acknowledged({acknowledge(500, name(1)), end(650)}, acknowledged(500, 1)),
              "missing SEND-1");
}

TEST_F(SendWindowTest, AMessageDoesNotWaitIfTheWindowWasAlreadyOpen) {
    auto const sent_at = [&](Seconds when) {
        send_burst({acknowledge(10, name(1)), acknowledge(10, name(2)), send(when, "n"), end(100)});
        return verdict(joined({first(17), acknowledged(10, 1), acknowledged(10, 2)}));
    };
    EXPECT_EQ(sent_at(11), "permitted");
    EXPECT_EQ(sent_at(12), "missing SEND-1");
}

// The route is local only while n is sent, so the target can have n only from an unlogged first attempt.
TEST_F(SendWindowTest, AMessageThatMayWaitMayInsteadBeHeldWithoutAStep) {
    auto const remote = route("Out").at(address_of("nowhere"));
    auto const acknowledged_with = [&](Route const& meanwhile) {
        set_up_local({remote},
                     {event(0, SendMessage{.message = "m", .count = 16}), alter_route(10, meanwhile),
                      send(10, "n"), alter_route(12, remote), acknowledge(30, "n")});
        History history;
        for (int number = 1; number <= 16; ++number)
            history.push_back(step(0, "shop", name(number), Kind::unreachable, "nowhere"));
        parts.parameters.resend_after = {60};
        return verdict(joined({history,
                               {step(20, "shop", "n", Kind::unreachable, "nowhere"),
                                answer(30, "shop", Kind::pin, guid_1, "n")}}));
    };
    EXPECT_EQ(acknowledged_with(route("Out")), "permitted");
    EXPECT_EQ(acknowledged_with(remote), "17 ACK-1");
}

TEST_F(SendWindowTest, RepliesThatDidNothingTakeNoPlace) {
    set_up({route_to("store")},
           {event(0, SendMessage{.message = "early", .sent_by = SentBy::target, .count = 20}), send(10, "m"),
            send_reply(20, "r"), end(900)});
    EXPECT_EQ(verdict(direct(10)), "missing SEND-1");
}

TEST_F(SendWindowTest, AWaitingMessageOwesNoExpiry) {
    parts.conversations[0].lifetime = 200;
    send_burst({end(900)});
    EXPECT_EQ(verdict(first(16)), "permitted");
    send_burst({acknowledge(150, name(1)), end(900)});
    EXPECT_EQ(verdict(joined({first(16), acknowledged(150, 1)})), "missing LOOP-2");
}

TEST_F(SendWindowTest, DeliveriesAfterThe16thNeedAcknowledgements) {
    parts.parameters.resend_after = {60};
    send_burst({end(900)});
    EXPECT_EQ(deliveries(first(16)), "permitted");
    EXPECT_THAT(judged(first(15), Level::deliveries).reason, HasSubstr("that bound is ours"));
    EXPECT_THAT(judged(first(0), Level::deliveries).reason, Not(HasSubstr("window")));

    acknowledge_automatically();
    EXPECT_EQ(deliveries(first(16)), "missing ACK-1");
    EXPECT_THAT(judged(first(15), Level::deliveries).reason, Not(HasSubstr("window")));

    send_burst({end(900)}, {no_return_route(0)});
    EXPECT_EQ(deliveries(first(16)), "permitted");
    EXPECT_THAT(judged(first(15), Level::deliveries).reason, HasSubstr("that bound is ours"));
}

TEST_F(SendWindowTest, DeliveriesAfterThe16thGetTwiceTheQuietPeriod) {
    acknowledge_automatically();
    auto const until = [&](std::vector<Event> events) {
        send_burst(std::move(events));
        return deliveries(first(16));
    };
    EXPECT_EQ(until({end(299)}), "permitted");
    EXPECT_EQ(until({end(300)}), "missing ACK-1");
    EXPECT_EQ(until({no_return_route(302), end(900)}), "permitted");
    EXPECT_EQ(until({no_return_route(303), end(900)}), "missing ACK-1");
    EXPECT_THAT(judged(first(16), Level::deliveries).reason, Not(HasSubstr("window")));
    EXPECT_EQ(until({down(800, at_store), end(900)}), "missing ACK-1");
}

TEST_F(SendWindowTest, ASingleTargetNeedsNoIdentifierToOpenTheWindow) {
    acknowledge_automatically();
    send_burst({end(900)});
    parts.instances[at_store] =
        instance("store", {database("Parts").offering({"OrderParts"}).routing_by({return_route()})});
    parts.instances.pop_back();
    EXPECT_EQ(deliveries(first(16)), "missing ACK-1");
}

TEST_F(SendWindowTest, ALocalDeliveryFreesItsPlaceOnceTheReturnPathWorks) {
    acknowledge_automatically();
    History delivered;
    for (int number = 1; number <= 16; ++number)
        delivered.push_back(step(0, "shop", name(number), Kind::deliver, "Parts"));
    auto const burst = event(0, SendMessage{.message = "m", .count = 17});
    set_up_local({route("Local")}, {burst, end(900)});
    EXPECT_EQ(deliveries(delivered), "missing ACK-1");
    set_up_local({route("Local")}, {burst, down(0, at_shop), up(10, at_shop), end(900)});
    EXPECT_EQ(deliveries(delivered), "missing ACK-1");
    set_up_local({route("Local")},
                 {drop_route(0, "Local", {at_shop, "Parts"}),
                  create_route(0, return_route("nowhere"), {at_shop, "Parts"}), burst, end(900)});
    EXPECT_EQ(deliveries(delivered), "permitted");
}

TEST_F(SendWindowTest, AtTheLevelStepsTheQuietPeriodFollowsTheWait) {
    checks = Checks::deliveries;
    auto const loses_a_message_by = [&](Seconds last, History const& more) {
        send_burst({end(last)});
        return verdict(joined({first(16), more})) != "permitted";
    };
    parts.parameters.resend_after = {60};
    History const attempt = {step(200, "shop", name(17), Kind::send, "store")};
    EXPECT_FALSE(loses_a_message_by(349, attempt));
    EXPECT_TRUE(loses_a_message_by(350, attempt));
    // An attempt within the tolerance has not waited.
    EXPECT_TRUE(loses_a_message_by(150, {step(1, "shop", name(17), Kind::send, "store")}));
    EXPECT_FALSE(loses_a_message_by(150, {step(2, "shop", name(17), Kind::send, "store")}));

    acknowledge_automatically();
    for (auto const& restart : {answer(200, "shop", Kind::acknowledge, {}, name(1)),
                                answer(200, "hub", Kind::discard, {}, name(1))}) {
        EXPECT_FALSE(loses_a_message_by(499, {restart}));
        EXPECT_TRUE(loses_a_message_by(500, {restart}));
    }
}

TEST_F(SendWindowTest, ALateFirstAttemptSuggestsAWindowOnlyAfterAnAcknowledgement) {
    set_up({route_to("store")}, {send(0, "m"), send(1, "n"), acknowledge(9)});
    EXPECT_EQ(verdict(joined({direct(0), direct(8, "n")})), "2 SEND-1");
    EXPECT_THAT(judged(joined({direct(0), direct(8, "n")})).reason, Not(HasSubstr("window")));
    EXPECT_THAT(judged(joined({direct(0), pinning(9), direct(9, "n")})).reason, HasSubstr("window"));
}

}  // namespace
}  // namespace ssbroute::validator_test
