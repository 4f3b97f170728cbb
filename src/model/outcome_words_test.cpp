#include "model/outcome_words.hpp"

#include <gtest/gtest.h>

namespace ssbroute {
namespace {

Address const principal("TCP://a:1");
Address const its_mirror("TCP://b:1");

TEST(OutcomeWords, InWordsIsAnInstruction) {
    EXPECT_EQ(in_words(Deliver{"Sales"}), "deliver to the service in database Sales");
    EXPECT_EQ(in_words(Send{principal}), "send to TCP://a:1");
    EXPECT_EQ(in_words(Forward{principal, its_mirror}),
              "forward to TCP://a:1 or TCP://b:1, whichever is the principal");
    EXPECT_EQ(in_words(Delay{RouteRequest::made}), "delay, and ask the dynamic routing service for a route");
    EXPECT_EQ(in_words(Drop{}), "drop");
}

TEST(OutcomeWords, AsDoneIsInThePastTense) {
    EXPECT_EQ(as_done(Deliver{"Sales"}), "delivered to the service in database 'Sales'");
    EXPECT_EQ(as_done(Send{principal, its_mirror}), "sent to TCP://a:1 or TCP://b:1");
    EXPECT_EQ(as_done(Forward{principal}), "forwarded to TCP://a:1");
    EXPECT_EQ(as_done(Delay{}), "delayed");
    EXPECT_EQ(as_done(Drop{}), "dropped");
}

TEST(OutcomeWords, ByMembersUsesTheJsonMemberNames) {
    EXPECT_EQ(by_members(Deliver{"Sales"}), "deliver to Sales");
    EXPECT_EQ(by_members(Send{principal, its_mirror}), "send to TCP://a:1 with mirror_address TCP://b:1");
    EXPECT_EQ(by_members(Delay{RouteRequest::made}), "delay with route_requested");
    EXPECT_EQ(by_members(Drop{}), "drop");
}

}  // namespace
}  // namespace ssbroute
