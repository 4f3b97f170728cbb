// The round trip of a conversation: the message, and the acknowledgement or reply from each database that it
// can reach.
#pragma once

#include <optional>

#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {

RoundTrip round_trip(Estate const& estate, Conversation const& conversation, Limits const& limits = {});

/// The trip if none of the statements in doubt has any effect: its hops are blocked again.
RoundTrip disregarding_doubts(RoundTrip trip);

/// See ACK-1. After the first acknowledgement, messages are routed by the target's identifier.
/// Empty if the first message has an identifier already, or if the target's was not given.
std::optional<Walk> walk_of_later_messages(Estate const& estate, Conversation const& conversation,
                                           Site const& target);

}  // namespace ssbroute::diagnosis
