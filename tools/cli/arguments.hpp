// Parses the command line, and explains what is wrong with it.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>

#include "cli/exit_status.hpp"

namespace ssbroute::cli {

/// Returns nothing if a command is ready to run. Otherwise prints the help, the version or an error, and
/// returns the exit status.
std::optional<ExitStatus> parse_arguments(CLI::App& program, int argc, char const* const* argv);

}  // namespace ssbroute::cli
