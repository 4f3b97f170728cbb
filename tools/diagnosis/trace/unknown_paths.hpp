// The simulator treats its input as complete, and knows only routing. It may therefore follow only the paths
// that an assessment with `routing_checks` leaves without doubts and problems.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/trace/trace_route.hpp"

namespace ssbroute::diagnosis {

/// Why some path cannot be simulated, and what to do about it. Empty if all can. The conversation must begin
/// in a database of the estate.
std::string why_untraceable(Estate const& estate, Conversation const& conversation,
                            Assessment const& assessment);

/// Removes the traces of unknown paths. Returns whether a remaining one shows that the conversation is
/// blocked.
bool remove_unknown_paths(Estate const& estate, RoundTrip const& trip,
                          std::vector<delivery::RouteTrace>& traces);

}  // namespace ssbroute::diagnosis
