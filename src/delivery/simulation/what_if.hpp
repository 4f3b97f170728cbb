// Finds the conversations that each link failure would stop.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/simulation/event.hpp"
#include "delivery/simulation/timeline.hpp"

namespace ssbroute::delivery {

/// A conversation whose message, acknowledgement or reply no longer arrives on some permitted path.
struct StoppedConversation {
    std::size_t conversation = 0;
    /// The forwarder, if any, that holds a copy in memory and would lose it in a restart. The sender keeps
    /// its own copy until the message is acknowledged.
    std::optional<InstanceNumber> held_by = std::nullopt;
};
struct LinkFailure {
    InstanceNumber one = 0;
    InstanceNumber other = 0;
    std::vector<StoppedConversation> stopped = {};
};

/// One entry for each link that a conversation uses at time `at`.
std::vector<LinkFailure> link_failures(Timeline const& timeline, UtcTime at, ProfileOverTime const& profile);

}  // namespace ssbroute::delivery
