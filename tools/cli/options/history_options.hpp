// What the commands about timelines have in common on the command line.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// `--reading`, for readings of a decision and over time.
struct HistoryOptions {
    std::vector<std::string> fixed_readings;

    void add_to(CLI::App& command);
    [[nodiscard]] Expected<delivery::ProfileOverTime> profile() const;
};

}  // namespace ssbroute::cli
