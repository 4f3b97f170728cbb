// The readings that Microsoft's text settles. `conform` and `fuzz` require their preferred answers, unless a
// profile declares the other.
#pragma once

#include <string>

#include "conformance/verdicts/readings.hpp"

namespace ssbroute::conformance {

/// The same as spec/profiles/default.json.
PartialProfile default_profile();

/// Adds the default answer to each settled reading that `declared` leaves open.
PartialProfile over_default_profile(PartialProfile declared);

/// For the settled readings that `needed` reverses: the passages against it, and how to declare it anyway.
/// Empty if there are none.
std::string objection_to(PartialProfile const& needed);

}  // namespace ssbroute::conformance
