// Adapts timelines to the declared parameters and the times of a run (conformance/timelines.md).
#pragma once

#include "conformance/protocol/declared_parameters.hpp"
#include "delivery/judge/check.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// Replaces the declared members of a valid timeline's `parameters`. Removes the `acknowledge` events if
/// `at-once` is declared, and extends a quiet period that is too short for the waits. Then adds the network
/// timeout and any extra tolerance to that period. With the default times, adapting twice changes nothing.
formats::Json adapted(formats::Json timeline, DeclaredParameters const& declared,
                      delivery::Timing timing = {});

/// The case with its timeline adapted. If that changes its meaning, it lists no histories, so the rules judge
/// the answer.
formats::GoldenTimeline adapted(formats::GoldenTimeline golden, DeclaredParameters const& declared,
                                delivery::Timing timing = {});

}  // namespace ssbroute::conformance
