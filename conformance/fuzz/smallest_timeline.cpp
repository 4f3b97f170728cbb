#include "conformance/fuzz/smallest_timeline.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <limits>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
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
// Starting does not count as time, but each fault needs a new start.
constexpr std::size_t most_faults = 30;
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
        auto const before_start = std::chrono::steady_clock::now();
        auto const started = process_->start();
        deadline_ += std::chrono::steady_clock::now() - before_start;
        auto const answer = started.and_then([&](auto const&) { return process_->ask(timeline.question()); });
        if (answer && !*answer) return std::nullopt;  // stopped
        if (!answer) ++faults_;
        if (!answer && (!started || verdict_of(answer.error()) != original_.verdict)) {
            other_fault = answer.error().why;
            return std::nullopt;
        }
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
    // The last crash, timeout or protocol mistake that is not the original failure.
    std::string other_fault;
    bool is_cut_short = false;

private:
    bool has_time() {
        is_cut_short =
            stop_.requested() || deadline_ <= std::chrono::steady_clock::now() || most_faults <= faults_;
        return !is_cut_short;
    }

    CaseReport const& original_;
    RunOptions const& options_;
    Stop const& stop_;
    std::function<void(Progress const&)> const& watch_;
    std::size_t asked_ = 0;
    std::size_t faults_ = 0;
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

// A derived timeline is preferred, because it has simpler forms with ids.
CaseReport const* smallest_failing_case(Report const& report) {
    CaseReport const* found = nullptr;
    std::tuple<Rank, bool, std::size_t> smallest;
    for (auto const& one : report.cases) {
        // Each experiment with a timeout could take as long again.
        if (!fails_a_rule(report, one) || one.verdict == Verdict::timeout) continue;
        std::size_t events = 0;
        for (auto const& event : one.question["events"]) events += event.value("count", std::size_t{1});
        std::tuple const size(rank_of(one), !is_derived_timeline(one.id), events);
        if (found != nullptr && smallest <= size) continue;
        found = &one;
        smallest = size;
    }
    return found;
}

}  // namespace

void find_smallest_timeline(Summary& summary, Report const& report, RunOptions const& options,
                            Stop const& stop, std::function<void(Progress const&)> const& watch) {
    auto const* original = smallest_failing_case(report);
    if (original == nullptr) return;
    TimelineShrinker shrinker(*original, options, stop, watch);
    auto const report_no_recurrence = [&] {
        // A history that only contradicts the other cases' readings never fails on its own.
        if (stop.requested() || (original->some_reading_permits && original->violated_rule.empty())) return;
        summary.hints.push_back(
            !shrinker.other_fault.empty()
                ? fmt::format("The failure of {} was not reduced, because the implementation {}.",
                              original->id, shrinker.other_fault)
                : fmt::format(
                      "The failure of {} did not recur in a new process, so it was not reduced.\n"
                      "If your broker makes random choices, give it a fixed seed. Otherwise, look for "
                      "state that an earlier timeline left behind.",
                      original->id));
    };

    auto const with_id = [&](std::string const& id) {
        return FuzzedTimeline::derived(id, report.implementation.parameters, options.timing);
    };
    // One bug can break several rules, but a simpler timeline with another rule could also be a known
    // failure.
    if (!options.known.empty()) shrinker.rule = original->violated_rule;
    bool const is_derived = is_derived_timeline(original->id);
    auto failure = shrinker.ask(
        is_derived ? with_id(original->id)
                   : FuzzedTimeline{0, formats::read_timeline(formats::Json(original->question)).value(),
                                    options.timing});
    if (!failure) return report_no_recurrence();
    if (is_derived)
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
    auto const fault = std::exchange(shrinker.other_fault, "");
    failure = shrinker.ask(std::move(failure->asked));
    if (!failure) return report_no_recurrence();

    SmallestFailure result{original->id, formats::write_timeline(failure->asked.timeline),
                           failure->judgement.explanation, true, step_notes(*failure)};
    remove_empty_members(result.scenario);
    bool const is_replay = replays::Replay::with_id(id).has_value();
    if (shrinker.is_cut_short)
        result.notes.emplace_back("The time for reducing ran out, so a smaller timeline may fail too.");
    if (!fault.empty())
        result.notes.push_back(fmt::format("On a smaller timeline, the implementation {}.", fault));
    if (is_derived)
        result.notes.push_back(fmt::format("The simplest failing {}, which --filter accepts: {}",
                                           is_replay ? "replay" : "row", id));
    if (auto const& cited = failure->judgement.cited_steps; is_replay && !cited.empty())
        result.decision =
            replays::failed_decision_text(failure->asked.timeline, failure->steps, cited.front(),
                                          profile_of(summary.profile.followed(options.declared).answers));
    summary.smallest_failure = std::move(result);
}

}  // namespace ssbroute::conformance
