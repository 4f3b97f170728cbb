// Whether the input establishes a link between two databases, and no third one qualifies (grading.hpp). The
// evidence comes from the estate as it was given, so that one fix never vouches for another.
#pragma once

#include <cstdint>
#include <optional>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/leads.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// Two databases that may be the ends of a conversation, and the route of each to the other.
struct Pairing {
    Pairing(Estate const& estate, Conversation const& conversation, Site const& from, Site const& to);

    /// Ranks the possible ends of a conversation. Positive if the pair qualifies.
    [[nodiscard]] int support() const;

    Site sender;
    Site target;
    Lead out = {};
    Lead back = {};
    /// A route or a dialog of the other end has this end's broker identifier.
    bool is_target_named = false;
    bool is_sender_named = false;
};

/// The sending database; msdb for a message from outside.
Site origin_of(Conversation const& conversation);

enum class Proof : std::uint8_t {
    /// No route leads elsewhere, and no end is a copy. Used for a conversation that may not exist.
    uncontradicted,
    established,
};

/// Checks each link that `trip` uses after the fixes, unless that link works already.
std::optional<Objection> check_links(Estate const& given, Conversation const& conversation,
                                     RoundTrip const& trip, Proof proof);

}  // namespace ssbroute::diagnosis
