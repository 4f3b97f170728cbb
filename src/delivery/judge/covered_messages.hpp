// One acknowledgement can cover several messages: "Cumulative acknowledgements" in spec/histories.md.
#pragma once

#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::validation {

/// Whether the acknowledgement of another message reaches the sender's `instance` at that time, and covers
/// this one. Infers the message's arrival if the history omitted it.
bool is_covered(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime at);

}  // namespace ssbroute::delivery::validation
