#include "conformance/verdicts/sampling_plan.hpp"

#include <algorithm>

#include "conformance/derived/derived_id.hpp"

namespace ssbroute::conformance {
namespace {

// An implementation counts as deterministic after this many cases, or this many rounds, without variation.
constexpr std::size_t steady_cases = 100;
constexpr std::size_t steady_rounds = 10;
// Listed cases that have not failed yet share this many requests per round.
constexpr std::size_t requests_for_listed_cases = 1000;
constexpr std::size_t max_copies_per_round = 20;

// The line of a golden case does not require its derived cases to fail, but it can be the verdict of one that
// does.
bool is_better_than_listed(RunStatus const& run, CaseStatus const& one, ListedVerdicts const& listed) {
    auto line = listed.find(one.id);
    if (line == listed.end() && one.verdict >= Verdict::differs) line = listed.find(original_of(one.id));
    return line != listed.end() && one.listed() < line->second && run.is_required(one);
}

std::vector<std::size_t> copies_per_case(RunStatus const& run, Sampled sampled,
                                         ListedVerdicts const& listed) {
    auto const is_listed = [&](CaseStatus const& one) { return is_better_than_listed(run, one, listed); };
    auto const count = static_cast<std::size_t>(std::count_if(run.cases.begin(), run.cases.end(), is_listed));
    bool const varies = has_varied(run);
    auto const copies_of = [&](CaseStatus const& one) -> std::size_t {
        // A fault costs a new process or a timeout.
        if (one.has_fault) return 0;
        if (is_listed(one)) return 1 + requests_for_listed_cases / count;
        if (sampled == Sampled::listed_cases) return 0;
        // A generator with a fixed seed would repeat its picks in an exact replay.
        if (!varies) return is_derived(one.id) ? 1 : 2;
        if (!run.is_required(one)) return 0;
        // The more outcomes a case has, the rarer a wrong one can be.
        return is_failure(one.verdict) ? 1 : one.distinct_replies;
    };
    // Histories are expensive to produce and to judge.
    auto const limit = run.suite == Suite::decisions ? max_copies_per_round : 1;
    std::vector<std::size_t> copies;
    for (auto const& one : run.cases) copies.push_back(std::min(copies_of(one), limit));
    return copies;
}

// Starts at case `first` and wraps around. A sequence is sent whole, even if only one of its cases is
// sampled.
std::vector<SampleRequest> requests_for(std::vector<CaseStatus> const& cases,
                                        std::vector<std::size_t> const& copies, std::size_t first) {
    std::vector<SampleRequest> requests;
    for (std::size_t i = 0; i < cases.size(); ++i) {
        auto const begin = (first + i) % cases.size();
        if (begin > 0 && continues_sequence(cases[begin].id)) continue;
        auto times = copies[begin];
        auto end = begin + 1;
        for (; end < cases.size() && continues_sequence(cases[end].id); ++end)
            times = std::max(times, copies[end]);
        for (; times > 0; --times)
            for (auto place = begin; place < end; ++place) requests.push_back({place, copies[place] > 0});
    }
    return requests;
}

}  // namespace

bool has_varied(RunStatus const& run) {
    return std::any_of(run.cases.begin(), run.cases.end(),
                       [](CaseStatus const& one) { return one.distinct_replies > 1; });
}

std::optional<PlannedRound> SamplingPlan::next_round(RunStatus const& run) {
    bool const varies = has_varied(run);
    if (rounds_ == sampling_rounds ||
        (!varies && (repeated_cases_ >= steady_cases || rounds_ == steady_rounds)))
        return std::nullopt;
    auto const copies = copies_per_case(run, sampled_, listed_);
    // The order is kept until an answer varies, so that a stale cache is not mistaken for randomness.
    PlannedRound round{
        requests_for(run.cases, copies, varies ? rounds_ * run.cases.size() / sampling_rounds : 0),
        varies ? sampling_rounds - rounds_ : 1};
    if (round.requests.empty()) return std::nullopt;
    ++rounds_;
    repeated_cases_ += copies.size() - static_cast<std::size_t>(std::count(copies.begin(), copies.end(), 0U));
    return round;
}

}  // namespace ssbroute::conformance
