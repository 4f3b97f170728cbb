// The JSON of a generated scenario, as it is sent to an implementation.
#pragma once

#include "conformance/generation/conventions.hpp"
#include "conformance/generation/scenario_parts.hpp"
#include "formats/json/golden_json.hpp"

namespace ssbroute::conformance {

/// Rewrites the times in the JSON of a scenario as its parts spell them.
void spell_times(formats::OrderedJson& scenario, generation::ScenarioParts const& parts);

/// The JSON of a valid scenario, with its own spelling of times.
formats::OrderedJson request_json(generation::ScenarioParts const& parts);

/// The convention that makes a case optional, given how its request spells times. Empty if it is required.
std::string_view convention_of(formats::GoldenCase const& golden);

}  // namespace ssbroute::conformance
