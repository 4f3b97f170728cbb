#include "conformance/fuzz/smallest_timeline.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <limits>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/derived/derived_id.hpp"
#include "conformance/fuzz/subjects.hpp"
#include "conformance/replay/failed_decision.hpp"
#include "conformance/replay/replays.hpp"
#include "conformance/timelines/derived_timelines.hpp"
#include "delivery/timeline/observation_words.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

constexpr std::chrono::seconds time_for_shrinking{15};
constexpr std::size_t most_steps_shown = 10;

struct FailingTimeline {
    FuzzedTimeline asked;
    Judgement judgement;
    // Up to the wrong step.
    delivery::History steps;
};

delivery::History steps_before_failure(Response const& response, WrongStep wrong) {
    delivery::History steps;
    if (auto const* one = std::get_if<OneHistory>(&response)) steps = one->history;
    if (auto const* all = std::get_if<AllHistories>(&response)) steps = all->histories.at(wrong.history);
    if (wrong.step < steps.size())
        steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(wrong.step) + 1, steps.end());
    return steps;
}

class TimelineShrinker {
public:
    TimelineShrinker(CaseReport const& original, RunOptions const& options, Stop const& stop,
                     std::function<void(Progress const&)> const& watch)
        : original_(original), options_(options), stop_(stop), watch_(watch) {
        use_new_process();
    }

    void use_new_process() {
        auto limits = options_.limits;
        limits.faults_at_first = std::numeric_limits<std::size_t>::max();
        process_.reset();
        process_ =
            std::make_unique<Implementation>(options_.command, std::move(limits), stop_, Subject::timeline);
    }

    // Nothing, unless the timeline fails in the same way as the original case.
    std::optional<FailingTimeline> ask(FuzzedTimeline timeline) {
        watch_({++asked_, 0, 0});
        auto const answer = process_->ask(timeline.question());
        if (answer && !*answer) return std::nullopt;  // stopped
        auto const response = answer.map([](std::optional<Response> const& given) { return *given; });
        auto judgement = timeline.assess(options_.declared, response, stop_).judgement;
        if (judgement.verdict != original_.verdict ||
            judgement.violated_rule != rule.value_or(judgement.violated_rule) ||
            (judgement.some_reading_permits && !original_.some_reading_permits))
            return std::nullopt;
        // The wrong step alone may be a known failure.
        if (!options_.known.empty() && original_.fails_deliveries && !judgement.fails_deliveries)
            return std::nullopt;
        auto steps = response && judgement.wrong_step ? steps_before_failure(*response, *judgement.wrong_step)
                                                      : delivery::History();
        return FailingTimeline{std::move(timeline), std::move(judgement), std::move(steps)};
    }

    // After a success, a pass continues at the same position, because the earlier variants have just failed.
    template <typename Variants>
    void shrink(FailingTimeline& failure, Variants const& variants_of) {
        for (bool is_smaller = true; is_smaller;) {
            is_smaller = false;
            auto variants = variants_of(failure.asked);
            for (std::size_t i = 0; i < variants.size() && has_time();) {
                auto smaller = ask(std::move(variants[i]));
                if (!smaller) {
                    ++i;
                    continue;
                }
                failure = std::move(*smaller);
                variants = variants_of(failure.asked);
                is_smaller = true;
            }
        }
    }

    // If set, a failure must break this rule.
    std::optional<std::string_view> rule;

private:
    [[nodiscard]] bool has_time() const {
        return !stop_.requested() && std::chrono::steady_clock::now() < deadline_;
    }

    CaseReport const& original_;
    RunOptions const& options_;
    Stop const& stop_;
    std::function<void(Progress const&)> const& watch_;
    std::size_t asked_ = 0;
    std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::now() + time_for_shrinking;
    std::unique_ptr<Implementation> process_;
};

// Shows a retry only if its result is new. A long history is narrowed to the messages that the explanation
// names.
std::vector<std::string> step_notes(FailingTimeline const& failure) {
    auto const& steps = failure.steps;
    bool const is_long = steps.size() > most_steps_shown;
    std::vector<std::string> notes;
    std::set<std::string> seen;
    for (auto const& one : steps) {
        auto const words = fmt::format("{} {}: {}", one.instance, one.message, step_in_words(one));
        auto const& cited = failure.judgement.cited_steps;
        bool const is_named = std::any_of(cited.begin(), cited.end(),
                                          [&](auto const& step) { return step.message == one.message; });
        if (!is_long || (is_named && (seen.insert(words).second || &one == &steps.back())))
            notes.push_back(fmt::format("  {} {}", one.at.text(), words));
    }
    if (notes.size() > most_steps_shown)
        notes.erase(notes.begin(), notes.end() - std::ptrdiff_t{most_steps_shown});
    if (!notes.empty())
        notes.insert(
            notes.begin(),
            notes.size() == steps.size()
                ? "The broker's steps up to the failure:"
                : fmt::format("{} of the broker's {} steps up to the failure:", notes.size(), steps.size()));
    return notes;
}

// A missing member means the same as a null or an empty list, and is shorter.
void remove_empty_members(formats::OrderedJson& value) {
    if (!value.is_structured()) return;
    for (auto& part : value) remove_empty_members(part);
    for (auto const* name :
         {"remote_service_name", "broker_instance", "lifetime", "mirror_address", "routes"})
        if (value.contains(name) && value[name].empty()) value.erase(name);
}

}  // namespace

void find_smallest_timeline(Summary& summary, Report const& report, RunOptions const& options,
                            Stop const& stop, std::function<void(Progress const&)> const& watch) {
    CaseReport const* original = nullptr;
    std::pair<Rank, std::size_t> smallest;
    for (auto const& one : report.cases) {
        // Each experiment with a timeout could take as long again.
        if (!fails_a_rule(report, one) || one.verdict == Verdict::timeout || !is_derived_timeline(one.id))
            continue;
        std::pair size(rank_of(one), std::size_t{0});
        for (auto const& event : one.question["events"]) size.second += event.value("count", std::size_t{1});
        if (original != nullptr && smallest <= size) continue;
        original = &one;
        smallest = size;
    }
    if (original == nullptr) return;
    auto const report_no_recurrence = [&] {
        // A history that only contradicts the other cases' readings never fails on its own.
        if (stop.requested() || (original->some_reading_permits && original->violated_rule.empty())) return;
        summary.hints.push_back(
            fmt::format("The failure of {} did not recur in a new process, so it was not reduced.\n"
                        "If your broker makes random choices, give it a fixed seed. Otherwise, look for "
                        "state that an earlier timeline left behind.",
                        original->id));
    };

    auto const with_id = [&](std::string const& id) {
        return FuzzedTimeline::derived(id, report.implementation.parameters, options.timing);
    };
    TimelineShrinker shrinker(*original, options, stop, watch);
    // One bug can break several rules, but a simpler timeline with another rule could also be a known
    // failure.
    if (!options.known.empty()) shrinker.rule = original->violated_rule;
    auto failure = shrinker.ask(with_id(original->id));
    if (!failure) return report_no_recurrence();
    shrinker.shrink(*failure, [&](FuzzedTimeline const& timeline) {
        std::vector<FuzzedTimeline> variants;
        for (auto const& one : simpler_timeline_ids(timeline.id)) variants.push_back(with_id(one));
        return variants;
    });
    auto const id = failure->asked.id;
    shrinker.rule = failure->judgement.violated_rule;
    shrinker.shrink(*failure, [](FuzzedTimeline const& timeline) { return timeline.simpler(); });
    // The variants shared a process, so the result could depend on the earlier ones.
    shrinker.use_new_process();
    failure = shrinker.ask(std::move(failure->asked));
    if (!failure) return report_no_recurrence();

    SmallestFailure result{original->id, formats::write_timeline(failure->asked.timeline),
                           failure->judgement.explanation, true, step_notes(*failure)};
    remove_empty_members(result.scenario);
    bool const is_replay = replays::Replay::with_id(id).has_value();
    result.notes.push_back(
        fmt::format("The simplest failing {}, which --filter accepts: {}", is_replay ? "replay" : "row", id));
    if (auto const& cited = failure->judgement.cited_steps; is_replay && !cited.empty())
        result.decision =
            replays::failed_decision_text(failure->asked.timeline, failure->steps, cited.front(),
                                          profile_of(summary.profile.followed(options.declared).answers));
    summary.smallest_failure = std::move(result);
}

}  // namespace ssbroute::conformance
