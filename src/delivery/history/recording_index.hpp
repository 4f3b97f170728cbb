// What is looked up of the timeline of a recording.
#pragma once

#include <cstddef>
#include <string>
#include <unordered_map>
#include <vector>

#include "delivery/simulation/message_index.hpp"
#include "delivery/simulation/timeline.hpp"

namespace ssbroute::delivery {

/// The places of events; those of each conversation in their order.
struct RecordingIndex {
    explicit RecordingIndex(Timeline const& timeline);

    MessageIndex messages;
    /// Conversations that bear on each other, and for each conversation the place of its group.
    std::vector<std::vector<std::size_t>> groups;
    std::vector<std::size_t> group_of;
    std::vector<std::vector<std::size_t>> sends;
    std::vector<std::vector<std::size_t>> acknowledgements;
    std::unordered_map<std::string, std::vector<std::size_t>> acknowledgements_of;  // by message
    /// What happens to the network, and ends of requests.
    std::vector<std::size_t> changes;
};

}  // namespace ssbroute::delivery
