// Validates durations on the command line.
#pragma once

#include <CLI/CLI.hpp>

namespace ssbroute::cli {

inline constexpr double a_day = 86'400;

/// Accepts a number of seconds from 0.001 to `most`.
CLI::Validator seconds_up_to(double most);

}  // namespace ssbroute::cli
