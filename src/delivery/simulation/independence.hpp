// Splits a timeline into conversations that can be simulated separately.
#pragma once

#include <cstddef>
#include <vector>

#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

/// Groups the conversations so that no group can affect another. Conversations interact only through mirrored
/// routes and route requests. The groups are ordered by their first members.
std::vector<std::vector<std::size_t>> independent_conversations(Timeline const& timeline);

/// The timeline without the messages of other conversations. `conversations` must be sorted.
Timeline with_only(Timeline const& timeline, std::vector<std::size_t> const& conversations);

}  // namespace ssbroute::delivery
