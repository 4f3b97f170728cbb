#include "delivery/rules/forwarding_count.hpp"

namespace ssbroute::delivery {

// LOOP-2. Each forward increments the message's forward count, which protects against endless loops. A
// message that exceeds its lifetime is discarded.
PassingOn loop_2(ForwardingCount& count, bool is_expired, Parameters const& parameters,
                 ForwardLimit reading) {
    if (is_expired) return PassingOn::discarded_for_its_age;
    if (count < parameters.forward_limit) {
        ++count;
        return PassingOn::passed_on;
    }
    return reading == ForwardLimit::discards ? PassingOn::discarded_for_its_count : PassingOn::goes_round;
}

// Part of LOOP-2. A message without a lifetime never exceeds it.
bool is_past_lifetime(UtcTime now, std::optional<UtcTime> const& lives_until) {
    return lives_until && *lives_until <= now;
}

}  // namespace ssbroute::delivery
