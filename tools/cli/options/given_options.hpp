// Rebuilds the options of a parsed command, for a command line that reproduces a result.
#pragma once

#include <CLI/CLI.hpp>
#include <set>
#include <string>

namespace ssbroute::cli {

/// Every option that the user gave, except those in `omitted`. Each is preceded by a space and quoted for a
/// POSIX shell.
std::string given_options(CLI::App const& command, std::set<std::string> omitted);

}  // namespace ssbroute::cli
