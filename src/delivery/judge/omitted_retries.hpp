// A history may omit a retry that fails, although such a retry can start or end a conversation's delay.
#pragma once

#include <set>

#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::judge {

/// The times from `since` to `now` at which the result of a retry can change.
std::set<UtcTime> retry_times(Chronology const& chronology, UtcTime since, UtcTime now);

/// Marks the message's side as delayed if an omitted retry of another of its messages can have delayed it.
void assume_delay(HistoryState& state, MessageRecord const& message, UtcTime now);

/// Lets the side's delay end without a step if an omitted retry can have had another outcome than `delay`.
void assume_end_of_delay(HistoryState& state, MessageRecord const& message, UtcTime now);

/// Allows for both, for the sender's copy of a message that is acknowledged now and is not retried again.
void assume_last_retries(HistoryState& state, MessageRecord& message, Copies& copies, UtcTime now);

}  // namespace ssbroute::delivery::judge
