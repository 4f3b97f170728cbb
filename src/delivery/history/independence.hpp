// Conversations that have nothing to do with each other.
#pragma once

#include <cstddef>
#include <vector>

#include "delivery/simulation/timeline.hpp"

namespace ssbroute::delivery {

/// The conversations of a timeline in groups, by the first of each. What happens in one group changes nothing
/// in another: only by a mirrored route, or by a request for a route, does one conversation bear on others.
std::vector<std::vector<std::size_t>> independent_conversations(Timeline const& timeline);

/// The timeline with nothing sent but in these conversations.
Timeline with_only(Timeline const& timeline, std::vector<std::size_t> const& conversations);

}  // namespace ssbroute::delivery
