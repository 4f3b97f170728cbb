#include "conformance/fuzz/fuzzer.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

#include "conformance/fuzz/subjects.hpp"
#include "conformance/generation/drawing.hpp"
#include "conformance/runner/asking.hpp"

namespace ssbroute::conformance {
namespace {

using Clock = std::chrono::steady_clock;

// More steps than that are not worth a smaller case.
constexpr std::size_t most_shrinks = 3000;
// Different pieces of evidence that are kept; more would only confirm them.
constexpr std::size_t most_evidence = 300;
// Shrinking ends the search's process. It first gets this many requests, to reveal bugs that need state.
constexpr std::size_t min_requests_per_process = 100;
constexpr std::size_t progress_every = 64;
// Short enough to be typed again.
constexpr std::size_t largest_seed = 1'000'000'000'000;

// The questions that are asked, and what is wrong with the answers.
template <typename Case>
class Search {
public:
    using Number = std::size_t;
    using Draw = std::function<Case(std::uint64_t seed)>;

    Search(Draw draw, Implementation& searched, FuzzOptions const& options, Stop const& stop,
           FuzzWatcher const& watcher)
        : draw_(std::move(draw)),
          options_(options),
          stop_(stop),
          watcher_(watcher),
          searched_(searched),
          shrinker_(options.command, options.limits, stop, options.subject),
          more_seeds_(options.seed) {
        result_.tally = Tally(options.is_strict);
        if (options.time) deadline_ = Clock::now() + *options.time;
    }

    std::optional<Number> next() {
        auto const number = drawn_;
        if (number == options_.cases || is_over()) return std::nullopt;
        if (number % progress_every == 0) watcher_.progress(number, result_.wrong);
        // The first case is that of the seed itself, so that each can be repeated alone.
        seeds_.at(number % seeds_.size()) = number == 0 ? options_.seed : more_seeds_.below(largest_seed);
        ++drawn_;
        return number;
    }
    [[nodiscard]] std::string question(Number number) const { return draw_(seed_of(number)).question(); }
    void put(Number number, OrFault<Response> const& answer, double /*seconds*/) {
        if (!answer && !answer.error().was_asked) {
            result_.abandoned = answer.error().why;
            return;
        }
        auto drawn = draw_(seed_of(number));
        auto [judgement, evidence] = drawn.assess(options_.declared, answer, stop_);
        // The assessment may have been cut short.
        if (!is_failure(judgement.verdict) && stop_.requested()) return;
        result_.asked = std::max(result_.asked, number + 1);
        result_.tally.add({judgement.verdict});
        if (evidence) note_evidence(number, std::move(*evidence));
        if (is_failure(judgement.verdict))
            disagree({std::move(drawn), std::move(judgement), answer ? "" : answer.error().error_tail});
        // After a fault, the process has already ended.
        if (!answer || stops_at_first() || drawn_ >= restarted_at_ + min_requests_per_process)
            report_pending();
    }

    FuzzResult result() && {
        report_pending();
        result_.profile = derive_profile(evidence_);
        result_.tally.require(result_.profile.is_consistent());
        if (result_.abandoned || stop_.requested()) result_.tally.end_early();
        return std::move(result_);
    }

private:
    using Kind = std::tuple<Verdict, bool, std::vector<std::string_view>>;
    struct Failure {
        Case asked;
        Judgement judgement;
        std::string error_tail;

        [[nodiscard]] Kind kind() const {
            return {judgement.verdict, judgement.some_reading_permits, asked.rules(judgement)};
        }
    };

    std::uint64_t seed_of(Number number) const { return seeds_.at(number % seeds_.size()); }
    bool is_over() const { return result_.abandoned || has_found_enough() || is_past_deadline(); }
    bool is_past_deadline() const { return deadline_ && Clock::now() >= *deadline_; }
    bool stops_at_first() const {
        return options_.after_disagreement == FuzzOptions::AfterDisagreement::stop;
    }
    bool has_found_enough() const { return stops_at_first() && !result_.disagreements.empty(); }

    void note_evidence(Number number, Evidence shown) {
        if (evidence_.size() < most_evidence && seen_.insert(shown).second)
            evidence_.push_back({fmt::format("seed {}", seed_of(number)), std::move(shown)});
    }

    void disagree(Failure failure) {
        ++result_.wrong;
        if (!kinds_.contains(failure.kind())) pending_.push_back(std::move(failure));
    }

    // The search and the shrinker take turns, because an implementation may hold a lock.
    void report_pending() {
        if (pending_.empty()) return;
        searched_.end();
        restarted_at_ = drawn_;
        for (auto& failure : std::exchange(pending_, {})) {
            shrink_and_report(std::move(failure));
            if (is_past_deadline() || stop_.requested()) break;
        }
        shrinker_.end();
    }

    // One example is kept for each set of rules, of the case as found and as shrunk.
    void shrink_and_report(Failure failure) {
        if (has_found_enough() || !kinds_.insert(failure.kind()).second) return;
        // Each attempt to shrink a silence would cost as long a silence.
        if (failure.judgement.verdict != Verdict::timeout) shrink(failure);
        auto const kind = failure.kind();
        kinds_.insert(kind);
        if (!shrunk_kinds_.insert(kind).second) return;
        result_.disagreements.push_back({failure.asked.seed, failure.asked.group(failure.judgement),
                                         failure.asked.size(), failure.judgement, failure.error_tail});
        watcher_.found(result_.disagreements.back());
    }

    // Takes the first simpler case at which the implementation is wrong in the same way, again and again.
    void shrink(Failure& failure) {
        std::size_t tried = 0;
        for (bool smaller = true; smaller && tried < most_shrinks;) {
            smaller = false;
            for (auto& candidate : failure.asked.simpler()) {
                if (++tried > most_shrinks) break;
                smaller = replace_if_wrong_too(std::move(candidate), failure);
                if (smaller) break;
            }
        }
    }

    bool replace_if_wrong_too(Case candidate, Failure& failure) {
        auto const text = candidate.question();
        auto answer = shrinker_.ask(text);
        if (!answer && answer.error().is_about_previous) answer = shrinker_.ask(text);
        if (answer && !*answer) return false;  // stopped
        auto const response = answer.map([](std::optional<Response> const& given) { return *given; });
        auto judgement = candidate.assess(options_.declared, response, stop_).judgement;
        if (judgement.verdict != failure.judgement.verdict ||
            judgement.violated_rule != failure.judgement.violated_rule ||
            (judgement.some_reading_permits && !failure.judgement.some_reading_permits))
            return false;
        failure = {std::move(candidate), std::move(judgement), answer ? "" : answer.error().error_tail};
        return true;
    }

    Draw draw_;
    FuzzOptions const& options_;
    Stop const& stop_;
    FuzzWatcher const& watcher_;
    Implementation& searched_;
    Implementation shrinker_;
    std::optional<Clock::time_point> deadline_;
    generation::SeededDice more_seeds_;
    Number drawn_ = 0;
    Number restarted_at_ = 0;
    std::vector<Failure> pending_;
    // Of the open question and of the one before it, which may be answered a second time.
    std::array<std::uint64_t, 2> seeds_{};
    std::set<Kind> kinds_;
    std::set<Kind> shrunk_kinds_;
    std::vector<EvidenceOfCase> evidence_;
    std::set<Evidence> seen_;
    FuzzResult result_;
};

template <typename Case>
FuzzResult search_with(typename Search<Case>::Draw draw, Implementation& implementation,
                       FuzzOptions const& options, Stop const& stop, FuzzWatcher const& watcher) {
    Search<Case> search(std::move(draw), implementation, options, stop, watcher);
    ask_all(search, implementation);
    return std::move(search).result();
}

}  // namespace

OrFault<FuzzResult> fuzz(FuzzOptions const& options, Stop const& stop, FuzzWatcher const& watcher) {
    Implementation implementation(options.command, options.limits, stop, options.subject);
    auto const started = implementation.start();
    if (!started) return tl::unexpected(started.error());
    auto const identity = started->value_or(Identity{});
    auto const timeline = [&](std::uint64_t seed) {
        return FuzzedTimeline::draw(seed, identity.parameters, options.timing);
    };
    auto const scenario = [&](std::uint64_t seed) {
        return FuzzedScenario::draw(seed, conventions_required_if(options.with_optional));
    };
    auto result = options.subject == Subject::timeline
                      ? search_with<FuzzedTimeline>(timeline, implementation, options, stop, watcher)
                      : search_with<FuzzedScenario>(scenario, implementation, options, stop, watcher);
    result.implementation = identity;
    return result;
}

}  // namespace ssbroute::conformance
