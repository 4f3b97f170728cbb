// Timelines as JSON (spec/schema/timeline.schema.json).
#pragma once

#include "delivery/timeline/timeline.hpp"
#include "formats/json/json_text.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// A timeline's `parameters`, with the default for each missing member.
Expected<delivery::Parameters> read_parameters(Json const& value);
/// A timeline; an Error's place is the pointer inside it.
Expected<delivery::Timeline> read_timeline(Json const& value);
/// The timeline as its format says, with every parameter.
OrderedJson write_timeline(delivery::Timeline const& timeline);

}  // namespace ssbroute::formats
