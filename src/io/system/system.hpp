// Platform-specific functions, implemented in posix.cpp and windows.cpp.
#pragma once

#include <cstdio>
#include <string>

namespace ssbroute::system {

/// Puts the standard streams in binary mode. Writing to a closed pipe then returns an error instead of
/// terminating the program.
void prepare_standard_streams();

/// Calls `handler` when the terminal goes away, unless the program was started with nohup. The handler stays
/// installed.
void on_hangup(void (*handler)(int));

/// Kills every running `Child` and its descendants, before the program ends. Safe in a signal handler.
void kill_children();

bool is_terminal(std::FILE* stream);

/// The number of columns of standard output, or zero if it is not a terminal.
std::size_t terminal_width();

/// Sets a variable for this process and the programs that it starts. Not thread-safe.
void set_environment_variable(std::string const& name, std::string const& value);

/// The operating system, its version and the architecture: `Linux 6.1.0 x86_64`.
std::string description();

}  // namespace ssbroute::system
