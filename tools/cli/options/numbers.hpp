// Whole numbers on the command line.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <functional>
#include <string>

namespace ssbroute::cli {

/// Adds an option that takes a whole number from 0 on. By itself CLI11 would wrap negative numbers around,
/// and take a leading zero for octal.
CLI::Option* add_whole_number(CLI::App& command, std::string const& option, std::string const& what,
                              std::function<void(std::uint64_t)> take);

/// A transform for a decimal number. CLI11 itself would read a leading zero as octal.
CLI::Validator whole_number_between(std::uint64_t least, std::uint64_t most);

}  // namespace ssbroute::cli
