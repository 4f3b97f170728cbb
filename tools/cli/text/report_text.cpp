#include "cli/text/report_text.hpp"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <set>
#include <sstream>
#include <string_view>
#include <vector>

#include "cli/text/output.hpp"
#include "cli/text/progress.hpp"
#include "conformance/deduplication/probe.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/reports/scenario_text.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/results/contested_cases.hpp"
#include "conformance/results/json_members.hpp"
#include "conformance/results/likely_cause.hpp"
#include "conformance/verdicts/expected_steps.hpp"
#include "text/escape.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::cli {
namespace {

using conformance::CaseReport;
using conformance::Report;
using conformance::Summary;
using conformance::Verdict;

Style style_of(Verdict verdict) {
    if (verdict == Verdict::conforms) return Style::good;
    return conformance::is_failure(verdict) ? Style::bad : Style::open;
}

std::string indented(std::string const& text) {
    std::string result = "      ";
    for (char const c : printable(text)) result += c == '\n' ? "\n      " : std::string(1, c);
    return result;
}

std::string error_tail_text(CaseReport const& one) {
    return one.error_tail.empty() ? ""
                                  : fmt::format("    end of standard error:\n{}\n", indented(one.error_tail));
}

std::string causes_text(Summary const& summary, Styler style) {
    if (summary.causes.empty()) return "";
    std::string text = "Likely cause:\n";
    for (auto const& cause : summary.causes) {
        text += fmt::format("{}  {}\n    {}\n", style(cause.rule, Style::bold), cause.evidence,
                            summary.rule_text(cause.rule));
        if (!summary.smallest_failure)
            text += fmt::format("    Simplest case: {}\n", printable(cause.simplest));
    }
    return text + "\n";
}

std::string failing_rules_text(Summary const& summary) {
    if (summary.failing_rules.empty()) return "";
    std::string text = "Where the failures concentrate (--filter RULE runs the cases of one):\n";
    for (auto const& score : summary.failing_rules) text += fmt::format("    {}\n", failures_text(score));
    return text + "\n";
}

// A failing deduplication case has no smallest scenario, so this shows one of its tables instead.
std::string shape_table_text(Report const& report) {
    for (auto const& one : report.cases)
        if (fails_a_rule(report, one) && conformance::deduplication::is_case(one.id))
            return fmt::format("A scenario of {}:\n{}\n\n", one.id,
                               indented(conformance::scenario_text(one.question)));
    return "";
}

std::string expected_steps_text(conformance::ExpectedSteps const& steps, Summary const& summary,
                                Styler style) {
    if (steps.applied.empty()) return "";
    auto text = fmt::format("Expected steps to {}:\n", printable(steps.outcome));
    for (auto const& step : steps.applied)
        text += fmt::format("    {:<13}{}\n    {:<13}{}\n", step.rule, printable(step.result), "",
                            style(summary.rule_text(step.rule), Style::dim));
    for (auto const& route : steps.not_taken) text += fmt::format("    {}\n", printable(route));
    return text + "\n";
}

std::string smallest_failure_text(Report const& report, Summary const& summary, Styler style) {
    auto const& example = summary.smallest_failure;
    if (!example) return shape_table_text(report);
    auto text = fmt::format("Smallest failing {}, {} {}:\n{}\n    {}\n", id(report.suite),
                            example->is_reduced ? "reduced from" : "from", printable(example->case_id),
                            indented(conformance::scenario_text(example->scenario)),
                            style(printable(example->explanation), Style::bold));
    if (!example->decision.empty()) text.insert(0, printable(example->decision) + "\n\n");
    auto const steps = expected_steps(example->scenario, report.declared, example->replied);
    if (!steps.mistake.empty()) text += fmt::format("    {}\n", visible(steps.mistake));
    for (auto const& note : example->notes) text += fmt::format("    {}\n", printable(note));
    return text + "\n" + (example->is_only_inconsistent ? "" : expected_steps_text(steps, summary, style));
}

std::string examples_text(Report const& report, Summary const& summary) {
    std::size_t examples = 0;
    std::size_t passing = 0;
    std::size_t failing = 0;
    bool contradicts_passage = false;
    for (auto const& one : report.cases) {
        if (!transcribes_example(one)) continue;
        ++examples;
        if (one.verdict == Verdict::conforms) ++passing;
        if (!fails(report, one)) continue;
        ++failing;
        contradicts_passage = contradicts_passage || is_example(one);
    }
    auto const transcribed = counted(examples, "case") + " transcribed from Microsoft's examples";
    if (contradicts_passage)
        return fmt::format("{} of the {} {}.{}\n", failing, transcribed, inflected(failing, "fails", "fail"),
                           report.is_partial ? "" : " Start with --transcribed.");
    // A run that ended early may have missed some of them.
    if (examples == 0 || passing < examples || report.ending != conformance::Ending::complete ||
        summary.tally.passes())
        return "";
    return fmt::format("This run's {} {}.\n", transcribed, inflected(examples, "passes", "all pass"));
}

std::string unsupported_text(Summary const& summary, std::size_t most_shown) {
    std::span const reasons = summary.unsupported;
    std::string text;
    for (auto const& reason : reasons.first(std::min(reasons.size(), most_shown)))
        text += fmt::format("{} {}: {}\n    {}{}\n", styled("unsupported", Style::open),
                            counted(reason.cases.size(), "case"), printable(shortened(reason.why)),
                            printable(reason.cases.front()), reason.cases.size() > 1 ? " ..." : "");
    if (reasons.size() > most_shown)
        text += fmt::format(
            "{} more reasons for unsupported cases; `--report html=report.html` has the details\n",
            reasons.size() - most_shown);
    return text;
}

// Lists the failing cases by rank. Each failing verdict gets a case,
// even beyond `most_shown`. Crashes, timeouts, protocol mistakes and transformations get only one, because
// they repeat.
std::string cases_text(Report const& report, std::size_t most_shown) {
    auto const is_listed = [](CaseReport const& one) {
        return conformance::is_failure(one.verdict) && one.was_asked;
    };
    auto cases = informative_cases(report);
    std::erase_if(cases, [&](CaseReport const* one) { return !is_listed(*one); });
    std::string text;
    std::size_t shown = 0;
    std::set<Verdict> verdicts;
    std::set<std::string_view> transformations;
    for (auto const* one : cases) {
        bool const is_new_verdict = fails(report, *one) && verdicts.insert(one->verdict).second;
        bool const is_new_topic = !conformance::is_derived(one->id) ||
                                  transformations.insert(conformance::topic_of(one->id)).second;
        if (!is_new_verdict && (shown >= most_shown || one->verdict >= Verdict::crash || !is_new_topic))
            continue;
        text += case_text(*one);
        ++shown;
    }
    auto const all =
        static_cast<std::size_t>(std::count_if(report.cases.begin(), report.cases.end(), is_listed));
    if (all > shown)
        text += fmt::format("{} not conform; `--report html=report.html` has the details\n",
                            counted(all - shown, "more case does", "more cases do"));
    return text;
}

// Each case of a recording is a finding about SQL Server, so all of them are listed.
std::string contested_text(Report const& report, Summary const& summary) {
    std::string text;
    for (auto const& [answers, cases] : contested_by_readings(report, summary.profile)) {
        bool const is_abridged = cases.size() > 1 && !report.command.empty();
        text +=
            fmt::format("{} {}{}:\n", counted(cases.size(), "contested case needs", "contested cases need"),
                        answers == 0 ? "other readings"
                                     : conformance::text(conformance::PartialProfile{answers, answers}),
                        is_abridged ? ", such as" : "");
        for (auto const* one : std::span(cases).first(is_abridged ? 1 : cases.size()))
            text += case_text(*one);
    }
    return text;
}

// Reports the cases that were skipped after the runner abandoned the implementation.
std::string not_asked_text(Report const& report) {
    auto const was_not_asked = [](CaseReport const& one) { return !one.was_asked; };
    auto const first = std::find_if(report.cases.begin(), report.cases.end(), was_not_asked);
    if (first == report.cases.end()) return "";
    auto const& last = *std::find_if(report.cases.rbegin(), report.cases.rend(), was_not_asked);
    std::string const verdict(id(last.verdict));
    std::string why = "was abandoned";
    for (auto const& seen : last.seen)
        if (seen.response.contains(verdict) && seen.response[verdict].is_string())
            why = seen.response[verdict].get<std::string>();
    return fmt::format(
        "{} {}: the implementation {}\n{}", styled(verdict, style_of(last.verdict)),
        counted(static_cast<std::size_t>(std::count_if(first, report.cases.end(), was_not_asked)), "case"),
        printable(why), error_tail_text(*first));
}

std::string frequencies_text(Report const& report) {
    if (report.repeat == 1) return "";
    std::string text = fmt::format("\nEach case was asked {} times:\n", report.repeat);
    // Derived cases come last, and are listed only if they were selected without any golden case.
    bool const has_golden = !report.cases.empty() && !conformance::is_derived(report.cases.front().id);
    for (auto const& one : report.cases) {
        if (one.permitted.size() < 2 || conformance::deduplication::is_case(one.id) ||
            (has_golden && conformance::is_derived(one.id)))
            continue;
        text += fmt::format("  {}\n", printable(one.id));
        for (auto const& seen : frequencies(one))
            text += fmt::format("    {:<10} {:>{}} of {}  {}\n", id(seen.frequency), seen.times,
                                std::to_string(report.repeat).size(), times_asked(one),
                                printable(conformance::outcome_text(seen.outcome)));
    }
    return text;
}

std::string warnings_text(Report const& report) {
    std::string text;
    for (auto const& warning : report.warnings)
        text += fmt::format("{}: {}\n", styled("warning", Style::open), printable(warning));
    if (!report.warnings.empty()) text += "Warnings do not fail the run.\n";
    return text;
}

std::string failed_checks_text(Report const& report) {
    std::set<std::string> failed;
    for (auto const& check : report.checks)
        if (check.held == conformance::Held::no) failed.insert(visible(check.id));
    if (failed.empty()) return "";
    return fmt::format("; failed {}: {}", failed.size() == 1 ? "check" : "checks", fmt::join(failed, ", "));
}

// A recording of SQL Server has no command. Its readings and failures are findings, so they are not abridged.
bool is_unfinished_router(Report const& report, Summary const& summary) {
    return report.suite == conformance::Suite::decisions && !report.command.empty() &&
           summary.tally.failures() + summary.tally.known_failures() > 0;
}

bool is_consistent(conformance::ReadingProfile const& profile) {
    return std::none_of(
        conformance::all_readings.begin(), conformance::all_readings.end(),
        [&](auto const& one) { return std::holds_alternative<conformance::Inconsistent>(profile.of(one)); });
}

std::string other_answers_text(conformance::ReadingProfile const& profile) {
    auto const answers = profile.followed({}).answers;
    if (answers == 0) return "";
    return fmt::format("Inferred readings that are not preferred: {}\n",
                       text(conformance::PartialProfile{answers, answers}));
}

std::string inferred_readings_text(Report const& report, conformance::ReadingProfile const& profile) {
    auto text = readings_text(readings_of(report), profile);
    // SQL Server rejects the routes of those cases, so the option would not help a recording.
    if (!text.empty() && !report.requires_optional && !report.command.empty())
        text += "  identifier-only-route needs --optional, because only optional cases test it\n";
    return text;
}

// What to do with the readings that a recording of SQL Server settles.
std::string server_answers_text(conformance::ReadingProfile const& profile) {
    auto const answers = profile.followed({}).answers;
    std::string text = answers == 0 ? "\nNo inferred answer differs from ssbroute's preferred one.\n"
                                    : "\nThese answers differ from ssbroute's preferred ones:\n";
    for (auto const& reading : conformance::all_readings)
        if ((answers & reading.mask) != 0)
            text +=
                fmt::format("  {}={} (preferred: {})\n", reading.id, reading.answers[1], reading.answers[0]);
    return text +
           "Next, record the inferred answers in a profile; see \"From a run to a profile\" in "
           "conformance/sql_server/README.md.\n";
}

std::string known_failures_text(Report const& report, conformance::Tally const& tally) {
    constexpr std::size_t most_shown = 20;
    auto const& lines = report.ratchet;
    std::string text;
    if (!lines.empty())
        text += "\nLines to change in the list of known failures (--update-known FILE applies them):\n";
    for (std::size_t i = 0; i < std::min(lines.size(), most_shown); ++i)
        text += "  " + printable(lines[i]) + "\n";
    if (lines.size() > most_shown) text += fmt::format("  and {} more\n", lines.size() - most_shown);
    if (tally.newer_than_list() > 0)
        text += fmt::format(
            "\n{} unsupported cases are newer than the list of known failures; --update-known FILE adds "
            "them\n",
            tally.newer_than_list());
    if (lines.empty() && tally.gaps() > 0)
        text += "\nUnsupported cases fail the run; --update-known FILE records them as known failures.\n";
    for (auto const& note : report.notes) text += fmt::format("\nnote: {}\n", printable(note));
    return text;
}

}  // namespace

std::string opening_text(Report const& report, Summary const& summary, Styler style) {
    auto text = smallest_failure_text(report, summary, style);
    for (auto const& hint : summary.hints) text += printable(hint) + "\n\n";
    return text + causes_text(summary, style) + failing_rules_text(summary);
}

std::string case_text(CaseReport const& one) {
    auto const known = one.known == conformance::Known::yes ? " (known)" : "";
    auto passage = is_example(one) ? fmt::format(" (Microsoft's {})", printable(one.transcribes)) : "";
    if (!one.departure.empty()) passage = fmt::format(" ({})", printable(one.departure));
    return fmt::format("{}{} {}{}\n    {}\n{}", styled(id(one.verdict), style_of(one.verdict)), known,
                       styled(printable(one.id), Style::bold), passage, printable(one.explanation),
                       error_tail_text(one));
}

std::string readings_text(std::span<conformance::AnyReading const> listed,
                          conformance::ReadingProfile const& profile) {
    std::string text;
    std::vector<std::string_view> not_seen;
    for (auto const& reading : listed) {
        auto const& finding = profile.of(reading);
        bool const is_inconsistent = std::holds_alternative<conformance::Inconsistent>(finding);
        if (std::holds_alternative<conformance::NotSeen>(finding))
            not_seen.push_back(reading.id);
        else
            text += "  " +
                    styled(printable(conformance::text(reading, finding)),
                           is_inconsistent ? Style::bad : Style::plain) +
                    "\n";
    }
    if (text.empty()) return "";
    if (!not_seen.empty()) text += fmt::format("  not seen: {}\n", fmt::join(not_seen, ", "));
    return "\nInferred readings:\n" + text;
}

std::string counts_text(conformance::Identity const& implementation, conformance::Tally const& tally,
                        std::size_t selected) {
    auto const cases = tally.cases();
    auto text = fmt::format("\n{} {}: {}", printable(implementation.name), printable(implementation.version),
                            counted(cases, "case"));
    for (std::size_t i = 0; i < conformance::verdicts.size(); ++i)
        if (auto const count = tally.count(static_cast<Verdict>(i)); count > 0)
            text += fmt::format(", {} {}", count, conformance::verdicts[i]);
    if (auto const differing = tally.count(Verdict::differs); differing > 0)
        text += fmt::format(
            "\noptional cases that differ and tolerated replies: {} (--optional makes them failures)",
            differing);
    if (cases < selected) text += fmt::format("\nended after {} of {}", cases, counted(selected, "case"));
    return text + "\n";
}

std::string remarks_text(conformance::Tally const& tally, conformance::ExitLog const& exits,
                         std::string const& command) {
    if (!tally.passes())
        return tally.gaps() > 0 ? "Unsupported cases fail the run; --no-strict accepts them.\n" : "";
    std::string text;
    if (!exits.warning(command).empty()) text += fmt::format("{}\n", conformance::unclean_exit_caveat);
    if (auto const caveat = contested_caveat(tally); !caveat.empty()) text += caveat + "\n";
    return text;
}

std::string result_line(conformance::Tally const& tally, conformance::ReadingProfile const& profile) {
    bool const passed = tally.passes();
    auto text = passed ? styled("passed", Style::good) : styled("failed", Style::bad);
    if (tally.has_tested_nothing())
        text = passed ? styled("nothing tested", Style::open) : text + "; nothing tested";
    std::vector<std::string_view> inconsistent;
    for (auto const& reading : conformance::all_readings)
        if (std::holds_alternative<conformance::Inconsistent>(profile.of(reading)))
            inconsistent.push_back(reading.id);
    if (!inconsistent.empty())
        text += fmt::format("; inconsistent readings: {}", fmt::join(inconsistent, ", "));
    if (auto const unsupported = tally.count(Verdict::unsupported); unsupported > 0)
        text += fmt::format("; {} of {} not answered", unsupported,
                            counted(tally.cases(), "case was", "cases were"));
    return text;
}

std::string report_text(Report const& report, Summary const& summary) {
    auto const& tally = summary.tally;
    bool const is_brief = is_unfinished_router(report, summary);
    bool const has_reduced_timeline =
        report.suite == conformance::Suite::timelines && summary.smallest_failure;
    std::size_t const most_shown = is_brief || has_reduced_timeline ? 3 : 20;
    auto text = opening_text(report, summary, styled);
    for (auto const& check : report.checks)
        if (check.held == conformance::Held::no)
            text += fmt::format("{} {}: {}\n", styled("check failed", Style::bad), check.id,
                                printable(check.text));
    text += examples_text(report, summary) + cases_text(report, most_shown) + not_asked_text(report) +
            (is_brief && !tally.passes() ? "" : contested_text(report, summary)) +
            unsupported_text(summary, most_shown) + frequencies_text(report) + warnings_text(report);
    text += is_brief || (has_reduced_timeline && is_consistent(summary.profile))
                ? other_answers_text(summary.profile)
                : inferred_readings_text(report, summary.profile);
    text += known_failures_text(report, tally);
    text += counts_text(report.implementation, tally, report.selected);
    if (report.suite == conformance::Suite::timelines)
        text +=
            fmt::format("level: {}\ntiming: {}\n", conformance::level_in_words(report.implementation.level),
                        conformance::timing_text(report.timing));
    if (auto const parameters = parameters_text(report); !parameters.empty())
        text += fmt::format("declared parameters: {}\n", parameters);
    for (auto const& caveat : pass_caveats(report, summary)) text += caveat + "\n";
    text += result_line(tally, summary.profile);
    text += failed_checks_text(report);
    if (auto const known = tally.known_failures(); known > 0)
        text +=
            fmt::format("; {} of {}", known,
                        counted(report.cases.size(), "case is a known failure", "cases are known failures"));
    bool const has_server_outcomes =
        report.command.empty() && tally.count(Verdict::unsupported) < report.cases.size();
    return text + "\n" + (has_server_outcomes ? server_answers_text(summary.profile) : "");
}

std::function<void(conformance::Progress const&)> progress_line(std::string const& activity) {
    return [line = std::make_shared<Progress>(activity)](conformance::Progress const& progress) {
        line->update(progress.done, progress.all);
    };
}

ExitStatus complain_of(std::string const& implementation, conformance::Fault const& fault) {
    complain({"--impl " + implementation, "the implementation " + fault.why});
    std::istringstream tail(printable(fault.error_tail));
    for (std::string line; std::getline(tail, line);) std::fputs(("    " + line + "\n").c_str(), stderr);
    std::fputs((conformance::Exchange::handshake().text() + "\nfailed check: handshake\n").c_str(), stderr);
    return ExitStatus::unusable;
}

}  // namespace ssbroute::cli
