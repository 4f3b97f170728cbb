#include "cli/options/history_options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

#include "cli/options/question_options.hpp"

namespace ssbroute::cli {

void HistoryOptions::add_to(CLI::App& command) {
    command
        .add_option("--reading", fixed_readings,
                    "Choose how to read an ambiguity in the documentation; see `ssbroute rules`")
        ->type_name("ID=ANSWER")
        ->take_all()
        ->expected(1)
        ->allow_extra_args(false);
}

Expected<delivery::ProfileOverTime> HistoryOptions::profile() const {
    delivery::ProfileOverTime profile;
    delivery::ReadingSet fixed = 0;
    QuestionOptions of_decisions;
    for (auto const& text : fixed_readings) {
        auto const equals = text.find('=');
        auto const reading = delivery::reading_over_time_with_id(text.substr(0, equals));
        if (equals == std::string::npos || !reading) {
            of_decisions.fixed_readings.push_back(text);
            continue;
        }
        auto const answer = delivery::answer_with_id(*reading, text.substr(equals + 1));
        if (!answer)
            return tl::unexpected(
                Error{"--reading " + text,
                      fmt::format("expected one of {}", fmt::join(delivery::entry(*reading).answers, ", "))});
        if ((fixed & bit(*reading)) != 0 && profile.answer(*reading) != *answer)
            return tl::unexpected(Error{"--reading " + text, "this reading already has another answer"});
        fixed |= bit(*reading);
        profile.prefer(*reading, *answer);
    }
    auto decision = of_decisions.profile();
    if (!decision) return tl::unexpected(std::move(decision.error()));
    profile.decision = *decision;
    return profile;
}

}  // namespace ssbroute::cli
