// The forward count at which a copy is known to be in a loop.
#pragma once

#include <algorithm>

#include "delivery/rules/forwarding_count.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

/// A copy that has been forwarded once for each forwarder, and is at a forwarder again, has passed one twice.
inline bool proves_loop(Timeline const& timeline, ForwardingCount forwarded) {
    auto const& all = timeline.instances();
    auto const forwarders = std::count_if(all.begin(), all.end(), [](InstanceSetup const& one) {
        return one.instance.message_forwarding() == MessageForwarding::enabled;
    });
    return forwarded >= static_cast<ForwardingCount>(forwarders);
}

}  // namespace ssbroute::delivery
