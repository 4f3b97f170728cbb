// Records accepted steps in the ledger.
#pragma once

#include <vector>

#include "delivery/judge/history_state.hpp"
#include "delivery/judge/candidate_steps.hpp"

namespace ssbroute::delivery::validation {

/// Records one step, given all the permitted moves that match it. The first move's copies take the step. A
/// later step is permitted if any of the moves permits it, and required only if all of them require it.
void record_step(Ledger& ledger, MessageRecord& message, std::vector<Move> const& moves,
                 Observation const& step, Logged logged);

/// Records the delivery of a message that was held back.
void record_release(Ledger& ledger, MessageRecord& message, Incarnation database, View view);

/// Creates an optional acknowledgement in each database that has the message and has just sent one of its
/// own, or may have just received it again without a step.
void record_optional_acknowledgements(Ledger& ledger, MessageRecord& message, UtcTime at);

/// Creates the acknowledgements of the message's `acknowledge` events up to `until`.
void record_acknowledge_events(Ledger& ledger, MessageRecord& message, UtcTime until);

}  // namespace ssbroute::delivery::validation
