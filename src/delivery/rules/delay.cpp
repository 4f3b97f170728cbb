#include "delivery/rules/delay.hpp"

namespace ssbroute::delivery {

// DELAY-1. A delayed conversation is matched again after a timeout.
UtcTime delay_1(UtcTime delayed_at, Parameters const& parameters) {
    return delayed_at.after_seconds(parameters.match_again_after);
}

// Part of DELAY-1. Under delayed-conversation=waits, a message that is sent before the timeout waits for it.
bool joins_delay(UtcTime sent_at, UtcTime timeout, ProfileOverTime const& profile) {
    return sent_at < timeout && profile.answer<DelayedConversation>() == DelayedConversation::waits;
}

}  // namespace ssbroute::delivery
