// Servers and views that were not given, and that would change the outcome of a hop if they were.
#pragma once

#include <vector>

#include "diagnosis/walk/walk.hpp"

namespace ssbroute::diagnosis {

/// A database with unknown services that LOCATE-3 may pick instead of the hop's; nullptr if there is none.
Database const* possible_other_receiver(Estate const& estate, Walk const& walk, Hop const& hop);

/// Whether the hop's address has the host of a given server, and a port that another instance could use.
bool may_reach_other_instance(Hop const& hop);

/// The assumptions about missing servers and views that the outcome of the hop depends on.
std::vector<Assumed> assumptions_about_unseen(Estate const& estate, Walk const& walk, Hop const& hop);

}  // namespace ssbroute::diagnosis
