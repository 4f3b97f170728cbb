// Detects that scripts without a server name describe more than one server.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

/// A server has one Service Broker endpoint, so two scripts or projects that each create one are for two
/// servers, unless a migration replaces the first endpoint. This is an Error for scripts from a folder, and a
/// warning for scripts that the user named.
std::optional<Error> check_one_server(InputGroup const& group, FileSet const& files,
                                      ImportOptions const& options, std::vector<Reported>& reported);

}  // namespace ssbroute::formats
