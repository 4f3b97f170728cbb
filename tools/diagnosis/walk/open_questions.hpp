// The reasons for a verdict of "cannot tell".
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

/// Why the outcome of a hop is not known; empty if it is.
std::optional<Diagnostic> open_question(TripHop const& at);

/// The open questions of all hops and of the trip as a whole.
std::vector<Diagnostic> open_questions(Estate const& estate, Conversation const& conversation,
                                       RoundTrip const& trip);

}  // namespace ssbroute::diagnosis
