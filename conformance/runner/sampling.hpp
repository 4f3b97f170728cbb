// Repeats cases, so that a list of known failures is stable for an implementation that picks at random.
#pragma once

#include <functional>
#include <span>

#include "conformance/runner/runner.hpp"
#include "conformance/verdicts/sampling_plan.hpp"

namespace ssbroute::conformance {

/// Adds more replies to the report of a complete run of `cases`. A verdict can only get worse.
void sample(Report& report, std::span<SelectedCase const> cases, Sampled sampled, RunOptions const& options,
            Stop const& stop, std::function<void(Progress const&)> const& watch);

}  // namespace ssbroute::conformance
