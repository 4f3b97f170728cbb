// Availability groups and mirrored databases that work now, but break at the next failover.
#pragma once

#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// Warnings about the secondary replicas and mirrors of both ends of a conversation between servers.
std::vector<Diagnostic> failover_risks(Estate const& estate, RoundTrip const& trip);

}  // namespace ssbroute::diagnosis
