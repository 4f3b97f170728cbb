// The steps that must follow: "Required steps" in spec/histories.md.
#pragma once

#include <optional>
#include <vector>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/history_state.hpp"
#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {

/// Advances the copies to `now`, the time of a step at their instance, or by default to the end of the
/// history. Infers the optional steps that were omitted, and reports an overdue obligation.
std::optional<Violation> check_deadlines(HistoryState& state, MessageRecord& message, Copies& copies,
                                         std::optional<UtcTime> now);

/// When a retry of the message would be overdue if the timeline went on without events, or `never`.
UtcTime next_retry_deadline(HistoryState& state, MessageRecord& message);

/// At the end of the history: a held message that was never delivered.
std::optional<Violation> missing_release(HistoryState& state, MessageRecord const& message);

/// At the end of the history, or once its time has passed: the `pin` that the message's conversation lacks.
std::optional<Violation> missing_pin(HistoryState& state, MessageRecord const& message);

/// At the end of the history, or once the side has logged an expiry: an expiry that is missing or late.
std::optional<Violation> missing_expiry(HistoryState& state, MessageRecord const& message);

/// A candidate's step, with the names of its message and instance.
Observation step_for(HistoryState const& state, MessageRecord const& message, InstanceNumber instance,
                     Observation step);

/// The permitted candidates as steps for a report, without repetitions.
void suggest(HistoryState const& state, MessageRecord const& message,
             std::vector<CandidateStep> const& candidates, std::vector<Observation>& steps);

}  // namespace ssbroute::delivery::judge
