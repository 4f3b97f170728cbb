// Mistakes that routers make, each as the scenario that such a router sees, or as what it makes of an
// outcome.
#pragma once

#include <span>
#include <string_view>

#include "generation/scenario_parts.hpp"
#include "model/outcome.hpp"
#include "routing/rule.hpp"

namespace ssbroute::conformance {

struct UsualMistake {
    Rule rule;
    /// Stands behind "It answers as if".
    std::string_view what;
    /// Turns the scenario into the one that it sees; nullptr: it sees the scenario.
    void (*see)(generation::ScenarioParts&) = nullptr;
    /// Turns an outcome into the one that it tells; nullptr: it tells the outcome.
    void (*tell)(Outcome&) = nullptr;
};

std::span<UsualMistake const> usual_mistakes();

}  // namespace ssbroute::conformance
