// Finds the missing input that the outcome of a hop depends on.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// The database that presumably has the identifier that a hop could not locate; nullptr if there is none.
Database const* presumed_database(Estate const& estate, Walk const& walk, Hop const& hop);
Gap routes_gap(std::string const& database);
/// Set if files that were kept apart from the server may be meant for it. No path through it is then certain.
std::optional<Gap> namesake_gap(Server const& server);
Gap identifier_gap(Server const& server, std::string const& database, BrokerIdentifier const& identifier);

/// Why a delay or drop may be an artifact of incomplete input. Empty if the input supports it.
std::optional<Gap> gap_behind(Estate const& estate, Walk const& walk, Hop const& hop);

/// Names the statement that dropped the service or route that a blocked hop lacks, or the procedure that
/// would create the service.
std::optional<std::string> removal_note(Estate const& estate, Walk const& walk, Hop const& hop);

/// Names the procedure that would create the service, if nothing calls it.
std::optional<std::string> procedure_note(Server const& server, ServiceName const& service);

/// The defaults on which the outcome of a hop depends.
std::vector<Assumed> assumptions_of(Estate const& estate, Hop const& hop);

Assumed assumed_on(Server const& server, Assumption const& assumption);
Assumed assumed_name(Server const& server, std::string_view host);

/// Whether no route of the database was given at all.
bool has_only_assumed_routes(Server const& server, Database const& database);

}  // namespace ssbroute::diagnosis
