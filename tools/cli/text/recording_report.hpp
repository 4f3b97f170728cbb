// The result of `check-history`, as text and as JSON.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "conformance/verdicts/profile.hpp"
#include "delivery/judge/check.hpp"
#include "delivery/judge/coverage.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::cli {

struct JudgedRecording {
    delivery::Check check;
    /// Set if the history is permitted.
    std::optional<delivery::Coverage> coverage = std::nullopt;
    /// The step that is not permitted.
    std::optional<delivery::Observation> wrong = std::nullopt;
    /// The fewest other answers to readings under which a rejected history is permitted, if there are any.
    conformance::PartialProfile permitted_under = {};
    /// Longer times, each of which permits a history that has a wrong step.
    std::vector<delivery::Timing> permitted_with = {};
    /// The position of a later step that may have sent the copy that the wrong step lacks.
    std::optional<std::size_t> later_cause = std::nullopt;
};

formats::OrderedJson recording_json(JudgedRecording const& judged, delivery::JudgeOptions const& options);
std::string recording_text(JudgedRecording const& judged, delivery::JudgeOptions const& options);

}  // namespace ssbroute::cli
