// Candidate fixes. The planner grades them.
#pragma once

#include <optional>

#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

/// A new route for the message in the hop's table. It keeps the addresses of `model`, a route of that table,
/// unless the input shows them to be wrong. It copies the identifier of a database that lacks the service
/// only if no given database may have the service, and the message has not been on that database's server.
sql::Fix add_route(TripHop const& at, Route const* model = nullptr);

/// The same for a route of another table, whose addresses are suggested only if the target was not given.
sql::Fix add_route_like(TripHop const& at, Route const& other);

/// Sends the message toward its destination instead of where the hop's route leads.
sql::Fix redirect(TripHop const& at);

/// For a waiting message whose route names a host that was not given: the route to the given database that
/// seems to have moved from there. Empty if the input suggests no such move.
std::optional<sql::Fix> follow_move(TripHop const& at);

/// Corrects the form or the port of the address that the hop uses.
sql::Fix correct_address(TripHop const& at);

/// Adds the missing ports to the addresses of a route of `table`.
sql::Fix add_ports(Estate const& estate, Site const& table, Route const& route);

/// ENABLE_BROKER, or NEW_BROKER if the database seems to be a copy of an enabled one.
sql::Fix enable_broker(Estate const& estate, Site const& site);

/// Of the databases that the message can be for, the one that a new route should lead to: a local one, or
/// else the one with the strongest link to the sender. Empty if no given database has the service.
std::optional<Site> likely_destination(TripHop const& at, Destinations const& destinations);

/// The conversation's target on this path: the database that replies, or else the likely destination.
std::optional<Site> likely_target(TripHop const& at);

}  // namespace ssbroute::diagnosis
