// Holds the answers of an implementation to large scenarios against its own answers to smaller ones.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "conformance/fuzz/laws.hpp"
#include "conformance/runner/implementation.hpp"

namespace ssbroute::conformance {

struct LawResult {
    Law law;
    /// Scenarios in which the law held, and those that were skipped because of an `unsupported` answer.
    std::size_t held = 0;
    std::size_t skipped = 0;
    /// As few routes and databases as still break the law.
    std::optional<generation::ScenarioParts> counterexample = std::nullopt;
};

/// Tries every law on so many scenarios. An Error if an answer is neither a whole set nor `unsupported`.
Expected<std::vector<LawResult>> check_laws(Implementation& implementation, std::size_t scenarios);

/// A scenario that has the same single outcome under all readings.
struct Control {
    generation::ScenarioParts scenario;
    Outcome outcome;
};

/// A constant answer obeys every law, so control cases come first. Returns those with a wrong answer.
Expected<std::vector<Control>> failed_controls(Implementation& implementation);

}  // namespace ssbroute::conformance
