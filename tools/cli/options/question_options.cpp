#include "cli/options/question_options.hpp"

#include <fmt/format.h>

#include "cli/options/numbers.hpp"

namespace ssbroute::cli {

void add_limit_of_ways(CLI::App& command, Limits& limits) {
    add_whole_number(
        command, "--ways",
        fmt::format("Maximum number of decision paths to explore per message; default {}", limits.ways),
        [&limits](std::uint64_t number) { limits.ways = number; });
}

void QuestionOptions::add_to(CLI::App& command) {
    add_whole_number(command, "--sample",
                     "Pick one permitted outcome using SEED; equal scenarios get equal answers",
                     [this](std::uint64_t number) { seed = number; })
        ->type_name("SEED");
    answers.add_to(command);
    command.add_flag("--no-contested", no_contested, "Omit outcomes that need the other answer to a reading");
    add_limit_of_ways(command, limits);
}

Expected<Profile> QuestionOptions::profile() const {
    return answers.profile().map([](delivery::ProfileOverTime const& all) { return all.decision; });
}

}  // namespace ssbroute::cli
