// Checks one step against the state, and infers the omitted steps that it needs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "delivery/judge/history_state.hpp"
#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {

/// Records a step of a known message at a known instance, unless it is forbidden or late.
std::optional<Violation> check_message_step(HistoryState& state, MessageRecord& message,
                                            InstanceNumber instance, Observation const& step);

/// Whether the step is one with which a sender can give up the message at that time.
bool can_give_up(Chronology const& time, MessageKey key, Observation const& step);

/// Whether to include the `send` events that may have done nothing.
enum class Sends : std::uint8_t { certain, possible };

/// Records the side's messages before the event that have had no step by `now`: they were sent during an
/// outage, or held within their instance. The first two of an event stand for the rest, which may be too many
/// to list.
void add_unmentioned_messages(HistoryState& state, SendMessage const& side, std::size_t before, UtcTime now,
                              Sends sends);

}  // namespace ssbroute::delivery::judge
