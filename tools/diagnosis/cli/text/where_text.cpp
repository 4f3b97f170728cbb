#include "diagnosis/cli/text/where_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "cli/text/decision_text.hpp"
#include "cli/text/output.hpp"
#include "diagnosis/causes/expected_route.hpp"
#include "diagnosis/cli/text/diagnostic_text.hpp"
#include "diagnosis/groups.hpp"
#include "diagnosis/preview.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

using diagnosis::MessageAnswer;

std::string indented_line(std::string_view text) { return "    " + visible(text) + "\n"; }

// Shows the steps that passed, and those that explain why no destination was found. Matching steps that found
// nothing are omitted.
bool is_worth_showing(TraceStep const& step) {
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
            if (is_worth_showing(step)) text += step_line(step);
    }
    return text;
}

// Returns the route's name in its declared letter case, or `name` if there is no such route.
std::string declared_route_name(Instance const& instance, std::string const& name) {
    std::optional<std::string> similar;
    for (auto const& database : instance.databases())
        for (auto const* route : database.routes.as_given()) {
            if (route->name == name) return name;
            if (!similar && ascii::equal_without_case(route->name, name)) similar = route->name;
        }
    return similar.value_or(name);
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

template <typename... Outcomes>
bool is_always(MessageAnswer const& answer) {
    return std::all_of(answer.outcomes.begin(), answer.outcomes.end(), [](ExplainedOutcome const& one) {
        return !is_permitted(one) || (std::holds_alternative<Outcomes>(one.outcome) || ...);
    });
}

// A diagnostic then names the statement, and no other assumption can change the verdict.
bool is_in_doubt(MessageAnswer const& answer) {
    return answer.verdict == diagnosis::Verdict::cannot_tell &&
           std::any_of(answer.assumptions.begin(), answer.assumptions.end(),
                       std::mem_fn(&Doubt::is_about_statement));
}

// The first routing decision, unless the verdict contradicts it or a statement puts it in doubt. Nothing is
// said about what follows if the next server was not given.
std::string headline(MessageAnswer const& answer) {
    bool const is_blocked = answer.verdict == diagnosis::Verdict::blocked;
    if (answer.verdict == diagnosis::Verdict::arrives || (is_blocked && is_always<Delay, Drop>(answer)))
        return outcomes_text(answer);
    std::string verdict = is_blocked ? "blocked" : "cannot tell";
    if (is_in_doubt(answer) || answer.path.empty() || !is_always<Send, Forward>(answer)) return verdict;
    bool const is_followed = std::any_of(answer.path.begin(), answer.path.end(), [](auto const& hop) {
        return !hop.next_server.empty() || hop.result == diagnosis::HopResult::blocked;
    });
    return is_followed ? outcomes_text(answer) + ", then " + verdict : outcomes_text(answer);
}

bool is_shown_with(MessageAnswer const& answer, Doubt const& assumption) {
    return assumption.reason == DoubtReason::script_not_run || !is_in_doubt(answer);
}

std::string answer_assumptions_text(diagnosis::Estate const& estate, MessageAnswer const& answer) {
    auto shown = answer.assumptions;
    std::erase_if(shown, [&](auto const& one) { return !is_shown_with(answer, one); });
    return assumptions_text(estate, shown);
}

std::string_view label_of(Severity severity) {
    switch (severity) {
        case Severity::note: return "cannot tell";
        case Severity::warning: return "warning";
        case Severity::error: return "cause";
    }
    return "";
}

std::string diagnostic_lines(diagnosis::Estate const& estate, diagnosis::Diagnostic const& one, Depth depth) {
    auto const label =
        fmt::format("{}{}{}", label_of(one.severity), estate.size() > 1 ? " on " + one.server : "",
                    one.leg == diagnosis::Leg::message ? "" : " (return path)");
    auto text = labeled_line(label, one.message, severity_style(std::max(one.severity, Severity::warning)));
    if (depth == Depth::rules)
        text += labeled_line("id", id(one.kind)) + labeled_line("source", place_text(one.place));
    return text + remedy_text(estate, one);
}

// Omits local delivery if the headline already shows it.
std::string arrival_line(diagnosis::Estate const& estate, MessageAnswer const& answer) {
    bool const arrives = answer.verdict == diagnosis::Verdict::arrives;
    std::vector<std::string> places;
    for (auto const& hop : answer.path)
        if (hop.leg == diagnosis::Leg::message && hop.result == diagnosis::HopResult::delivered &&
            (hop.server != answer.server || !arrives))
            places.push_back("database " + hop.database + (estate.size() > 1 ? " on " + hop.server : ""));
    if (answer.verdict == diagnosis::Verdict::blocked || places.empty()) return "";
    return labeled_line(arrives ? "arrives" : "path",
                        fmt::format("The routes lead to {}{}.", fmt::join(places, " or "),
                                    arrives && answer.scenario.origin() != nullptr ? " and back" : ""),
                        arrives ? Style::good : Style::dim);
}

std::string hop_line(diagnosis::PathHop const& hop) {
    auto const& destination = hop.database.empty() ? hop.address : hop.database;
    return labeled_line(id(hop.leg),
                        fmt::format("{}{}{}{}{}", hop.server, hop.table.empty() ? "" : "/" + hop.table,
                                    destination.empty() ? "" : " to " + destination,
                                    hop.route.empty() ? "" : " by route " + hop.route,
                                    hop.result == diagnosis::HopResult::blocked ? " (blocked)" : ""));
}

std::string status_line(MessageAnswer const& answer) {
    if (answer.status) return labeled_line("status", answer.status->sentence);
    for (auto const& one : answer.outcomes)
        if (auto const& status = one.explanation.transmission_status)
            return labeled_line("expected transmission_status",
                                fmt::format("{}, {}", status->number, status->meaning));
    return "";
}

// The diagnostics of waiting messages describe their backlog.
std::string waiting_line(MessageAnswer const& answer) {
    if (!answer.waiting || (!answer.is_asked && answer.waiting->state == diagnosis::Waiting::State::backlog))
        return "";
    return labeled_line("waiting", describe(*answer.waiting));
}

// The example of a group names only its own destination.
std::string addresses_line(diagnosis::Diagnosis const& found, diagnosis::MessageGroup const& group) {
    constexpr std::size_t most_named = 5;
    std::set<std::string_view> addresses;
    for (auto const index : group.answers)
        for (auto const& hop : found.answers[index].path)
            if (hop.leg == diagnosis::Leg::message && hop.message.origin_database && !hop.address.empty())
                addresses.insert(hop.address);
    if (addresses.size() < 2) return "";
    std::vector<std::string_view> named(addresses.begin(), addresses.end());
    named.resize(std::min(named.size(), most_named));
    auto const others = addresses.size() - named.size();
    return labeled_line("sent to", fmt::format("{}{}", fmt::join(named, ", "),
                                               others > 0 ? fmt::format(" and {} more", others) : ""));
}

std::string servers_text(diagnosis::Diagnosis const& found, diagnosis::MessageGroup const& group) {
    constexpr std::size_t most_named = 3;
    std::set<std::string_view> seen;
    std::vector<std::string_view> names;
    for (auto const index : group.answers)
        if (auto const& server = found.answers[index].server; seen.insert(server).second)
            names.emplace_back(server);
    if (names.size() <= most_named) return fmt::format("{}", fmt::join(names, ", "));
    return fmt::format("{} and {} more servers", fmt::join(std::span(names).first(most_named - 1), ", "),
                       names.size() - (most_named - 1));
}

// If the details apply to only some messages of the group, names the message that they describe.
std::string example_line(diagnosis::Diagnosis const& found, diagnosis::MessageGroup const& group) {
    auto const& example = found.answers[group.answers.front()];
    bool const is_uniform = std::all_of(group.answers.begin(), group.answers.end(), [&](std::size_t index) {
        return diagnosis::cause_key(found.answers[index]) == diagnosis::cause_key(example);
    });
    if (is_uniform) return "";
    return addresses_line(found, group) +
           labeled_line(
               "example",
               fmt::format(
                   "{}. The other conversations have the same kind of result; omit --summary to list them.",
                   message_in_words(found.estate, example)));
}

}  // namespace

std::string message_in_words(diagnosis::Estate const& estate, MessageAnswer const& answer) {
    auto const message = diagnosis::as_given(answer.scenario.message());
    auto text = estate.size() > 1 ? answer.server + ": " : std::string();
    text += message.to_service_name.text() + " from " + message.origin_database.value_or("outside");
    if (message.to_broker_instance) text += ", identifier " + message.to_broker_instance->text();
    if (message.sent_by == SentBy::target) text += ", sent by a target";
    return text;
}

std::vector<std::string> answer_sources(diagnosis::Diagnosis const& found) {
    std::vector<std::size_t> repeats(found.answers.size());
    for (auto const index : found.order) ++repeats[index];
    std::map<std::string, std::size_t> subjects;
    for (auto const& answer : found.answers) ++subjects[message_in_words(found.estate, answer)];
    std::vector<std::string> sources(found.answers.size());
    for (std::size_t i = 0; i < sources.size(); ++i) {
        auto const& answer = found.answers[i];
        if (repeats[i] == 1 && subjects[message_in_words(found.estate, answer)] == 1) continue;
        sources[i] = place_text(found.estate.index().conversations[i].place);
        if (repeats[i] > 1) sources[i] += fmt::format(" and {} more", repeats[i] - 1);
        if (answer.from_service)
            sources[i] += fmt::format(", from service '{}'", answer.from_service->text());
    }
    return sources;
}

std::string answer_text(diagnosis::Estate const& estate, MessageAnswer const& answer,
                        std::string const& source, Depth depth) {
    auto const line = fmt::format("{}: {}", message_in_words(estate, answer), headline(answer));
    auto text = styled(visible(line), Style::bold) + "\n" + arrival_line(estate, answer);
    for (auto const& one : answer.diagnostics) text += diagnostic_lines(estate, one, depth);
    text += waiting_line(answer) + labeled_line("sent at", source) + answer_assumptions_text(estate, answer);
    // Without a verified fix, the predicted status lets the user check the diagnosis on the server.
    auto const& all = answer.diagnostics;
    bool const is_unconfirmed = !answer.status && answer.verdict == diagnosis::Verdict::blocked &&
                                !(all.front().fix && all.front().fix->grade == sql::Grade::verified);
    if (depth == Depth::causes) return is_unconfirmed ? text + status_line(answer) : text;
    text += status_line(answer) + rules_text(answer);
    if (estate.size() > 1)
        for (auto const& hop : answer.path) text += hop_line(hop);
    return text;
}

std::string group_text(diagnosis::Diagnosis const& found, diagnosis::MessageGroup const& group) {
    auto const& estate = found.estate;
    auto const& answer = found.answers[group.answers.front()];
    auto const* first = answer.diagnostics.empty() ? nullptr : &answer.diagnostics.front();
    bool const leads_with_cause =
        first != nullptr && first->severity == Severity::error && first->server == answer.server;
    auto const line = fmt::format("{}{}: {}", counted(group.messages, "message"),
                                  estate.size() > 1 ? " on " + servers_text(found, group) : "",
                                  leads_with_cause ? first->message : headline(answer));
    auto text = styled(visible(line), Style::bold) + "\n" + example_line(found, group);
    for (auto const& one : answer.diagnostics)
        text += leads_with_cause && &one == first ? remedy_text(estate, one)
                                                  : diagnostic_lines(estate, one, Depth::causes);
    // The heading has the count.
    if (answer.waiting && (answer.is_asked || answer.waiting->since)) text += waiting_line(answer);
    return text + answer_assumptions_text(estate, answer);
}

std::string closing_text(diagnosis::Diagnosis const& found, std::vector<formats::Reported> const& reported,
                         bool lists_assumptions) {
    std::vector<Doubt> shown;
    std::vector<Doubt> omitted;
    bool has_clean_answer = false;
    bool lacks_server = false;
    for (auto const& answer : found.answers) {
        for (auto const& one : answer.assumptions)
            (is_shown_with(answer, one) || one.is_about_statement() ? shown : omitted).push_back(one);
        has_clean_answer |= answer.verdict != diagnosis::Verdict::blocked;
        for (auto const& one : answer.diagnostics) lacks_server |= !one.unknown_address.empty();
    }
    auto text =
        other_assumptions_text(found.estate, shown, omitted, lists_assumptions) + omissions_line(reported);
    if (lacks_server)
        text += labeled_line("note",
                             "To follow a message further, add --instance NAME=FILE or --alias HOST=NAME.");
    if (has_clean_answer) text += labeled_line("note", diagnosis::not_checked);
    return text;
}

std::string expected_text(Scenario const& scenario, std::string const& route) {
    auto const name = declared_route_name(scenario.instance(), route);
    auto const found = diagnosis::expected_route(scenario, name);
    std::string text;
    if (!found.taken_for.empty())
        text += indented_line(
            fmt::format("{} is used: the message is {}", name, fmt::join(found.taken_for, ", or ")));
    for (auto const& reason : found.reasons) {
        auto const table = reason.database.empty() ? std::string() : " of " + reason.database;
        auto const rule = reason.rule ? fmt::format("{}: ", id(*reason.rule)) : std::string();
        text += indented_line(fmt::format("why not {}{}: {}{}", name, table, rule, reason.words));
    }
    for (auto const& one : found.alike)
        text +=
            indented_line(fmt::format("did you mean route {} of {}: {}", one.route, one.database, one.words));
    return text;
}

}  // namespace ssbroute::cli
