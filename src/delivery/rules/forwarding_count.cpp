#include "delivery/rules/forwarding_count.hpp"

namespace ssbroute::delivery {

// LOOP-2. Each forward increments the message's forward count, which protects against endless loops. A
// message that exceeds its lifetime is discarded.
//
// This function counts. The lifetime is checked first, by the functions below.
PassingOn loop_2(ForwardingCount& count, Parameters const& parameters, ForwardLimit reading) {
    if (count < parameters.forward_limit) {
        ++count;
        return PassingOn::passed_on;
    }
    return reading == ForwardLimit::discards ? PassingOn::discarded_for_its_count : PassingOn::goes_round;
}

// Part of LOOP-2. A message that exceeds its lifetime must be discarded. Without a lifetime, it never does.
bool exceeds_lifetime(UtcTime now, std::optional<UtcTime> const& lives_until) {
    return lives_until && *lives_until < now;
}

// Part of LOOP-2. A message may be discarded from the instant at which its lifetime ends.
bool is_past_lifetime(UtcTime now, std::optional<UtcTime> const& lives_until) {
    return lives_until == now || exceeds_lifetime(now, lives_until);
}

}  // namespace ssbroute::delivery
