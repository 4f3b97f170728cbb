#include "conformance/runner/investigation.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <iterator>
#include <limits>
#include <optional>
#include <utility>

#include "conformance/reports/scenario_text.hpp"
#include "conformance/results/json_members.hpp"
#include "conformance/runner/reduction.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;
using std::chrono::steady_clock;

// An experiment runs in this many new processes, so that a random choice rarely misleads it.
constexpr int confirmations = 3;
constexpr std::chrono::seconds time_per_search{3};

// NOLINTNEXTLINE(bugprone-exception-escape): the default constructor of a JSON value does not throw.
struct Observed {
    /// Under the declared readings.
    Judgement judgement;
    /// Also true if the answer contradicts the inferred readings.
    bool is_wrong = false;
    std::vector<Rule> rules;
    OrderedJson answer;
};

class Experiments {
public:
    Experiments(RunOptions const& options, PartialProfile followed, Stop const& stop)
        : options_(options), followed_(followed), stop_(stop) {}

    // Ends the previous process first. Call this before `ask`.
    void use_new_process() {
        auto limits = options_.limits;
        limits.faults_at_first = std::numeric_limits<std::size_t>::max();
        process_.emplace(options_.command, std::move(limits), stop_);
    }

    // Returns nullopt if the scenario is invalid or the run was stopped.
    [[nodiscard]] std::optional<Observed> ask(OrderedJson const& request) {
        if (stop_.requested()) return std::nullopt;
        auto const scenario = formats::read_scenario(formats::Json(request));
        if (!scenario) return std::nullopt;
        auto const answer = process_->ask(formats::to_line(request));
        auto const expected = generated_case(*scenario);
        if (!answer)
            return Observed{judge(expected, options_.declared, answer.error()), true, expected.rules, {}};
        if (!*answer) return std::nullopt;
        Expectation const expectation(*scenario, options_.conventions());
        Observed seen{judge(expected, expectation, options_.declared, **answer), true, expected.rules,
                      write_response(**answer)};
        if (is_failure(seen.judgement.verdict)) return seen;
        seen.is_wrong = is_failure(judge(expected, expectation, followed_, **answer).verdict);
        if (seen.is_wrong && seen.judgement.verdict == Verdict::conforms)
            seen.judgement.explanation = "got " + text(**answer);
        if (seen.is_wrong) seen.judgement.explanation += "; this contradicts the inferred readings";
        seen.judgement.some_reading_permits = true;
        return seen;
    }

    // The result in each of several new processes, optionally after an earlier request.
    [[nodiscard]] std::vector<Observed> repeat(OrderedJson const& request,
                                               OrderedJson const* earlier = nullptr) {
        std::vector<Observed> results;
        for (int i = 0; i < confirmations; ++i) {
            use_new_process();
            if (earlier != nullptr && !ask(*earlier)) break;
            if (auto seen = ask(request)) results.push_back(std::move(*seen));
        }
        return results;
    }

private:
    RunOptions const& options_;
    PartialProfile followed_;
    Stop const& stop_;
    std::optional<Implementation> process_;
};

std::ptrdiff_t count_wrong(std::vector<Observed> const& results) {
    return std::count_if(results.begin(), results.end(), [](Observed const& one) { return one.is_wrong; });
}

// The result keeps the verdict, and does not rank below the case.
void reduce(SmallestFailure& example, CaseReport const& original, Verdict verdict, Experiments& experiments) {
    experiments.use_new_process();
    auto const deadline = steady_clock::now() + time_per_search;
    auto const fails_alike = [&](Observed const& seen) {
        return seen.is_wrong && seen.judgement.verdict == verdict &&
               (original.some_reading_permits || !seen.judgement.some_reading_permits);
    };
    auto const still_fails = [&](OrderedJson const& candidate) {
        auto const seen = experiments.ask(candidate);
        return seen && fails_alike(*seen);
    };
    auto smallest = reduced(example.scenario, still_fails, deadline);
    if (smallest == example.scenario) return;
    // The candidates shared a process, so the result could depend on the earlier ones.
    auto const alone = experiments.repeat(smallest);
    if (std::count_if(alone.begin(), alone.end(), fails_alike) < confirmations) return;
    example.scenario = std::move(smallest);
    example.explanation = alone.front().judgement.explanation;
    example.replied = alone.front().judgement.replied;
    example.is_reduced = true;
}

// Returns false if the scenario has no long list.
bool note_long_lists(SmallestFailure& example) {
    auto const before = example.notes.size();
    auto const note = [&](OrderedJson const& holder, char const* name) {
        if (auto const size = list(holder, name).size(); size > max_listed_elements)
            example.notes.push_back(
                fmt::format("The size may matter: no failure was found with fewer than {} {}.", size, name));
    };
    auto const& instance = object(example.scenario, "instance");
    for (auto const* name : {"databases", "addresses", "pending_route_requests"}) note(instance, name);
    for (auto const& database : list(instance, "databases"))
        for (auto const* name : {"routes", "services"}) note(database, name);
    return example.notes.size() > before;
}

void note_values(SmallestFailure& example, Experiments& experiments) {
    experiments.use_new_process();
    auto const failure = experiments.ask(example.scenario);
    if (!failure) return;
    auto const deadline = steady_clock::now() + time_per_search;
    for (auto const& substitution : substitutions(example.scenario)) {
        if (steady_clock::now() > deadline) break;
        // A value that changes the rules, such as the name of the dynamic routing service, is no evidence.
        auto const passes = [&](Observed const& seen) {
            return seen.judgement.verdict <= Verdict::contested && !seen.is_wrong &&
                   seen.rules == failure->rules;
        };
        auto const first = experiments.ask(substitution.scenario);
        if (!first || !passes(*first)) continue;
        auto const alone = experiments.repeat(substitution.scenario);
        if (std::count_if(alone.begin(), alone.end(), passes) == confirmations)
            example.notes.push_back(fmt::format("It passes with {}.", substitution.description));
    }
}

}  // namespace

void investigate(Summary& summary, Report const& report, RunOptions const& options, Stop const& stop) {
    if (!summary.smallest_failure) return;
    auto& example = *summary.smallest_failure;
    auto const failing = std::find_if(report.cases.begin(), report.cases.end(),
                                      [&](CaseReport const& one) { return one.id == example.case_id; });
    // Each experiment could take as long again.
    if (failing->verdict == Verdict::timeout) return;
    Experiments experiments(options, summary.profile.followed(options.declared), stop);
    auto const alone = experiments.repeat(example.scenario);
    if (std::ssize(alone) < confirmations) return;

    auto const wrong = count_wrong(alone);
    if (wrong == confirmations) {
        reduce(example, *failing, alone.front().judgement.verdict, experiments);
        if (!note_long_lists(example)) note_values(example, experiments);
        return;
    }
    if (wrong > 0) {
        example.notes.push_back(fmt::format(
            "The answer varies: this case failed in {} of {} runs on its own.", wrong, confirmations));
        return;
    }
    // The answer is unchanged, so the case itself expects something other than the oracle does.
    if (failing->seen.size() == 1 && failing->seen.front().response == alone.front().answer) return;
    if (failing != report.cases.begin() &&
        count_wrong(experiments.repeat(example.scenario, &std::prev(failing)->question)) == confirmations) {
        example.notes.push_back(
            fmt::format("This case passes alone and fails after {}, so an earlier request matters. Look for "
                        "a stale cache.",
                        std::prev(failing)->id));
        summary.causes.clear();
        return;
    }
    example.notes.emplace_back(
        "This case passes alone, so an earlier request matters or the answer is random.");
}

}  // namespace ssbroute::conformance
