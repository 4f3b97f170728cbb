// The conditions on a fix that do not depend on where the messages then go.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/walk/trip_hop.hpp"

namespace ssbroute::diagnosis {

inline constexpr std::string_view master_advice =
    "A USE may be missing. The broker of master cannot be enabled, so create the services and routes in a "
    "user database.";

/// Rule 4 of the policy: objects if the host is not declared, or if its domain or port is a guess.
std::optional<Objection> check_address(Estate const& estate, ServerId from, Address const& address);

/// Checks the fix of the cause that was found at a hop.
std::optional<Objection> check_change(TripHop const& at, Diagnostic const& cause);

/// A database that could not be read, and that nothing names, does not block a fix. This states that
/// assumption for the servers of the trip. Empty if they have no such database.
std::string unread_databases_note(TripHop const& at);

/// Gives the finding a fix that runs on its server. If SQL Server would reject the statement, the finding
/// gets advice instead.
void offer(Estate const& estate, Diagnostic& finding, sql::Fix fix);

}  // namespace ssbroute::diagnosis
