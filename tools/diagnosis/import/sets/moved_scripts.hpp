// Moves generated fixes, and the scripts after them, to the end of the reading order.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

/// Files without a server are read first, but a fix only makes sense after the files of the servers that it
/// changes. Later scripts still follow it, except those in a folder with exports.
void move_fixes_last(std::vector<InputGroup>& groups);

/// Fails if one of the user's own scripts moved past an export of its server, because it may have run
/// already. `sources` has one entry for each file of the groups, in order.
std::optional<Error> check_moved_scripts(std::vector<InputGroup> const& groups,
                                         std::vector<ImportedSource> const& sources);

}  // namespace ssbroute::formats
