// Problems that stop a conversation even though its first message is routed correctly.
#pragma once

#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// Reports only what the input shows. None of the fixes is executable, since the routing model cannot verify
/// them.
std::vector<Diagnostic> check_dialog(Estate const& estate, Conversation const& conversation,
                                     RoundTrip const& trip);

}  // namespace ssbroute::diagnosis
