// Delayed conversations.
#pragma once

#include "delivery/rules/parameters.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::delivery {

/// When a conversation is matched again.
UtcTime delay_1(UtcTime delayed_at, Parameters const& parameters);
bool joins_delay(UtcTime sent_at, UtcTime timeout, ProfileOverTime const& profile);

}  // namespace ssbroute::delivery
