// The conformance suite as GoogleTest tests, and a matcher for outcomes.
#pragma once

#include <algorithm>
#include <gtest/gtest.h>
#include <iostream>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "core.hpp"

namespace ssbroute {
namespace testing_detail {

inline void report_to_gtest(TestResult const& result) {
    ::testing::Test::RecordProperty("declined_cases", result.declined);
    ::testing::Test::RecordProperty("tolerated_replies", result.tolerated);
    ::testing::Test::RecordProperty("known_failures", result.known);
    for (auto const& note : result.notes) std::cout << "note: " << note << '\n';
    if (!result.failure.empty()) GTEST_FAIL() << result.failure;
    if (!result.skip_reason.empty()) GTEST_SKIP() << result.skip_reason;
}

inline std::string test_name(::testing::TestParamInfo<std::string> const& info) {
    auto name = info.param;
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '/' || c == '-'; }, '_');
    return name;
}

// `Name` gives each suite its own results.
template <typename Name>
class ConformanceSuite : public ::testing::TestWithParam<std::string> {
public:
    static void TearDownTestSuite() {
        auto const failure = suite_failure(std::exchange(results(), {}));
        if (!failure.empty()) GTEST_FAIL() << failure;
    }

protected:
    static void report(TestResult const& result) { report_to_gtest(results().emplace_back(result)); }

private:
    static std::vector<TestResult>& results() {
        static std::vector<TestResult> of_suite;
        return of_suite;
    }
};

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

/// SSBROUTE_CONFORMANCE_SUITE(Name, router[, options]) defines the test `Name.Decision/ID` for each of
/// `golden_case_ids()`. ID is the case id with underscores for its slashes and hyphens. In place of a
/// `SuiteOptions`, it also accepts `profile[, optional_cases]`.
#define SSBROUTE_CONFORMANCE_SUITE(Name, ...)                                                               \
    static auto ssbroute_suite_##Name() { return ::ssbroute::testing_detail::TestSubject{__VA_ARGS__}; }    \
    class Name : public ::ssbroute::testing_detail::ConformanceSuite<Name> {};                              \
    TEST_P(Name, Decision) {                                                                                \
        report(::ssbroute::testing_detail::run_conformance_test(GetParam(), ssbroute_suite_##Name()));      \
    }                                                                                                       \
    INSTANTIATE_TEST_SUITE_P(                                                                               \
        , Name, ::testing::ValuesIn(::ssbroute::golden_case_ids(ssbroute_suite_##Name().options.optional)), \
        ::ssbroute::testing_detail::test_name)

/// SSBROUTE_DEDUPLICATION_TEST(Name, router[, options]) defines the test `Name.CountsIdenticalRoutesAsOne`,
/// which runs only the suite's deduplication cases.
#define SSBROUTE_DEDUPLICATION_TEST(Name, ...)                                                    \
    static auto ssbroute_deduplication_##Name() {                                                 \
        return ::ssbroute::testing_detail::TestSubject{__VA_ARGS__};                              \
    }                                                                                             \
    GTEST_TEST(Name, CountsIdenticalRoutesAsOne) {                                                \
        ::ssbroute::testing_detail::report_to_gtest(                                              \
            ::ssbroute::testing_detail::run_deduplication_test(ssbroute_deduplication_##Name())); \
    }                                                                                             \
    static_assert(true)
