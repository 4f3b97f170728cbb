// What a route to the dynamic routing service hides.
#include <array>
#include <fmt/format.h>
#include <unordered_set>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array dynamic_routing_kinds = {
    KindEntry{
        .kind = Kind::hidden_by_dynamic_routing,
        .id = "hidden-by-dynamic-routing",
        .severity = Severity::warning,
        .sentence = "A route to the dynamic routing service shadows the catch-all routes.",
        .remedy = "Create a LOCAL route for each local service.",
        .rules = {"MATCH-4", "MATCH-5", "dynamic-routing-order", "pending-route-request"},
        .cause = Kind::hidden_by_dynamic_routing,
        .example = R"(
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE Ask WITH SERVICE_NAME = 'SQL/ServiceBroker/BrokerConfiguration',
    ADDRESS = 'TCP://parts:4022';)",
    },
};

// The services of the instance whose messages stop at MATCH-4, and would otherwise take a LOCAL route.
std::vector<std::string_view> waiting_services(Table const& table, UtcTime now) {
    Router const router(table.instance(), table.database, table.live, now);
    auto const waits = [&](ServiceName const& service) {
        // With an identifier, a conversation reaches the service even without a catch-all route (MATCH-6).
        return router.route(service).matched_by == Rule::match_4 &&
               table.router.route_with_foreign_identifier(service).choice.rule == Rule::choose_2;
    };
    std::vector<std::string_view> result;
    std::unordered_set<std::string_view> seen;
    for (auto const& database : table.instance().databases()) {
        if (database.broker == Broker::disabled) continue;
        for (auto const& service : database.services)
            if (seen.insert(service.text()).second && waits(service)) result.emplace_back(service.text());
    }
    return result;
}

}  // namespace

Topic dynamic_routing_topic() { return {"Dynamic routing", dynamic_routing_kinds}; }

// MATCH-4 stands before MATCH-5 and MATCH-6: while no request for the target service is pending, they are not
// reached.
void check_dynamic_routing(Table const& table, UtcTime now, Findings& findings) {
    auto const asking = table.live.named(dynamic_routing_service).all();
    if (asking.empty()) return;

    auto const last_resort = table.last_resort();
    auto const services = waiting_services(table, now);
    if (last_resort.empty() && services.empty()) return;

    auto const hidden = pointers(last_resort);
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
