// Two measures of the conformance cases. Each prints its findings and returns true if there is no gap.
#pragma once

#include <cstdint>
#include <span>

#include "formats/json/golden_json.hpp"

namespace ssbroute::strength {

/// The number of cases for each rule in each context, and why the empty cells are impossible.
bool report_rule_contexts(std::span<formats::GoldenCase const> cases);

enum class Listing : std::uint8_t { failures, all_missed };

/// How many conditional faults the cases catch.
bool report_conditional_faults(std::span<formats::GoldenCase const> cases, Listing listing);

}  // namespace ssbroute::strength
