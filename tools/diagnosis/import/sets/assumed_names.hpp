// The last step of an import: records which names were merged, and which servers may still be the same.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/import/catalog/server_binding.hpp"
#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

/// Adds the facts, assumptions and warnings. Two of the `complete` servers are never taken to be the same.
void record_assumed_names(Servers const& servers, std::vector<std::string> const& complete,
                          ImportOptions const& options, Import& import);

/// The names of a saved server other than its own.
std::vector<BoundName> other_names(ImportedInstance const& saved);

}  // namespace ssbroute::formats
