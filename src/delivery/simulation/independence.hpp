// Splits a timeline into conversations that can be simulated separately.
#pragma once

#include <cstddef>
#include <vector>

#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

/// Groups the conversations so that no group can affect another. Conversations interact only through mirrored
/// routes and route requests. The groups are ordered by their first members.
std::vector<std::vector<std::size_t>> independent_conversations(Timeline const& timeline);

/// For each group of conversations, the timeline without the messages of all others.
std::vector<Timeline> split(Timeline const& timeline, std::vector<std::vector<std::size_t>> const& groups);

}  // namespace ssbroute::delivery
