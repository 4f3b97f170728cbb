// Repeats cases, so that a list of known failures is stable for an implementation that picks at random.
#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

enum class Sampled : std::uint8_t {
    /// To check a list: the cases that did better than their line in `RunOptions::known`.
    listed_cases,
    /// To write a list.
    all_cases,
};

/// Adds more replies to the report of a complete run of `cases`. A verdict can only get worse. Sampling ends
/// early unless some answer varies.
void sample(Report& report, std::span<SelectedCase const> cases, Sampled sampled, RunOptions const& options,
            Stop const& stop, std::function<void(Progress const&)> const& watch);

}  // namespace ssbroute::conformance
