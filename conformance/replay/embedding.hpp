// Builds a network around the instance of a golden decision, and plays rounds in it.
#pragma once

#include <optional>
#include <vector>

#include "conformance/replay/variations.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::conformance::replays {

/// The changes of the first round are part of the initial configuration. Nothing if the rounds have no
/// probes, or cannot happen.
std::optional<delivery::Timeline> embed(ScenarioParts const& golden, std::vector<Round> const& rounds);

}  // namespace ssbroute::conformance::replays
