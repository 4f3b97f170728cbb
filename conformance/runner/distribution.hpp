// Samples how an implementation distributes messages among equally good routes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conformance/deduplication/probe.hpp"
#include "conformance/protocol/implementation.hpp"
#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// Warns if balanced routes never alternate, which the documentation permits. Adds nothing for an
/// implementation that answers with sets, or that does not choose one of the routes.
void warn_of_fixed_picks(Report& report, Implementation& implementation);

/// Runs the deduplication probe, and ends the process. Returns nothing if the run is interrupted.
std::optional<std::vector<deduplication::ShapeResult>> probe_deduplication(Implementation& implementation);

/// Runs the same probe, and reports only a raised share.
void warn_of_raised_shares(Report& report, Implementation& implementation);

}  // namespace ssbroute::conformance
