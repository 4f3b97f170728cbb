// The outcomes of a message's first routing decision, with their traces.
#pragma once

#include <cstddef>
#include <vector>

#include "model/scenario.hpp"
#include "oracle/explanation.hpp"
#include "oracle/limits.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::diagnosis {

inline constexpr std::size_t most_explained_outcomes = 8;

/// Permitted outcomes come first, and the first `most_explained_outcomes` of them have a trace.
Expected<std::vector<ExplainedOutcome>> first_outcomes(Scenario const& scenario, Profile const& profile,
                                                       Limits const& limits = {},
                                                       bool lists_expired_routes = false);

}  // namespace ssbroute::diagnosis
