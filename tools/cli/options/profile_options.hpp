// The options that choose answers to readings.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "conformance/verdicts/readings.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// The help of `--profile`: the definition that all commands share, and then its effect in one command.
std::string profile_help(std::string const& effect);

/// Reads the argument of `--profile`: a file, or else the name of a built-in profile.
Expected<conformance::PartialProfile> load_profile(std::string const& name);

/// The profile of `conform` and `fuzz`: the default one, overridden by `name` unless that is empty.
Expected<conformance::PartialProfile> load_required_profile(std::string const& name);

/// `--profile` and `--reading`. Every command accepts every reading, even one that cannot affect it.
struct ProfileOptions {
    std::optional<std::string> profile_file;
    std::vector<std::string> fixed_readings;

    void add_to(CLI::App& command);
    /// The preferred answers, overridden by the file, and then by `--reading`.
    [[nodiscard]] Expected<delivery::ProfileOverTime> profile() const;
};

}  // namespace ssbroute::cli
