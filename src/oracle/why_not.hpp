// For every route of a table in scope that was not chosen: the rule that put it out of the running.
#pragma once

#include <vector>

#include "model/scenario.hpp"
#include "oracle/explanation.hpp"

namespace ssbroute {

/// From the trace of a decision. After LOOP-1 both tables are told, the sending database's first.
std::vector<WhyNot> why_not(Scenario const& scenario, std::vector<TraceStep> const& trace,
                            Profile const& followed);
/// For a trace whose profile is unknown. The reasons hold under every profile that could have produced it.
std::vector<WhyNot> why_not(Scenario const& scenario, std::vector<TraceStep> const& trace);

/// Like `explain`, for a trace whose profile is known.
Explanation explain_under(Profile const& followed, Scenario const& scenario, Outcome const& outcome,
                          std::vector<TraceStep> trace);

}  // namespace ssbroute
