// Decision logs: JSON Lines with a scenario, the outcome that a router chose, and an optional id.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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

/// A value that Go and .NET write for an unset field. It is not null, so it can change a verdict.
struct ZeroValue {
    /// `an empty string`, `the zero GUID` or `a time in the year 1`.
    std::string_view kind;
    /// A JSON pointer into the record.
    std::string member;
};

struct DecisionRecord {
    std::optional<Json> id;
    Expected<LoggedDecision> decision;
    /// Whether the line is a JSON object with a scenario, even an invalid one.
    bool is_whole = false;
    /// The first of each kind in the scenario and the outcome.
    std::vector<ZeroValue> zero_values = {};
};

/// Ignores any other members, which loggers add.
DecisionRecord read_decision_record(InputLine const& line);

/// For a line that is not a whole record: an error if it shows that the log is compressed or indented.
std::optional<Error> log_layout_error(InputLine const& line);

/// How much of a file is examined to recognize its format.
inline constexpr std::size_t log_sample_bytes = 1U << 20U;

/// Whether the first line has a scenario and an outcome.
bool is_decision_log(std::string_view text);

}  // namespace ssbroute::formats
