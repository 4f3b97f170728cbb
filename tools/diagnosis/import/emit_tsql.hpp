// Instances written out as T-SQL.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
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

/// A SQLCMD script that creates the instances' databases, services and routes on new servers, and stops at
/// the first error. It never connects to a source, and changes nothing if a target is one. Importing it as of
/// `now` under the sources' names gives the same instances, apart from fractions of seconds and the items in
/// `left_out`.
TsqlScript write_tsql(std::vector<ImportedInstance> const& instances, UtcTime now,
                      sql::Login const& login = {});

}  // namespace ssbroute::formats
