// The exact odds of a decision's results if every arbitrary pick is uniform.
#pragma once

#include <map>
#include <string>

#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::testing {

/// Maps each permitted outcome, without its mirror address, to its probability in lowest terms, such as
/// `1/3`.
std::map<std::string, std::string> odds_by_address(generation::ScenarioParts const& scenario);

}  // namespace ssbroute::testing
