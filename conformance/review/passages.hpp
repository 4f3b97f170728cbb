// Where a case expects something other than the passage that it transcribes.
#pragma once

#include <span>
#include <string>

#include "formats/json/golden_json.hpp"

namespace ssbroute::conformance {

/// Whether the case transcribes a passage. Derived cases never do.
inline bool is_transcribed(formats::GoldenCase const& golden) { return !golden.transcribes.empty(); }

/// Says what the passage says, and why `expected` differs from it. Empty if they agree, or if the case
/// transcribes no passage.
std::string departure_from_passage(formats::GoldenCase const& golden, std::span<Outcome const> expected);

/// Says what another passage of the same example says about this case. Empty if none disagrees.
std::string contradiction_of_passage(formats::GoldenCase const& golden);

}  // namespace ssbroute::conformance
