// What the failure of a link costs.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/simulation/event.hpp"
#include "delivery/simulation/timeline.hpp"

namespace ssbroute::delivery {

/// A conversation that a link's failure stops: on some permitted way a message, its acknowledgement or the
/// reply does not arrive any more.
struct StoppedConversation {
    std::size_t conversation = 0;
    /// A forwarder that holds a copy of the message in its memory, and loses it if it stops; nothing: none
    /// does. The sender has the message until it is acknowledged.
    std::optional<InstanceNumber> held_by = std::nullopt;
};
struct LinkFailure {
    InstanceNumber one = 0;
    InstanceNumber other = 0;
    std::vector<StoppedConversation> stopped = {};
};

/// For each link that conversations use, in the network as it is at `at`.
std::vector<LinkFailure> link_failures(Timeline const& timeline, UtcTime at, ProfileOverTime const& profile);

}  // namespace ssbroute::delivery
