// Runs the scope against an implementation. The scope is too large for a Report, so only totals are kept.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "conformance/exhaustive/scope.hpp"
#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

struct ExhaustiveResult {
    Identity implementation;
    Tally tally;
    /// The first few failures, in the order of the scope.
    std::vector<CaseReport> examples;
    ReadingProfile profile;
};

/// Runs the scenarios with these numbers. Returns a Fault if the implementation does not start.
OrFault<ExhaustiveResult> run_exhaustively(Scope const& scenarios, std::span<std::size_t const> numbers,
                                           RunOptions const& options, Stop const& stop,
                                           std::function<void(Progress const&)> const& watch);

}  // namespace ssbroute::conformance
