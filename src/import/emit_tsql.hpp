// Instances written out as T-SQL.
#pragma once

#include <string>
#include <vector>

#include "import/import.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

struct TsqlScript {
    std::string text;
    /// What the script does not reproduce. Each item is also a comment in the text.
    std::vector<std::string> left_out;
};

/// A SQLCMD script that creates the instances' databases, services and routes on new servers, and stops at
/// the first error. Importing it as of `now` gives the same instances, apart from fractions of seconds and
/// the items in `left_out`.
TsqlScript write_tsql(std::vector<ImportedInstance> const& instances, UtcTime now);

}  // namespace ssbroute::formats
