#include "conformance/reports/question_html.hpp"

#include <array>
#include <fmt/format.h>
#include <vector>

#include "conformance/reports/html.hpp"
#include "conformance/results/json_members.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

std::string routing_table(OrderedJson const& database) {
    auto const name = member(database, "name").value_or("");
    std::string text = fmt::format("<h4>sys.routes of {}</h4>\n", escaped(name));
    std::string facts;
    if (auto const guid = member(database, "service_broker_guid")) facts += " Identifier " + *guid + ".";
    if (auto const enabled = member(database, "is_broker_enabled"); enabled == "false")
        facts += " Broker disabled.";
    if (auto const& services = list(database, "services"); !services.empty())
        facts += " Services: " + joined(services) + ".";
    if (!facts.empty()) text += fmt::format("<p>{}</p>\n", escaped(facts));
    auto const& routes = list(database, "routes");
    if (routes.empty()) return text + "<p class=\"none\">No routes.</p>\n";
    constexpr std::array columns = {"name",    "remote_service_name", "broker_instance", "lifetime",
                                    "address", "mirror_address"};
    auto rows = header({columns.begin(), columns.end()});
    for (auto const& route : first_of(routes)) {
        rows += "<tr>";
        for (auto const* column : columns) rows += cell(member(route, column));
        rows += "</tr>\n";
    }
    return text + table(rows) + omitted(routes, "routes");
}

std::string instance_section(OrderedJson const& instance) {
    std::string text = "<dl>\n";
    text += entry_of("message forwarding",
                     member(instance, "is_message_forwarding_enabled") == "true" ? "on" : "off");
    for (auto const* name : {"addresses", "pending_route_requests"})
        if (auto const& given = list(instance, name); !given.empty()) text += entry_of(name, joined(given));
    text += "</dl>\n";
    auto const& databases = list(instance, "databases");
    for (auto const& database : first_of(databases)) text += routing_table(database);
    return text + omitted(databases, "databases");
}

std::string scenario(OrderedJson const& value) {
    auto const& message = object(value, "message");
    std::string text = "<h4>Message</h4>\n<dl>\n";
    text += entry_of("from", member(message, "origin_database").value_or("outside"));
    text += entry_of("to service", member(message, "to_service_name").value_or(""));
    for (auto const* name : {"to_broker_instance", "sent_by", "conversation_begun_at"})
        if (auto const given = member(message, name)) text += entry_of(name, *given);
    if (auto const now = member(value, "now")) text += entry_of("now", *now);
    return text + "</dl>\n<h4>Instance</h4>\n" + instance_section(object(value, "instance"));
}

// A table with a row for each object. Members that are not in `columns` go in a last column, as JSON.
std::string rows_of(OrderedJson const& objects, std::vector<std::string_view> const& columns) {
    auto names = columns;
    names.emplace_back("");
    auto rows = header(names);
    for (auto rest : objects) {
        rows += "<tr>";
        for (auto const column : columns) {
            auto const name = std::string(column);
            rows += cell(member(rest, name.c_str()));
            if (rest.is_object()) rest.erase(name);
        }
        rows += fmt::format("<td><code>{}</code></td></tr>\n",
                            rest.empty() ? "" : escaped(formats::to_line(rest)));
    }
    return table(rows);
}

std::string timeline(OrderedJson const& value) {
    std::string text = "<h4>Conversations</h4>\n" +
                       rows_of(list(value, "conversations"),
                               {"id", "instance", "database", "from_service_name", "to_service_name"}) +
                       "<h4>Events</h4>\n" + rows_of(list(value, "events"), {"at", "event"});
    for (auto const& one : list(value, "instances"))
        text += fmt::format("<h4>Instance {}</h4>\n", escaped(member(one, "name").value_or(""))) +
                instance_section(object(one, "instance"));
    return text;
}

}  // namespace

std::string question_html(CaseReport const& one, Suite suite) {
    switch (suite) {
        case Suite::decisions: return scenario(one.question);
        case Suite::timelines: return timeline(one.question);
        case Suite::errors: break;
    }
    return fmt::format("<h4>Input</h4>\n<pre>{}</pre>\n", escaped(one.question.get<std::string>()));
}

}  // namespace ssbroute::conformance
