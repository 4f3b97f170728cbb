// What `decide` and `serve` have in common on the command line.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "oracle/exploration.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::cli {

/// `--ways`.
void add_limit_of_ways(CLI::App& command, Limits& limits);

/// `--sample`, `--reading`, `--no-contested`, `--ways`.
struct QuestionOptions {
    std::optional<std::uint64_t> seed;
    std::vector<std::string> fixed_readings;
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
