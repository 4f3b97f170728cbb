// Keeps the map of a large estate readable.
#pragma once

#include <vector>

#include "diagnosis/map/estate_map.hpp"

namespace ssbroute::picture {

/// Merges parallel hops with the same result. In a trip with many servers, also merges those that are reached
/// from the same place and have the same results.
MapTrip group_servers(MapTrip trip);

/// Merges trips that look the same. If there are many, also merges those that differ only in names.
std::vector<MapTrip> group_trips(std::vector<MapTrip> trips);

}  // namespace ssbroute::picture
