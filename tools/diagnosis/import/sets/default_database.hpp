// The database that a file starts in.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

/// The caller's database for this file. The most specific matching path wins, then the server.
std::optional<std::string> scoped_database(ImportOptions const& options, std::string_view server,
                                           std::string_view file);

/// An Error for the first scope that is neither a named server, nor one of `connected` (in lowercase), nor
/// the path of any source.
std::optional<Error> unused_database_scope(ImportOptions const& options,
                                           std::vector<InstanceSources> const& sources,
                                           std::set<std::string> const& connected);

}  // namespace ssbroute::formats
