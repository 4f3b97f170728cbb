// A broker must not be able to pass a rule or reading over time by replying with an error. Valid routes can
// reach all of them.
#include <algorithm>
#include <gtest/gtest.h>
#include <vector>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/runner/suite_case.hpp"

namespace ssbroute::conformance::required_timelines_test {
namespace {

using formats::GoldenTimeline;

bool fails_on_an_error(GoldenTimeline const& golden) {
    TimelineCase const asked(golden, {});
    return asked.convention().empty() && is_failure(asked.judge(Refused{"an exception"}).verdict);
}

bool distinguishes_answers(GoldenTimeline const& golden, delivery::ReadingOverTime reading) {
    return std::any_of(golden.otherwise.begin(), golden.otherwise.end(), [&](auto const& other) {
        return other.readings == std::vector{reading} && other.permitted != golden.permitted;
    });
}

TEST(RequiredTimelines, CoverEveryRuleAndReadingWithoutAToleratedReply) {
    auto timelines = formats::timelines_of(golden_corpus()).value();
    std::erase_if(timelines, [](GoldenTimeline const& one) { return !fails_on_an_error(one); });
    for (auto const& entry : delivery::rules_over_time)
        EXPECT_TRUE(std::any_of(timelines.begin(), timelines.end(), [&](GoldenTimeline const& one) {
            return std::find(one.rules.begin(), one.rules.end(), entry.rule) != one.rules.end();
        })) << entry.id;
    for (auto const& entry : delivery::readings_over_time)
        EXPECT_TRUE(std::any_of(timelines.begin(), timelines.end(), [&](GoldenTimeline const& one) {
            return distinguishes_answers(one, entry.reading);
        })) << entry.id;
}

}  // namespace
}  // namespace ssbroute::conformance::required_timelines_test
