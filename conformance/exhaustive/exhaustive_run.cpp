#include "conformance/exhaustive/exhaustive_run.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "conformance/generation/conventions.hpp"
#include "conformance/runner/asking.hpp"
#include "conformance/runner/isolation.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

// Hands out scenarios to the jobs and tallies the answers. A question is an index into `numbers`.
class ScopeQuestions {
public:
    ScopeQuestions(Scope const& scenarios, std::span<std::size_t const> numbers, RunOptions const& options,
                   Stop const& stop)
        : scope_(scenarios), numbers_(numbers), options_(options), stop_(stop), verdicts_(numbers.size()) {}

    std::optional<std::size_t> next() {
        std::lock_guard const lock(mutex_);
        bool const has_failed_enough = options_.most_failures && failures_ >= *options_.most_failures;
        if (has_failed_enough || next_ == numbers_.size()) return std::nullopt;
        return next_++;
    }

    [[nodiscard]] std::string question(std::size_t index) const {
        return formats::to_line(formats::write_scenario(scenario(index)));
    }

    void put(std::size_t index, OrFault<Response> const& answer, double /*seconds*/) {
        auto const parts = scope_.scenario(numbers_[index]);
        auto assessment = assess(parts.built(), options_.declared, answer, options_.conventions());
        auto const convention = options_.requires_optional ? "" : generation::convention_of(parts);
        bool const is_excused = !convention.empty();
        auto& judgement = assessment.judgement;
        judgement = answer ? excused(std::move(judgement), convention)
                           : excused_if_it_recurs(std::move(judgement), answer.error(), question(index),
                                                  convention, options_, stop_);
        auto const verdict = judgement.verdict;
        std::lock_guard const lock(mutex_);
        auto const earlier = std::exchange(verdicts_[index], TalliedCase{verdict, !is_excused, Known::no,
                                                                         answer || answer.error().was_asked});
        if (!earlier) ++done_;
        if (assessment.evidence && !is_excused) {
            auto& first = evidence_.try_emplace(std::move(*assessment.evidence), index).first->second;
            first = std::min(first, index);
        }
        if (!is_failure(verdict)) return;
        if (!earlier || !is_failure(earlier->verdict)) ++failures_;
        keep_example(index, std::move(judgement), answer ? "" : answer.error().error_tail);
    }

    [[nodiscard]] Progress progress() {
        std::lock_guard const lock(mutex_);
        return {done_, failures_, numbers_.size()};
    }

    // Must be called after all jobs have ended.
    ExhaustiveResult result() {
        ExhaustiveResult totals;
        totals.tally = Tally(options_.is_strict);
        for (auto const& one : verdicts_)
            if (one) totals.tally.add(*one);
        if (done_ < numbers_.size()) totals.tally.end_early();
        for (auto const& [key, example] : examples_) totals.examples.push_back(example);
        std::vector<EvidenceOfCase> evidence;
        evidence.reserve(evidence_.size());
        for (auto const& [shown, index] : evidence_) evidence.push_back({scope_.id(numbers_[index]), shown});
        totals.profile = derive_profile(evidence);
        totals.tally.require(totals.profile.is_consistent());
        return totals;
    }

private:
    [[nodiscard]] Scenario scenario(std::size_t index) const {
        return scope_.scenario(numbers_[index]).built();
    }

    void keep_example(std::size_t index, Judgement judgement, std::string error_tail) {
        constexpr std::size_t max_examples = 5;
        // A second reply replaces the first.
        examples_.erase({!judgement.some_reading_permits, index});
        auto& example = examples_[{judgement.some_reading_permits, index}];
        example.id = scope_.id(numbers_[index]);
        example.question = formats::write_scenario(scenario(index));
        example.verdict = judgement.verdict;
        example.explanation = std::move(judgement.explanation);
        example.error_tail = std::move(error_tail);
        if (examples_.size() > max_examples) examples_.erase(std::prev(examples_.end()));
    }

    Scope const& scope_;
    std::span<std::size_t const> numbers_;
    RunOptions const& options_;
    Stop const& stop_;
    std::mutex mutex_;
    std::vector<std::optional<TalliedCase>> verdicts_;
    // Failures that some reading permits come last.
    std::map<std::pair<bool, std::size_t>, CaseReport> examples_;
    std::map<Evidence, std::size_t> evidence_;  // maps to the first question that produced it
    std::size_t next_ = 0;
    std::size_t done_ = 0;
    std::size_t failures_ = 0;
};

}  // namespace

OrFault<ExhaustiveResult> run_exhaustively(Scope const& scenarios, std::span<std::size_t const> numbers,
                                           RunOptions const& options, Stop const& stop,
                                           std::function<void(Progress const&)> const& watch) {
    auto const identity = Implementation(options.command, options.limits, stop).start();
    if (!identity) return tl::unexpected(identity.error());
    ScopeQuestions questions(scenarios, numbers, options, stop);
    run_jobs(questions, options, stop, watch);
    auto result = questions.result();
    result.implementation = identity->value_or(Identity{});
    return result;
}

}  // namespace ssbroute::conformance
