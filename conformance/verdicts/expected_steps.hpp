// A router's mistake and the correct decision, in words.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/verdicts/readings.hpp"
#include "formats/json/json_text.hpp"
#include "model/outcome.hpp"

namespace ssbroute::conformance {

struct ExpectedStep {
    std::string_view rule;
    std::string result;
};

/// Each text is one line, with control characters escaped.
struct ExpectedSteps {
    /// The route or database that the router used, and the rule against it. Empty if its reply names neither.
    std::string mistake = {};
    /// The permitted outcome that is closest to the router's.
    std::string outcome = {};
    /// The rules that decide something, including a failed search for the service. Empty if the scenario is
    /// invalid.
    std::vector<ExpectedStep> applied = {};
    /// A sentence for each of the first few other routes for this service that no permitted path takes.
    std::vector<std::string> not_taken = {};
};

/// `replied` has the router's outcomes, which can include permitted ones.
ExpectedSteps expected_steps(formats::OrderedJson const& scenario_json, PartialProfile const& declared,
                             std::span<Outcome const> replied);

}  // namespace ssbroute::conformance
