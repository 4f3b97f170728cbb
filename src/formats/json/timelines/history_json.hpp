// Histories as JSON (spec/schema/timeline.schema.json).
#pragma once

#include <cstdint>

#include "delivery/timeline/observation.hpp"
#include "formats/json/json_text.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// Reads a step. Members that only explain it, such as `rules`, are ignored.
Expected<delivery::Observation> read_observation(Json const& value);
Expected<delivery::History> read_history(Json const& value);

/// Whether to write the members that only explain a step.
enum class Account : std::uint8_t { observable, with_rules };
OrderedJson write_observation(delivery::Observation const& observation, Account account);
OrderedJson write_history(delivery::History const& history, Account account);

}  // namespace ssbroute::formats
