// The parts of the script that protect the server: the checks before a run, and the teardown.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "conformance/sql_server/staging.hpp"
#include "formats/sql/script.hpp"

namespace ssbroute::conformance::sql_server {

/// The teardown drops only databases that have this service.
inline constexpr std::string_view marker_service = "ssbroute_case_marker";
/// The endpoint exists while msdb is modified, so it tells the teardown to restore msdb.
inline constexpr std::string_view endpoint_name = "ssbroute_case_endpoint";
inline constexpr std::string_view event_session = "ssbroute_case_events";
inline constexpr std::string_view certificate_name = "ssbroute_case_certificate";
/// An empty role in master. The teardown drops the master key only if this shows that the script created it.
inline constexpr std::string_view master_key_marker = "ssbroute_case_master_key";
inline constexpr std::string_view has_master_key =
    "EXISTS (SELECT * FROM sys.symmetric_keys WHERE name = '##MS_DatabaseMasterKey##')";

/// The objects that a set of cases creates or addresses.
struct Footprint {
    std::set<std::string> databases;
    std::set<std::string> unprefixed_services;
    std::set<std::string> msdb_routes;
    bool changes_instance = false;

    void add(StagedCase const& staged);
};

/// Sets the session options and takes the lock that keeps runs and cleanups from overlapping.
void write_session_start(sql::Script& script);
void write_session_end(sql::Script& script);

/// Stops the script unless it can run without touching anything that exists.
void write_preflight(sql::Script& script, Footprint const& footprint);

/// Removes whichever objects of the footprint the script created, and stops if a database remains:
/// later cases could deliver to it.
void write_teardown(sql::Script& script, Footprint const& footprint);

/// A statement that jumps to the CATCH block. THROW would keep the version check from compiling on an old
/// server.
std::string raise_error(std::string_view message);
/// Drops a route if it exists. The statement does nothing in another database, in case it is run as a
/// selection in SSMS.
void write_drop_route(sql::Script& script, std::string const& database, std::string const& name);

}  // namespace ssbroute::conformance::sql_server
