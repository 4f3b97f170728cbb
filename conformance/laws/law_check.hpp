// Tests a law by comparing an implementation's answers to related scenarios.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "conformance/laws/laws.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/tolerance.hpp"

namespace ssbroute::conformance {

using AskForReply = std::function<Expected<Response>(generation::ScenarioParts const&)>;

/// A scenario that has the same single outcome under all readings.
struct Control {
    generation::ScenarioParts scenario;
    Outcome outcome;
};

/// A constant answer obeys every law, so control cases come first. Returns those with a wrong answer.
Expected<std::vector<Control>> failed_controls(AskForReply const& ask);

/// Finds the implementation's answers to the readings that the laws depend on.
Expected<Profile> probe_readings(AskForReply const& ask, Conventions conventions);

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
    /// The number skipped because of a tolerated reply.
    std::size_t tolerated = 0;
    /// Shrunk by removing routes, databases and services.
    std::optional<Counterexample> counterexample = std::nullopt;
};

/// The scenarios are the same in every run. They include optional ones only if the conventions are required.
Expected<LawResult> check_law(Law const& law, Profile const& profile, AskForReply const& ask,
                              Conventions conventions);

}  // namespace ssbroute::conformance
