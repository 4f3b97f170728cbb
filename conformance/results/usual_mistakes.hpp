// Common mistakes of routers, each expressed as a change to the scenario or to the outcome.
#pragma once

#include <functional>
#include <span>
#include <string>

#include "conformance/generation/scenario_parts.hpp"
#include "model/outcome.hpp"
#include "routing/rule.hpp"

namespace ssbroute::conformance {

struct UsualMistake {
    Rule rule;
    /// Completes the sentence "It answers as if ...".
    std::string what;
    /// Changes the scenario to the one that the router appears to see. Optional.
    std::function<void(generation::ScenarioParts&)> see = nullptr;
    /// Changes a correct outcome to the one that the router reports. Optional.
    void (*report)(Outcome&) = nullptr;
};

std::span<UsualMistake const> usual_mistakes();

}  // namespace ssbroute::conformance
