#include "conformance/replay/failed_decision.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <variant>
#include <vector>

#include "conformance/replay/variations.hpp"
#include "delivery/judge/chronology.hpp"
#include "delivery/timeline/event_words.hpp"
#include "delivery/timeline/observation_words.hpp"
#include "formats/json/scenario_json.hpp"
#include "oracle/decision_words.hpp"

namespace ssbroute::conformance::replays {
namespace {

using delivery::judge::Chronology;

constexpr std::size_t most_lines = 8;

// The message of a `send` event as the golden instance sees it. Only one database has a reply's sender.
Message message_of(Chronology const& time, std::size_t event) {
    auto const& send = time.send({event});
    auto const& given = time.timeline().conversations()[send.conversation];
    auto const& dialog = time.dialog(send.conversation);
    if (send.sent_by == SentBy::initiator)
        return {given.initiator.instance == here ? std::optional(given.initiator.database) : std::nullopt,
                send.sent_by, given.to_service_name, given.to_broker_instance, dialog.begun};
    auto const senders = time.timeline().after(event).databases_listing(here, given.to_service_name);
    return {senders.empty() ? std::nullopt : std::optional(senders.front()->name), send.sent_by,
            given.from_service_name, dialog.initiator_identifier, dialog.begun};
}

std::string message_text(Message const& message) {
    return fmt::format(
        "{}from {} to '{}'{}", message.sent_by == SentBy::target ? "a reply " : "",
        message.origin_database.value_or("outside"), message.to_service_name.text(),
        message.to_broker_instance ? " with the identifier " + message.to_broker_instance->text() : "");
}

std::string route_text(Route const& route) {
    return formats::to_line(formats::write_route(route, formats::RouteNulls::omitted));
}

std::string event_text(Chronology const& time, std::size_t event) {
    auto const& kind = time.timeline().events()[event].kind;
    if (auto const* one = std::get_if<delivery::SendMessage>(&kind))
        return fmt::format("{} is sent, {}", one->message, message_text(message_of(time, event)));
    if (auto const* one = std::get_if<delivery::RouteAltered>(&kind))
        return fmt::format("a route of {} is altered to {}", one->table.database, route_text(one->route));
    return change_in_words(time.timeline(), kind);
}

std::string section(std::string const& heading, std::vector<std::string> lines) {
    if (lines.size() > most_lines) {
        lines.erase(lines.begin(), lines.end() - std::ptrdiff_t{most_lines});
        lines.insert(lines.begin(), "...");
    }
    return fmt::format("\n{}:\n    {}", heading,
                       lines.empty() ? "none" : fmt::to_string(fmt::join(lines, "\n    ")));
}

}  // namespace

std::string failed_decision_text(delivery::Timeline const& timeline, delivery::History const& steps,
                                 delivery::Observation const& cited, Profile const& profile) {
    Chronology const time(timeline, {});
    auto const key = time.message(cited.message);
    if (!key || cited.part != delivery::Part::message || time.instance(name_of_here) != here) return "";
    auto message = message_of(time, key->event);
    for (auto const& step : steps)
        if (auto const acknowledged = time.message(step.message);
            step.kind == delivery::ObservationKind::pin && message.sent_by == SentBy::initiator &&
            acknowledged && time.send(*acknowledged).conversation == time.send(*key).conversation)
            message.to_broker_instance = BrokerIdentifier(step.object);
    auto const version = time.view_at(cited.at).version;
    auto const& given = timeline.instances()[here].instance.pending_route_requests();
    std::vector pending(given.begin(), given.end());
    std::erase_if(pending, [&](auto const& service) {
        return !time.request_ends(here, service).empty() &&
               time.request_ends(here, service).front() < version;
    });
    auto const scenario = Scenario::create(
        delivery::with_pending_requests(timeline.instance_for(message, here, version), pending), message,
        cited.at);
    if (!scenario) return "";

    RoutingProcess process(*scenario);
    auto const all = explained_answer(process, profile, OtherReadings::left_out);
    auto const& [trace, why_not, status] = all.front().explanation;
    std::vector<std::string> outcomes;
    for (auto const& one : all)
        outcomes.push_back(in_words(one.outcome) + picture::by_route(one.explanation));
    auto text = section(fmt::format("At {}, the instance '{}' routes {}, {}. The permitted outcomes",
                                    cited.at.text(), name_of_here, cited.message, message_text(message)),
                        outcomes);
    std::vector<std::string> taken;
    for (auto const& step : steps)
        if (step.message == cited.message && step.part == delivery::Part::message)
            taken.push_back(fmt::format("{} {}: {}", step.at.text(), step.instance, step_in_words(step)));
    text += section(fmt::format("What the broker did with {}", cited.message), taken);
    std::vector<std::string> applied;
    for (auto const& step : trace)
        if (step.passing == Passing::passed)
            applied.push_back(fmt::format("{:<13}{}", id(step.rule), picture::in_words(step)));
    text += section("The rules that decide this", applied);

    // LOOP-1 leads to a second table.
    std::vector tables = {message.origin_database.value_or("msdb")};
    if (std::any_of(trace.begin(), trace.end(), [](auto const& one) { return one.rule == Rule::scope_2; }) &&
        tables.front() != "msdb")
        tables.emplace_back("msdb");
    for (auto const& table : tables) {
        std::vector<std::string> routes;
        for (auto const* route : scenario->instance().database(table)->routes.as_given()) {
            routes.push_back(route_text(*route));
            for (auto const& one : why_not)
                if (one.table == table && one.route == route->name)
                    routes.back() += fmt::format("\n        not taken: {} ({})", one.because, id(one.rule));
        }
        text += section(fmt::format("The routes of {} at that time", table), routes);
    }

    std::vector<std::string> earlier;
    for (std::size_t i = 0; i < version; ++i)
        if (auto const words = event_text(time, i); i != key->event && !words.empty())
            earlier.push_back(fmt::format("{} {}", time.time_of(i).text(), words));
    return (text + section("Earlier events in the reduced timeline", earlier)).substr(1);
}

}  // namespace ssbroute::conformance::replays
