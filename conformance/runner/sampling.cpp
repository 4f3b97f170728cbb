// Each round starts new processes, because a pick can depend on a per-process hash seed.
#include "conformance/runner/sampling.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <mutex>
#include <optional>
#include <string>

#include "conformance/derived/derived_id.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/results/known_failures.hpp"
#include "conformance/runner/asking.hpp"
#include "conformance/runner/isolation.hpp"
#include "conformance/runner/recording.hpp"

namespace ssbroute::conformance {
namespace {

// Asks the cases of one round, and adds the replies to the report.
class SamplingRound {
public:
    SamplingRound(Report& report, std::span<SelectedCase const> cases,
                  std::span<SampleRequest const> requests, RunOptions const& options, Stop const& stop)
        : report_(report), cases_(cases), requests_(requests), options_(options), stop_(stop) {}

    std::optional<std::size_t> next() {
        std::lock_guard const lock(mutex_);
        return queue_.next(requests_.size(), [&](std::size_t number) {
            return continues_sequence(cases_[requests_[number].place].id);
        });
    }

    [[nodiscard]] std::string question(std::size_t number) const {
        return cases_[requests_[number].place].suite_case->question();
    }

    void put(std::size_t number, OrFault<Response> const& reply, double seconds) {
        auto const place = requests_[number].place;
        auto const& asked = *cases_[place].suite_case;
        // A round can consist of cases that are known to crash, which is no reason to give up on the run.
        bool const is_judged = requests_[number].is_judged && (reply || !reply.error().is_abandoned);
        std::optional<Judgement> of_fault;
        if (is_judged && !reply)
            of_fault = excused_if_it_recurs(asked.judge(reply.error()), reply.error(), asked.question(),
                                            asked.convention(), options_, stop_);
        std::lock_guard const lock(mutex_);
        ++done_;
        if (!is_judged) return;
        auto& one = report_.cases[place];
        one.seconds += seconds;
        if (count_repeated_reply(one, reply) || has_only_new_wording(one, reply)) return;
        add_reply(one, asked, reply, of_fault ? *of_fault : asked.judge(*reply));
    }

    [[nodiscard]] Progress progress() {
        std::lock_guard const lock(mutex_);
        return {done_, 0, requests_.size()};
    }

private:
    // The text of an error, a fault or `unsupported` can contain a request id or a time.
    static bool has_only_new_wording(CaseReport const& one, OrFault<Response> const& reply) {
        if (reply && !std::holds_alternative<Refused>(*reply) && !std::holds_alternative<Unsupported>(*reply))
            return false;
        auto const member =
            reply ? write_response(*reply).begin().key() : std::string(id(verdict_of(reply.error())));
        return std::any_of(one.seen.begin(), one.seen.end(),
                           [&](AnswerSeen const& seen) { return seen.response.contains(member); });
    }

    Report& report_;
    std::span<SelectedCase const> cases_;
    std::span<SampleRequest const> requests_;
    RunOptions const& options_;
    Stop const& stop_;
    std::mutex mutex_;
    RequestQueue queue_;
    std::size_t done_ = 0;
};

}  // namespace

void sample(Report& report, std::span<SelectedCase const> cases, Sampled sampled, RunOptions const& options,
            Stop const& stop, std::function<void(Progress const&)> const& watch) {
    if (!tally_of(report).is_finished()) return;
    SamplingPlan plan(sampled, options.known);
    std::size_t requests = 0;
    while (!stop.requested()) {
        auto const planned = plan.next_round(status_of(report));
        if (!planned) break;
        SamplingRound round(report, cases, planned->requests, options, stop);
        run_jobs(round, options, stop, [&](Progress const& progress) {
            watch({requests + progress.done, 0, requests + progress.all * planned->rounds_left});
        });
        requests += round.progress().done;
    }
    if (stop.requested()) report.ending = Ending::interrupted;
    if (!has_varied(status_of(report))) return;
    settle(report, cases, options);
    if (sampled != Sampled::all_cases || stop.requested()) return;
    add_caveat(report, "The answers vary, so the list of known failures can miss a rare one.");
    report.notes.push_back(fmt::format(
        "the answers vary, so the cases were repeated in {} rounds; a rarer failure can be missed",
        sampling_rounds));
}

}  // namespace ssbroute::conformance
