// The replies of a target that has only held messages (ORDER-1).
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

// Message m fails at second 0, so the store holds n from second 10.
class HoldingTargetTest : public ValidatorTest {
public:
    void continue_with(std::vector<Event> events) {
        events.insert(events.begin(), {cut(0), send(0, "m"), repair(5), send(10, "n")});
        set_up({route_to("store")}, std::move(events));
    }

    static History reply(Seconds when, std::string const& message, Kind arrival = Kind::deliver) {
        return {step(when, "store", message, Kind::send, "shop"),
                step(when, "shop", message, arrival, arrival == Kind::discard ? "" : "Shop")};
    }

    History unlogged = {step(0, "shop", "m", Kind::unreachable, "store"),
                        step(10, "shop", "n", Kind::send, "store")};
    History held = joined({unlogged, {step(10, "store", "n", Kind::hold, "Parts")}});
    History released = joined({direct(40), {delivery(40, "n")}});
};

TEST_F(HoldingTargetTest, MayReplyPromptlyOrNotAtAll) {
    continue_with({send_reply(20, "r"), end(50)});
    EXPECT_EQ(verdict(joined({held, released})), "permitted");
    EXPECT_EQ(verdict(joined({held, reply(20, "r"), released})), "permitted");
    EXPECT_EQ(verdict(joined({held, released, reply(40, "r")})), "6 SEND-1");
}

TEST_F(HoldingTargetTest, MustReplyOnceAMessageIsDelivered) {
    continue_with({send_reply(20, "r"), send_reply(50, "s")});
    EXPECT_EQ(verdict(joined({held, released})), "missing SEND-1");
    EXPECT_EQ(verdict(joined({held, released, reply(50, "s")})), "permitted");
}

TEST_F(HoldingTargetTest, SendsAllMessagesOfAnEventOrNone) {
    SendMessage two{"r", 0, SentBy::target};
    two.count = 2;
    continue_with({event(20, two)});
    EXPECT_EQ(verdict(joined({held, reply(20, "r-1")})), "missing SEND-1");
    EXPECT_EQ(verdict(joined({held, reply(20, "r-1"), reply(20, "r-2")})), "permitted");
}

TEST_F(HoldingTargetTest, KeepsTheOrderOfTheRepliesThatItSends) {
    checks = Checks::steps;
    continue_with({send_reply(20, "r"), send_reply(20, "s")});
    EXPECT_EQ(verdict(joined({held, reply(20, "s")})), "permitted");
    EXPECT_EQ(verdict(joined({held, reply(20, "s"), reply(20, "r")})), "6 ORDER-1");
}

TEST_F(HoldingTargetTest, HasSentAReplyIfTheNextOneWaitsForIt) {
    continue_with({down(15, at_store), send_reply(20, "r"), up(25, at_store), send_reply(30, "s"), end(300)});
    auto const waits = joined({held, reply(30, "s", Kind::hold), released});
    EXPECT_EQ(verdict(joined({waits, reply(60, "r"), {step(60, "shop", "s", Kind::deliver, "Shop")}})),
              "permitted");
    EXPECT_EQ(verdict(waits), "missing ACK-1");
    EXPECT_EQ(verdict(joined({held, reply(30, "s", Kind::discard), released})), "missing ACK-1");
    EXPECT_EQ(verdict(joined({held, {reply(30, "s").front()}, released})), "missing ACK-1");
}

TEST_F(HoldingTargetTest, CanBeDelayedByAReplyThatHasNoStep) {
    auto const with_first_reply_at = [&](Seconds when) {
        std::vector events = {event(12, RouteDropped{{at_store, "Parts"}, "Back"}), down(15, at_store),
                              up(25, at_store), event(30, RouteCreated{{at_store, "Parts"}, return_route()}),
                              send_reply(40, "s")};
        events.insert(events.begin() + (when < 25 ? 2 : 4), send_reply(when, "r"));
        continue_with(std::move(events));
        return verdict(joined({held, {step(40, "store", "s", Kind::delay)}}));
    };
    EXPECT_EQ(with_first_reply_at(20), "permitted");
    EXPECT_THAT(with_first_reply_at(35), StartsWith("3 "));
}

TEST_F(HoldingTargetTest, RepliesAfterAnUnloggedHoldAndTheInitiatorsNewIdentifier) {
    continue_with(
        {event(15, IdentifierChanged{{at_shop, "Shop"}, BrokerIdentifier(guid_2)}), send_reply(20, "r")});
    History const lost = {step(20, "store", "r", Kind::send, "shop"), step(20, "shop", "r", Kind::drop)};
    EXPECT_EQ(verdict(joined({held, lost})), "permitted");
    EXPECT_EQ(verdict(joined({unlogged, lost})), "permitted");
}

TEST_F(HoldingTargetTest, RepliesAfterAnUnloggedHoldAndACrash) {
    continue_with({down(15, at_store), send_reply(20, "r"), fail_over(30), end(40)});
    History const resumed = {step(35, "spare", "r", Kind::send, "shop"),
                             step(35, "shop", "r", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({unlogged, resumed})), "permitted");
    EXPECT_EQ(verdict(joined({unlogged, {step(35, "hub", "r", Kind::send, "shop")}})), "2 ACK-1");
}

TEST_F(HoldingTargetTest, RepliesAfterAnUnloggedHoldWithinOneInstance) {
    auto const with_second_message_at = [&](Seconds when) {
        std::vector events = {send(0, "m"),
                              event(5, RouteAltered{{at_shop, "Shop"}, route("Out").to("OrderParts")}),
                              send_reply(20, "r")};
        events.insert(events.end() - (when < 20 ? 1 : 0), send(when, "n"));
        set_up_local({route_to("nowhere")}, std::move(events));
        return verdict({step(0, "shop", "m", Kind::unreachable, "nowhere"),
                        step(20, "shop", "r", Kind::deliver, "Shop")});
    };
    EXPECT_EQ(with_second_message_at(10), "permitted");
    EXPECT_EQ(with_second_message_at(30), "1 ACK-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
