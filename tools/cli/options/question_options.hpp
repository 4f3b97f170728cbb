// What `decide` and `serve` have in common on the command line.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>

#include "cli/options/profile_options.hpp"
#include "model/error.hpp"
#include "oracle/exploration.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::cli {

/// `--ways`.
void add_limit_of_ways(CLI::App& command, Limits& limits);

/// `--sample`, `--reading`, `--profile`, `--no-contested`, `--ways`.
struct QuestionOptions {
    std::optional<std::uint64_t> seed;
    ProfileOptions answers;
    bool no_contested = false;
    Limits limits = {};

    void add_to(CLI::App& command);

    [[nodiscard]] OtherReadings other_readings() const {
        return no_contested || seed ? OtherReadings::left_out : OtherReadings::explored;
    }
    /// The documents' profile with the readings that are fixed on the command line.
    [[nodiscard]] Expected<Profile> profile() const;
};

}  // namespace ssbroute::cli
