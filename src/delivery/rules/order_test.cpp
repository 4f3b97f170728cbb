#include "delivery/rules/order.hpp"

#include <gtest/gtest.h>

namespace ssbroute::order_test {
namespace {

using namespace ssbroute::delivery;

TEST(OrderTest, EachMessageIsDeliveredOnce) {
    ReceivedMessages received;
    EXPECT_EQ(received.receive(0), Received::delivered);
    EXPECT_EQ(received.receive(0), Received::again);
    EXPECT_EQ(received.receive(1), Received::delivered);
    EXPECT_FALSE(received.deliver_next());
}

TEST(OrderTest, AnEarlyMessageIsHeldUntilItsPredecessorsArrive) {
    ReceivedMessages received;
    EXPECT_EQ(received.receive(2), Received::held);
    EXPECT_EQ(received.receive(1), Received::held);
    EXPECT_EQ(received.receive(2), Received::again);
    EXPECT_FALSE(received.deliver_next());
    EXPECT_EQ(received.receive(0), Received::delivered);
    EXPECT_TRUE(received.deliver_next());
    EXPECT_TRUE(received.deliver_next());
    EXPECT_FALSE(received.deliver_next());
    EXPECT_EQ(received.next(), 3U);
}

TEST(OrderTest, NothingIsDeliveredAfterALostMessage) {
    ReceivedMessages received;
    received.receive(0);
    received.end({0});
    EXPECT_EQ(received.receive(0), Received::again);
    EXPECT_EQ(received.receive(2), Received::held);
    EXPECT_EQ(received.receive(2), Received::again);
    EXPECT_FALSE(received.deliver_next());
    received.forget(2);
    EXPECT_EQ(received.receive(2), Received::held);
}

}  // namespace
}  // namespace ssbroute::order_test
