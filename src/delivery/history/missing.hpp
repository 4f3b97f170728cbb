// What a recording should go on with at its end.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "delivery/history/candidate.hpp"
#include "delivery/simulation/observation.hpp"
#include "model/message.hpp"

namespace ssbroute::delivery {

/// How much of what the timeline sends and acknowledges has been done.
struct Progress {
    struct Sent {
        std::size_t next = 0;        // of the events that send in the conversation
        std::uint64_t repeated = 0;  // how many messages of that event
    };
    std::map<std::pair<std::size_t, SentBy>, Sent> sent = {};
    std::set<std::size_t> acknowledged = {};  // by these events
};

/// The first thing that had to happen to these conversations until the end of the timeline, and was not
/// heard.
std::optional<Observation> first_missing(CandidateSteps& steps, std::vector<std::size_t> const& conversations,
                                         Progress const& progress, Candidate candidate);

}  // namespace ssbroute::delivery
