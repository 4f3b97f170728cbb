// Recognizes two proposals of the same change.
#pragma once

#include <string>

#include "diagnosis/fixes/apply.hpp"

namespace ssbroute::diagnosis {

/// Equal for changes that differ at most in the name of a new route.
std::string effect_key(std::string const& server, sql::Change change, UtcTime now);

/// Equal for changes to the same route or setting.
std::string object_key(PlannedFix const& one, UtcTime now);

/// Whether both changes create a route for the same service in the same table, and either can carry the
/// messages of the other (MATCH-2, MATCH-3).
bool add_same_route(sql::Change const& a, sql::Change const& b);

}  // namespace ssbroute::diagnosis
