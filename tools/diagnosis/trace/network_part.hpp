// A trace indexes its whole network. With one trace for each conversation and link, that takes quadratic
// time, so each conversation is traced in only the part of the network that its messages can reach.
#pragma once

#include <map>
#include <optional>

#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

struct NetworkPart {
    /// It has no events, and only the one conversation.
    Timeline timeline;
    /// The number of each of its instances, by their number in the whole network.
    std::map<InstanceNumber, InstanceNumber> numbers;
};

/// The part of the initial network that the conversation can reach. Empty if that has a mirrored database,
/// whose other copies matter even if no route leads to them.
std::optional<NetworkPart> reachable_part(Timeline const& whole, Conversation conversation);

}  // namespace ssbroute::delivery
