// Detects that scripts without a server name describe more than one server.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

/// A server has one Service Broker endpoint, so two scripts or projects that each create one may be for two
/// servers. This is an Error, or a warning if lenient.
std::optional<ImportError> check_one_server(InputGroup const& group, FileSet const& files,
                                            ImportOptions const& options, std::vector<Reported>& reported);

}  // namespace ssbroute::formats
