// The `decide` commands that explain the failing decisions of a conformance run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::cli {

/// `paths` are the files and folders with the user's cases. There are none for a built-in case.
std::string explain_command(std::string const& case_id, std::vector<std::string> const& paths);

/// The commands by case id. Omits a case that `decide` would not find: one from a pipe, or, without `paths`,
/// one that is not built in.
std::map<std::string, std::string> explain_commands(conformance::Report const& report,
                                                    std::vector<std::string> const& paths);

}  // namespace ssbroute::cli
