// Records accepted steps in the state.
#pragma once

#include <vector>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::judge {

/// Records one step, given all the permitted candidates that match it. The first one's copies take the step.
/// A later step is permitted if any of the candidates permits it, and required only if all of them require
/// it.
void record_step(HistoryState& state, MessageRecord& message, std::vector<CandidateStep> const& candidates,
                 Observation const& step, Logged logged);

/// When the candidate's acknowledgement left its database, or leaves it in this step.
LogPosition departure_of(HistoryState const& state, CandidateStep const& candidate);

/// Records that an acknowledgement of the message reaches the sender, for each of the candidates that is an
/// `acknowledge` or `pin` step. It can then cover other messages. No copy is consumed.
void record_acknowledgement_arrival(HistoryState& state, MessageRecord const& message,
                                    std::vector<CandidateStep> const& candidates);

/// Removes the message from its sender's queue.
void record_acknowledged(HistoryState& state, MessageRecord& message, UtcTime at);

/// Records the delivery of a message that was held back.
void record_release(HistoryState& state, MessageRecord& message, Incarnation database, NetworkView view);

/// Whether a database at the instance has just sent a message that may carry an acknowledgement of this one.
bool may_carry_acknowledgement(HistoryState& state, MessageRecord const& message, InstanceNumber instance,
                               UtcTime at);

/// Creates a spare acknowledgement in each database at the instance that has the message and has just sent
/// one of its own, or may have just received it again without a step.
void record_spare_acknowledgements(HistoryState& state, MessageRecord& message, InstanceNumber instance,
                                   UtcTime at);

/// Creates the acknowledgements of the message's `acknowledge` events up to `until`.
void record_acknowledge_events(HistoryState& state, MessageRecord& message, UtcTime until);

}  // namespace ssbroute::delivery::judge
