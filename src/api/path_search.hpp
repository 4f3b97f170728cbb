// Finds the arbitrary choices that lead to a given result.
#pragma once

#include <optional>

#include "api/oracle.hpp"
#include "diagnosis/diagnose.hpp"
#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "oracle/picks.hpp"

namespace ssbroute::api {

/// Fails if the oracle does not permit the outcome.
Expected<Picks> picks_for(Oracle const& oracle, Scenario const& scenario, Outcome const& outcome);

struct HopDecision {
    /// Omits the identifiers that were not given.
    Scenario scenario;
    Picks picks;
};

/// The routing decision behind a hop, in the form that `follow` and `picture` take.
Expected<HopDecision> decision_at(diagnosis::Estate const& estate, diagnosis::PathHop const& hop);

}  // namespace ssbroute::api
