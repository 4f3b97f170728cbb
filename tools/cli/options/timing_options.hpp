// `--tolerance` and `--network-timeout`, for the commands that judge histories.
#pragma once

#include <CLI/CLI.hpp>

#include "delivery/judge/check.hpp"

namespace ssbroute::cli {

/// If the command has `--timelines` already, the options require it. `timing` must outlive the parsing.
void add_timing_options(CLI::App& command, delivery::Timing& timing);

}  // namespace ssbroute::cli
