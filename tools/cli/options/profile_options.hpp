// The options that choose answers to readings.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// The help of `--profile`: the definition that all commands share, and then its effect in one command.
std::string profile_help(std::string const& effect);

/// `--profile` and `--reading`. Every command accepts every reading, even one that cannot affect it.
struct ProfileOptions {
    std::optional<std::string> profile_file;
    std::vector<std::string> fixed_readings;

    void add_to(CLI::App& command);
    /// The preferred answers, overridden by the file, and then by `--reading`.
    [[nodiscard]] Expected<delivery::ProfileOverTime> profile() const;
};

}  // namespace ssbroute::cli
