#include "conformance/runner/runner.hpp"

#include <algorithm>
#include <atomic>
#include <fmt/format.h>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

#include "conformance/derived/derived_id.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/results/majority.hpp"
#include "conformance/runner/asking.hpp"
#include "conformance/runner/distribution.hpp"
#include "conformance/runner/isolation.hpp"
#include "conformance/runner/recording.hpp"
#include "conformance/runner/self_checks.hpp"
#include "io/system/system.hpp"
#include "text/phrases.hpp"
#include "text/wildcard.hpp"
#include "version.hpp"

namespace ssbroute::conformance {
namespace {

struct Answer {
    OrFault<Response> what;
    Judgement judgement;
    double seconds;
};

bool is_listed_as_known(RunOptions const& options, std::string const& case_id) {
    auto const is_listed = [&](std::string_view listed_id) {
        auto const line = options.known.find(listed_id);
        return line != options.known.end() && line->second.verdict != Verdict::differs;
    };
    return is_listed(case_id) || is_listed(original_of(case_id));
}

// Hands out the questions of all cases to the jobs, and collects the answers.
class Questions {
public:
    using Number = std::size_t;

    Questions(std::span<SelectedCase const> cases, RunOptions const& options, Stop const& stop)
        : cases_(cases), options_(options), stop_(stop), answers_(cases.size() * options.repeat) {}

    // Each job calls this from its own thread. The job that starts a sequence gets all of its cases.
    std::optional<Number> next() {
        if (has_failed_enough()) return std::nullopt;
        std::lock_guard const lock(mutex_);
        return queue_.next(answers_.size(), [&](Number number) {
            return continues_sequence(cases_[number / options_.repeat].id);
        });
    }
    [[nodiscard]] std::string question(Number number) const { return asked(number).question(); }
    void put(Number number, OrFault<Response> what, double seconds) {
        auto judgement = judge(number, what);
        if (judgement.verdict == Verdict::unsupported && stop_.requested()) return;  // cut short
        std::lock_guard const lock(mutex_);
        auto& kept = answers_[number];
        if (!kept) ++done_;
        if (kept && counts(number, *kept)) --failures_;
        kept = Answer{std::move(what), std::move(judgement), seconds};
        if (counts(number, *kept)) ++failures_;
    }

    [[nodiscard]] bool has_failed_enough() const {
        return options_.most_failures && failures_ >= *options_.most_failures;
    }
    [[nodiscard]] Progress progress() const { return {done_, failures_, answers_.size()}; }
    // Once all jobs have ended.
    [[nodiscard]] std::span<std::optional<Answer> const> answers_to(std::size_t place) const {
        return std::span(answers_).subspan(place * options_.repeat, options_.repeat);
    }

private:
    [[nodiscard]] SuiteCase const& asked(Number number) const {
        return *cases_[number / options_.repeat].suite_case;
    }
    // With --repeat most answers are the same as the one before, which is judged already.
    [[nodiscard]] Judgement judge(Number number, OrFault<Response> const& what) {
        if (!what)
            return excused_if_it_recurs(asked(number).judge(what.error()), what.error(), question(number),
                                        asked(number).convention(), options_, stop_);
        if (number % options_.repeat != 0) {
            std::lock_guard const lock(mutex_);
            auto const& before = answers_[number - 1];
            if (before && before->what && *before->what == *what) return before->judgement;
        }
        return asked(number).judge(*what);
    }
    [[nodiscard]] bool counts(Number number, Answer const& answer) const {
        CaseStatus const status{.id = cases_[number / options_.repeat].id,
                                .verdict = answer.judgement.verdict,
                                .is_optional = !asked(number).convention().empty(),
                                .has_error = answer.what && std::holds_alternative<Refused>(*answer.what),
                                .fails_deliveries = answer.judgement.fails_deliveries};
        if (status.is_optional && !options_.requires_optional && !is_fault(status.verdict)) return false;
        return options_.fails_list ? options_.fails_list(status) : is_failure(status.verdict);
    }

    std::span<SelectedCase const> cases_;
    RunOptions const& options_;
    Stop const& stop_;
    std::mutex mutex_;
    std::vector<std::optional<Answer>> answers_;  // all repetitions of a case behind each other
    RequestQueue queue_;
    std::atomic<std::size_t> done_{0};
    std::atomic<std::size_t> failures_{0};
};

std::optional<CaseReport> report_of(SelectedCase const& selected,
                                    std::span<std::optional<Answer> const> answers) {
    if (std::none_of(answers.begin(), answers.end(), [](auto const& one) { return one.has_value(); }))
        return std::nullopt;
    auto report = selected.suite_case->report();
    report.convention = selected.suite_case->convention();
    report.position = selected.position;
    for (auto const& answer : answers) {
        if (!answer) continue;
        report.seconds += answer->seconds;
        if (!count_repeated_reply(report, answer->what))
            add_reply(report, *selected.suite_case, answer->what, answer->judgement);
    }
    return report;
}

// A long history that the declared answers permit gives no evidence. If the other replies show different
// answers, it must be permitted under those too.
void check_inferred_answers(Report& report, std::span<SelectedCase const> cases, Questions const& questions) {
    for (std::set checked = {report.declared.answers};;) {
        auto const profile = summarize(report).profile.followed(report.declared).answers;
        if (!checked.insert(profile).second) return;
        std::size_t place = 0;
        for (auto& one : report.cases) {
            while (cases[place].position != one.position) ++place;
            for (auto const& answer : questions.answers_to(place))
                if (answer && answer->judgement.verdict == Verdict::conforms)
                    add_evidence(one, cases[place].suite_case->evidence_against(profile, *answer->what));
        }
    }
}

Report empty_report(std::span<SelectedCase const> cases, RunOptions const& options) {
    Report report;
    report.suite = options.suite;
    report.suite_version = version;
    report.platform = system::description();
    report.command = options.command;
    report.timing = options.timing;
    report.repeat = options.repeat;
    report.declared = options.declared;
    report.requires_optional = options.requires_optional;
    report.is_strict = options.is_strict;
    report.selected = cases.size();
    return report;
}

}  // namespace

CaseFilter filter_of(std::vector<std::string> const& globs) {
    if (globs.empty()) return {};
    std::vector<std::string> prefixes;
    for (auto const& glob : globs) prefixes.emplace_back(literal_prefix(glob));
    return {std::move(prefixes), [globs](std::string const& case_id) {
                auto const group = std::string_view(case_id).substr(0, case_id.rfind('/'));
                return std::any_of(globs.begin(), globs.end(), [&](std::string const& glob) {
                    return matches_glob(glob, case_id) || glob == group;
                });
            }};
}

CaseFilter candidates_for(std::vector<std::string> const& filters) {
    bool const has_rule = std::any_of(filters.begin(), filters.end(),
                                      [](std::string const& one) { return rule_id(one).has_value(); });
    return has_rule ? CaseFilter{} : filter_of(filters);
}

Expected<std::vector<std::size_t>> select(std::span<CaseLabel const> cases,
                                          std::vector<std::string> const& filters, Shard shard) {
    std::vector<bool> is_selected(cases.size(), filters.empty());
    for (auto const& filter : filters) {
        auto const by_id = filter_of({filter});
        bool has_match = false;
        for (std::size_t i = 0; i < cases.size(); ++i) {
            auto const& [case_id, case_rules] = cases[i];
            if (by_id.selects(case_id) || std::count(case_rules.begin(), case_rules.end(), filter) > 0)
                is_selected[i] = has_match = true;
        }
        if (!has_match)
            return tl::unexpected(
                Error{"--filter " + filter, "no case matches; `ssbroute conform --list` prints the ids"});
    }
    std::vector<std::size_t> places;
    std::size_t matching = 0;
    for (std::size_t i = 0; i < cases.size(); ++i) {
        if (!is_selected[i]) continue;
        if (matching == 0 || !continues_sequence(cases[i].id)) ++matching;
        if ((matching - 1) % shard.of == shard.number - 1) places.push_back(i);
    }
    return places;
}

void warn_of_wrong_cases(std::span<Report> reports, std::span<SelectedCase const> cases) {
    std::vector<std::string_view> ids;
    for (auto const& one : cases)
        if (one.suite_case->contradicts_oracle()) ids.emplace_back(one.id);
    if (ids.empty()) return;
    reports.front().warnings.push_back(
        fmt::format("{} an answer that the oracle allows under no reading{} {}",
                    counted(ids.size(), "case permits", "cases permit"),
                    ids.size() == 1 ? ":" : "; the first is", ids.front()));
    for (auto& report : reports)
        add_caveat(report, "The cases permit an answer that the oracle allows under no reading.");
}

Report stopped_report(std::string check, std::string reason) {
    auto report = empty_report({}, {});
    report.ending = Ending::interrupted;
    report.checks.push_back({std::move(check), Held::no, std::move(reason)});
    return report;
}

void settle(Report& report, std::span<SelectedCase const> cases, RunOptions const& options) {
    overrule_minority(report, [&](CaseReport const& one) { return is_listed_as_known(options, one.id); });
    auto selected = cases.begin();
    for (auto& one : report.cases) {
        while (selected->position != one.position) ++selected;
        if (is_failure(one.verdict)) selected->suite_case->explain_failure(one);
    }
    excuse_optional_failures(report);
}

OrFault<Report> run(std::span<SelectedCase const> cases, RunOptions const& options, Stop const& stop,
                    std::function<void(Progress const&)> const& watch) {
    auto self_checks = run_self_checks(options.command, options.limits, stop, subject_of(options.suite));
    if (!self_checks) return tl::unexpected(std::move(self_checks.error()));
    auto report = empty_report(cases, options);
    report.implementation = std::move(self_checks->implementation);
    report.checks = std::move(self_checks->checks);
    for (auto const& one : cases) one.suite_case->adapt_to(report.implementation.parameters, stop);

    Questions questions(cases, options, stop);
    run_jobs(questions, options, stop, watch);
    for (std::size_t i = 0; i < cases.size(); ++i)
        if (auto one = report_of(cases[i], questions.answers_to(i))) report.cases.push_back(std::move(*one));
    if (options.suite == Suite::timelines) check_inferred_answers(report, cases, questions);
    bool const is_complete = !stop.requested() && questions.progress().done == questions.progress().all;
    if (!is_complete) report.ending = Ending::interrupted;
    settle(report, cases, options);
    bool const has_right_answers =
        std::any_of(report.cases.begin(), report.cases.end(),
                    [](CaseReport const& one) { return one.verdict == Verdict::conforms; });
    if (options.suite == Suite::decisions && is_complete && has_right_answers && options.repeat > 1) {
        Implementation implementation(options.command, options.limits, stop);
        warn_of_fixed_picks(report, implementation);
    }
    return report;
}

Report replay(std::span<SelectedCase const> cases, RunOptions const& options,
              std::function<Response(SelectedCase const&)> const& recorded) {
    auto report = empty_report(cases, options);
    for (auto const& one : cases) {
        auto const response = recorded(one);
        std::optional const only = Answer{response, one.suite_case->judge(response), 0};
        report.cases.push_back(*report_of(one, {&only, 1}));
    }
    settle(report, cases, options);
    return report;
}

}  // namespace ssbroute::conformance
