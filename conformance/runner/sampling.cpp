// Each round starts new processes, because a pick can depend on a per-process hash seed.
#include "conformance/runner/sampling.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "conformance/derived/derived_id.hpp"
#include "conformance/runner/asking.hpp"
#include "conformance/runner/recording.hpp"

namespace ssbroute::conformance {
namespace {

constexpr std::size_t sampling_rounds = 30;
// An implementation counts as deterministic after this many cases, or this many rounds, without variation.
constexpr std::size_t steady_cases = 100;
constexpr std::size_t steady_rounds = 10;
// Listed cases that have not failed yet share this many requests per round.
constexpr std::size_t requests_for_listed_cases = 1000;
constexpr std::size_t max_copies_per_round = 20;

// Asks the cases of one round, and adds the replies to the report.
class SamplingRound {
public:
    // `copies` says how often to ask each case. The round starts at case `first` and wraps around.
    SamplingRound(Report& report, std::span<SelectedCase const> cases, std::span<std::size_t const> copies,
                  std::size_t first)
        : report_(report), cases_(cases), copies_(copies) {
        for (std::size_t i = 0; i < cases.size(); ++i) {
            auto const place = (first + i) % cases.size();
            if (place == 0 || !continues_sequence(cases[place].id)) add_sequence(place);
        }
    }

    std::optional<std::size_t> next() {
        std::lock_guard const lock(mutex_);
        return queue_.next(places_.size(), [&](std::size_t number) {
            return continues_sequence(cases_[places_[number]].id);
        });
    }

    [[nodiscard]] std::string question(std::size_t number) const {
        return cases_[places_[number]].suite_case->question();
    }

    void put(std::size_t number, OrFault<Response> const& reply, double seconds) {
        auto const place = places_[number];
        std::lock_guard const lock(mutex_);
        ++done_;
        if (copies_[place] == 0 || (!reply && !reply.error().was_asked)) return;
        auto& one = report_.cases[place];
        one.seconds += seconds;
        if (count_repeated_reply(one, reply)) return;
        auto const& asked = *cases_[place].suite_case;
        auto const judgement = reply ? asked.judge(*reply) : asked.judge(reply.error());
        if (has_only_new_wording(one, reply, judgement)) return;
        add_reply(one, asked, reply, judgement);
    }

    [[nodiscard]] Progress progress() {
        std::lock_guard const lock(mutex_);
        return {done_, 0, places_.size()};
    }

private:
    // A sequence is sent whole, even if only one of its cases is sampled.
    void add_sequence(std::size_t begin) {
        auto times = copies_[begin];
        auto end = begin + 1;
        for (; end < cases_.size() && continues_sequence(cases_[end].id); ++end)
            times = std::max(times, copies_[end]);
        for (; times > 0; --times)
            for (auto place = begin; place < end; ++place) places_.push_back(place);
    }

    // The text of an error, a fault or `unsupported` can contain a request id or a time.
    static bool has_only_new_wording(CaseReport const& one, OrFault<Response> const& reply,
                                     Judgement const& judgement) {
        std::string const member(
            id(reply && std::holds_alternative<Refused>(*reply) ? Verdict::error : judgement.verdict));
        return std::any_of(one.seen.begin(), one.seen.end(),
                           [&](AnswerSeen const& seen) { return seen.response.contains(member); });
    }

    Report& report_;
    std::span<SelectedCase const> cases_;
    std::span<std::size_t const> copies_;
    std::vector<std::size_t> places_;
    std::mutex mutex_;
    RequestQueue queue_;
    std::size_t done_ = 0;
};

// The line of a golden case does not require its derived cases to fail, but it can be the verdict of one that
// does.
bool is_better_than_listed(Report const& report, CaseReport const& one, RunOptions const& options) {
    auto line = options.known.find(one.id);
    if (line == options.known.end() && one.verdict >= Verdict::unsupported)
        line = options.known.find(original_of(one.id));
    return line != options.known.end() && one.verdict < line->second && is_required(report, one);
}

// A fault costs a new process or a timeout. In an optional case, the verdict does not show it.
bool has_fault(CaseReport const& one) {
    return std::any_of(one.seen.begin(), one.seen.end(), [](AnswerSeen const& seen) {
        return verdict_with_id(seen.response.begin().key()) >= Verdict::crash;
    });
}

bool has_varied(Report const& report) {
    return std::any_of(report.cases.begin(), report.cases.end(),
                       [](CaseReport const& one) { return one.seen.size() > 1; });
}

std::vector<std::size_t> copies_per_case(Report const& report, Sampled sampled, RunOptions const& options) {
    auto const is_listed = [&](CaseReport const& one) { return is_better_than_listed(report, one, options); };
    auto const listed =
        static_cast<std::size_t>(std::count_if(report.cases.begin(), report.cases.end(), is_listed));
    bool const varies = has_varied(report);
    auto const copies_of = [&](CaseReport const& one) -> std::size_t {
        if (has_fault(one)) return 0;
        if (is_listed(one)) return 1 + requests_for_listed_cases / listed;
        if (sampled == Sampled::listed_cases) return 0;
        // A generator with a fixed seed would repeat its picks in an exact replay.
        if (!varies) return is_derived(one.id) ? 1 : 2;
        if (!is_required(report, one)) return 0;
        // The more outcomes a case has, the rarer a wrong one can be.
        return is_failure(one.verdict) ? 1 : one.seen.size();
    };
    // Histories are expensive to produce and to judge.
    auto const limit = report.suite == Suite::decisions ? max_copies_per_round : 1;
    std::vector<std::size_t> copies;
    for (auto const& one : report.cases) copies.push_back(std::min(copies_of(one), limit));
    return copies;
}

}  // namespace

void sample(Report& report, std::span<SelectedCase const> cases, Sampled sampled, RunOptions const& options,
            Stop const& stop, std::function<void(Progress const&)> const& watch) {
    if (report.ending != Ending::complete) return;
    std::size_t repeated_cases = 0;
    std::size_t requests = 0;
    for (std::size_t number = 0; number < sampling_rounds && !stop.requested(); ++number) {
        bool const varies = has_varied(report);
        if (!varies && (repeated_cases >= steady_cases || number == steady_rounds)) break;
        auto const copies = copies_per_case(report, sampled, options);
        // The order is kept until an answer varies, so that a stale cache is not mistaken for randomness.
        SamplingRound round(report, cases, copies, varies ? number * cases.size() / sampling_rounds : 0);
        if (round.progress().all == 0) break;
        run_jobs(round, options, stop, [&](Progress const& progress) {
            watch({requests + progress.done, 0,
                   requests + progress.all * (varies ? sampling_rounds - number : 1)});
        });
        requests += round.progress().done;
        repeated_cases +=
            copies.size() - static_cast<std::size_t>(std::count(copies.begin(), copies.end(), 0U));
    }
    if (stop.requested()) report.ending = Ending::interrupted;
    if (!has_varied(report)) return;
    settle(report, cases, options);
    if (sampled == Sampled::all_cases && !stop.requested())
        report.notes.push_back(fmt::format(
            "the answers vary, so the cases were repeated in {} rounds; a rarer failure can be missed",
            sampling_rounds));
}

}  // namespace ssbroute::conformance
