// The routing decision behind a hop of a diagnosis.
#pragma once

#include "diagnosis/diagnose.hpp"
#include "model/scenario.hpp"
#include "oracle/picks.hpp"

namespace ssbroute::api {

struct HopDecision {
    /// Omits the identifiers that were not given.
    Scenario scenario;
    Picks picks;
};

/// The routing decision behind a hop, in the form that `follow` and `picture` take.
Expected<HopDecision> decision_at(diagnosis::Estate const& estate, diagnosis::PathHop const& hop);

}  // namespace ssbroute::api
