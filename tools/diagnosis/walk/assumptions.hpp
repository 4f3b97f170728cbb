// The defaults for missing input that the outcome of a hop depends on. They are only listed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// Whether the routes of the database were exported, but sys.databases was not.
bool lacks_database_row(Server const& server, std::string_view database);

/// Whether an export lists the database, but not its routes.
bool lacks_exported_routes(Server const& server, Database const& database);

/// A database with unknown services that LOCATE-3 may pick instead of the hop's; nullptr if there is none.
Database const* possible_other_receiver(Estate const& estate, Walk const& walk, Hop const& hop);

/// A database with unknown services that may receive an incoming message for which the hop found no
/// service; nullptr if there is none.
Site const* possible_receiver(Estate const& estate, Walk const& walk, Hop const& hop);

/// Whether the hop's address has the host of a given server, and a port that another instance could use.
bool may_reach_other_instance(Hop const& hop);

Doubt assumed_name(Server const& server, std::string const& host);

/// The assumptions behind the hop's decision and connection, which also apply to the hops after it.
std::vector<Doubt> assumptions_of(Estate const& estate, Hop const& hop);

/// The assumptions about missing servers and views that the outcome of the hop depends on.
std::vector<Doubt> assumptions_about_omitted_input(Estate const& estate, Walk const& walk, Hop const& hop);

}  // namespace ssbroute::diagnosis
