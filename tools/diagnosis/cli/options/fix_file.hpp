// The file that --fix writes.
#pragma once

#include <string>
#include <string_view>

#include "cli/exit_status.hpp"

namespace ssbroute::cli {

/// Writes the script and reports any error or backup. An existing file is replaced only if it is empty or a
/// SQL script, because `--fix *.json` makes the first export the output file.
ExitStatus write_fix_file(std::string const& path, std::string_view script);

}  // namespace ssbroute::cli
