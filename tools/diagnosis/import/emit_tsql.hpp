// Instances written out as T-SQL.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "diagnosis/import/tsql/sqlcmd.hpp"
#include "formats/sql/script.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

struct TsqlScript {
    std::string text;
    /// What the script does not reproduce. Each item is also a comment in the text.
    std::vector<std::string> left_out;
    /// The SQLCMD variable that names the test server of each instance. Empty for a single instance, which is
    /// created on the server that sqlcmd is given.
    std::vector<std::string> target_variables = {};
};

/// The hosts that the routes of a copy lead to. Any other host becomes a name that does not resolve, so that
/// a test server cannot send messages to production. For the same reason, TRANSPORT routes are left out.
struct RouteHosts {
    /// By original host.
    std::map<std::string, std::string, LessWithoutCase> replacements = {};
    bool keeps_others = false;
};

/// A SQLCMD script that creates the instances' databases, services and routes on new servers, and stops at
/// the first error. It never connects to a source, and changes nothing if a target is one. Importing it as of
/// `now` under the sources' names gives the same instances, apart from route hosts, fractions of seconds and
/// the items in `left_out`.
TsqlScript write_tsql(std::vector<ImportedInstance> const& instances, UtcTime now,
                      RouteHosts const& hosts = {}, sql::Login const& login = {});

}  // namespace ssbroute::formats
