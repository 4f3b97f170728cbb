// The entry point of the native program, which has every command.
#pragma once

namespace ssbroute::cli {

int run_all_commands(int argc, char const* const* argv);

}  // namespace ssbroute::cli
