#include "cli/text/where_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <utility>
#include <vector>

#include "cli/text/decision_text.hpp"
#include "cli/text/output.hpp"
#include "diagnosis/causes/expected_route.hpp"
#include "model/ascii.hpp"
#include "model/tsql_text.hpp"

namespace ssbroute::cli {
namespace {

using api::MessageAnswer;

std::string line_below(std::string_view text) { return "    " + visible(text) + "\n"; }

// What a change says, ready to be pasted: what is changed in another database than `here`, or made anew,
// names the database before.
std::string repair_text(diagnosis::Change const& change, std::string_view here) {
    auto const database = diagnosis::where_to_run(change);
    bool const makes_a_route = std::holds_alternative<diagnosis::CreateRoute>(change);
    bool const is_elsewhere = !database.empty() && database != here;
    auto text = is_elsewhere || makes_a_route ? fmt::format("USE {}; ", tsql_name(database)) : std::string();
    text += diagnosis::tsql(change);
    if (visible(text) != text)
        return "The statement has characters that cannot be shown here: --fix FILE writes it.";
    if (auto const note = diagnosis::note(change); !note.empty()) text += fmt::format("  -- {}", note);
    return text;
}

// What decides, and why a destination was not found; that a step of matching found nothing goes without
// saying.
bool is_told(TraceStep const& step) {
    if (step.passing == Passing::passed) return true;
    return step.rule >= Rule::choose_1 && (step.reason || step.database);
}

bool is_permitted(ExplainedOutcome const& one) { return one.readings.empty(); }

std::string rules_text(MessageAnswer const& answer) {
    auto const permitted = std::count_if(answer.outcomes.begin(), answer.outcomes.end(), is_permitted);
    std::string text;
    for (auto const& one : answer.outcomes) {
        if (!is_permitted(one)) {
            text += visible("    " + contested_text(in_words(one.outcome), one.readings)) + "\n";
            continue;
        }
        if (one.explanation.trace.empty()) continue;
        if (permitted > 1) text += visible("  " + in_words(one.outcome) + by_route(one.explanation)) + "\n";
        for (auto const& step : one.explanation.trace)
            if (is_told(step)) text += step_line(step);
    }
    return text;
}

// The route as it is written, which may differ in case; the name as it is given where there is none.
std::string route_named(Instance const& instance, std::string const& name) {
    std::optional<std::string> alike;
    for (auto const& database : instance.databases())
        for (auto const* route : database.routes.as_given()) {
            if (route->name == name) return name;
            if (!alike && ascii::equal_without_case(route->name, name)) alike = route->name;
        }
    return alike.value_or(name);
}

}  // namespace

std::string message_in_words(formats::Import const& import, api::AskedMessage const& asked) {
    auto const& message = asked.scenario.message();
    auto text = import.instances.size() > 1 ? import.instances[asked.server].name + ": " : std::string();
    text += message.to_service_name.text();
    text += message.origin_database ? " from " + *message.origin_database : " from outside";
    if (message.to_broker_instance) text += ", identifier " + message.to_broker_instance->text();
    if (message.sent_by == SentBy::target) text += ", sent by a target";
    return text;
}

std::string outcomes_text(MessageAnswer const& answer) {
    std::vector<std::string> parts;
    std::size_t left_out = 0;
    for (auto const& one : answer.outcomes) {
        if (!is_permitted(one)) continue;
        if (parts.size() < MessageAnswer::most_explained)
            parts.push_back(in_words(one.outcome) + by_route(one.explanation));
        else
            ++left_out;
    }
    if (left_out > 0) parts.push_back(fmt::format("{} more outcomes", left_out));
    return fmt::format("{}", fmt::join(parts, "; or "));
}

std::string text_of_causes(std::vector<diagnosis::Cause> const& causes, std::string_view database) {
    std::string text;
    for (auto const& cause : causes) {
        if (!cause.sentence.empty()) text += line_below(cause.sentence);
        if (cause.change) text += line_below(repair_text(*cause.change, database));
        if (!cause.advice.empty()) text += line_below(cause.advice);
    }
    return text;
}

std::string obstacle_text(formats::Import const& import, api::Obstacle const& obstacle) {
    using api::WayPart;
    auto const& server = import.instances[obstacle.server].name;
    auto const what = obstacle.part == WayPart::message           ? "message"
                      : obstacle.part == WayPart::acknowledgement ? "acknowledgement"
                                                                  : "reply";
    if (!obstacle.address.empty())
        return line_below(
            fmt::format("The {} goes from {} to {}, of which no file is given: --instance NAME=FILE, or "
                        "--alias HOST=NAME if it is one of these servers.",
                        what, server, obstacle.address));
    if (obstacle.causes.empty())
        return line_below(fmt::format("The {} does not get further than {}.", what, server));
    auto causes = obstacle.causes;
    auto const where =
        obstacle.part == WayPart::message ? "On " + server : fmt::format("On {}, for the way back", server);
    causes.front().sentence = fmt::format("{}: {}", where, causes.front().sentence);
    return text_of_causes(causes, "");
}

// What the queue shows of a message that waits, or is known to show. That it agrees is for who wants to know
// the rules.
std::string status_text(MessageAnswer const& answer, Depth depth) {
    if (answer.status) {
        bool const agrees = answer.status->agreement == diagnosis::Agreement::agrees;
        bool const is_the_cause = !answer.causes.empty() &&
                                  answer.causes.front().kind == diagnosis::CauseKind::reported_by_the_server;
        bool const is_told = depth == Depth::rules || (!agrees && !is_the_cause);
        return is_told ? line_below(answer.status->sentence) : "";
    }
    for (auto const& one : answer.outcomes)
        if (auto const& status = one.explanation.transmission_status)
            return line_below(fmt::format("transmission_status, {}: {}", status->number, status->meaning));
    return "";
}

std::string assumptions_text(std::vector<Assumption> const& assumptions) {
    std::string text;
    for (auto const& one : assumptions) text += line_below(one.sentence);
    return text;
}

std::string answer_text(formats::Import const& import, api::AskedMessage const& asked,
                        MessageAnswer const& answer, Depth depth) {
    auto const line = fmt::format("{}: {}", message_in_words(import, asked), outcomes_text(answer));
    auto text = styled(visible(line), Style::bold) + "\n";
    text += text_of_causes(answer.causes, asked.scenario.message().origin_database.value_or(""));
    if (answer.obstacle) text += obstacle_text(import, *answer.obstacle);
    text += assumptions_text(answer.assumptions);
    text += status_text(answer, depth);
    if (depth == Depth::rules) text += rules_text(answer);
    return text;
}

std::string expected_text(Scenario const& scenario, std::string const& route) {
    auto const name = route_named(scenario.instance(), route);
    auto const found = diagnosis::expected_route(scenario, name);
    std::string text;
    if (!found.taken_for.empty())
        text += line_below(
            fmt::format("{} is used: the message is {}", name, fmt::join(found.taken_for, ", or ")));
    for (auto const& reason : found.reasons) {
        auto const table = reason.database.empty() ? std::string() : " of " + reason.database;
        auto const rule = reason.rule ? fmt::format("{}: ", id(*reason.rule)) : std::string();
        text += line_below(fmt::format("why not {}{}: {}{}", name, table, rule, reason.words));
    }
    for (auto const& one : found.alike)
        text +=
            line_below(fmt::format("did you mean route {} of {}: {}", one.route, one.database, one.words));
    return text;
}

}  // namespace ssbroute::cli
