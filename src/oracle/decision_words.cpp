#include "oracle/decision_words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <set>

#include "text/phrases.hpp"

namespace ssbroute::picture {
namespace {

// More routes than that are counted, not named.
constexpr std::size_t most_names = 8;

std::string listed(std::vector<std::string> const& names) {
    if (names.size() > most_names) return fmt::format("{} routes", names.size());
    return fmt::format("{}", fmt::join(names, ", "));
}

// What a step looked for where it found nothing.
std::string nothing_found(Rule rule) {
    switch (rule) {
        case Rule::match_1: return "no route with this service name and this identifier";
        case Rule::match_2: return "no route with this service name and no identifier";
        case Rule::match_3: return "no route with this service name and an identifier";
        case Rule::match_4: return "no route to the dynamic routing service";
        case Rule::match_5: return "no catch-all route";
        case Rule::match_7: return "no step matches";
        case Rule::choose_1: return "no mirrored route";
        case Rule::choose_2: return "no LOCAL route";
        case Rule::choose_3: return "no route with a network address";
        case Rule::choose_4: return "no TRANSPORT route";
        case Rule::choose_5: return "no usable route remains";
        default: return "nothing";
    }
}

// The routes of the table in scope that have not expired, by name.
using LiveRoutes = std::map<std::string_view, Route const*>;

// `Old is identical to North`. A trace lists identical routes next to each other.
std::string identical_routes_text(std::vector<std::string> const& matched, LiveRoutes const& live) {
    std::vector<std::string> groups;
    for (auto first = matched.begin(); first != matched.end();) {
        auto const end = std::find_if_not(first, matched.end(), [&](std::string const& name) {
            return are_identical(*live.at(*first), *live.at(name));
        });
        if (std::vector const copies(first + 1, end); !copies.empty())
            groups.push_back(fmt::format("{} {} identical to {}", listed(copies),
                                         inflected(copies.size(), "is", "are"), *first));
        first = end;
    }
    if (groups.size() > most_names) return fmt::format("{} groups of identical routes", groups.size());
    return fmt::format("{}", fmt::join(groups, "; "));
}

// Empty if the routes for this service have only one identifier.
std::string picked_identifier_text(Route const& matched, LiveRoutes const& live) {
    std::set<BrokerIdentifier> identifiers;
    for (auto const& [name, route] : live)
        if (route->remote_service_name == matched.remote_service_name && route->broker_instance)
            identifiers.insert(*route->broker_instance);
    return identifiers.size() > 1 ? fmt::format(" (identifier picked among {})", identifiers.size()) : "";
}

}  // namespace

std::string by_route(std::optional<std::string> const& chosen) {
    if (!chosen) return "";
    // MATCH-6 has no route to name.
    return chosen->empty() ? ", as if by a LOCAL route" : fmt::format(", by route {}", *chosen);
}

std::string by_route(Explanation const& explanation) {
    auto const& trace = explanation.trace;
    auto const step = std::find_if(trace.rbegin(), trace.rend(),
                                   [](TraceStep const& one) { return one.chosen.has_value(); });
    return step == trace.rend() ? "" : by_route(step->chosen);
}

std::string in_words(Scenario const& scenario) {
    auto const& message = scenario.message();
    auto const from = message.origin_database ? "from " + *message.origin_database : "from outside";
    auto const sender = message.sent_by == SentBy::target ? "a target's message " : "";
    auto const identifier = message.to_broker_instance
                                ? ", identifier " + quoted_if_empty(message.to_broker_instance->text())
                                : std::string();
    return fmt::format("{}{} to {}{}", sender, from, quoted_if_empty(message.to_service_name.text()),
                       identifier);
}

std::string in_words(TraceStep const& step) {
    if (step.table) return fmt::format("sys.routes of {}", *step.table);
    if (step.expired) return "expired: " + listed(*step.expired);
    if (step.chosen && step.chosen->empty()) return "the implicit LOCAL route";
    if (step.chosen && step.routes->size() == 1) return *step.chosen;
    if (step.chosen) return fmt::format("{}, among {}", *step.chosen, listed(*step.routes));
    if (step.address)
        return quoted_if_empty(*step.address) +
               (step.mirror_address ? " or " + quoted_if_empty(*step.mirror_address) : "") +
               (step.identifier ? ", with the route's identifier " + quoted_if_empty(*step.identifier) : "");
    if (step.reason) return *step.reason;
    if (step.database) return "database " + *step.database;
    if (step.routes && !step.routes->empty()) return listed(*step.routes);
    return nothing_found(step.rule);
}

std::vector<std::string> in_words(Scenario const& scenario, std::vector<TraceStep> const& trace) {
    std::vector<std::string> results;
    LiveRoutes live;
    for (auto const& step : trace) {
        if (step.table) {
            live.clear();
            for (auto const* route : scenario.instance().database(*step.table)->routes.as_given())
                live.emplace(route->name, route);
        }
        if (step.expired)
            for (auto const& name : *step.expired) live.erase(name);

        auto& result = results.emplace_back(in_words(step));
        if (!step.routes || step.routes->empty() || step.chosen) continue;
        if (step.rule == Rule::choose_0) result = identical_routes_text(*step.routes, live);
        if (step.rule == Rule::match_3)
            result += picked_identifier_text(*live.at(step.routes->front()), live);
    }
    return results;
}

std::string_view sentence(Rule rule) {
    switch (rule) {
        case Rule::scope_1: return "The message originates here, so the sending database's routes apply.";
        case Rule::scope_2: return "The message arrives from outside, so the routes in msdb apply.";
        case Rule::expiry_1: return "Expired routes are ignored.";
        case Rule::enabled_2:
            return "Service Broker is disabled in the sending database, so its messages wait.";
        case Rule::enabled_3:
            return "Service Broker is disabled in msdb, so incoming messages are not routed.";
        case Rule::reply_1: return "A target's reply to a broker on this instance needs no route.";
        case Rule::match_1: return "Is there a route with this service name and this identifier?";
        case Rule::match_2: return "Is there a route with this service name and no identifier?";
        case Rule::match_3: return "Is there a route with this service name and any identifier?";
        case Rule::match_4: return "Is there a route to a dynamic routing service?";
        case Rule::match_5: return "Is there a catch-all route, with no service name or identifier?";
        case Rule::match_6: return "Is the service on this instance, even though no route matches?";
        case Rule::match_7: return "No route matches.";
        case Rule::choose_0: return "Routes with the same identifier, service name and address count as one.";
        case Rule::choose_1: return "Is one of them mirrored?";
        case Rule::choose_2: return "Is one of them LOCAL, and is the service on this instance?";
        case Rule::choose_3: return "Does one of them have a network address?";
        case Rule::choose_4: return "Is one of them a TRANSPORT route?";
        case Rule::choose_5: return "No matching route is usable.";
        case Rule::transport_1: return "The address is taken from the start of the service name.";
        case Rule::transport_2:
            return "The service name does not start with an address, so the message is undeliverable.";
        case Rule::send_1: return "The message is sent to the address of the chosen route.";
        case Rule::forward_1: return "The message would have to be forwarded, but forwarding is off.";
        case Rule::forward_2: return "This instance forwards the message to the address of the chosen route.";
        case Rule::loop_1:
            return "The address points to this instance, so the message is routed again as incoming.";
        case Rule::locate_1: return "Does a database here have the identifier and the service?";
        case Rule::locate_2: return "Does the sending database have the service?";
        case Rule::locate_3: return "Does any database here have the service?";
        case Rule::locate_4: return "The service was not found. Another matching route may be tried.";
        case Rule::scope_3:
        case Rule::name_1:
        case Rule::null_1:
        case Rule::enabled_1:
        case Rule::reply_2:
        case Rule::mirror_1: break;
    }
    return "";
}

std::string sentence(Rule rule, Outcome const& outcome) {
    std::string text(sentence(rule));
    if (rule != Rule::match_7 && rule != Rule::choose_5) return text;
    return text +
           (std::holds_alternative<Drop>(outcome) ? " The message is dropped." : " The message waits.");
}

}  // namespace ssbroute::picture
