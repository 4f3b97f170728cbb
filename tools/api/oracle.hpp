// Scenarios answered, JSON in and JSON out: what every binding says.
#pragma once

#include <string>
#include <string_view>

#include "model/error.hpp"
#include "oracle/exploration.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::api {

/// How scenarios are answered.
struct Oracle {
    Profile profile = {};
    OtherReadings other_readings = OtherReadings::explored;
    Limits limits = {};
    /// The option `optional`: `check_decision` tolerates no reply.
    bool requires_conventions = false;
};

/// `{"readings": {"absent-service-outgoing": "drop"}, "contested": false, "ways": 1000000, "explanations":
/// 250000}`: answers that are preferred, whether what only other answers permit is left out, and limits.
/// No text is no options.
Expected<Oracle> read_oracle(std::string_view options);

/// `{"permitted": [...], "contested": [...]}`.
Expected<std::string> decide(Oracle const& oracle, std::string_view scenario);
/// The same, with `trace`, `why_not` and `transmission_status` in each outcome.
Expected<std::string> explain(Oracle const& oracle, std::string_view scenario);

/// The verdict on an outcome (spec/schema/verdict.schema.json).
Expected<std::string> check_decision(Oracle const& oracle, std::string_view scenario,
                                     std::string_view outcome);

/// `{"picks": [1, 0]}`: the alternative that is taken at each granted choice, the first where none is named.
/// Instead of picks, `{"outcome": {...}}` searches for a path to that outcome.
/// One way of the process on which the preferred answers hold: `{"outcome": {...}, "choices": [{"rule": ...,
/// "alternatives": [...], "pick": 1}], "trace": [...], "why_not": [...]}`.
Expected<std::string> follow(Oracle const& oracle, std::string_view scenario, std::string_view options);
/// `{"picks": [1, 0], "format": "svg"}`: the same way, drawn as `svg` (SVG), `mmd` (Mermaid) or `dot`
/// (Graphviz).
Expected<std::string> picture(Oracle const& oracle, std::string_view scenario, std::string_view options);

}  // namespace ssbroute::api
