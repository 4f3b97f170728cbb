// The reasons for a verdict of "cannot tell".
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

/// Why the outcome of a hop is not known; empty if it is.
std::optional<Diagnostic> cannot_tell_reason(TripHop const& at);

/// The reasons of all hops and of the trip as a whole.
std::vector<Diagnostic> cannot_tell_reasons(Estate const& estate, Conversation const& conversation,
                                            RoundTrip const& trip);

}  // namespace ssbroute::diagnosis
