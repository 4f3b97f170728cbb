// The round trip of a conversation: the message, and the acknowledgement or reply from each database that it
// can reach.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {

struct RoundTrip {
    /// The outward walk first, then the return legs.
    std::vector<Walk> walks = {};
    /// The sending service was not given, and the database has several or none.
    bool is_sender_unknown = false;

    [[nodiscard]] Walk const& outward() const { return walks.front(); }
    [[nodiscard]] bool is_blocked() const;
};

RoundTrip round_trip(Estate const& estate, Conversation const& conversation, Limits const& limits = {});

/// ACK-1. After the first acknowledgement, messages carry the target's identifier and can take other routes.
/// Empty if the first message has an identifier already, or if the target's was not given.
std::optional<Walk> walk_of_later_messages(Estate const& estate, Conversation const& conversation,
                                           Site const& target);

}  // namespace ssbroute::diagnosis
