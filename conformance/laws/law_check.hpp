// Tests a law by comparing an implementation's answers to related scenarios.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "conformance/laws/laws.hpp"
#include "conformance/protocol/implementation.hpp"

namespace ssbroute::conformance {

/// Like Ask, but returns nothing for an unsupported scenario.
using AskIfSupported = std::function<Expected<std::optional<Outcomes>>(generation::ScenarioParts const&)>;

/// Queries an implementation. An answer other than a `permitted` set or `unsupported` is an Error.
AskIfSupported asking(Implementation& implementation);

/// A scenario that has the same single outcome under all readings.
struct Control {
    generation::ScenarioParts scenario;
    Outcome outcome;
};

/// A constant answer obeys every law, so control cases come first. Returns those with a wrong answer.
Expected<std::vector<Control>> failed_controls(AskIfSupported const& ask);

/// Finds the implementation's answers to the readings that the laws depend on.
Expected<Profile> probe_readings(AskIfSupported const& ask, bool with_optional = true);

struct Counterexample {
    generation::ScenarioParts scenario;
    Outcomes answer;
    std::vector<generation::ScenarioParts> related;
    /// What the answers to the related scenarios imply.
    Outcomes predicted;
};

struct LawResult {
    Law law;
    /// The number of scenarios in which the law held, and the number skipped as unsupported.
    std::size_t held = 0;
    std::size_t skipped = 0;
    /// Shrunk by removing routes, databases and services.
    std::optional<Counterexample> counterexample = std::nullopt;
};

/// The scenarios are the same in every run. Optional ones are sent only if `with_optional` is set.
Expected<LawResult> check_law(Law const& law, Profile const& profile, AskIfSupported const& ask,
                              bool with_optional = true);

}  // namespace ssbroute::conformance
