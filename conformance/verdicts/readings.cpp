#include "conformance/verdicts/readings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

namespace ssbroute::conformance {

AnyReading const* find_any_reading(std::string_view reading_id) {
    for (auto const& reading : all_readings)
        if (reading.id == reading_id) return &reading;
    return nullptr;
}

Profile profile_of(Answers answers) {
    Profile profile;
    for (auto const& one : readings)
        if ((answers & bit(one.reading)) != 0) profile.prefer(one.reading, 1);
    return profile;
}

delivery::ProfileOverTime profile_over_time(Answers answers) {
    delivery::ProfileOverTime profile{profile_of(answers)};
    for (auto const& one : delivery::readings_over_time)
        if ((answers & bit(one.reading)) != 0) profile.prefer(one.reading, 1);
    return profile;
}

Answers answers_in(delivery::ProfileOverTime const& profile) {
    Answers answers = 0;
    for (auto const& one : readings)
        if (profile.answer(one.reading) != 0) answers |= bit(one.reading);
    for (auto const& one : delivery::readings_over_time)
        if (profile.answer(one.reading) != 0) answers |= bit(one.reading);
    return answers;
}

Answers answers_in(Deviations deviations) {
    Answers result = 0;
    for (auto const& reading : readings)
        if (deviations.contains(reading.reading)) result |= bit(reading.reading);
    return result;
}

PartialProfile fully_declared(Profile const& profile) {
    PartialProfile result{0, answers_in(delivery::ProfileOverTime{profile})};
    for (auto const& reading : decision_readings) result.fixed |= reading.mask;
    return result;
}

std::string text(PartialProfile const& profile) {
    std::vector<std::string> parts;
    for (auto const& reading : all_readings)
        if (profile.fixes(reading))
            parts.push_back(fmt::format("{}={}", reading.id, reading.answer_in(profile.answers)));
    return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace ssbroute::conformance
