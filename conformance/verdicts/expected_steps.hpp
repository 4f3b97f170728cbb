// The correct decision for a failing scenario, in words.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/verdicts/readings.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::conformance {

struct ExpectedStep {
    std::string_view rule;
    std::string result;
};

struct ExpectedSteps {
    /// One of the permitted outcomes.
    std::string outcome;
    /// The rules that decide something, including a failed search for the service. Empty if the scenario is
    /// invalid.
    std::vector<ExpectedStep> applied = {};
    /// A sentence for each of the first few routes that are not taken.
    std::vector<std::string> not_taken = {};
};

ExpectedSteps expected_steps(formats::OrderedJson const& scenario_json, PartialProfile const& declared);

}  // namespace ssbroute::conformance
