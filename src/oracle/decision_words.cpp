#include "oracle/decision_words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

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
    auto const identifier =
        message.to_broker_instance ? ", identifier " + message.to_broker_instance->text() : std::string();
    return fmt::format("{}{} to {}{}", sender, from, message.to_service_name.text(), identifier);
}

std::string in_words(TraceStep const& step) {
    if (step.table) return fmt::format("sys.routes of {}", *step.table);
    if (step.expired) return "expired: " + listed(*step.expired);
    if (step.chosen && step.chosen->empty()) return "the implicit LOCAL route";
    if (step.chosen && step.routes->size() == 1) return *step.chosen;
    if (step.chosen) return fmt::format("{}, among {}", *step.chosen, listed(*step.routes));
    if (step.address)
        return *step.address + (step.mirror_address ? " or " + *step.mirror_address : "") +
               (step.identifier ? ", with the route's identifier " + *step.identifier : "");
    if (step.reason) return *step.reason;
    if (step.database) return "database " + *step.database;
    if (step.routes && !step.routes->empty()) return listed(*step.routes);
    return nothing_found(step.rule);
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
        case Rule::match_7: return "No route matches, so the message waits.";
        case Rule::choose_0: return "Routes with the same identifier, service name and address count as one.";
        case Rule::choose_1: return "Is one of them mirrored?";
        case Rule::choose_2: return "Is one of them LOCAL, and is the service on this instance?";
        case Rule::choose_3: return "Does one of them have a network address?";
        case Rule::choose_4: return "Is one of them a TRANSPORT route?";
        case Rule::choose_5:
            return "No matching route is usable. An outgoing message waits; an incoming one is dropped.";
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

}  // namespace ssbroute::picture
