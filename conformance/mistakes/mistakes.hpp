// Mistakes that a router can make. Each is modeled as a correct router that is given a distorted scenario,
// or whose outcome is distorted. Reports use them to name a likely cause, and conformance/strength to measure
// the cases.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"
#include "model/outcome.hpp"
#include "routing/rule.hpp"

namespace ssbroute::mistakes {

/// How a report describes a mistake.
struct Symptom {
    Rule rule;
    /// Completes the sentence "It answers as if ...".
    std::string as_if;
};

struct Mistake {
    std::string name;
    /// Returns nullopt if the mistake does not affect this scenario.
    std::function<std::optional<generation::ScenarioParts>(generation::ScenarioParts const&)> distort;
    std::optional<Symptom> symptom = std::nullopt;
    /// Changes a correct outcome to the one that the router reports. Optional.
    void (*misreport)(Outcome&) = nullptr;
};

/// The mistakes about the instance and the message, and each mistake about routes for each subset of routes.
std::vector<Mistake> all_mistakes();

/// The mistakes that have a symptom, general ones first.
std::span<Mistake const> usual_mistakes();

}  // namespace ssbroute::mistakes
