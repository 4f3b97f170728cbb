// Seconds on the command line.
#pragma once

#include <CLI/CLI.hpp>

namespace ssbroute::cli {

inline constexpr double a_day = 86'400;

/// For an option that takes seconds: from a thousandth of one to `most`.
CLI::Validator seconds_up_to(double most);

}  // namespace ssbroute::cli
