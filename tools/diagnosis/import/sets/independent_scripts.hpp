// Detects a folder of independent scripts, such as demos, that are not meant to run one after another.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"

namespace ssbroute::formats {

struct FolderScript {
    std::string file;
    std::vector<Definition> definitions;
};

/// Two scripts with Service Broker objects are independent if both create the same database, or the second
/// creates a service that the first left in place. One warning then replaces their "already exists" errors.
/// The services and routes that they define differently, or that one of them removed, are put in doubt.
void reconcile_independent_scripts(std::vector<FolderScript> const& scripts, Servers& servers,
                                   std::vector<Reported>& reported);

}  // namespace ssbroute::formats
