// The routing decisions that the rounds of a replay ask of the golden instance.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "conformance/replay/variations.hpp"
#include "model/outcome.hpp"

namespace ssbroute::conformance::replays {

struct Probe {
    std::size_t round = 0;
    /// The instance in that round, and one of its messages.
    ScenarioParts scenario;
    std::vector<Outcome> permitted = {};
};

/// Nothing if a decision is invalid or optional, has a mirrored route without an identifier, forwards to its
/// own instance, or is about a reply that cannot occur.
std::optional<std::vector<Probe>> probes_of(ScenarioParts const& golden, std::vector<Round> const& rounds);

}  // namespace ssbroute::conformance::replays
