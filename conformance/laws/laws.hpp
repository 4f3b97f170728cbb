// The laws of spec/two-routes.md. Each one predicts the answer to a scenario from the answers to simpler
// ones.
#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <span>
#include <string_view>
#include <vector>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/padding.hpp"
#include "conformance/generation/scenario_parts.hpp"
#include "model/outcome.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::conformance {

struct CanonicalOrder {
    bool operator()(Outcome const& one, Outcome const& other) const {
        return canonical(one) < canonical(other);
    }
};
using Outcomes = std::set<Outcome, CanonicalOrder>;

Outcomes outcomes_of(std::vector<Outcome> const& permitted);

/// Related scenarios, and how their answers combine. A law that does not apply returns the scenario itself.
struct Prediction {
    std::vector<generation::ScenarioParts> scenarios;
    std::function<Outcomes(std::vector<Outcomes> const&)> conclude;
};

struct Law {
    std::string_view name;
    std::string_view sentence;
    /// The profile holds the readings that the implementation follows.
    Prediction (*predict)(generation::ScenarioParts const&, Profile const&);
    /// Adds the feature that the law is about to a random scenario.
    void (*provoke)(generation::Dice&, generation::ScenarioParts&);
    /// How many scenarios `--laws` draws. Laws that cover many kinds of routes need more.
    std::size_t scenarios = 400;
    /// The lists from which the law removes unrelated entries. `--laws` also tries scenarios with long ones.
    std::span<generation::ScenarioList const> shortened_lists = {};
};

/// Applied in this order, the laws reduce any scenario to scenarios of the exhaustive scope.
std::span<Law const> laws();

/// Changes the scenario so that PAIR and ARRIVAL hold even under the profile's non-preferred readings.
void avoid_exceptions(generation::ScenarioParts& parts, Profile const& profile);

}  // namespace ssbroute::conformance
