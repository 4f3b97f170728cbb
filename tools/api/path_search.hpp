// Finds the arbitrary choices that lead to a given result.
#pragma once

#include <functional>

#include "api/oracle.hpp"
#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "oracle/picks.hpp"

namespace ssbroute::api {

/// The choices for the first permitted outcome that `is_sought` accepts.
Expected<Picks> first_picks(Oracle const& oracle, Scenario const& scenario,
                            std::function<bool(Outcome const&)> const& is_sought);

/// Fails if the oracle does not permit the outcome.
Expected<Picks> picks_for(Oracle const& oracle, Scenario const& scenario, Outcome const& outcome);

}  // namespace ssbroute::api
