// The file that --fix writes.
#pragma once

#include <string>

#include "cli/exit_status.hpp"
#include "diagnosis/model/fix_script.hpp"

namespace ssbroute::cli {

/// Writes the script, and reports its number of fixes and any error or backup. An existing file is replaced
/// only if it is empty or an earlier fix script, because `--fix *.sql` makes the first input the output file.
ExitStatus write_fix_file(std::string const& path, sql::FixPlan const& plan, UtcTime now,
                          sql::Login const& login);

}  // namespace ssbroute::cli
