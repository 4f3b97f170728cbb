// An estate as input for the simulator, which `simulate` and `trace-route` use for their timed output.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "delivery/timeline/timeline.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

struct SimulatedNetwork {
    /// Each known message is sent at the start.
    delivery::TimelineParts parts;
    /// What had to be assumed or left out.
    std::vector<std::string> remarks = {};
    /// The estate's conversation behind each of the timeline's.
    std::vector<Conversation const*> conversations = {};
};

/// Returns why a conversation is left out, or an empty string to keep it.
using ConversationFilter = std::function<std::string(Conversation const&)>;

SimulatedNetwork simulated_network(Estate const& estate, ConversationFilter const& why_left_out = {});

}  // namespace ssbroute::diagnosis
