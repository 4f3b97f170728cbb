#include "delivery/simulation/reasons.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "model/stand_in.hpp"

namespace ssbroute::delivery {
namespace {

std::string identifier_phrase(BrokerIdentifier const& identifier) {
    return is_stand_in(identifier) ? "the requested broker identifier"
                                   : "broker identifier " + identifier.text();
}

std::string disabled_reason(std::string const& database, Rule rule) {
    return fmt::format("database {} has its broker disabled or is a mirror ({})", database, id(rule));
}

std::string identifier_reason(Instance const& instance, BrokerIdentifier const& identifier,
                              ServiceName const& service) {
    if (auto const* identified = instance.database_with_identifier(identifier))
        return fmt::format("database {} has {}, but no service {} (LOCATE-1)", identified->name,
                           identifier_phrase(identifier), service.text());
    for (auto const& database : instance.databases())
        if (database.service_broker_guid == identifier)
            return disabled_reason(database.name, Rule::enabled_1);
    return fmt::format("no database has {} (LOCATE-1)", identifier_phrase(identifier));
}

// CHOOSE-5 follows an invalid TRANSPORT address, a failed search by identifier, or a missing local service.
std::string choose_5_reason(Instance const& instance, Decided const& decided,
                            std::vector<TraceStep> const& trace) {
    for (auto step = trace.rbegin(); step != trace.rend() && step->rule != Rule::loop_1; ++step) {
        if (step->rule == Rule::transport_2)
            return "the service name does not begin with a network address (TRANSPORT-2)";
        if (step->rule == Rule::locate_1)
            return identifier_reason(
                instance, decided.carried ? *decided.carried : decided.identifier.value(), decided.service);
    }
    for (auto const& database : instance.databases())
        if (std::count(database.services.begin(), database.services.end(), decided.service) > 0)
            return disabled_reason(database.name, Rule::enabled_1);
    return fmt::format(
        "no route that matches in {} leaves the instance, and no database has service {} (CHOOSE-5)",
        decided.table, decided.service.text());
}

std::string pending_request_note(Instance const& instance, ServiceName const& service) {
    auto const pending = instance.pending_route_requests();
    return std::count(pending.begin(), pending.end(), service) > 0 ? "; a route request is pending" : "";
}

}  // namespace

std::string routing_reason(Instance const& instance, Decided const& decided,
                           std::vector<TraceStep> const& trace) {
    if (trace.empty()) return "";
    switch (trace.back().rule) {
        case Rule::enabled_2:
        case Rule::enabled_3: return disabled_reason(trace.back().database.value(), trace.back().rule);
        case Rule::match_4:
            return fmt::format("{} needs a route to {} from the dynamic routing service (MATCH-4)",
                               decided.table, decided.service.text());
        case Rule::match_7:
            return fmt::format("no {}route in {} matches service {}{} (MATCH-7)",
                               decided.rules.contains(Rule::expiry_1) ? "unexpired " : "", decided.table,
                               decided.service.text(),
                               decided.carried ? " with " + identifier_phrase(*decided.carried) : "") +
                   pending_request_note(instance, decided.service);
        case Rule::forward_1: return "message forwarding is disabled (FORWARD-1)";
        case Rule::choose_5:
            return choose_5_reason(instance, decided, trace) +
                   pending_request_note(instance, decided.service);
        default: return "";
    }
}

std::string unreachable_reason(Moment const& now, InstanceNumber from, Address const& address) {
    auto const& network = now.configuration();
    if (network.reached(from, address)) return "";
    if (auto const to = network.resolve(from, address)) {
        auto const& name = now.timeline.instances()[*to].name;
        return (network.instance(*to).reach == Reach::down ? name : "the link to " + name) + " is down";
    }
    if (network.instance(from).links) return "no given server listens there";
    for (auto const& setup : now.timeline.instances())
        for (auto const& mirrored : setup.mirrored_databases)
            if (mirrored.listener == address) return "no principal has that listener";
    return is_loopback(address) ? R"(this instance does not list it in "addresses")"
                                : R"(no instance lists it in "addresses")";
}

}  // namespace ssbroute::delivery
