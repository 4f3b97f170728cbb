// The options and the result of judging a history.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "delivery/rules/parameters.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery {

/// How much of a broker's work a history reports (spec/histories.md).
enum class Level : std::uint8_t { steps, deliveries };

/// The allowances for a real network.
struct Timing {
    /// Covers latency and clock skew.
    Seconds tolerance = 1;
    /// How long an instance may take to notice that a connection has failed.
    Seconds network_timeout = 0;

    friend bool operator==(Timing const&, Timing const&) = default;
};

/// At the level `steps`, a history is permitted if it passes the checks of its steps and of its deliveries.
/// The latter reject a message that is lost, late, repeated, misdirected or out of order.
enum class Checks : std::uint8_t { both, steps, deliveries };

struct JudgeOptions {
    Timing timing = {};
    Level level = Level::steps;
    Checks checks = Checks::both;
};

/// The verdict on a history.
struct Check {
    enum class Verdict : std::uint8_t { permitted, not_permitted, incomplete };
    Verdict verdict = Verdict::permitted;
    /// The index of the first wrong step, or else the length of the history.
    std::size_t place = 0;
    /// The steps that were permitted instead, or the step that is missing.
    std::vector<Observation> instead = {};
    /// The ids of the rules that the wrong or missing step breaks.
    std::vector<std::string_view> rules = {};
    /// Why the step is wrong or required: a clause in lower case, without a period.
    std::string reason = {};
    /// The wrong step has no copy to act on, so its cause may be later in the history.
    bool lacks_copy = false;
    /// The rejection may be the result of a guess, so it is no verdict. `reason` says what the timeline
    /// lacks.
    bool is_undecided = false;
};

}  // namespace ssbroute::delivery
