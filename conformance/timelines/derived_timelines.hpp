// The two families of derived timelines, rows and replays, by their ids.
#pragma once

#include <string>
#include <vector>

#include "conformance/protocol/declared_parameters.hpp"
#include "delivery/judge/check.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// Those that the suite runs.
std::vector<std::string> derived_timeline_ids();

/// Whether the id is valid, even if the suite does not list it.
bool names_derived_timeline(std::string const& id);

/// The wait for which a row must allow, so that it stays as strong with these parameters and times.
delivery::Seconds longest_wait_for(DeclaredParameters const& declared, delivery::Timing timing);

/// The id must be valid. The case lists no histories, so the rules judge it.
formats::GoldenTimeline derived_timeline(std::string const& id, delivery::Seconds longest_wait);

/// The valid ids that are a step simpler.
std::vector<std::string> simpler_timeline_ids(std::string const& id);

}  // namespace ssbroute::conformance
