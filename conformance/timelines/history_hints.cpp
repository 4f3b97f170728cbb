#include "conformance/timelines/history_hints.hpp"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <optional>
#include <utility>

#include "conformance/verdicts/profile_search.hpp"
#include "delivery/judge/judge.hpp"
#include "delivery/judge/log_merge.hpp"

namespace ssbroute::conformance {
namespace {

// Runs the judge again for as long as a budget lasts.
class Reruns {
public:
    enum class Result : std::uint8_t { permitted, rejected, untried };

    Reruns(JudgedHistory const& judged, std::size_t budget) : judged_(judged), budget_(budget) {}

    [[nodiscard]] std::size_t remaining() const { return budget_; }

    Result run(delivery::ProfileOverTime const& profile, delivery::Timing timing) {
        if (budget_ == 0) return Result::untried;
        auto const& order = order_for(timing);
        delivery::Judge judge(judged_.timeline, profile, {timing, judged_.options.level});
        for (auto const position : order) {
            if (!judge.accept_step(judged_.steps[position])) break;
            if (judge.work() <= budget_) continue;
            budget_ = 0;
            return Result::untried;
        }
        bool const is_permitted = judge.finish().verdict == delivery::Check::Verdict::permitted;
        spend(judge.work());
        return is_permitted ? Result::permitted : Result::rejected;
    }

private:
    void spend(std::size_t work) { budget_ -= std::min(budget_, work); }

    // The order of merged logs depends on the times.
    std::vector<std::size_t> const& order_for(delivery::Timing timing) {
        if (std::exchange(ordered_for_, timing) == timing) return order_;
        if (judged_.merges_logs) {
            delivery::judge::Chronology const chronology(judged_.timeline, timing);
            order_ = causal_order(chronology, judged_.steps);
            spend(chronology.work());
        } else {
            order_.resize(judged_.steps.size());
            std::iota(order_.begin(), order_.end(), std::size_t{0});
        }
        return order_;
    }

    JudgedHistory const& judged_;
    std::size_t budget_;
    std::optional<delivery::Timing> ordered_for_;
    std::vector<std::size_t> order_;
};

void search_readings(JudgedHistory const& judged, Reruns& reruns, HistoryHints& hints) {
    ProfileSearch search(judged.answers);
    search.advance(judged.consulted);
    while (!search.is_finished()) {
        auto const answers = search.current();
        Answers consulted = 0;
        auto profile = profile_over_time(answers);
        profile.consulted = &consulted;
        auto const result = reruns.run(profile, judged.options.timing);
        if (result == Reruns::Result::untried) break;
        if (result == Reruns::Result::permitted) {
            hints.permitted_under = PartialProfile::reversing(answers ^ judged.answers, judged.answers);
            return;
        }
        search.advance(consulted);
    }
    hints.untried_readings = PartialProfile::reversing(search.untried_changes(), judged.answers);
}

// Raises each time alone, and both only if neither is enough.
void search_timings(JudgedHistory const& judged, Reruns& reruns, HistoryHints& hints) {
    constexpr delivery::Timing generous{.tolerance = 10, .network_timeout = 60};
    auto const given = judged.options.timing;
    auto const is_rejected = [&](delivery::Timing timing) {
        auto const result = reruns.run(profile_over_time(judged.answers), timing);
        if (result == Reruns::Result::permitted) hints.permitted_with.push_back(timing);
        if (result == Reruns::Result::untried) hints.untried_timings.push_back(timing);
        return result == Reruns::Result::rejected;
    };
    bool const tolerance_fails = !judged.has_one_clock && given.tolerance < generous.tolerance &&
                                 is_rejected({generous.tolerance, given.network_timeout});
    bool const timeout_fails = given.network_timeout < generous.network_timeout &&
                               is_rejected({given.tolerance, generous.network_timeout});
    if (tolerance_fails && timeout_fails) is_rejected(generous);
}

}  // namespace

// The constant takes less than a second in an optimized build.
std::size_t hint_budget(std::size_t work) { return 2'500'000 + 3 * work; }

HistoryHints find_hints(JudgedHistory const& judged, std::size_t budget) {
    HistoryHints hints;
    if (judged.verdict == delivery::Check::Verdict::permitted) return hints;
    // For a missing step, longer times would only move its deadline past the end of the recording.
    bool const tries_timings = judged.verdict != delivery::Check::Verdict::incomplete;
    // The combinations of readings could use any budget, so half of it is reserved for the times.
    auto const reserved = tries_timings ? budget / 2 : 0;
    Reruns for_readings(judged, budget - reserved);
    search_readings(judged, for_readings, hints);
    Reruns for_timings(judged, reserved + for_readings.remaining());
    if (tries_timings) search_timings(judged, for_timings, hints);
    return hints;
}

}  // namespace ssbroute::conformance
