// A fix script that is given after the exports changes the configuration, but not the exported statuses.
#pragma once

#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

/// Whether the trip uses a route or a setting that a fix script in the input has changed.
bool uses_previewed_fix(Estate const& estate, RoundTrip const& trip);

}  // namespace ssbroute::diagnosis
