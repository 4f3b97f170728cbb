// The help of the program and its commands.
#pragma once

#include <CLI/CLI.hpp>
#include <cstddef>
#include <string>

namespace ssbroute::cli {

/// Groups the program's commands by audience, and adds examples and the exit statuses to the help. Call this
/// after adding the commands.
void add_help(CLI::App& program);

/// Wraps help text at `width` columns, except for example commands. Zero leaves it unchanged.
std::string wrapped_help(std::string const& help, std::size_t width);

}  // namespace ssbroute::cli
