#include "cli/options/question_options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/options/numbers.hpp"

namespace ssbroute::cli {

void add_limit_of_ways(CLI::App& command, Limits& limits) {
    add_whole_number(
        command, "--ways",
        fmt::format("Maximum number of decision paths to explore per message; default {}", limits.ways),
        [&limits](std::uint64_t number) { limits.ways = number; });
}

void QuestionOptions::add_to(CLI::App& command) {
    add_whole_number(command, "--sample", "Pick one permitted outcome at random, using SEED",
                     [this](std::uint64_t number) { seed = number; })
        ->type_name("SEED");
    command
        .add_option("--reading", fixed_readings,
                    "Choose how to read an ambiguity in the documentation; see `ssbroute rules`")
        ->type_name("ID=ANSWER")
        ->take_all()
        ->expected(1);
    command.add_flag("--no-contested", no_contested, "Omit outcomes that only another reading permits");
    add_limit_of_ways(command, limits);
}

Expected<Profile> QuestionOptions::profile() const {
    Profile profile;
    std::optional<Reading> fixed_already[readings.size()];
    for (auto const& text : fixed_readings) {
        auto const fault = [&](std::string message) {
            return tl::unexpected(Error{"--reading " + text, std::move(message)});
        };
        auto const equals = text.find('=');
        auto const reading = reading_with_id(text.substr(0, equals));
        if (equals == std::string::npos || !reading)
            return fault("expected ID=ANSWER with the id of a reading; `ssbroute rules` lists them");
        auto const answer = answer_with_id(*reading, text.substr(equals + 1));
        if (!answer)
            return fault(fmt::format("expected one of {}", fmt::join(entry(*reading).answers, ", ")));
        auto& earlier = fixed_already[static_cast<std::size_t>(*reading)];
        if (earlier && profile.preferred(*reading) != *answer)
            return fault("this reading was already given a different answer");
        earlier = *reading;
        profile.prefer(*reading, *answer);
    }
    return profile;
}

}  // namespace ssbroute::cli
