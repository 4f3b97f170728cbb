// Running the collection query on live servers, through the user's own sqlcmd.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

struct LiveOptions {
    std::vector<std::string> servers = {};
    /// Unset for integrated authentication. sqlcmd reads the password from SQLCMDPASSWORD.
    std::optional<std::string> user = {};
    bool trusts_certificate = false;
    int timeout_seconds = 120;
    std::string sqlcmd = "sqlcmd";
};

/// Returns an export of each server in the given order, or the first error.
Expected<std::vector<formats::InstanceSources>> export_servers(LiveOptions const& options);

}  // namespace ssbroute::cli
