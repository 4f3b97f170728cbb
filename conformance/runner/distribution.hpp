// Samples how an implementation distributes messages among equally good routes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conformance/deduplication/probe.hpp"
#include "conformance/protocol/implementation.hpp"

namespace ssbroute::conformance {

/// Warns if balanced routes never alternate, which the documentation permits. Returns nothing for an
/// implementation that answers with sets, or that does not choose one of the routes.
std::vector<std::string> alternation_warnings(Implementation& implementation);

/// Runs the deduplication probe, and ends the process. Returns nothing if the run is interrupted.
std::optional<std::vector<deduplication::ShapeResult>> probe_deduplication(Implementation& implementation);

/// Runs the same probe, and reports only a raised share.
std::vector<std::string> deduplication_warnings(Implementation& implementation);

}  // namespace ssbroute::conformance
