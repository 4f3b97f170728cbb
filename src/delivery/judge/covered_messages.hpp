// One acknowledgement can cover several messages: "Cumulative acknowledgements" in spec/histories.md.
#pragma once

#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::judge {

/// Whether an acknowledgement reaches the sender's `instance` at that time, and covers the message. That can
/// be the message's own, whose `pin` is then still due. Infers the message's arrival if the history omitted
/// it.
bool is_covered(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime at);

}  // namespace ssbroute::delivery::judge
