// Whether the input establishes a link between two databases, and no third one qualifies (grading.hpp). The
// evidence comes from the estate as it was given, so that one fix is never evidence for another.
#pragma once

#include <cstdint>
#include <optional>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/walk/round_trip.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

/// Two databases that may be the ends of a conversation, and the route of each to the other.
struct CandidateLink {
    CandidateLink(Estate const& estate, Conversation const& conversation, Site const& from, Site const& to);

    /// Ranks the possible ends of a conversation. Positive if the pair qualifies.
    [[nodiscard]] int support() const;

    Site sender;
    Site target;
    RouteReach out = {};
    RouteReach back = {};
    /// A route or a dialog of the other end has this end's broker identifier.
    bool is_target_named = false;
    bool is_sender_named = false;
};

/// The sending database; msdb for a message from outside.
Site origin_of(Conversation const& conversation);

/// Adds to the cause the assumed names that its fix depends on: those in the routes of the link to `target`,
/// and in the route that the fix leaves behind.
void list_assumed_names(Estate const& given, TripHop const& at, Site const& target, Diagnostic& cause);

/// The evidence that a link needs.
enum class Requirement : std::uint8_t {
    /// No route leads elsewhere, and no end is a copy. Used for a conversation that may not exist.
    no_contradiction,
    /// A route of one end leads to the other, and no third database qualifies.
    established_link,
};

/// Checks each link that `trip` uses after the fixes, unless that link works already.
std::optional<Objection> check_links(Estate const& given, Conversation const& conversation,
                                     RoundTrip const& trip, Requirement requirement);

}  // namespace ssbroute::diagnosis
