// Adapts timelines to the declared parameters and the times of a run (conformance/timelines.md).
#pragma once

#include "conformance/protocol/declared_parameters.hpp"
#include "delivery/judge/check.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// Replaces the declared members of a valid timeline's `parameters`. Removes the `acknowledge` events if
/// `at-once` is declared, and extends the timeline to two quiet periods after its last event. Then adds the
/// network timeout and any extra tolerance. With the default times, adapting twice changes nothing.
formats::Json adapted(formats::Json timeline, DeclaredParameters const& declared,
                      delivery::Timing timing = {});

/// True only if `adapted` would change nothing.
bool is_adapted(delivery::Timeline const& timeline, DeclaredParameters const& declared,
                delivery::Timing timing);

/// A case keeps its listed histories if its parameters keep their meaning, and it ends five minutes after its
/// last event. Otherwise its timeline is adapted, and the rules judge the answer.
formats::GoldenTimeline adapted(formats::GoldenTimeline golden, DeclaredParameters const& declared,
                                delivery::Timing timing = {});

}  // namespace ssbroute::conformance
