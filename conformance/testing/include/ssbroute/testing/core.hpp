// Tests a router against the oracle, in process and without a test framework. Link ssbroute-testing.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "../ssbroute.hpp"

namespace ssbroute {

/// Reads the JSON that `ssbroute decide` accepts.
Expected<Scenario> scenario_from_json(std::string_view json);
/// Writes that JSON, on one line.
std::string scenario_to_json(Scenario const& scenario);

/// Reads the JSON that `ssbroute conform --profile` accepts. An omitted reading gets its preferred answer.
Expected<Profile> profile_from_json(std::string_view json);

/// The preferred answers, except for those given, as in `profile_with(AbsentServiceOutgoing::drop)`.
template <typename... ReadingAnswers>
Profile profile_with(ReadingAnswers... answers) {
    Profile profile;
    (profile.prefer(reading_of<ReadingAnswers>, static_cast<AnswerNumber>(answers)), ...);
    return profile;
}

/// The time with its fraction, rounded down to microseconds. Nanoseconds would overflow outside the years
/// 1678 to 2261.
std::chrono::sys_time<std::chrono::microseconds> to_sys_time(UtcTime time);

/// Prints the scenario's JSON.
std::ostream& operator<<(std::ostream& out, Scenario const& scenario);
/// For example, `send to TCP://a:4022 with mirror_address TCP://b:4022`.
std::ostream& operator<<(std::ostream& out, Outcome const& outcome);

/// Every permitted and contested outcome. This and the functions below throw `std::invalid_argument` if the
/// profile has an answer other than 0 or 1.
Answer answer(Scenario const& scenario, Profile const& profile = {});

/// `included` corresponds to `ssbroute conform --optional`: it adds the cases and scenarios that depend on
/// ssbroute's conventions, and tolerates no reply.
enum class OptionalCases : std::uint8_t { left_out, included };

/// Whether the outcome is permitted or tolerated under the profile's readings.
bool is_permitted(Scenario const& scenario, Outcome const& outcome, Profile const& profile = {},
                  OptionalCases optional = OptionalCases::left_out);

/// Describes the permitted outcomes, the given one, any reading that would permit it, the expected steps and
/// the scenario. The wording can change.
std::string explain_verdict(Scenario const& scenario, Outcome const& outcome, Profile const& profile = {},
                            OptionalCases optional = OptionalCases::left_out);

/// Returns `std::nullopt` to decline a scenario. An exception counts as the protocol's `error` reply.
using RouterUnderTest = std::function<std::optional<Outcome>(Scenario const&)>;

struct CaseVerdict {
    std::string case_id;
    /// As in `ssbroute conform`: "conforms", "differs", "unsupported", "violates" or "error".
    std::string verdict;
    /// True for "unsupported", "violates" and "error".
    bool failed = false;
    /// For a failure, the case id and a text like that of `explain_verdict`.
    std::string explanation = {};
};

/// The ids of the built-in golden decisions, followed by those of the deduplication cases.
std::vector<std::string> golden_case_ids(OptionalCases optional = OptionalCases::left_out);

/// Runs one of `golden_case_ids()` and then its derived cases, in order. Throws `std::invalid_argument` for
/// an unknown id.
std::vector<CaseVerdict> run_golden_case(std::string const& case_id, RouterUnderTest const& router,
                                         Profile const& profile = {},
                                         OptionalCases optional = OptionalCases::left_out);

/// The optional argument of the macros that define tests.
struct SuiteOptions {
    Profile profile = {};
    OptionalCases optional = OptionalCases::left_out;
    /// A declined case fails unless it is a known failure. False corresponds to `ssbroute conform
    /// --no-strict`.
    bool strict = true;
    /// The path of a list of known failures, as for `ssbroute conform --known`. The random test ignores it.
    std::string known_failures = {};
};

// For the framework headers. Not part of the interface.
namespace testing_detail {

struct ShrinkableScenario {
    Scenario scenario;
    std::function<std::vector<ShrinkableScenario>()> shrinks;
};

ShrinkableScenario random_scenario(std::uint64_t seed, OptionalCases optional);

// The arguments of a macro.
struct TestSubject {
    explicit TestSubject(RouterUnderTest tested, SuiteOptions given = {})
        : router(std::move(tested)), options(std::move(given)) {}
    // A template, so that `{}` as the second argument is not ambiguous.
    template <typename = void>
    TestSubject(RouterUnderTest tested, Profile const& profile,
                OptionalCases optional = OptionalCases::left_out)
        : router(std::move(tested)), options{profile, optional} {}

    RouterUnderTest router;
    SuiteOptions options;
};

struct TalliedCases;

struct TestResult {
    // Empty unless the test fails.
    std::string failure = {};
    // Empty unless a test that does not fail is to be reported as skipped.
    std::string skip_reason = {};
    std::vector<std::string> notes = {};
    int declined = 0;
    int tolerated = 0;
    int known = 0;
    // The cases that a verdict on the whole suite depends on.
    std::shared_ptr<TalliedCases const> cases = {};
};

TestResult run_conformance_test(std::string const& case_id, TestSubject const& subject);
TestResult run_deduplication_test(TestSubject const& subject);
// Why the suite fails although these tests of it do not. Empty if it does not.
std::string suite_failure(std::vector<TestResult> const& results);
// The result of a random test with these verdicts, none of which failed.
TestResult random_test_result(std::vector<std::string> const& verdict_ids);
CaseVerdict run_random_scenario(Scenario const& scenario, TestSubject const& subject);

}  // namespace testing_detail
}  // namespace ssbroute
