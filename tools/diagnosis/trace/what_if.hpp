// Finds the conversations that each link failure would stop.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/timeline/event.hpp"
#include "delivery/timeline/timeline.hpp"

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

struct LinkFailures {
    /// One entry for each link whose failure could be checked for a working conversation that uses it.
    std::vector<LinkFailure> links;
    /// Why a conversation could not be checked, at all or for one of its links, by its index. The failure of
    /// another link can still stop it.
    std::map<std::size_t, std::string> unchecked;
};

/// `skipped` has the conversations that must stay unchecked, with the reasons.
LinkFailures link_failures(Timeline const& timeline, UtcTime at, ProfileOverTime const& profile,
                           std::map<std::size_t, std::string> skipped = {});

}  // namespace ssbroute::delivery
