// Golden decisions as T-SQL, to put them to a server.
#pragma once

#include <string>
#include <vector>

#include "json/golden_json.hpp"

namespace ssbroute::cli {

struct CaseScript {
    std::string text;
    /// What no statement can set up; it stands in comments of the text too.
    std::vector<std::string> left_out;
};

/// A script for sqlcmd that sets up the case on an instance without databases of its own, sends the message
/// and looks what became of it. Identifiers of databases are the server's: the script looks them up.
CaseScript case_script(formats::GoldenCase const& golden);

}  // namespace ssbroute::cli
