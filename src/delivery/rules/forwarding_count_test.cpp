#include "delivery/rules/forwarding_count.hpp"

#include <gtest/gtest.h>

namespace {

using ssbroute::UtcTime;
using ssbroute::delivery::ForwardingCount;
using ssbroute::delivery::ForwardLimit;
using ssbroute::delivery::is_past_lifetime;
using ssbroute::delivery::Parameters;
using ssbroute::delivery::PassingOn;

UtcTime const moment = UtcTime::from_unix_seconds(0);

TEST(ForwardingCountTest, EachForwardCountsUpToTheLimit) {
    Parameters const parameters{.forward_limit = 2};
    ForwardingCount count = 0;
    EXPECT_EQ(loop_2(count, false, parameters, ForwardLimit::discards), PassingOn::passed_on);
    EXPECT_EQ(loop_2(count, false, parameters, ForwardLimit::discards), PassingOn::passed_on);
    EXPECT_EQ(count, 2U);
    EXPECT_EQ(loop_2(count, false, parameters, ForwardLimit::discards), PassingOn::discarded_for_its_count);
    EXPECT_EQ(loop_2(count, false, parameters, ForwardLimit::only_lifetime), PassingOn::goes_round);
}

TEST(ForwardingCountTest, AMessageOverItsLifetimeIsDiscarded) {
    ForwardingCount count = 0;
    EXPECT_EQ(loop_2(count, is_past_lifetime(moment, moment.after_seconds(1)), {}, ForwardLimit::discards),
              PassingOn::passed_on);
    EXPECT_EQ(loop_2(count, is_past_lifetime(moment, moment), {}, ForwardLimit::discards),
              PassingOn::discarded_for_its_age);
}

}  // namespace
