// A probe has no sending service, so one return route satisfies it. This check covers the other services.
#pragma once

#include <vector>

#include "diagnosis/checks/probes.hpp"

namespace ssbroute::diagnosis {

/// A note for each target database that has return routes for only some services of a sender.
std::vector<Diagnostic> partial_return_routes(Estate const& estate, std::vector<Probe> const& probes);

}  // namespace ssbroute::diagnosis
