// Applies one statement that is known to run to a server's catalog.
#pragma once

#include <string>

#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

/// Returns the server's errors, and notes about assumptions. `database` is the current one.
Complaints execute(Statement const& statement, Server& server, std::string const& database, UtcTime now);

/// Assumes that the database exists, with a note. Returns an error if a script dropped it.
Complaints require_database(Server& server, std::string const& database);
Complaints note_on_assumed(std::string const& database);

bool has_error(Complaints const& complaints);

}  // namespace ssbroute::formats
