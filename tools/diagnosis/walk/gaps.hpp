// Finds the missing input that the outcome of a hop depends on.
#pragma once

#include <optional>
#include <string>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// The database that presumably has the identifier that a hop could not locate; nullptr if there is none.
Database const* presumed_database(Estate const& estate, Walk const& walk, Hop const& hop);
/// Set if files that were kept apart from the server may be meant for it. No path through it is then certain.
std::optional<Doubt> namesake_gap(Server const& server);
/// Set if the export could not see all of the database.
std::optional<Doubt> export_gap(Server const& server, std::string const& database);
/// The doubt about a service that the input does not show. It names a procedure that would create it, if any.
Doubt service_gap_or(Estate const& estate, ServerId id, ServiceName const& service, Doubt otherwise);

/// Why a delay or drop may be an artifact of incomplete input. Empty if the input supports it.
std::optional<Doubt> gap_behind(Estate const& estate, Walk const& walk, Hop const& hop);

/// The statement that dropped the service, route or endpoint that a blocked hop lacks, or the procedure that
/// would create the service.
std::optional<Doubt> removal_behind(Estate const& estate, Walk const& walk, Hop const& hop);

/// The procedure that would create the service, if nothing calls it; otherwise null.
Doubt const* uncalled_procedure(Estate const& estate, ServerId id, ServiceName const& service);

/// Whether no route of the database was given at all.
bool has_only_assumed_routes(Server const& server, Database const& database);

}  // namespace ssbroute::diagnosis
