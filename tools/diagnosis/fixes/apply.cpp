#include "diagnosis/fixes/apply.hpp"

#include <map>
#include <set>
#include <utility>

#include "routing/route_definition.hpp"

namespace ssbroute::diagnosis {
namespace {

using RoutesByName = std::map<std::string, Route const*>;

RoutingTable with_routes(RoutingTable const& table, RoutesByName changed) {
    std::vector<Route> routes;
    for (auto const* route : table.as_given()) {
        auto const replacement = changed.extract(route->name);
        routes.push_back(replacement ? *replacement.mapped() : *route);
    }
    for (auto const& added : changed) routes.push_back(*added.second);
    return RoutingTable(std::move(routes));
}

// Each table and the instance are rebuilt once, however many changes there are.
Expected<Server> with_changes(Server server, std::vector<sql::Change const*> const& changes) {
    auto parts = parts_of(server.instance);
    std::map<std::string_view, RoutesByName> routes;
    std::set<std::string_view> enabled;
    for (auto const* change : changes) {
        if (auto const* route = resulting_route(*change)) {
            if (!refusals(definition_of(*route)).empty())
                return tl::unexpected(Error{"", "the route's definition is not valid"});
            routes[sql::database_of(*change)][route->name] = route;
        } else if (auto const* enable = std::get_if<sql::EnableBroker>(change)) {
            enabled.insert(enable->database);
        } else if (std::holds_alternative<sql::EnableForwarding>(*change)) {
            parts.message_forwarding = MessageForwarding::enabled;
        } else if (std::holds_alternative<sql::StartEndpoint>(*change)) {
            server.background.facts.endpoint.state = Known<EndpointState>{EndpointState::started};
        } else {
            return tl::unexpected(Error{"", "the change is outside the routing model"});
        }
    }
    for (auto& database : parts.databases) {
        if (enabled.contains(database.name)) database.broker = Broker::enabled;
        if (auto const changed = routes.find(database.name); changed != routes.end())
            database.routes = with_routes(database.routes, changed->second);
    }
    auto instance = Instance::create(std::move(parts));
    if (!instance) return tl::unexpected(instance.error());
    server.instance = std::move(*instance);
    return server;
}

}  // namespace

Route const* resulting_route(sql::Change const& change) {
    if (auto const* create = std::get_if<sql::CreateRoute>(&change)) return &create->route;
    if (auto const* alter = std::get_if<sql::AlterRoute>(&change)) return &alter->after;
    return nullptr;
}

bool enables_broker(sql::Change const& change) {
    return std::holds_alternative<sql::EnableBroker>(change) ||
           std::holds_alternative<sql::NewBroker>(change);
}

Expected<Estate> with_fixes(Estate const& estate, std::vector<PlannedFix> const& fixes) {
    std::map<ServerId, std::vector<sql::Change const*>> by_server;
    for (auto const& one : fixes) by_server[one.server].push_back(&one.fix.change);
    std::map<ServerId, Server> changed;
    for (auto const& [id, changes] : by_server) {
        auto server = with_changes(estate.server(id), changes);
        if (!server) return tl::unexpected(server.error());
        changed.emplace(id, std::move(*server));
    }
    return estate.with(std::move(changed));
}

}  // namespace ssbroute::diagnosis
