// Reduces a failing derived timeline for the first screen of `conform`.
#pragma once

#include <functional>
#include <optional>

#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

/// Takes the smallest derived timeline that fails the run, and finds the simplest row that fails
/// too. Then shrinks that row's timeline as `fuzz` does, for a limited time. Changes no verdict.
///
/// Returns nullopt if no derived timeline fails, or if the failure does not recur in a new process.
std::optional<SmallestFailure> smallest_timeline(Report const& report, RunOptions const& options,
                                                 Stop const& stop,
                                                 std::function<void(Progress const&)> const& watch);

}  // namespace ssbroute::conformance
