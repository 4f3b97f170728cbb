// Random scenarios that show which faults and contexts can occur at all. They share no code with the derived
// cases.
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::strength {

/// Always the same scenarios. Their routes are valid, and about half of them narrowly fail to match.
std::vector<generation::ScenarioParts> sample_scenarios(std::size_t count);

}  // namespace ssbroute::strength
