// The `decide` commands that explain the failing decisions of a conformance run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::cli {

/// The commands by case id, with the run's declared readings. `paths` are the files and folders with the
/// user's cases. Omits a case that `decide` would not find: one from a pipe, or, without `paths`, one that is
/// not built in. If `only_case` is not empty, all other cases are omitted too.
std::map<std::string, std::string> explain_commands(conformance::Report const& report,
                                                    std::vector<std::string> const& paths,
                                                    std::string const& only_case = "");

}  // namespace ssbroute::cli
