#include "diagnosis/cli/text/diagnostic_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <span>
#include <utility>

#include "formats/sql/tsql_text.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

std::string_view grade_text(sql::Grade grade) {
    switch (grade) {
        case sql::Grade::verified: return "verified";
        case sql::Grade::needs_value: return "needs a value";
        case sql::Grade::your_decision: return "your decision";
    }
    return "";
}

std::string fix_text(diagnosis::Estate const& estate, diagnosis::Diagnostic const& diagnostic) {
    auto const& fix = *diagnostic.fix;
    auto statement = sql::statement(fix.change, estate.now());
    if (auto const database = sql::database_of(fix.change); !database.empty())
        statement.insert(0, fmt::format("USE {}; ", tsql_name(database)));
    if (visible(statement) != statement)
        statement = "The statement cannot be shown on one line. --fix FILE writes it.";
    auto const label = fmt::format("fix{} ({})", estate.size() > 1 ? " on " + diagnostic.fix_server : "",
                                   grade_text(fix.grade));
    auto text =
        labeled_line(label, statement, fix.grade == sql::Grade::verified ? Style::good : Style::open) +
        labeled_line("note", fix.note);
    if (!fix.is_candidate_obvious)
        for (auto const& candidate : fix.candidates) text += labeled_line("candidate", candidate);
    return text + labeled_line("question", fix.question);
}

std::string route_list(std::vector<std::string> const& routes) {
    constexpr std::size_t most_shown = 8;
    if (routes.empty()) return "";
    auto const shown = std::span(routes).first(std::min(routes.size(), most_shown));
    auto const rest = routes.size() - shown.size();
    return fmt::format(": {}{}", fmt::join(shown, ", "), rest > 0 ? fmt::format(" and {} more", rest) : "");
}

}  // namespace

std::string labeled_line(std::string_view label, std::string_view text, Style style) {
    if (text.empty()) return "";
    return fmt::format("    {} {}\n", styled(visible(label) + ":", style), visible(text));
}

Style severity_style(Severity severity) {
    switch (severity) {
        case Severity::note: return Style::plain;
        case Severity::warning: return Style::open;
        case Severity::error: return Style::bad;
    }
    return Style::plain;
}

std::string place_text(ssbroute::Place const& place) {
    return place.file.empty() ? "" : fmt::format("{}:{}", place.file, place.line);
}

std::string remedy_text(diagnosis::Estate const& estate, diagnosis::Diagnostic const& diagnostic) {
    std::string text;
    for (auto const& note : diagnostic.notes) text += labeled_line("note", note);
    text += labeled_line("advice", diagnostic.advice);
    if (diagnostic.fix) text += fix_text(estate, diagnostic);
    return text;
}

std::string assumptions_text(diagnosis::Estate const& estate, std::vector<Doubt> const& assumptions) {
    std::string text;
    for (auto const& one : assumptions)
        text += labeled_line(estate.size() > 1 ? "assumption for " + one.server : "assumption",
                             assumption_text(one));
    return text;
}

std::string other_assumptions_text(diagnosis::Estate const& estate, std::vector<Doubt> const& shown,
                                   std::vector<Doubt> omitted, bool lists_all) {
    for (diagnosis::ServerId server = 0; server < estate.size(); ++server)
        for (auto const& one : estate.server(server).background.assumptions) omitted.push_back(one);
    std::set<std::pair<std::string, std::string>> seen;
    for (auto const& one : shown) seen.emplace(one.server, assumption_text(one));
    std::vector<Doubt> others;
    for (auto& one : omitted)
        if (seen.emplace(one.server, assumption_text(one)).second) others.push_back(std::move(one));
    if (lists_all) return assumptions_text(estate, others);
    auto const is_default = [](Doubt const& one) {
        return !one.is_about_statement() && one.reason != DoubtReason::names_merged &&
               one.reason != DoubtReason::names_kept_apart &&
               (one.database.empty() || is_system_database(one.database));
    };
    if (std::all_of(others.begin(), others.end(), is_default)) return "";
    return labeled_line("note", fmt::format("Not shown: {} about the input. Use --assumptions to list all.",
                                            counted(others.size(), "other assumption")));
}

std::string omissions_line(std::vector<formats::Reported> const& reported) {
    auto const is_omission = [](formats::Reported const& one) { return one.is_omission; };
    auto const first = std::find_if(reported.begin(), reported.end(), is_omission);
    if (first == reported.end()) return "";
    auto const others = static_cast<std::size_t>(std::count_if(first + 1, reported.end(), is_omission));
    return labeled_line(
        "note", fmt::format("Part of the input was not used, at {}{}. The reasons are on standard error.",
                            first->is_advisory && first->place == Place{first->place.file}
                                ? first->place.file
                                : file_and_line(first->place),
                            others > 0 ? " and " + counted(others, "other place") : ""));
}

std::string finding_text(diagnosis::Estate const& estate, diagnosis::Diagnostic const& finding) {
    auto subject = finding.database.empty() ? finding.server : finding.database;
    if (estate.size() > 1 && !finding.database.empty()) subject.insert(0, finding.server + ".");
    auto const heading = fmt::format("{} {} {}", name(finding.severity), id(finding.kind), visible(subject));
    auto const rule_ids = diagnosis::rules_of(finding.kind);
    return fmt::format("{}{}\n    {}{}\n", styled(heading, severity_style(finding.severity)),
                       visible(route_list(finding.routes)), visible(finding.message),
                       rule_ids.empty() ? "" : fmt::format(" [{}]", fmt::join(rule_ids, ", "))) +
           labeled_line("source", place_text(finding.place)) + remedy_text(estate, finding) +
           assumptions_text(estate, finding.assumptions);
}

}  // namespace ssbroute::cli
