#include "diagnosis/properties/estates/generator.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <rapidcheck.h>
#include <utility>

#include "model/ascii.hpp"

namespace ssbroute::estates {
namespace {

constexpr std::array server_names = {"oslo", "lima", "perth", "gateway", "relay"};
constexpr std::size_t application_servers = 3;  // the rest are forwarders
constexpr std::array application_names = {"Billing", "Kid's Toys", "Freight"};

std::size_t below(std::size_t limit) {
    return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::size_t>(0, limit));
}

// Shrinks to false.
bool one_in(std::size_t cases) { return below(cases) == cases - 1; }

template <typename T>
T& one_of(std::vector<T>& values) {
    return values[below(values.size())];
}

BrokerIdentifier guid_number(std::size_t number) {
    return BrokerIdentifier(fmt::format("{:08}-AAAA-4BBB-8CCC-DDDDEEEEFFFF", number + 1));
}

Route default_route() { return {"AutoCreatedLocal", {}, {}, {}, Address("LOCAL"), {}}; }

Route arbitrary_route(Deployment& deployment, std::string name, ServiceName const& service) {
    auto const address = [&](std::size_t number) {
        auto const& server = deployment.servers[number % deployment.servers.size()];
        return address_of(server.name, server.port);
    };
    std::vector identifiers = {guid_number(deployment.databases.size())};  // stale
    for (auto const& database : deployment.databases)
        if (database.services == std::vector{service})
            identifiers.insert(identifiers.end(), 2, database.guid);

    auto const server = below(deployment.servers.size());
    Route route{.name = std::move(name), .address = one_in(6) ? Address("LOCAL") : address(server)};
    if (one_in(6)) return route;
    route.remote_service_name = service;
    if (one_in(4)) return route;
    route.broker_instance = one_of(identifiers);
    if (route.address.is_network() && deployment.servers.size() > 1 && one_in(3))
        route.mirror_address = address(server + 1);
    return route;
}

enum class Layout : std::uint8_t {
    remote,
    same_server,
    replicated_target,
    replicated_initiator,
    shards,
    load_balanced,
    namesake,
    tenants,
    count
};

class Builder {
public:
    Deployment build() && {
        auto const servers = application_servers + below(3);
        for (std::size_t number = 0; number < servers; ++number) {
            auto const forwarding =
                number < application_servers ? MessageForwarding::disabled : MessageForwarding::enabled;
            result_.servers.push_back({server_names.at(number), one_in(4) ? 5022 : 4022, true, forwarding});
            database_on(number, "msdb");
        }
        auto const applications = 1 + below(application_names.size());
        for (std::size_t number = 0; number < applications; ++number)
            add_application(application_names.at(number),
                            number > 0 && one_in(3) ? result_.idle : result_.waiting);
        return std::move(result_);
    }

private:
    // A service in one of the deployment's databases.
    struct Party {
        std::size_t database;
        ServiceName service;
    };

    void add_application(std::string const& name, std::vector<delivery::Conversation>& conversations) {
        auto const layout = static_cast<Layout>(below(static_cast<std::size_t>(Layout::count)));
        auto const home = below(application_servers);
        auto const away = layout == Layout::same_server ? home : (home + 1) % application_servers;
        auto const third = (home + 2) % application_servers;
        auto const standby_if = [&](Layout wanted) {
            return layout == wanted ? std::optional(third) : std::nullopt;
        };
        auto const initiator = host("//" + name + "/Client", home, standby_if(Layout::replicated_initiator));
        std::vector targets = {host("//" + name + "/Worker", away, standby_if(Layout::replicated_target))};
        auto const service = targets.front().service;
        if (layout == Layout::shards || layout == Layout::load_balanced)
            targets.push_back(host(service.text(), third, {}));
        if (layout == Layout::namesake) host(service.text(), third, {});
        if (layout == Layout::namesake || layout == Layout::load_balanced || layout == Layout::tenants)
            result_.is_ambiguous = true;

        auto const forwarders =
            layout == Layout::same_server ? std::vector<std::size_t>() : some_forwarders();
        for (auto const& target : targets) {
            if (layout != Layout::same_server) {
                connect(initiator, target, forwarders, targets.size() > 1 || one_in(3));
                connect(target, initiator, {forwarders.rbegin(), forwarders.rend()}, one_in(3));
            }
            bool const names_broker = layout == Layout::shards || one_in(4);
            conversations.push_back(
                {name,
                 {home, result_.databases[initiator.database].name},
                 initiator.service,
                 service,
                 names_broker ? std::optional(result_.databases[target.database].guid) : std::nullopt});
        }
        if (layout == Layout::tenants) add_tenant(conversations.back(), third, conversations);
    }

    // A second installation of an application: the same service names, but its own two databases.
    void add_tenant(delivery::Conversation model, std::size_t target_server,
                    std::vector<delivery::Conversation>& conversations) {
        auto const own_database = [&](std::size_t server, ServiceName const& service) {
            auto const number = database_on(server, fmt::format("Tenant{}", result_.databases.size()));
            result_.databases[number].services.push_back(service);
            return Party{number, service};
        };
        auto const initiator = own_database(model.initiator.instance, model.from_service_name);
        auto const target = own_database(target_server, model.to_service_name);
        connect(initiator, target, {}, one_in(2));
        connect(target, initiator, {}, one_in(2));
        model.initiator.database = result_.databases[initiator.database].name;
        model.to_broker_instance.reset();
        conversations.push_back(std::move(model));
    }

    [[nodiscard]] std::vector<std::size_t> some_forwarders() const {
        std::vector<std::size_t> chain;
        for (auto number = application_servers; number < result_.servers.size(); ++number)
            if (!one_in(3)) chain.push_back(number);
        return chain;
    }

    std::size_t database_on(std::size_t server, std::string const& name) {
        auto& databases = result_.databases;
        for (std::size_t number = 0; number < databases.size(); ++number)
            if (databases[number].server == server && databases[number].name == name) return number;
        databases.push_back({server, name, guid_number(databases.size()), {default_route()}});
        return databases.size() - 1;
    }

    Party host(std::string const& service, std::size_t server, std::optional<std::size_t> standby) {
        std::string const shared_name = one_in(3) ? "Back [Office]" : "Main";
        auto const number =
            database_on(server, standby ? fmt::format("ha{}", result_.databases.size()) : shared_name);
        auto& database = result_.databases[number];
        database.services.emplace_back(service);
        database.standby = standby;
        if (standby) {
            // A route to a listener has one port for all replicas.
            bool const has_listener =
                result_.servers[server].port == result_.servers[*standby].port && !one_in(3);
            database.replication = has_listener ? Replication::availability_group : Replication::mirroring;
        }
        return {number, ServiceName(service)};
    }

    [[nodiscard]] Address reach(std::size_t server, std::string name = {}) const {
        if (name.empty()) name = result_.servers[server].name;
        return address_of(one_in(4) ? name + domain : name, result_.servers[server].port);
    }

    void connect(Party const& from, Party const& to, std::vector<std::size_t> const& forwarders,
                 bool by_guid) {
        auto const& target = result_.databases[to.database];
        Route last{"", to.service, {}, {}, reach(target.server), {}};
        if (by_guid || target.replication == Replication::mirroring) last.broker_instance = target.guid;
        if (target.replication == Replication::availability_group)
            last.address = reach(target.server, target.listener());
        if (target.replication == Replication::mirroring) {
            last.mirror_address = reach(target.standby.value());
            if (one_in(2)) std::swap(last.address, *last.mirror_address);
        }
        auto table = from.database;
        for (auto const forwarder : forwarders) {
            // All catch-all routes lead to the first forwarder, so they never compete.
            if (table == from.database && forwarder == application_servers && one_in(3))
                add_route(table, {"", {}, {}, {}, reach(forwarder), {}});
            else
                add_route(table, {"", to.service, last.broker_instance, {}, reach(forwarder), {}});
            table = database_on(forwarder, "msdb");
        }
        add_route(table, std::move(last));
    }

    void add_route(std::size_t database, Route route) {
        auto& routes = result_.databases[database].routes;
        bool const exists = std::any_of(routes.begin(), routes.end(), [&](Route const& one) {
            return one.address.is_network() && one.remote_service_name == route.remote_service_name &&
                   one.broker_instance == route.broker_instance;
        });
        route.name = fmt::format("Route {}", routes.size());
        if (!exists) routes.push_back(std::move(route));
    }

    Deployment result_;
};

enum class RouteFault : std::uint8_t {
    missing,
    expired,
    wrong_port,
    wrong_server,
    wrong_case,
    typo,
    stale_guid,
    count
};

void break_route(Deployment& deployment, std::vector<Route>& table, std::size_t position) {
    auto& route = table[position];
    auto& service = route.remote_service_name;
    switch (static_cast<RouteFault>(below(static_cast<std::size_t>(RouteFault::count)))) {
        case RouteFault::expired: route.lifetime = UtcTime::parse("2025-06-01T00:00:00Z").value(); break;
        case RouteFault::wrong_port:
            deployment.needs_decision = true;
            route.address =
                Address(route.address.text().substr(0, route.address.text().rfind(':')) + ":1433");
            break;
        case RouteFault::wrong_server: {
            deployment.needs_decision = true;
            auto const& server = one_of(deployment.servers);
            route.address = address_of(server.name, server.port);
            route.mirror_address.reset();
            // The service could be in a mirror on that server, which no export can read.
            for (auto const& database : deployment.databases)
                if (database.replication == Replication::mirroring && !route.broker_instance &&
                    &deployment.servers[database.standby.value()] == &server)
                    deployment.is_ambiguous = true;
            break;
        }
        case RouteFault::wrong_case:
            if (service) service = ServiceName(ascii::lower(service->text()));
            break;
        case RouteFault::typo:
            if (service) service = ServiceName(service->text() + "s");
            break;
        case RouteFault::stale_guid:
            if (service) route.broker_instance = guid_number(deployment.databases.size());
            deployment.is_ambiguous = true;  // the identifier could belong to a server that was not exported
            break;
        default: table.erase(table.begin() + static_cast<std::ptrdiff_t>(position));
    }
}

void break_setting(Deployment& deployment) {
    switch (below(4)) {
        case 0: one_of(deployment.servers).is_endpoint_started = false; break;
        case 1: deployment.servers.back().forwarding = MessageForwarding::disabled; break;
        case 2:
            std::erase_if(one_of(deployment.databases).routes,
                          [](Route const& route) { return route.address.is_local(); });
            break;
        default: {
            auto& database = one_of(deployment.databases);
            // SQL Server does not change this setting while a database has replicas.
            if (!database.standby) database.broker = Broker::disabled;
            deployment.needs_decision = true;
        }
    }
}

void add_fault(Deployment& deployment) {
    std::vector<std::pair<std::vector<Route>*, std::size_t>> network_routes;
    for (auto& database : deployment.databases)
        for (std::size_t position = 0; position < database.routes.size(); ++position)
            if (database.routes[position].address.is_network())
                network_routes.emplace_back(&database.routes, position);
    if (network_routes.empty() || one_in(3)) {
        break_setting(deployment);
    } else {
        auto const [table, position] = one_of(network_routes);
        break_route(deployment, *table, position);
    }
}

enum class Fence : std::uint8_t { broker_disabled, endpoint_stopped, routes_dropped, count };

void fence_off(DeployedDatabase& copy, DeployedServer& server, BrokerIdentifier new_guid) {
    auto const fence = static_cast<Fence>(below(static_cast<std::size_t>(Fence::count)));
    if (fence != Fence::broker_disabled || one_in(3)) copy.guid = std::move(new_guid);
    copy.broker = fence == Fence::broker_disabled ? Broker::disabled : Broker::enabled;
    server.is_endpoint_started = fence != Fence::endpoint_stopped;
    if (fence == Fence::routes_dropped)
        std::erase_if(copy.routes, [](Route const& route) { return route.address.is_network(); });
}

}  // namespace

Deployment healthy_deployment() { return Builder().build(); }

Deployment with_faults(Deployment deployment) {
    auto const faults = 1 + below(3);
    // One fault can remove the evidence for the fix of another.
    if (faults > 1) deployment.is_ambiguous = true;
    for (std::size_t added = 0; added < faults; ++added) add_fault(deployment);
    return deployment;
}

Deployment with_one_fault(Deployment deployment) {
    if (!one_in(4)) {
        add_fault(deployment);
        return deployment;
    }
    std::vector<DeployedDatabase*> hosts;
    for (auto& database : deployment.databases)
        if (!database.services.empty()) hosts.push_back(&database);
    one_of(hosts)->guid = guid_number(deployment.databases.size());
    return deployment;
}

Deployment with_copy(Deployment deployment) {
    auto conversation = one_of(deployment.waiting);
    bool const copies_sender = !one_in(3);
    auto copy = *std::find_if(deployment.databases.begin(), deployment.databases.end(), [&](auto const& one) {
        if (copies_sender)
            return one.server == conversation.initiator.instance &&
                   one.name == conversation.initiator.database;
        return std::find(one.services.begin(), one.services.end(), conversation.to_service_name) !=
               one.services.end();
    });
    copy.server = conversation.initiator.instance = deployment.servers.size();
    copy.replication = Replication::none;
    copy.standby.reset();
    auto& server = deployment.servers.emplace_back(DeployedServer{"staging", 4022});
    deployment.databases.push_back(
        {copy.server, "msdb", guid_number(deployment.databases.size() + 1), {default_route()}});
    if (copies_sender) {
        fence_off(copy, server, guid_number(deployment.databases.size() + 1));
        deployment.copied.push_back(std::move(conversation));
    }
    deployment.databases.push_back(std::move(copy));
    return deployment;
}

Deployment with_unrelated_databases(Deployment deployment) {
    auto const any_address = [&](std::size_t likely) {
        auto const& server = deployment.servers[one_in(4) ? below(deployment.servers.size()) : likely];
        return address_of(server.name + *rc::gen::element<std::string>("", "-lab", ".lab.example", domain),
                          one_in(4) ? 5999 : server.port);
    };
    auto const targets = deployment.databases;
    for (std::size_t server = 0; server < deployment.servers.size(); ++server) {
        DeployedDatabase unrelated{
            server, "Unrelated", BrokerIdentifier(fmt::format("{:08}-AAAA-4AAA-8AAA-AAAAAAAAAAAA", server))};
        for (auto const& target : targets)
            for (auto const& service : target.services) {
                if (one_in(2)) continue;
                Route route{fmt::format("R{}", unrelated.routes.size()),
                            service,
                            {},
                            {},
                            any_address(target.server),
                            {}};
                if (one_in(2)) route.broker_instance = target.guid;
                if (auto const mirror = any_address(target.standby.value_or(server));
                    route.broker_instance && mirror != route.address && one_in(2))
                    route.mirror_address = mirror;
                unrelated.routes.push_back(std::move(route));
            }
        deployment.databases.push_back(std::move(unrelated));
    }
    return deployment;
}

Deployment arbitrary_deployment() {
    ServiceName const from("Orders");
    ServiceName const to("Billing");
    Deployment result;
    auto const add_database = [&](std::size_t server, std::string name, std::vector<ServiceName> services) {
        result.databases.push_back({server, std::move(name), guid_number(result.databases.size()),
                                    std::vector(one_in(6) ? 0 : 1, default_route()), std::move(services)});
    };
    add_database(0, "Shop", {from});
    auto const servers = 1 + below(application_servers);
    for (std::size_t server = 0; server < servers; ++server) {
        result.servers.push_back({server_names.at(server), 4022, true,
                                  one_in(2) ? MessageForwarding::enabled : MessageForwarding::disabled});
        add_database(server, "msdb", {});
    }
    for (auto const* name : {"Invoices", "Archive"}) {
        add_database(below(servers), name, {to});
        auto& target = result.databases.back();
        target.routes.push_back({"Back", from, {}, {}, address_of(server_names.front(), 4022), {}});
        if (servers == 1 || !one_in(3)) continue;
        target.replication = Replication::mirroring;
        target.standby = (target.server + 1) % servers;
    }
    result.databases.front().routes.push_back(arbitrary_route(result, "Out", to));
    for (auto left = below(5); left > 0; --left) {
        auto route = arbitrary_route(result, fmt::format("R{}", left), one_in(4) ? from : to);
        one_of(result.databases).routes.push_back(std::move(route));
    }
    result.waiting.push_back({"c", {0, "Shop"}, from, to});
    if (one_in(5)) result.waiting.front().to_broker_instance = result.databases.back().guid;
    return result;
}

Deployment with_unprepared_servers(Deployment deployment) {
    for (auto& server : deployment.servers)
        if (one_in(2)) server = {server.name, server.port, false, MessageForwarding::disabled, false};
    for (auto& database : deployment.databases) {
        if (database.name != "msdb") continue;
        if (one_in(3)) database.routes.clear();
        if (one_in(3)) database.broker = Broker::disabled;
    }
    if (one_in(3)) return deployment;
    auto const& conversation = one_of(deployment.waiting);
    auto const& [home, sender] = conversation.initiator;
    auto const& server = deployment.servers[home];
    for (auto& database : deployment.databases)
        if (database.server == home && database.name == sender)
            database.routes.push_back(
                {"Home", conversation.to_service_name, {}, {}, address_of(server.name, server.port), {}});
    if (!one_in(4))
        deployment.databases.push_back({home,
                                        "Restored",
                                        guid_number(deployment.databases.size() + 1),
                                        {default_route()},
                                        {conversation.to_service_name}});
    return deployment;
}

Omission some_omission(Deployment const& deployment) {
    switch (below(3)) {
        case 0: return {};
        case 1: return {.server = below(deployment.servers.size())};
        default: return {.database = below(deployment.databases.size())};
    }
}

}  // namespace ssbroute::estates
