#include "conformance/reports/history_html.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <optional>
#include <utility>

#include "conformance/reports/html.hpp"
#include "conformance/results/json_members.hpp"
#include "delivery/timeline/observation_words.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "formats/picture/sequence_diagram.hpp"

namespace ssbroute::conformance {
namespace {

using formats::Json;
using formats::OrderedJson;

constexpr std::size_t max_steps_drawn = 100;

std::string code_html(OrderedJson const& value) {
    return fmt::format("<p><code>{}</code></p>\n", escaped(formats::to_line(value)));
}

std::string steps_html(delivery::History const& history, std::optional<std::size_t> wrong) {
    if (history.empty()) return "<p class=\"none\">Nothing happens.</p>\n";
    auto rows = header({"step", "at", "instance", "message", "what"});
    // A long history shows only the steps that lead to the wrong one.
    bool const is_abridged = wrong && history.size() > max_steps_drawn;
    auto const end = is_abridged ? std::min(history.size(), *wrong + 1) : history.size();
    for (auto i = is_abridged ? end - std::min(end, max_steps_drawn) : 0; i < end; ++i) {
        auto const& step = history[i];
        rows += fmt::format("<tr{}>{}{}{}{}{}</tr>\n", wrong == i ? " class=\"bad\"" : "",
                            cell(fmt::format("{}{}", i, wrong == i ? " (wrong)" : "")), cell(step.at.text()),
                            cell(step.instance), cell(step.message), cell(step_in_words(step)));
    }
    return table(rows);
}

// Draws the history up to its wrong step, if any. The input is validated, because a report can come from a
// file.
std::string diagram_html(OrderedJson const& question, delivery::History history, std::size_t wrong) {
    auto const whole = formats::read_timeline(Json(question));
    if (!whole) return "";
    auto parts = whole->parts();
    bool const has_wrong_step = wrong < history.size();
    if (has_wrong_step) {
        history.erase(history.begin() + static_cast<std::ptrdiff_t>(wrong) + 1, history.end());
        std::erase_if(parts.events,
                      [&](delivery::Event const& event) { return history.back().at < event.at; });
    }
    std::erase_if(history, [&](delivery::Observation const& step) {
        return std::none_of(parts.instances.begin(), parts.instances.end(),
                            [&](delivery::InstanceSetup const& one) { return one.name == step.instance; });
    });
    auto const omitted = history.size() - std::min(history.size(), max_steps_drawn);
    history.erase(history.begin(), history.begin() + static_cast<std::ptrdiff_t>(omitted));
    // A recording does not say which events came before a step.
    for (auto& step : history)
        step.events = static_cast<std::size_t>(
            std::count_if(parts.events.begin(), parts.events.end(),
                          [&](delivery::Event const& event) { return event.at <= step.at; }));
    auto const timeline = delivery::Timeline::create(std::move(parts));
    if (!timeline) return "";
    return fmt::format("<figure><figcaption>{}{}</figcaption><div class=\"scroll\">\n{}</div></figure>\n",
                       has_wrong_step ? "Up to the wrong step" : "A step is missing from this history",
                       omitted > 0 ? fmt::format(" (without the first {} steps)", omitted) : "",
                       picture::svg(*timeline, history));
}

std::string listed_html(OrderedJson const& histories) {
    std::string text;
    for (auto const& value : histories) {
        auto const history = formats::read_history(Json(value));
        text += history ? steps_html(*history, std::nullopt) : code_html(value);
    }
    return text;
}

std::string answer_html(OrderedJson const& question, AnswerSeen const& seen) {
    auto const histories = seen.response.contains("history") ? OrderedJson::array({seen.response["history"]})
                                                             : list(seen.response, "histories");
    if (histories.empty()) return code_html(seen.response);
    auto const& wrong = seen.wrong_step;
    if (!wrong || wrong->history >= histories.size()) return listed_html(histories);
    auto const history = formats::read_history(Json(histories[wrong->history]));
    if (!history) return listed_html(histories);
    return diagram_html(question, *history, wrong->step) + steps_html(*history, wrong->step);
}

}  // namespace

std::string timeline_answers_html(CaseReport const& one) {
    std::string text;
    for (auto const& seen : one.seen)
        text +=
            fmt::format("<h4>Actual{}</h4>\n", seen.times > 1 ? fmt::format(", {} times", seen.times) : "") +
            answer_html(one.question, seen);
    text += "<h4>Expected</h4>\n";
    text +=
        one.permitted.empty() ? "<p>Any history that the rules permit.</p>\n" : listed_html(one.permitted);
    for (auto const& other : one.contested)
        text +=
            fmt::format("<h4>Contested, under {}</h4>\n", escaped(member(other, "readings").value_or(""))) +
            listed_html(list(other, "permitted"));
    return text;
}

}  // namespace ssbroute::conformance
