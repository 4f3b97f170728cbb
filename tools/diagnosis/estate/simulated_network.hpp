// An estate as input for the simulator, which `simulate` and `trace-route` use for their timed output.
#pragma once

#include <string>
#include <vector>

#include "delivery/timeline/timeline.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

struct SimulatedNetwork {
    /// Each known message is sent at the start.
    delivery::TimelineParts parts;
    /// What had to be assumed or left out. Unlike the walk, the simulator cannot answer "cannot tell".
    std::vector<std::string> remarks = {};
};

SimulatedNetwork simulated_network(Estate const& estate);

}  // namespace ssbroute::diagnosis
