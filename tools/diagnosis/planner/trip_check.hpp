// Whether the fixes of a trial work for one conversation.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "diagnosis/planner/trial.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// The first message of a dialog can arrive although the later ones are blocked (ACK-1).
std::vector<Conversation> blocked_later_messages(Estate const& estate, Conversation const& conversation,
                                                 RoundTrip const& trip);

/// Checks the round trips of the task with this index, and of its related conversations, after the trial.
std::optional<Objection> check_trip(Estate const& given, Trial const& trial, Task const& task,
                                    std::size_t index, Limits const& limits);

}  // namespace ssbroute::diagnosis
