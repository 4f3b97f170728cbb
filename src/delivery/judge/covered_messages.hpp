// One acknowledgement can cover several messages: "Cumulative acknowledgements" in spec/histories.md.
#pragma once

#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::judge {

/// Records the message as acknowledged if an acknowledgement that covers it reaches the sender's `instance`
/// at that time. That can be the message's own. Its `pin`, if it has one, is then due promptly.
bool accept_as_covered(HistoryState& state, MessageRecord& message, InstanceNumber instance, UtcTime at);

}  // namespace ssbroute::delivery::judge
