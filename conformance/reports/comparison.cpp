#include "conformance/reports/comparison.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

#include "conformance/derived/derived_id.hpp"
#include "conformance/reports/html.hpp"
#include "conformance/reports/question_html.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/results/json_members.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "text/escape.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

constexpr std::size_t max_column_width = 60;

std::string name_of(Report const& report) {
    bool const has_only_deliveries =
        report.suite == Suite::timelines && report.implementation.level == Level::deliveries;
    return printable(fmt::format("{} {}{}", report.implementation.name, report.implementation.version,
                                 has_only_deliveries ? " (deliveries only)" : ""));
}

// The timing of a run on timelines, and one line for each implementation that declares parameters.
std::vector<std::string> parameter_lines(std::span<Report const> reports) {
    std::vector<std::string> lines;
    if (!reports.empty() && reports.front().suite == Suite::timelines)
        lines.push_back("timing: " + timing_text(reports.front().timing));
    for (auto const& report : reports)
        if (auto const parameters = parameters_text(report); !parameters.empty())
            lines.push_back(fmt::format("declared parameters of {}: {}", name_of(report), parameters));
    return lines;
}

// The lines below the totals: the parameters, and the caveats or failures of each implementation.
std::vector<std::string> closing_lines(std::span<Report const> reports) {
    auto lines = parameter_lines(reports);
    for (auto const& report : reports) {
        auto const summary = summarize(report);
        auto remarks = pass_caveats(report, summary);
        for (auto const& score : summary.failing_rules) remarks.push_back(failures_text(score));
        for (auto const& check : report.checks)
            if (check.held == Held::no) remarks.push_back("failed check: " + check.id);
        for (auto const& one : remarks) lines.push_back(fmt::format("{}: {}", visible(report.command), one));
    }
    return lines;
}

// Implementations with different parameters were sent different timelines.
std::string questions_html(ComparedCase const& compared, CaseReport const& last,
                           std::span<Report const> reports) {
    auto const suite = reports.front().suite;
    if (parameter_lines(reports).empty()) return question_html(last, suite);
    std::string text;
    for (std::size_t i = 0; i < reports.size(); ++i)
        if (auto const* one = compared.reports[i])
            text += fmt::format("<h4>Sent to {}</h4>\n{}", escaped(name_of(reports[i])),
                                question_html(*one, suite));
    return text;
}

std::string outcomes_text(OrderedJson const& values) {
    std::vector<Outcome> outcomes;
    for (auto const& value : values)
        if (auto outcome = outcome_in(value)) outcomes.push_back(std::move(*outcome));
    return text(std::span<Outcome const>(outcomes));
}

// A table cell, such as `violates: drop`.
std::string entry(CaseReport const* one) {
    if (one == nullptr) return "not asked";
    auto const answer = printable(answer_text(*one));
    return answer.empty() ? std::string(id(one->verdict)) : fmt::format("{}: {}", id(one->verdict), answer);
}

bool is_different(ComparedCase const& compared) {
    auto const& reports = compared.reports;
    return std::any_of(reports.begin(), reports.end(), [&](CaseReport const* one) {
        return one == nullptr || one->verdict != Verdict::conforms || reports.front() == nullptr ||
               answer_text(*one) != answer_text(*reports.front());
    });
}

std::string counts(Report const& report) {
    auto const conforming =
        std::count_if(report.cases.begin(), report.cases.end(),
                      [](CaseReport const& one) { return one.verdict == Verdict::conforms; });
    return fmt::format("{} of {} conform", conforming, report.cases.size());
}

std::string padded(std::string const& text, std::size_t width) {
    return fmt::format("{:<{}}  ", text, width);
}

}  // namespace

std::string answer_text(CaseReport const& one) {
    if (one.seen.empty()) return "";
    auto const& response = one.seen.front().response;
    if (response.contains("outcome")) return outcomes_text(OrderedJson::array({response["outcome"]}));
    if (response.contains("permitted")) return outcomes_text(response["permitted"]);
    if (response.contains("history") || response.contains("histories")) return formats::to_line(response);
    return "";  // the verdict is enough
}

std::vector<ComparedCase> differing_cases(std::span<Report const> reports) {
    std::map<std::size_t, ComparedCase> by_position;
    for (std::size_t i = 0; i < reports.size(); ++i)
        for (auto const& one : reports[i].cases) {
            auto& compared = by_position[one.position];
            compared.id = one.id;
            compared.reports.resize(reports.size());
            compared.reports[i] = &one;
        }
    // A derived case is listed only if it is the first informative failure of its transformation in some
    // report.
    std::set<std::string_view> derived;
    for (auto const& report : reports) {
        std::set<std::string_view> transformations;
        for (auto const* one : informative_cases(report))
            if (is_derived(one->id) && transformations.insert(topic_of(one->id)).second)
                derived.insert(one->id);
    }
    std::vector<ComparedCase> result;
    for (auto& [position, compared] : by_position)
        if (is_derived(compared.id) ? derived.contains(compared.id) : is_different(compared))
            result.push_back(std::move(compared));
    return result;
}

std::string comparison_text(std::span<Report const> reports) {
    std::vector<std::vector<std::string>> lines = {{""}};
    for (auto const& report : reports) lines.front().push_back(name_of(report));
    for (auto const& compared : differing_cases(reports)) {
        lines.push_back({printable(compared.id)});
        for (auto const* one : compared.reports)
            lines.back().push_back(shortened(entry(one), max_column_width));
    }
    lines.push_back({""});
    for (auto const& report : reports) lines.back().push_back(counts(report));

    std::string text;
    for (auto const& line : lines) {
        std::string padded_line;
        for (std::size_t column = 0; column < line.size(); ++column) {
            std::size_t width = 0;
            for (auto const& other : lines) width = std::max(width, other[column].size());
            padded_line += padded(line[column], width);
        }
        text += padded_line.substr(0, padded_line.find_last_not_of(' ') + 1) + "\n";
    }
    for (auto const& line : closing_lines(reports)) text += line + "\n";
    return text;
}

std::string comparison_html(std::span<Report const> reports) {
    std::vector<std::string> names = {"case"};
    for (auto const& report : reports) names.push_back(name_of(report));
    auto rows = header({names.begin(), names.end()});
    std::string sections;
    for (auto const& compared : differing_cases(reports)) {
        rows += fmt::format("<tr><th scope=\"row\">{}</th>", link_to(compared.id));
        CaseReport const* asked = nullptr;
        for (auto const* one : compared.reports) {
            rows += fmt::format("<td>{}</td>",
                                badge(one == nullptr ? "open" : class_of(one->verdict), entry(one)));
            if (one != nullptr) asked = one;
        }
        rows += "</tr>\n";
        if (asked == nullptr) continue;
        sections += fmt::format("<details><summary>{}<br>{}</summary><div id=\"{}\">\n", escaped(asked->id),
                                escaped(asked->title), escaped(asked->id));
        for (std::size_t i = 0; i < reports.size(); ++i)
            if (auto const* one = compared.reports[i])
                sections +=
                    fmt::format("<p>{}: {}</p>\n", escaped(name_of(reports[i])), escaped(one->explanation));
        sections += questions_html(compared, *asked, reports) + "</div></details>\n";
    }
    rows += "<tr><td></td>";
    for (auto const& report : reports) rows += fmt::format("<td>{}</td>", counts(report));
    std::string closing;
    for (auto const& line : closing_lines(reports)) closing += fmt::format("<p>{}</p>\n", escaped(line));
    std::vector<std::string> warnings;
    for (auto const& report : reports)
        for (auto const& warning : all_warnings(report)) warnings.push_back(name_of(report) + ": " + warning);
    return page("Implementations compared", "<h1>Implementations compared</h1>\n" + table(rows + "</tr>\n") +
                                                closing + bullet_section("Warnings", warnings) +
                                                "<h2>Cases</h2>\n" + sections);
}

}  // namespace ssbroute::conformance
