#include "conformance/reports/decision_html.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <vector>

#include "conformance/reports/html.hpp"
#include "conformance/results/json_members.hpp"
#include "oracle/decision_words.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

std::string outcome_item(OrderedJson const& outcome) {
    std::vector<std::string> needed;
    for (auto const& reading : object(outcome, "readings").items())
        needed.push_back(reading.key() + "=" + joined(OrderedJson::array({reading.value()})));
    auto const condition = needed.empty() ? "" : fmt::format(", under {}", fmt::join(needed, ", "));
    return fmt::format("<li>{}</li>\n", escaped(outcome_text(outcome) + condition));
}

std::string outcome_list(std::string_view title, OrderedJson const& outcomes) {
    if (outcomes.empty()) return "";
    auto text = fmt::format("<h4>{}</h4>\n<ul>\n", title);
    for (auto const& outcome : first_of(outcomes)) text += outcome_item(outcome);
    return text + "</ul>\n" + omitted(outcomes, "outcomes");
}

std::string response_words(OrderedJson const& response) {
    if (response.contains("outcome")) return outcome_text(response["outcome"]);
    if (response.contains("permitted")) {
        std::vector<std::string> outcomes;
        for (auto const& outcome : list(response, "permitted")) outcomes.push_back(outcome_text(outcome));
        return fmt::format("permitted: {}", fmt::join(outcomes, ", "));
    }
    if (!response.is_object() || response.empty()) return formats::to_line(response);
    return fmt::format("{}: {}", response.begin().key(), joined(response));
}

std::optional<TraceStep> trace_step_in(OrderedJson const& value) {
    auto const rule = rule_with_id(member(value, "rule").value_or(""));
    if (!rule) return std::nullopt;
    auto const names = [&](char const* name) -> std::optional<std::vector<std::string>> {
        if (!value.contains(name)) return std::nullopt;
        std::vector<std::string> result;
        for (auto const& one : list(value, name))
            if (one.is_string()) result.push_back(one.get<std::string>());
        return result;
    };
    return TraceStep{.rule = *rule,
                     .routes = names("routes").value_or(std::vector<std::string>()),
                     .chosen = member(value, "chosen"),
                     .table = member(value, "table"),
                     .expired = names("expired"),
                     .database = member(value, "database"),
                     .address = member(value, "address"),
                     .mirror_address = member(value, "mirror_address"),
                     .reason = member(value, "reason")};
}

std::string trace_html(OrderedJson const& outcome) {
    std::string rows;
    for (auto const& value : list(outcome, "trace"))
        if (auto const step = trace_step_in(value))
            rows += fmt::format("<tr><th scope=\"row\">{}</th>{}</tr>\n", id(step->rule),
                                cell(picture::in_words(*step)));
    if (rows.empty()) return "";
    return fmt::format("<h4>Steps to: {}</h4>\n", escaped(outcome_text(outcome))) + table(rows);
}

std::string routes_not_taken_html(OrderedJson const& outcome) {
    auto const& entries = list(outcome, "why_not");
    if (entries.empty()) return "";
    auto rows = header({"route", "rule", "reason"});
    for (auto const& one : first_of(entries))
        rows += fmt::format("<tr>{}{}{}</tr>\n", cell(member(one, "route")), cell(member(one, "rule")),
                            cell(member(one, "because")));
    return "<h4>Routes not taken</h4>\n" + table(rows) + omitted(entries, "routes");
}

}  // namespace

std::string decision_answers_html(CaseReport const& one) {
    auto text = outcome_list(one.permitted.size() > 1 ? "Expected one of" : "Expected", one.permitted) +
                outcome_list("Contested", one.contested) + "<h4>Actual</h4>\n<ul>\n";
    for (auto const& seen : one.seen)
        text += fmt::format("<li>{}{}</li>\n", escaped(response_words(seen.response)),
                            seen.times > 1 ? fmt::format(", {} times", seen.times) : "");
    return text + "</ul>\n";
}

std::string decision_steps_html(CaseReport const& one) {
    std::string text;
    for (auto const& outcome : first_of(one.permitted))
        text += trace_html(outcome) + routes_not_taken_html(outcome);
    return text;
}

}  // namespace ssbroute::conformance
