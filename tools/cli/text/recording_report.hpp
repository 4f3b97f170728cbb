// The result of `check-history`, as text and as JSON.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "conformance/timelines/history_hints.hpp"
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
    /// The position of a later step that may have sent the copy that the wrong step lacks.
    std::optional<std::size_t> later_cause = std::nullopt;

    /// No step is wrong or missing, but the recording has no message, is too short or may hide a loss.
    [[nodiscard]] bool is_inconclusive() const {
        return coverage && (coverage->sent == 0 || coverage->early_end || coverage->unexplained);
    }
};

formats::OrderedJson recording_json(JudgedRecording const& judged, conformance::HistoryHints const& hints,
                                    delivery::JudgeOptions const& options);
std::string recording_text(JudgedRecording const& judged, delivery::JudgeOptions const& options);
/// The lines that follow `recording_text`.
std::string hints_text(conformance::HistoryHints const& hints, delivery::Timing given);

}  // namespace ssbroute::cli
