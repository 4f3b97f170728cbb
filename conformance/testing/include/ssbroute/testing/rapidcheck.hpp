// Random scenarios for RapidCheck. They are those of `ssbroute fuzz`, and shrink in the same way.
#pragma once

#include <cstdlib>
#include <rapidcheck.h>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "core.hpp"

namespace ssbroute {

/// A property's `Scenario` parameter uses this generator, without the optional scenarios.
inline rc::Gen<Scenario> arbitrary_scenarios(OptionalCases optional = OptionalCases::left_out) {
    using testing_detail::ShrinkableScenario;
    return [optional](rc::Random random, int /*size*/) {
        return rc::shrinkable::map(
            rc::shrinkable::shrinkRecur(
                testing_detail::random_scenario(random.next(), optional),
                [](ShrinkableScenario const& one) { return rc::seq::fromContainer(one.shrinks()); }),
            [](ShrinkableScenario const& one) { return one.scenario; });
    };
}

namespace testing_detail {

// RapidCheck's default of 100 misses most rare bugs. This many take a second or two.
inline constexpr int default_random_scenarios = 10000;

inline rc::detail::TestParams random_test_params() {
    rc::detail::Configuration defaults = rc::detail::configuration();
    defaults.testParams.maxSuccess = default_random_scenarios;
    char const* const given = std::getenv("RC_PARAMS");
    return rc::detail::configFromString(given != nullptr ? given : "", defaults).testParams;
}

inline TestResult run_random_test(std::string const& name, TestSubject const& subject) {
    // With RC_PARAMS=reproduce=..., RapidCheck runs one scenario of each test that failed, and no other test.
    auto const& replayed = rc::detail::configuration().reproduce;
    if (!replayed.empty() && !replayed.contains(name)) return {"", "RC_PARAMS reproduces another test"};
    std::vector<std::string> verdicts;
    // RapidCheck runs the shrunk scenario once more, and a router that picks at random can pass it then.
    std::string last_failure;
    auto const property = [&] {
        auto one = run_random_scenario(*arbitrary_scenarios(subject.options.optional), subject);
        if (one.failed) last_failure = std::move(one.explanation);
        if (last_failure.empty()) verdicts.push_back(std::move(one.verdict));
        return !one.failed;
    };
    auto const params = random_test_params();
    auto const checked = rc::detail::checkTestable(property, rc::detail::TestMetadata{name, name}, params);

    auto result = random_test_result(verdicts);
    std::ostringstream failure;
    if (!last_failure.empty())
        failure << "Random scenario " << verdicts.size() + 1 << " of seed=" << params.seed
                << " fails. After shrinking:\n"
                << last_failure;
    else if (!checked.is<rc::detail::SuccessResult>())
        rc::detail::printResultMessage(checked, failure);
    else if (replayed.empty())
        return result;
    result.failure = failure.str();
    return result;
}

}  // namespace testing_detail
}  // namespace ssbroute

template <>
struct rc::Arbitrary<ssbroute::Scenario> {
    static Gen<ssbroute::Scenario> arbitrary() { return ssbroute::arbitrary_scenarios(); }
};

/// SSBROUTE_RANDOM_TEST(Name, router[, options]) defines the GoogleTest test `Name.AgreesWithTheOracle`,
/// which judges random scenarios as the conformance suite does. Include <ssbroute/testing/gtest.hpp> too.
#define SSBROUTE_RANDOM_TEST(Name, ...)                                                                   \
    static auto ssbroute_random_##Name() { return ::ssbroute::testing_detail::TestSubject{__VA_ARGS__}; } \
    GTEST_TEST(Name, AgreesWithTheOracle) {                                                               \
        ::ssbroute::testing_detail::report_to_gtest(                                                      \
            ::ssbroute::testing_detail::run_random_test(#Name, ssbroute_random_##Name()));                \
    }                                                                                                     \
    static_assert(true)
