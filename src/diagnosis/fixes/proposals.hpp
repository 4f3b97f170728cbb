// Candidate fixes. A candidate graded `verified` keeps that grade only if the planner confirms it.
#pragma once

#include "diagnosis/walk/trip_hop.hpp"
#include "sql/fix_script.hpp"

namespace ssbroute::diagnosis {

/// A new route for the message in the hop's table. It takes the addresses of `model`, unless the input shows
/// them to be wrong.
sql::Fix add_route(TripHop const& at, Route const* model = nullptr);

/// Sends the message toward its destination instead of where the hop's route leads.
sql::Fix redirect(TripHop const& at);

/// Corrects the form or the port of the address that the hop uses.
sql::Fix correct_address(TripHop const& at);

sql::Fix enable_broker(Estate const& estate, Site const& site);

/// The other database that has this one's identifier, as after a restore; nullptr if there is none.
Site const* twin_of(Estate const& estate, Site const& site);

}  // namespace ssbroute::diagnosis
