#include "conformance/review/reading_impact.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "conformance/derived/request_json.hpp"
#include "conformance/generation/conventions.hpp"
#include "conformance/review/passages.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "delivery/simulation/histories.hpp"
#include "delivery/timeline/observation_words.hpp"
#include "oracle/answer.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

std::optional<ChangedCase> changed_decision(formats::GoldenCase const& golden, AnyReading const& reading) {
    RoutingProcess process(golden.scenario);
    auto const preferred = answer(process, {}, OtherReadings::left_out).permitted;
    auto const other = answer(process, profile_of(reading.mask), OtherReadings::left_out).permitted;
    if (preferred == other) return std::nullopt;
    return ChangedCase{golden.id,
                       convention_of(golden).empty(),
                       golden.transcribes,
                       {text(std::span<Outcome const>(preferred)), text(std::span<Outcome const>(other))},
                       departure_from_passage(golden, preferred),
                       contradiction_of_passage(golden)};
}

// The steps are grouped by message, because the order of independent steps is not significant.
std::vector<delivery::History> comparable_histories(delivery::Timeline const& timeline,
                                                    delivery::ProfileOverTime const& profile) {
    auto histories = delivery::explore(timeline, profile).histories;
    for (auto& history : histories)
        std::stable_sort(history.begin(), history.end(),
                         [](auto const& a, auto const& b) { return a.message < b.message; });
    return histories;
}

// The first step of `history` that none of `others` has. If only the combination of its steps is new, the
// steps that send a message.
std::vector<delivery::Observation> distinguishing_steps(delivery::History history,
                                                        std::vector<delivery::History> const& others) {
    std::stable_sort(history.begin(), history.end(),
                     [](auto const& a, auto const& b) { return a.at < b.at; });
    for (auto const& step : history) {
        auto const has_step = [&](delivery::History const& other) {
            return std::find(other.begin(), other.end(), step) != other.end();
        };
        if (std::none_of(others.begin(), others.end(), has_step)) return {step};
    }
    std::erase_if(history, [](delivery::Observation const& step) {
        return step.part != delivery::Part::message || step.kind != delivery::ObservationKind::send;
    });
    return history;
}

// Counts the histories, and describes one that `others` lacks.
std::string histories_in_words(std::vector<delivery::History> const& histories,
                               std::vector<delivery::History> const& others) {
    auto const count = counted(histories.size(), "history", "histories");
    auto const distinct = std::find_if(histories.begin(), histories.end(), [&](auto const& history) {
        return std::find(others.begin(), others.end(), history) == others.end();
    });
    if (distinct == histories.end()) return count + ", which both answers permit";
    std::vector<std::string> steps;
    for (auto const& step : distinguishing_steps(*distinct, others))
        steps.push_back(fmt::format("[{} {} at {}] {}", step.at.text(), step.message, step.instance,
                                    delivery::step_in_words(step)));
    return fmt::format("{}, {} {}", count, histories.size() == 1 ? "with" : "including one with",
                       fmt::join(steps, "; "));
}

void add_changed_timeline(formats::GoldenTimeline const& golden, std::vector<ReadingImpact>& impacts) {
    Answers consulted = 0;
    auto const preferred = comparable_histories(golden.timeline, {.consulted = &consulted});
    for (auto& impact : impacts) {
        if (!impact.is_over_time() || (consulted & impact.reading.mask) == 0) continue;
        auto const alternative =
            comparable_histories(golden.timeline, profile_over_time(impact.reading.mask));
        if (std::is_permutation(preferred.begin(), preferred.end(), alternative.begin(), alternative.end()))
            continue;
        impact.changed.push_back(
            {golden.id,
             generation::convention_of(golden.timeline).empty(),
             "",
             {histories_in_words(preferred, alternative), histories_in_words(alternative, preferred)}});
    }
}

}  // namespace

bool ReadingImpact::is_over_time() const { return reading.mask > decision_readings.back().mask; }

std::size_t ReadingImpact::required_count() const {
    return static_cast<std::size_t>(std::count_if(changed.begin(), changed.end(),
                                                  [](ChangedCase const& one) { return one.is_required; }));
}

std::vector<std::string> ReadingImpact::passages() const {
    std::set<std::string> distinct;
    for (auto const& one : changed)
        if (!one.passage.empty()) distinct.insert(one.passage);
    return {distinct.begin(), distinct.end()};
}

std::vector<ReadingImpact> impact_of(std::span<AnyReading const> wanted,
                                     std::span<formats::GoldenCase const> decisions,
                                     std::span<formats::GoldenTimeline const> timelines) {
    std::vector<ReadingImpact> impacts;
    for (auto const& reading : wanted) {
        auto& impact = impacts.emplace_back(ReadingImpact{reading});
        if (impact.is_over_time()) continue;
        for (auto const& golden : decisions)
            if (auto changed = changed_decision(golden, reading))
                impact.changed.push_back(std::move(*changed));
    }
    if (std::any_of(impacts.begin(), impacts.end(),
                    [](ReadingImpact const& one) { return one.is_over_time(); }))
        for (auto const& golden : timelines) add_changed_timeline(golden, impacts);
    return impacts;
}

}  // namespace ssbroute::conformance
