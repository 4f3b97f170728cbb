// What a route to the dynamic routing service hides.
#include <fmt/format.h>
#include <unordered_set>

#include "diagnosis/checks/checks.hpp"

namespace ssbroute::diagnosis {
namespace {

bool reaches_local_services(RouteSet const& last_resort) {
    // Without last-resort route it is MATCH-6 that does, for conversations that give an identifier.
    return last_resort.empty() || !last_resort.local().empty();
}

// The services of the instance that no route of the table names.
std::vector<std::string_view> services_without_route(Table const& table) {
    std::vector<std::string_view> result;
    std::unordered_set<std::string_view> seen;
    for (auto const& database : table.instance().databases()) {
        if (database.broker == Broker::disabled) continue;
        for (auto const& service : database.services)
            if (table.live.named(service.text()).empty() && seen.insert(service.text()).second)
                result.emplace_back(service.text());
    }
    return result;
}

}  // namespace

// MATCH-4 stands before MATCH-5 and MATCH-6: while no request for the target service is pending, they are not
// reached.
void check_dynamic_routing(Table const& table, Findings& findings) {
    auto const asking = table.live.named(dynamic_routing_service).all();
    if (asking.empty()) return;

    auto const last_resort = table.last_resort();
    auto const services =
        reaches_local_services(last_resort) ? services_without_route(table) : std::vector<std::string_view>();
    if (last_resort.empty() && services.empty()) return;

    auto const hidden = pointers(last_resort.all());
    auto const what_is_hidden =
        hidden.empty() ? std::string("A broker identifier alone no longer reaches a local service.")
                       : routes_with_verb(hidden, "is", "are") + " tried only while a request is pending.";
    auto const services_hidden = services.empty()
                                     ? std::string()
                                     : fmt::format(" Messages to the local {} {} wait for a response.",
                                                   inflected(services.size(), "service"), listed(services));
    findings.add(
        Kind::hidden_by_dynamic_routing, table, joined(hidden, pointers(asking)),
        fmt::format("{} a dynamic routing request for every service without a route of its own. {}{}",
                    routes_with_verb(pointers(asking), "triggers", "trigger"), what_is_hidden,
                    services_hidden),
        "Create a LOCAL route for each local service by name, including the built-in "
        "EventNotificationService, QueryNotificationService and ServiceBroker.");
}

}  // namespace ssbroute::diagnosis
