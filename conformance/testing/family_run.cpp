// Runs the cases of one test: a golden decision with its derived cases, or deduplication cases. They are
// judged like a filtered run of `conform`, so a test needs no other test, and can run in its own process.
#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <memory>
#include <ssbroute/testing/core.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/deduplication/probe.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/testing/judging.hpp"
#include "conformance/verdicts/decision_verdict.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "conformance/verdicts/ratchet.hpp"
#include "conformance/verdicts/sampling_plan.hpp"
#include "conformance/verdicts/tally.hpp"
#include "text/phrases.hpp"

struct ssbroute::testing_detail::TalliedCases {
    std::vector<conformance::TalliedCase> all;
};

namespace ssbroute::in_process {
namespace {

using namespace conformance;
using testing_detail::TestResult;
using testing_detail::TestSubject;

CaseIds decision_ids(bool with_derived) {
    auto const ids = built_in_decision_ids(with_derived);
    CaseIds all(ids.begin(), ids.end());
    all.insert(deduplication::case_ids().begin(), deduplication::case_ids().end());
    return all;
}

bool names_missing_case(KnownFailure const& line) {
    // A list can be shared with the other suites, whose cases are not in this library.
    if (is_derived_timeline(line.cases)) return false;
    static auto const golden = decision_ids(false);
    if (!may_match_derived(line.cases) || line.names_any(golden)) return line.is_missing_from(golden);
    static auto const all = decision_ids(true);
    return line.is_missing_from(all);
}

// The replies to the cases of one test.
class FamilyRun {
public:
    /// `ids` has one golden decision, or any deduplication cases.
    FamilyRun(std::vector<std::string> const& ids, TestSubject const& subject)
        : subject_(subject),
          has_shapes_(deduplication::is_case(ids.front())),
          status_{Suite::decisions, subject.options.strict,
                  subject.options.optional == OptionalCases::included, true} {
        if (has_shapes_)
            measure_shapes(ids);
        else
            ask_family(ids.front());
    }
    FamilyRun(FamilyRun const&) = delete;
    FamilyRun& operator=(FamilyRun const&) = delete;

    void repeat_listed_cases(ListedVerdicts const& listed) {
        if (has_shapes_) return;  // a shape has sent hundreds of requests already
        SamplingPlan plan(Sampled::listed_cases, listed);
        while (auto const round = plan.next_round(status_))
            for (auto const& request : round->requests) ask(request);
    }

    [[nodiscard]] RunStatus const& status() const { return status_; }

    [[nodiscard]] std::string explain(std::size_t place) const {
        return cases_[place].id + ": " +
               explanation_of(cases_[place], replies_[place].worst, subject_.options.profile);
    }

    [[nodiscard]] std::vector<std::string> notes() const {
        if (!warning_.empty()) return {"in the shape two-identifiers, " + warning_};
        for (std::size_t place = 0; place < cases_.size(); ++place)
            if (auto const& one = status_.cases[place]; one.is_tolerated() && one.has_error)
                return {fmt::format("the router threw an exception on {}: {}", one.id,
                                    replies_[place].worst.explanation)};
        return {};
    }

private:
    struct Replies {
        std::vector<Response> distinct;
        Judgement worst{Verdict::conforms, ""};
    };

    void ask_family(std::string const& case_id) {
        cases_ = selected_family(case_id, subject_.options.optional);
        replies_.resize(cases_.size());
        // Optional cases are either left out or required, so none is marked.
        for (auto const& one : cases_) status_.cases.push_back({one.id});
        for (std::size_t place = 0; place < cases_.size(); ++place) ask({place, true});
    }

    void measure_shapes(std::vector<std::string> const& ids) {
        auto const ask_router = [&](Scenario const& scenario, std::string const& /*json*/) {
            return response_of(subject_.router, scenario, "");
        };
        for (auto const& case_id : ids) {
            // Only a set of outcomes has no result, and a router cannot return one.
            auto shape = deduplication::measure(case_id, ask_router).value();
            cases_.emplace_back(generated_case(shape.scenario)).id = case_id;
            replies_.push_back({{}, std::move(shape.judgement)});
            warning_ += shape.warning;
        }
        for (std::size_t place = 0; place < cases_.size(); ++place)
            status_.cases.push_back({cases_[place].id, replies_[place].worst.verdict});
    }

    void ask(SampleRequest request) {
        auto const& golden = cases_[request.place];
        auto response = response_of(subject_.router, golden.scenario, golden.id);
        auto& [distinct, worst] = replies_[request.place];
        auto& one = status_.cases[request.place];
        // The text of an exception can contain a counter or a time.
        bool const is_error = std::holds_alternative<Refused>(response);
        if (!request.is_judged || (is_error && one.has_error) ||
            std::find(distinct.begin(), distinct.end(), response) != distinct.end())
            return;
        auto judgement = judge_decision(golden, response, declared(subject_.options.profile),
                                        conventions(subject_.options.optional));
        if (judgement.verdict > worst.verdict) worst = std::move(judgement);
        distinct.push_back(std::move(response));
        one.verdict = worst.verdict;
        one.distinct_replies = distinct.size();
        one.has_error = one.has_error || is_error;
    }

    TestSubject const& subject_;
    bool has_shapes_;
    std::vector<formats::GoldenCase> cases_;
    std::vector<Replies> replies_;
    RunStatus status_;
    std::string warning_;
};

TestResult result_of(FamilyRun const& run, ListComparison const& comparison) {
    auto const& status = run.status();
    auto const& cases = status.cases;
    auto tallied = std::make_shared<testing_detail::TalliedCases>();
    Tally tally(status.is_strict);
    std::string failure;
    for (std::size_t place = 0; place < cases.size(); ++place) {
        tally.add(tallied->all.emplace_back(status.tallied(cases[place], comparison.known[place])));
        // One bug usually fails many derived cases, so only the first failure is explained.
        if (tally.failures() > 0 && failure.empty()) failure = run.explain(place);
    }
    if (tally.failures() > 0)
        failure += fmt::format("\nFailed cases in this test: {} of {}\n", tally.failures(), cases.size());
    if (!comparison.changes.empty()) failure += "Lines to change in the list of known failures:\n";
    for (auto const& change : comparison.changes) failure += fmt::format("  {}\n", change);

    auto result = counts_of(tally);
    result.failure = std::move(failure);
    result.cases = std::move(tallied);
    if (auto const& golden = cases.front(); golden.verdict == Verdict::unsupported)
        result.skip_reason = fmt::format("The router declined {}", golden.id);
    else if (is_failure(golden.verdict) && comparison.known.front() == Known::yes)
        result.skip_reason = fmt::format("Known failure: {} {}", id(golden.verdict), golden.id);
    result.notes = comparison.notes;
    for (auto& note : run.notes()) result.notes.push_back(std::move(note));
    if (tally.newer_than_list() > 0)
        result.notes.push_back(
            fmt::format("{} newer than the list of known failures",
                        counted(tally.newer_than_list(), "declined case is", "declined cases are")));
    return result;
}

TestResult run_cases(std::vector<std::string> const& ids, TestSubject const& subject) {
    if (subject.options.known_failures.empty()) {
        FamilyRun const run(ids, subject);
        return result_of(run, {.known = std::vector<Known>(run.status().cases.size())});
    }
    auto const known = read_known_failures(subject.options.known_failures);
    if (!known)
        return {fmt::format("Cannot use the list of known failures: {}: {}", known.error().where,
                            known.error().message)};
    FamilyRun run(ids, subject);
    run.repeat_listed_cases(known->listed_verdicts());
    return result_of(run, compare_with_list(run.status(), *known, names_missing_case, edition_of));
}

}  // namespace
}  // namespace ssbroute::in_process

namespace ssbroute {

std::vector<CaseVerdict> run_golden_case(std::string const& case_id, RouterUnderTest const& router,
                                         Profile const& profile, OptionalCases optional) {
    testing_detail::TestSubject const subject(router, profile, optional);
    in_process::FamilyRun const run({case_id}, subject);
    std::vector<CaseVerdict> results;
    for (auto const& one : run.status().cases) {
        bool const failed = run.status().tallied(one).fails(true);
        results.push_back({std::string(one.id), std::string(id(one.verdict)), failed,
                           failed ? run.explain(results.size()) : ""});
    }
    return results;
}

testing_detail::TestResult testing_detail::run_conformance_test(std::string const& case_id,
                                                                TestSubject const& subject) {
    return in_process::run_cases({case_id}, subject);
}

testing_detail::TestResult testing_detail::run_deduplication_test(TestSubject const& subject) {
    auto result = in_process::run_cases(conformance::deduplication::case_ids(), subject);
    // The reason is about the first case, which does not stand for the others here.
    result.skip_reason.clear();
    if (result.failure.empty()) result.failure = suite_failure({result});
    return result;
}

std::string testing_detail::suite_failure(std::vector<TestResult> const& results) {
    conformance::Tally tally(false);
    for (auto const& result : results) {
        if (!result.failure.empty()) return "";
        for (auto const& one : result.cases->all) tally.add(one);
    }
    // A process may run a single test, which must not fail for tolerated replies or cases of a later edition.
    bool const has_declined = tally.count(conformance::Verdict::unsupported) > tally.newer_than_list();
    return has_declined && tally.fails_untested() ? "Nothing was tested, because the router declined the "
                                                    "cases. To accept that, list them in known_failures."
                                                  : "";
}

}  // namespace ssbroute
