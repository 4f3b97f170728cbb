// Tests a router against the oracle, in process and without a test framework. Link ssbroute-testing.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "../ssbroute.hpp"

namespace ssbroute {

/// Reads the JSON that `ssbroute decide` accepts.
Expected<Scenario> scenario_from_json(std::string_view json);
/// Writes that JSON, on one line.
std::string scenario_to_json(Scenario const& scenario);

/// Prints the scenario's JSON.
std::ostream& operator<<(std::ostream& out, Scenario const& scenario);
/// For example, `send to TCP://a:4022 with mirror_address TCP://b:4022`.
std::ostream& operator<<(std::ostream& out, Outcome const& outcome);

/// Every permitted and contested outcome.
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
    bool failed = false;
    /// For a failure, the case id and a text like that of `explain_verdict`.
    std::string explanation = {};
};

/// The ids of the built-in golden decisions.
std::vector<std::string> golden_case_ids(OptionalCases optional = OptionalCases::left_out);

/// Runs a golden decision and then its derived cases, in order. Throws `std::invalid_argument` for an unknown
/// id.
std::vector<CaseVerdict> run_golden_case(std::string const& case_id, RouterUnderTest const& router,
                                         Profile const& profile = {},
                                         OptionalCases optional = OptionalCases::left_out);

// For the framework headers. Not part of the interface.
namespace testing_detail {

struct ShrinkableScenario {
    Scenario scenario;
    std::function<std::vector<ShrinkableScenario>()> shrinks;
};

ShrinkableScenario random_scenario(std::uint64_t seed, OptionalCases optional);

}  // namespace testing_detail
}  // namespace ssbroute
