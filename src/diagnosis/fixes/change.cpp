#include "diagnosis/fixes/change.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>
#include <vector>

#include "model/match.hpp"
#include "model/tsql_text.hpp"

namespace ssbroute::diagnosis {
namespace {

class RouteOptions {
public:
    void add(std::string_view option, std::string const& text) {
        options_.push_back(fmt::format("{} = {}", option, tsql_string(text)));
    }
    void add(std::string_view option, std::int64_t number) {
        options_.push_back(fmt::format("{} = {}", option, number));
    }
    [[nodiscard]] std::string text() const { return fmt::format("{}", fmt::join(options_, ", ")); }

private:
    std::vector<std::string> options_;
};

std::string statement(AlterRoute const& change) {
    RouteOptions options;
    if (change.service_name) options.add("SERVICE_NAME", change.service_name->text());
    if (change.broker_instance) options.add("BROKER_INSTANCE", change.broker_instance->text());
    if (change.lifetime) options.add("LIFETIME", *change.lifetime);
    if (change.address) options.add("ADDRESS", change.address->text());
    return fmt::format("ALTER ROUTE {} WITH {};", tsql_name(change.route), options.text());
}

std::string statement(CreateRoute const& change) {
    auto const& route = change.route;
    RouteOptions options;
    if (route.remote_service_name) options.add("SERVICE_NAME", route.remote_service_name->text());
    if (route.broker_instance) options.add("BROKER_INSTANCE", route.broker_instance->text());
    options.add("ADDRESS", route.address.text());
    if (route.mirror_address) options.add("MIRROR_ADDRESS", route.mirror_address->text());
    return fmt::format("CREATE ROUTE {} WITH {};", tsql_name(route.name), options.text());
}

bool names_an_unknown_server(std::optional<Address> const& address) {
    return address && address->text().find(fmt::format("//{}:", unknown_server)) != std::string::npos;
}

constexpr std::string_view put_in_the_server = "replace SERVER with the server that has the service";

std::vector<Route> routes_of(Database const& database) {
    std::vector<Route> routes;
    for (auto const* route : database.routes.as_given()) routes.push_back(*route);
    return routes;
}

void apply(AlterRoute const& change, Route& route, std::optional<UtcTime> now) {
    if (change.service_name) route.remote_service_name = change.service_name;
    if (change.broker_instance) route.broker_instance = change.broker_instance;
    if (change.lifetime && now) route.lifetime = now->after_seconds(*change.lifetime);
    if (change.address) route.address = *change.address;
}

}  // namespace

std::string tsql(Change const& change) {
    return std::visit(
        Match{[](AlterRoute const& one) { return statement(one); },
              [](CreateRoute const& one) { return statement(one); },
              [](EnableBroker const& one) {
                  return fmt::format("ALTER DATABASE {} SET ENABLE_BROKER;", tsql_name(one.database));
              },
              [](NewBroker const& one) {
                  return fmt::format("ALTER DATABASE {} SET NEW_BROKER;", tsql_name(one.database));
              },
              [](EnableForwarding const&) {
                  return std::string(
                      "ALTER ENDPOINT ServiceBrokerEndpoint FOR SERVICE_BROKER "
                      "(MESSAGE_FORWARDING = ENABLED);");
              }},
        change);
}

std::string_view where_to_run(Change const& change) {
    if (auto const* alter = std::get_if<AlterRoute>(&change)) return alter->database;
    if (auto const* create = std::get_if<CreateRoute>(&change)) return create->database;
    return "";
}

std::string_view note(Change const& change) {
    return std::visit(
        Match{
            [](AlterRoute const& one) {
                if (one.lifetime) return std::string_view("ten years");
                return names_an_unknown_server(one.address) ? put_in_the_server : "";
            },
            [](CreateRoute const& one) {
                return names_an_unknown_server(one.route.address) ? put_in_the_server : "";
            },
            [](EnableBroker const&) { return std::string_view("waits until nobody else uses the database"); },
            [](NewBroker const&) { return std::string_view("ends all conversations of the database"); },
            [](EnableForwarding const&) {
                return std::string_view("the endpoint's name is in sys.service_broker_endpoints");
            }},
        change);
}

Expected<Instance> changed(Instance const& instance, Change const& change, std::optional<UtcTime> now) {
    InstanceParts parts{instance.message_forwarding(),
                        {instance.addresses().begin(), instance.addresses().end()},
                        {instance.pending_route_requests().begin(), instance.pending_route_requests().end()},
                        {instance.databases().begin(), instance.databases().end()}};
    auto const database = [&](std::string const& name) -> Database& {
        return *std::find_if(parts.databases.begin(), parts.databases.end(),
                             [&](Database const& one) { return one.name == name; });
    };
    std::visit(Match{[&](AlterRoute const& one) {
                         auto& changing = database(one.database);
                         auto routes = routes_of(changing);
                         for (auto& route : routes)
                             if (route.name == one.route) apply(one, route, now);
                         changing.routes = RoutingTable(std::move(routes));
                     },
                     [&](CreateRoute const& one) {
                         auto& changing = database(one.database);
                         auto routes = routes_of(changing);
                         routes.push_back(one.route);
                         changing.routes = RoutingTable(std::move(routes));
                     },
                     [&](EnableBroker const& one) { database(one.database).broker = Broker::enabled; },
                     [&](NewBroker const& one) {
                         database(one.database).broker = Broker::enabled;
                         database(one.database).service_broker_guid = std::nullopt;
                     },
                     [&](EnableForwarding const&) { parts.message_forwarding = MessageForwarding::enabled; }},
               change);
    return Instance::create(std::move(parts));
}

}  // namespace ssbroute::diagnosis
