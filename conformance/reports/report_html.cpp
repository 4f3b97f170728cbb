#include "conformance/reports/report_html.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "conformance/derived/derived_id.hpp"
#include "conformance/reports/decision_html.hpp"
#include "conformance/reports/history_html.hpp"
#include "conformance/reports/html.hpp"
#include "conformance/reports/question_html.hpp"
#include "conformance/reports/scenario_text.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/results/json_members.hpp"
#include "conformance/verdicts/expected_steps.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

std::string heading(Report const& report, Summary const& summary) {
    auto result = badge("bad", "failed");
    if (summary.tally.passes())
        result =
            summary.tally.has_tested_nothing() ? badge("open", "nothing tested") : badge("good", "passed");
    auto level = report.suite == Suite::timelines
                     ? fmt::format("<p>Level: {}</p>\n<p>Timing: {}</p>\n",
                                   level_in_words(report.implementation.level), timing_text(report.timing))
                     : "";
    if (auto const parameters = parameters_text(report); !parameters.empty())
        level += fmt::format("<p>Declared parameters: <code>{}</code></p>\n", escaped(parameters));
    auto caveats = summary.tally.fails_untested() ? fmt::format("<p>{}</p>\n", untested_text) : "";
    for (auto const& one : pass_caveats(report, summary)) caveats += fmt::format("<p>{}</p>\n", escaped(one));
    return fmt::format("<h1>{} {} {}</h1>\n{}{}", escaped(report.implementation.name),
                       escaped(report.implementation.version), result, caveats, level);
}

std::string about(Report const& report) {
    std::string text = "<h2>This run</h2>\n<dl>\n";
    text += entry_of("suite", "ssbroute " + report.suite_version);
    text += entry_of("platform", report.platform);
    text += entry_of("cases", report.ending == Ending::complete
                                  ? fmt::format("{} of {}", report.cases.size(), report.selected)
                                  : early_ending_text(report));
    if (report.shard.of > 1)
        text += entry_of("shard", fmt::format("{}/{}", report.shard.number, report.shard.of));
    if (report.repeat > 1) text += entry_of("each asked", fmt::format("{} times", report.repeat));
    text += entry_of("reproduce with", report.reproduce);
    return text + "</dl>\n";
}

std::string counts(Summary const& summary) {
    std::string text = "<p>";
    for (std::size_t i = 0; i < verdicts.size(); ++i)
        if (auto const count = summary.tally.count(static_cast<Verdict>(i)); count > 0)
            text += badge(class_of(static_cast<Verdict>(i)), fmt::format("{} {}", count, verdicts[i])) + "\n";
    return text + "</p>\n";
}

std::string causes(Summary const& summary) {
    if (summary.causes.empty()) return "";
    std::string text = "<h2>Likely cause</h2>\n";
    for (auto const& cause : summary.causes)
        text += fmt::format("<p><strong>{}</strong> {} See {}.</p><blockquote>{}</blockquote>\n", cause.rule,
                            escaped(cause.evidence), link_to(cause.simplest),
                            escaped(summary.rule_text(cause.rule)));
    return text;
}

std::string failing_rules_section(Summary const& summary) {
    std::vector<std::string> lines;
    for (auto const& score : summary.failing_rules) lines.push_back(failures_text(score));
    return bullet_section("Where the failures concentrate", lines);
}

std::string smallest_failure_section(Report const& report, Summary const& summary) {
    auto const& example = summary.smallest_failure;
    if (!example) return "";
    auto text = fmt::format(
        "<h2>Smallest failing {}</h2>\n<p>{} {}</p>\n<pre>{}</pre>\n<p><strong>{}</strong></p>\n",
        id(report.suite), example->is_reduced ? "Reduced from" : "From", link_to(example->case_id),
        escaped(scenario_text(example->scenario)), escaped(example->explanation));
    if (!example->decision.empty()) text += fmt::format("<pre>{}</pre>\n", escaped(example->decision));
    auto const steps = expected_steps(example->scenario, report.declared, example->replied);
    if (!steps.mistake.empty()) text += fmt::format("<p>{}</p>\n", escaped(steps.mistake));
    for (auto const& note : example->notes) text += fmt::format("<p>{}</p>\n", escaped(note));
    if (steps.applied.empty() || example->is_only_inconsistent) return text;
    text += fmt::format("<h2>Expected steps to {}</h2>\n<dl>\n", escaped(steps.outcome));
    for (auto const& step : steps.applied)
        text += fmt::format("<dt>{}</dt><dd>{}<blockquote>{}</blockquote></dd>\n", step.rule,
                            escaped(step.result), escaped(summary.rule_text(step.rule)));
    text += "</dl>\n";
    for (auto const& route : steps.not_taken) text += fmt::format("<p>{}</p>\n", escaped(route));
    return text;
}

std::string unsupported(Summary const& summary) {
    if (summary.unsupported.empty()) return "";
    auto rows = header({"reason", "cases", "example"});
    for (auto const& reason : summary.unsupported)
        rows += fmt::format("<tr><td>{}</td><td class=\"number\">{}</td><td>{}</td></tr>\n",
                            escaped(reason.why), reason.cases.size(), link_to(reason.cases.front()));
    return "<h2>Unsupported cases</h2>\n" + table(rows);
}

std::string checks(Report const& report) {
    std::string rows = header({"check", "", ""});
    for (auto const& check : report.checks) {
        bool const held = check.held == Held::yes;
        rows += fmt::format("<tr><td>{}</td><td>{}</td><td>{}</td></tr>\n", escaped(check.id),
                            badge(held ? "good" : "bad", held ? "held" : "failed"), with_details(check.text));
    }
    return "<h2>Protocol checks</h2>\n" + table(rows);
}

// The radio buttons work through `filter_style`, so the page needs no script. The rules have no colors,
// because a failing case also exercises rules that are implemented correctly.
std::string rule_filter(Summary const& summary) {
    if (summary.by_rule.empty()) return "";
    std::string buttons;
    std::string texts;
    for (auto const& score : summary.by_rule) {
        buttons += fmt::format(
            "<label><input type=\"radio\" name=\"rule\" id=\"only-{0}\">{0}<small>{1} of {2} "
            "conform</small></label>\n",
            score.rule, score.conform, score.cases);
        texts += fmt::format("<blockquote class=\"about-{0}\" hidden><strong>{0}</strong> {1}</blockquote>\n",
                             score.rule, escaped(summary.rule_text(score.rule)));
    }
    return fmt::format(
        "<details><summary>Filter by rule</summary><div><fieldset aria-label=\"Rule\">\n"
        "<label><input type=\"radio\" name=\"rule\" id=\"all-rules\" checked>All rules</label>\n"
        "{}</fieldset></div></details>\n{}",
        buttons, texts);
}

std::string filter_style(Summary const& summary) {
    std::string css;
    for (auto const& score : summary.by_rule)
        css += fmt::format(
            "body:has(#only-{0}:checked) :is(.case:not(.{0}), .verdict:not(:has(.{0}))) {{ display: none; "
            "}}\n"
            "body:has(#only-{0}:checked) .about-{0} {{ display: block; margin-top: 1rem; }}\n",
            score.rule);
    return css;
}

std::string profile(Report const& report, Summary const& summary) {
    auto const told = readings_of(report);
    if (told.empty()) return "";
    std::string rows = header({"reading", "answer", "shown by"});
    for (auto const& reading : told) {
        auto const& finding = summary.profile.of(reading);
        std::string answer = "<span class=\"none\">not seen</span>";
        std::string by;
        if (auto const* follows = std::get_if<Follows>(&finding)) {
            answer = badge(follows->answer == 0 ? "good" : "open", reading.answers[follows->answer]);
            by = link_to(follows->shown_by);
        }
        rows +=
            fmt::format("<tr><th scope=\"row\">{}</th><td>{}</td><td>{}</td></tr>\n", reading.id, answer, by);
    }
    return "<h2>Inferred readings</h2>\n" + table(rows);
}

std::string frequencies_of(CaseReport const& one, std::size_t repeat) {
    if (repeat == 1) return "";
    std::string rows = header({"permitted outcome", "seen", "times"});
    for (auto const& seen : frequencies(one))
        rows +=
            fmt::format("<tr>{}<td>{}</td><td class=\"number\">{} of {}</td></tr>\n",
                        cell(outcome_text(seen.outcome)), id(seen.frequency), seen.times, times_asked(one));
    return table(rows);
}

std::string case_section(CaseReport const& one, Report const& report) {
    // A link to the inner element opens the sections around it.
    auto text = fmt::format(
        "<details class=\"case {0} {1}\"><summary>{2}{3}<br><span class=\"none\">{4}</span></summary>"
        "<div id=\"{2}\">\n<p>{5} {6}</p>\n",
        fmt::join(one.rules, " "), one.violated_rule, escaped(one.id),
        one.known == Known::yes ? " (known)" : "", escaped(one.title),
        badge(class_of(one.verdict), id(one.verdict)), escaped(one.explanation));
    if (!one.error_tail.empty())
        text += fmt::format("<h4>End of standard error</h4>\n<pre>{}</pre>\n", escaped(one.error_tail));
    text += report.suite == Suite::timelines ? timeline_answers_html(one) : decision_answers_html(one);
    text += frequencies_of(one, report.repeat) + question_html(one, report.suite) + decision_steps_html(one);
    auto const source = one.transcribes.empty()
                            ? "Based on: " + one.source
                            : fmt::format("Transcribed from: {} ({})", one.source,
                                          one.departure.empty() ? one.transcribes : one.departure);
    text += fmt::format("<p class=\"none\">{}</p>\n<pre>{} --filter {}</pre>\n", escaped(source),
                        escaped(report.reproduce), escaped(one.id));
    return text + "</div></details>\n";
}

// The ids that other sections link to.
std::set<std::string_view> linked_cases(Summary const& summary) {
    std::set<std::string_view> ids;
    for (auto const& cause : summary.causes) ids.insert(cause.simplest);
    for (auto const& reason : summary.unsupported) ids.insert(reason.cases.front());
    if (summary.smallest_failure) ids.insert(summary.smallest_failure->case_id);
    for (auto const& finding : summary.profile.findings)
        if (auto const* follows = std::get_if<Follows>(&finding)) ids.insert(follows->shown_by);
    return ids;
}

// Thousands of derived cases would make the page too large to open.
std::vector<CaseReport const*> cases_to_show(Report const& report, Summary const& summary) {
    constexpr std::size_t most_derived = 100;
    auto ids = linked_cases(summary);
    std::size_t derived = 0;
    for (auto const* one : informative_cases(report))
        if (!is_derived(one->id) || ++derived <= most_derived) ids.insert(one->id);
    std::vector<CaseReport const*> shown;
    for (auto const& one : report.cases)
        if (ids.contains(one.id)) shown.push_back(&one);
    sort_by_rank(shown);
    return shown;
}

// In the order of their highest rank, and then the worst first. `shown` is sorted by rank.
std::vector<Verdict> verdicts_to_show(std::vector<CaseReport const*> const& shown) {
    std::map<Verdict, Rank> ranks;
    for (auto const* one : shown) ranks.emplace(one->verdict, rank_of(*one));
    std::vector<Verdict> order;
    for (auto const& entry : ranks) order.insert(order.begin(), entry.first);
    std::stable_sort(order.begin(), order.end(), [&](Verdict a, Verdict b) { return ranks[a] < ranks[b]; });
    return order;
}

// One collapsed section for each verdict. A short list of failures starts open.
std::string cases_section(Report const& report, Summary const& summary) {
    constexpr std::size_t max_open = 20;
    auto const shown = cases_to_show(report, summary);
    std::string text = "<h2>Cases</h2>\n";
    if (shown.size() < report.cases.size())
        text += fmt::format("<p>{} derived cases are not shown. The JSON report has every case.</p>\n",
                            report.cases.size() - shown.size());
    text += rule_filter(summary);
    for (auto const verdict : verdicts_to_show(shown)) {
        std::string cases;
        std::size_t count = 0;
        for (auto const* one : shown) {
            if (one->verdict != verdict) continue;
            cases += case_section(*one, report);
            ++count;
        }
        text += fmt::format(
            "<details class=\"verdict\"{}><summary>{} <span class=\"unfiltered\">{}</span></summary>\n{}"
            "</details>\n",
            is_failure(verdict) && count <= max_open ? " open" : "", badge(class_of(verdict), id(verdict)),
            counted(count, "case"), cases);
    }
    return text;
}

}  // namespace

std::string html_report(Report const& report, Summary const& summary) {
    if (!has_results(report))
        return page("Conformance run without results",
                    heading(report, summary) + checks(report) + about(report), "");
    auto const findings = smallest_failure_section(report, summary) + bullet_section("Hints", summary.hints) +
                          causes(summary) + failing_rules_section(summary) +
                          bullet_section("Lines to change in the list of known failures", report.ratchet) +
                          bullet_section("Notes", report.notes) +
                          bullet_section("Warnings", all_warnings(report)) + unsupported(summary);
    return page("Conformance of " + report.implementation.name,
                heading(report, summary) + counts(summary) + findings + cases_section(report, summary) +
                    profile(report, summary) + checks(report) + about(report),
                filter_style(summary));
}

}  // namespace ssbroute::conformance
