// Judges the logs of several instances, whose steps can have happened in more than one order.
#pragma once

#include <cstddef>
#include <optional>

#include "delivery/judge/judge.hpp"

namespace ssbroute::delivery {

struct JudgedLogs {
    /// The verdict on the order that got furthest. The place of a wrong step is its position in the logs.
    /// It is undecided if the budget ran out.
    Check check;
    std::optional<Coverage> coverage = std::nullopt;
    /// As `Judge::work`.
    std::size_t work = 0;
};

/// The number of steps that the search may judge for logs of this length.
constexpr std::size_t search_budget(std::size_t steps) { return 1'000'000 + 10 * steps; }

/// Judges the steps in their `causal_order`. If one is rejected, searches the other orders of the steps
/// within twice the tolerance before it. The steps of one instance keep their order.
JudgedLogs judge_logs(Timeline const& timeline, ProfileOverTime const& profile, History const& logs,
                      JudgeOptions options, std::size_t budget);

}  // namespace ssbroute::delivery
