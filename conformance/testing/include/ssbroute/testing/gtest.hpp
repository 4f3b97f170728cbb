// The conformance suite as GoogleTest tests, and a matcher for outcomes.
#pragma once

#include <algorithm>
#include <gtest/gtest.h>
#include <ostream>
#include <string>
#include <utility>

#include "core.hpp"

namespace ssbroute {
namespace testing_detail {

struct Suite {
    RouterUnderTest router;
    Profile profile = {};
    OptionalCases optional = OptionalCases::left_out;

    void run(std::string const& case_id) const {
        auto const results = run_golden_case(case_id, router, profile, optional);
        auto const is_failed = [](CaseVerdict const& one) { return one.failed; };
        // One bug usually fails many derived cases, so only the first failure is explained.
        if (auto const first = std::find_if(results.begin(), results.end(), is_failed);
            first != results.end())
            GTEST_FAIL() << first->explanation
                         << "\nFailed cases in this test: " << std::count_if(first, results.end(), is_failed)
                         << " of " << results.size();
        auto const is_declined = [](CaseVerdict const& one) { return one.verdict == "unsupported"; };
        auto const declined = std::count_if(results.begin(), results.end(), is_declined);
        ::testing::Test::RecordProperty("declined_cases", static_cast<int>(declined));
        if (is_declined(results.front())) GTEST_SKIP() << "The router declined " << case_id;
    }
};

inline std::string test_name(::testing::TestParamInfo<std::string> const& info) {
    auto name = info.param;
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '/' || c == '-'; }, '_');
    return name;
}

struct PermittedMatcher {
    Scenario scenario;
    Profile profile;
    OptionalCases optional;

    bool MatchAndExplain(Outcome const& outcome, ::testing::MatchResultListener* listener) const {
        if (listener->IsInterested()) *listener << explain_verdict(scenario, outcome, profile, optional);
        return ssbroute::is_permitted(scenario, outcome, profile, optional);
    }
    static void DescribeTo(std::ostream* out) { *out << "is a permitted outcome"; }
    static void DescribeNegationTo(std::ostream* out) { *out << "is not a permitted outcome"; }
};

}  // namespace testing_detail

/// `EXPECT_THAT(outcome, IsPermittedFor(scenario))` checks `is_permitted`, and explains a failure.
inline auto IsPermittedFor(Scenario scenario, Profile const& profile = {},
                           OptionalCases optional = OptionalCases::left_out) {
    return ::testing::MakePolymorphicMatcher(
        testing_detail::PermittedMatcher{std::move(scenario), profile, optional});
}

}  // namespace ssbroute

/// SSBROUTE_CONFORMANCE_SUITE(Name, router[, profile[, optional_cases]]) defines the test `Name.Decision/ID`
/// for each golden decision. ID is the case id with underscores for its slashes and hyphens.
#define SSBROUTE_CONFORMANCE_SUITE(Name, ...)                                                       \
    static ::ssbroute::testing_detail::Suite ssbroute_suite_##Name() { return {__VA_ARGS__}; }      \
    class Name : public ::testing::TestWithParam<std::string> {};                                   \
    TEST_P(Name, Decision) { ssbroute_suite_##Name().run(GetParam()); }                             \
    INSTANTIATE_TEST_SUITE_P(                                                                       \
        , Name, ::testing::ValuesIn(::ssbroute::golden_case_ids(ssbroute_suite_##Name().optional)), \
        ::ssbroute::testing_detail::test_name)
