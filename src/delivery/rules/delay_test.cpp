#include "delivery/rules/delay.hpp"

#include <gtest/gtest.h>

namespace {

using ssbroute::UtcTime;
using namespace ssbroute::delivery;

UtcTime const now = UtcTime::from_unix_seconds(0);

TEST(DelayTest, AConversationIsMatchedAgainAfterTheTimeOut) {
    auto const until = delay_1(now, {.match_again_after = 30});
    EXPECT_EQ(until, now.after_seconds(30));
    EXPECT_TRUE(joins_delay(now.after_seconds(29), until, {}));
    EXPECT_FALSE(joins_delay(now.after_seconds(30), until, {}));
}

TEST(DelayTest, ByTheOtherReadingOnlyTheMessageWaits) {
    ProfileOverTime matched_at_once;
    matched_at_once.prefer(ReadingOverTime::delayed_conversation, 1);
    EXPECT_FALSE(joins_delay(now, delay_1(now, {}), matched_at_once));
}

}  // namespace
