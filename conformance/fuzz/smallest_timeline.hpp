// Reduces a failing timeline for the first screen of `conform`.
#pragma once

#include <functional>

#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

/// Takes the smallest derived timeline that fails the run, and finds the simplest row or replay that
/// fails too. If only golden timelines fail, takes the smallest of those. Then shrinks the timeline as `fuzz`
/// does, for a limited time. Changes no verdict.
///
/// Sets the summary's smallest failure, or adds a hint if the failure does not recur in a new process.
void find_smallest_timeline(Summary& summary, Report const& report, RunOptions const& options,
                            Stop const& stop, std::function<void(Progress const&)> const& watch);

}  // namespace ssbroute::conformance
