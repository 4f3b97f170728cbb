// Searches for the readings and the times under which a rejected history would be permitted.
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/verdicts/readings.hpp"
#include "delivery/judge/check.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::conformance {

/// The input and the result of one run of the judge.
struct JudgedHistory {
    delivery::Timeline const& timeline;
    delivery::History const& steps;
    /// Whether the steps are the logs of several instances, which are merged before they are judged.
    bool merges_logs = false;
    Answers answers = 0;
    delivery::JudgeOptions options = {};
    delivery::Check::Verdict verdict = delivery::Check::Verdict::permitted;
    /// The readings that the judge asked for.
    Answers consulted = 0;
    /// An adapter has one clock, so a larger tolerance could only hide its bug.
    bool has_one_clock = false;
};

struct HistoryHints {
    /// The fewest other answers to readings under which the history is permitted, if there are any.
    PartialProfile permitted_under = {};
    /// Longer times, each of which permits a history that has a wrong step.
    std::vector<delivery::Timing> permitted_with = {};
    /// What the budget left untried. Each answer is untried alone, or together with others.
    PartialProfile untried_readings = {};
    std::vector<delivery::Timing> untried_timings = {};
};

/// The budget for a history whose verdict took this much work, in the units of `Judge::work`.
std::size_t hint_budget(std::size_t work);

/// Judges the history again with other options, until the work exceeds the budget. With a budget of 0, the
/// steps are not used. A permitted history has no hints.
HistoryHints find_hints(JudgedHistory const& judged, std::size_t budget);

}  // namespace ssbroute::conformance
