#include "conformance/verdicts/tally.hpp"

#include <gtest/gtest.h>
#include <initializer_list>

namespace ssbroute::conformance {
namespace {

Tally tally_with(std::initializer_list<TalliedCase> cases, bool is_strict = true) {
    Tally tally(is_strict);
    for (auto const& one : cases) tally.add(one);
    return tally;
}

TEST(Tally, FailsAGapOnlyIfItIsRequiredUnlistedAndStrict) {
    TalliedCase const right{Verdict::conforms};
    EXPECT_EQ(tally_with({right, {Verdict::unsupported}}).gaps(), 1U);
    EXPECT_FALSE(tally_with({right, {Verdict::unsupported}}).passes());
    EXPECT_TRUE(tally_with({right, {Verdict::unsupported}}, false).passes());
    EXPECT_TRUE(tally_with({right, {Verdict::unsupported, false}}).passes());
    EXPECT_TRUE(tally_with({right, {Verdict::unsupported, true, Known::newer_than_list}}).passes());
}

TEST(Tally, PassesARunThatTestedNothingOnlyIfAListNamesItsRequiredCases) {
    TalliedCase const listed{Verdict::unsupported, true, Known::yes};
    EXPECT_FALSE(tally_with({}).passes());
    EXPECT_TRUE(tally_with({listed, {Verdict::differs, false}}).passes());
    EXPECT_FALSE(tally_with({listed, {Verdict::differs}}).passes());
    EXPECT_FALSE(tally_with({{Verdict::unsupported, true, Known::newer_than_list}}).passes());
    EXPECT_TRUE(tally_with({{Verdict::contested}}).passes());
}

TEST(Tally, FailsAnUnfinishedRunWhateverTheListSays) {
    EXPECT_TRUE(tally_with({{Verdict::crash, true, Known::yes}}).passes());
    EXPECT_FALSE(tally_with({{Verdict::crash, true, Known::yes, false}}).passes());
    auto stopped = tally_with({{Verdict::conforms}});
    stopped.end_early();
    EXPECT_FALSE(stopped.passes());
}

TEST(Tally, RemembersAFailedRequirement) {
    auto tally = tally_with({{Verdict::conforms}});
    tally.require(false);
    tally.require(true);
    EXPECT_FALSE(tally.passes());
    EXPECT_TRUE(tally.is_finished());
}

}  // namespace
}  // namespace ssbroute::conformance
