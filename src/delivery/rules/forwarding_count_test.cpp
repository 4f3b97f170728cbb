#include "delivery/rules/forwarding_count.hpp"

#include <gtest/gtest.h>
#include <optional>

namespace {

using ssbroute::UtcTime;
using ssbroute::delivery::exceeds_lifetime;
using ssbroute::delivery::ForwardingCount;
using ssbroute::delivery::ForwardLimit;
using ssbroute::delivery::is_past_lifetime;
using ssbroute::delivery::Parameters;
using ssbroute::delivery::PassingOn;

UtcTime const moment = UtcTime::from_unix_seconds(0);

TEST(ForwardingCountTest, EachForwardCountsUpToTheLimit) {
    Parameters const parameters{.forward_limit = 2};
    ForwardingCount count = 0;
    EXPECT_EQ(loop_2(count, parameters, ForwardLimit::discards), PassingOn::passed_on);
    EXPECT_EQ(loop_2(count, parameters, ForwardLimit::discards), PassingOn::passed_on);
    EXPECT_EQ(count, 2U);
    EXPECT_EQ(loop_2(count, parameters, ForwardLimit::discards), PassingOn::discarded_for_its_count);
    EXPECT_EQ(loop_2(count, parameters, ForwardLimit::only_lifetime), PassingOn::goes_round);
}

TEST(ForwardingCountTest, AMessageMayBeDiscardedWhenItsLifetimeEnds) {
    EXPECT_FALSE(is_past_lifetime(moment.after_seconds(-1), moment));
    EXPECT_TRUE(is_past_lifetime(moment, moment));
    EXPECT_TRUE(is_past_lifetime(moment.after_seconds(1), moment));
    EXPECT_FALSE(is_past_lifetime(moment, std::nullopt));
}

TEST(ForwardingCountTest, AMessageMustBeDiscardedAfterItsLifetime) {
    EXPECT_FALSE(exceeds_lifetime(moment.after_seconds(-1), moment));
    EXPECT_FALSE(exceeds_lifetime(moment, moment));
    EXPECT_TRUE(exceeds_lifetime(moment.after_seconds(1), moment));
    EXPECT_FALSE(exceeds_lifetime(moment, std::nullopt));
}

}  // namespace
