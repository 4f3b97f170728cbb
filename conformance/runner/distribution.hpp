// Samples how an implementation distributes messages among equally good routes.
#pragma once

#include <span>
#include <string>

#include "conformance/protocol/implementation.hpp"
#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

/// Warns if balanced routes never alternate, which the documentation permits, or cause a fault. Adds nothing
/// for an implementation that answers with sets, or that does not choose one of the routes.
void warn_of_fixed_picks(Report& report, Implementation& implementation);

/// Runs these deduplication cases in a new process, and appends them to the report, from `first_position` on.
/// A case that gets only correct sets is left out, and so are all if the run has abandoned the
/// implementation.
void run_deduplication_cases(Report& report, std::span<std::string const> case_ids,
                             std::size_t first_position, RunOptions const& options, Stop const& stop);

}  // namespace ssbroute::conformance
