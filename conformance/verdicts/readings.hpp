// All readings, of single decisions and over time, in one list.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "delivery/rules/reading_over_time.hpp"
#include "oracle/profile.hpp"
#include "routing/reading.hpp"

namespace ssbroute::conformance {

/// One bit for each reading: 0 for the preferred answer, 1 for the other.
using Answers = delivery::ReadingSet;
using delivery::bit;

struct AnyReading {
    Answers mask = 0;
    std::string_view id;
    std::array<std::string_view, 2> answers;

    [[nodiscard]] std::string_view answer_in(Answers given) const {
        return answers[(given & mask) != 0 ? 1 : 0];
    }
};

/// In the order of spec/readings.md, which is also the order of their bits.
inline constexpr auto all_readings = [] {
    std::array<AnyReading, readings.size() + delivery::readings_over_time.size()> all{};
    std::size_t next = 0;
    for (auto const& one : readings) all[next++] = {bit(one.reading), one.id, one.answers};
    for (auto const& one : delivery::readings_over_time)
        all[next++] = {bit(one.reading), one.id, one.answers};
    return all;
}();
inline constexpr std::span<AnyReading const> decision_readings{all_readings.data(), readings.size()};

/// Null if no reading has this id.
AnyReading const* find_any_reading(std::string_view reading_id);

Profile profile_of(Answers answers);
delivery::ProfileOverTime profile_over_time(Answers answers);
Answers answers_in(delivery::ProfileOverTime const& profile);
Answers answers_in(Deviations deviations);

/// Answers to a subset of the readings.
struct PartialProfile {
    Answers fixed = 0;    // which readings
    Answers answers = 0;  // 0 where not fixed

    /// Fixes the `chosen` readings to their answers in `all`.
    static PartialProfile keeping(Answers chosen, Answers all) { return {chosen, chosen & all}; }
    /// Fixes the `chosen` readings to the opposite of their answers in `all`.
    static PartialProfile reversing(Answers chosen, Answers all) { return keeping(chosen, ~all); }

    [[nodiscard]] bool fixes(AnyReading const& reading) const { return (fixed & reading.mask) != 0; }
    /// The `chosen` readings that are not fixed.
    [[nodiscard]] Answers open_among(Answers chosen) const { return chosen & ~fixed; }
    /// Whether `all` has the same answer to every fixed reading.
    [[nodiscard]] bool agrees_with(Answers all) const { return (all & fixed) == answers; }
    /// The readings that both profiles fix, to different answers.
    [[nodiscard]] Answers conflicts_with(PartialProfile const& other) const {
        return (answers ^ other.answers) & fixed & other.fixed;
    }
    friend bool operator==(PartialProfile const&, PartialProfile const&) = default;
};

/// Declares the profile's answer to every reading of a decision, so that none is inferred.
PartialProfile fully_declared(Profile const& profile);

/// For example, `forwarding-inactive=delay, self-address=address`.
std::string text(PartialProfile const& profile);

}  // namespace ssbroute::conformance
