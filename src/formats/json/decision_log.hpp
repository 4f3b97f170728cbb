// Decision logs: JSON Lines with a scenario, the outcome that a router chose, and an optional id.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "formats/json/json_text.hpp"
#include "io/line_reader.hpp"
#include "model/error.hpp"
#include "model/outcome.hpp"
#include "model/scenario.hpp"

namespace ssbroute::formats {

struct LoggedDecision {
    Scenario scenario;
    Outcome outcome;
};

struct DecisionRecord {
    std::optional<Json> id;
    Expected<LoggedDecision> decision;
};

/// Ignores any other members, which loggers add.
DecisionRecord read_decision_record(InputLine const& line);

/// How much of a file is examined to recognize its format.
inline constexpr std::size_t log_sample_bytes = 1U << 20U;

/// Whether the first line has a scenario and an outcome.
bool is_decision_log(std::string_view bytes);

}  // namespace ssbroute::formats
