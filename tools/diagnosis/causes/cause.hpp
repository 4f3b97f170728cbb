// Why a hop is blocked: the object at fault, and a candidate fix.
#pragma once

#include <optional>
#include <string>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

/// The hop must be blocked.
Diagnostic cause_of(TripHop const& at);

/// The hop is blocked by an offline database, and a disabled one on another server has the same identifier.
/// Returns a warning that offers the route to that server.
std::optional<Diagnostic> move_from_offline_database(TripHop const& at);

/// An error if the database is restoring and is not a standby. It takes precedence over a disabled broker.
std::optional<Diagnostic> restoring_database(Server const& server, std::string const& database);

// Internal to this folder.

/// Why the oracle delays or drops the message.
Diagnostic routing_cause(TripHop const& at);

/// An error in the hop's table, or in one of its routes.
Diagnostic error_at(TripHop const& at, Kind kind, Route const* route, std::string message,
                    std::optional<sql::Fix> fix = {});

/// The standby of the message's likely destination, if the server has it.
std::optional<Site> standby_of_destination(TripHop const& at, ServerId server);

/// Blames the hop's route for leading to a standby whose active copy was given.
Diagnostic route_to_standby(TripHop const& at, Site const& standby);

/// "database Parts on sql02"; without the server if it is the hop's own.
std::string describe_site(TripHop const& at, Site const& site);

}  // namespace ssbroute::diagnosis
