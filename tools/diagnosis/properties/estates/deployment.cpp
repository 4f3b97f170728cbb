#include "diagnosis/properties/estates/deployment.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <rapidcheck.h>
#include <utility>

#include "diagnosis/trace/trace_route.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::estates {
namespace {

using formats::Json;

template <typename T>
Json text_or_null(std::optional<T> const& value) {
    return value ? Json(value->text()) : Json();
}

Json role_of(DeployedDatabase const& database, std::size_t server) {
    bool const is_active = database.server == server;
    if (database.replication == Replication::none) return nullptr;
    if (database.replication == Replication::mirroring) return is_active ? "PRINCIPAL" : "MIRROR";
    return is_active ? "PRIMARY" : "SECONDARY";
}

void export_database(DeployedDatabase const& database, std::size_t server, bool is_locked, Json& views) {
    views["sys.databases"].push_back({{"name", database.name},
                                      {"service_broker_guid", database.guid.text()},
                                      {"is_broker_enabled", database.broker == Broker::enabled},
                                      {"role_desc", role_of(database, server)}});
    if (is_locked) views["sys.databases"].back()["read_error"] = "Lock request time out period exceeded.";
    if (database.replication == Replication::availability_group) {
        views["sys.databases"].back()["group_id"] = database.name;
        views["sys.availability_group_listeners"].push_back(
            {{"dns_name", database.listener()}, {"group_id", database.name}});
    }
    // A secondary replica can be readable, but a mirror never is.
    if (is_locked || (database.replication == Replication::mirroring && database.server != server)) return;

    // A row with only the database name says that the view was read, even if it is empty.
    for (auto const* view : {"sys.routes", "sys.services"})
        views[view].push_back({{"database_name", database.name}});
    for (auto const& route : database.routes)
        views["sys.routes"].push_back({{"database_name", database.name},
                                       {"name", route.name},
                                       {"remote_service_name", text_or_null(route.remote_service_name)},
                                       {"broker_instance", text_or_null(route.broker_instance)},
                                       {"lifetime", text_or_null(route.lifetime)},
                                       {"address", route.address.text()},
                                       {"mirror_address", text_or_null(route.mirror_address)}});
    for (auto const& service : database.services)
        views["sys.services"].push_back(
            {{"database_name", database.name}, {"name", service.text()}, {"contracts", 1}});
}

Json export_server(Deployment const& deployment, std::size_t number, DeployedDatabase const* locked) {
    auto const& server = deployment.servers[number];
    Json views;
    views["sys.service_broker_endpoints"].push_back(
        {{"name", server.name + " endpoint"},
         {"machine_name", server.name},
         {"port", server.port},
         {"state_desc", server.is_endpoint_started ? "STARTED" : "STOPPED"},
         {"is_message_forwarding_enabled", server.forwarding == MessageForwarding::enabled}});
    if (!server.has_endpoint) {
        views["sys.service_broker_endpoints"].clear();
        views["server_properties"].push_back({{"server_name", server.name}});
    }
    for (auto const& database : deployment.databases)
        if (database.server == number || database.standby == number)
            export_database(database, number, &database == locked, views);
    auto queued = deployment.waiting;
    queued.insert(queued.end(), deployment.copied.begin(), deployment.copied.end());
    for (auto const& conversation : queued)
        if (conversation.initiator.instance == number && (locked == nullptr || locked->server != number ||
                                                          locked->name != conversation.initiator.database))
            views["sys.transmission_queue"].push_back(
                {{"database_name", conversation.initiator.database},
                 {"from_service_name", conversation.from_service_name.text()},
                 {"to_service_name", conversation.to_service_name.text()},
                 {"to_broker_instance", text_or_null(conversation.to_broker_instance)},
                 {"is_initiator", true}});
    return views;
}

delivery::InstanceSetup simulated_server(Deployment const& deployment, std::size_t number) {
    auto const& server = deployment.servers[number];
    InstanceParts parts{server.forwarding};
    auto const listen_as = [&](std::string const& host) {
        if (!server.is_endpoint_started) return;
        parts.addresses.push_back(address_of(host, server.port));
        parts.addresses.push_back(address_of(host + domain, server.port));
    };
    listen_as(server.name);
    std::vector<delivery::MirroredDatabase> replicas;
    for (auto const& database : deployment.databases) {
        bool const is_active = database.server == number;
        if (!is_active && database.standby != number) continue;
        parts.databases.push_back({database.name, database.guid, database.broker, database.services,
                                   RoutingTable(database.routes)});
        if (database.standby)
            replicas.push_back(
                {database.name, is_active ? delivery::MirrorRole::principal : delivery::MirrorRole::mirror});
        if (is_active && database.replication == Replication::availability_group)
            listen_as(database.listener());
    }
    return {server.name, Instance::create(std::move(parts)).value(), delivery::MirrorRole::none,
            std::move(replicas)};
}

bool is_complete(delivery::RouteTraces const& found) {
    return found.end == delivery::Histories::End::complete;
}

// An unfinished search without a failure proves nothing, so it discards the property's case.
bool always_arrives(delivery::RouteTraces const& found) {
    bool const all_arrive = std::all_of(found.traces.begin(), found.traces.end(), [](auto const& trace) {
        constexpr auto delivered = delivery::Arrival::delivered;
        return trace.message.arrival == delivered && trace.acknowledgement.arrival == delivered &&
               trace.reply.arrival == delivered;
    });
    RC_PRE(!all_arrive || is_complete(found));
    return all_arrive && !found.traces.empty();
}

}  // namespace

UtcTime now() { return UtcTime::parse("2026-01-01T00:00:00Z").value(); }

Address address_of(std::string const& host, int port) {
    return Address(fmt::format("TCP://{}:{}", host, port));
}

std::vector<formats::InstanceSources> exports_of(Deployment const& deployment, Omission const& omitted) {
    auto const* locked = omitted.database ? &deployment.databases[*omitted.database] : nullptr;
    std::vector<formats::InstanceSources> exports;
    for (std::size_t number = 0; number < deployment.servers.size(); ++number) {
        if (number == omitted.server) continue;
        auto const& name = deployment.servers[number].name;
        exports.push_back({name, {{name + ".json", export_server(deployment, number, locked).dump()}}});
    }
    return exports;
}

Deployment updated(Deployment deployment, formats::Import const& import) {
    for (std::size_t number = 0; number < deployment.servers.size(); ++number) {
        auto const& imported = import.instances.at(number);
        auto const& endpoint = imported.background.facts.endpoint;
        deployment.servers[number] = {imported.name, endpoint.port.value().value,
                                      is_known_to_be(endpoint.state, EndpointState::started),
                                      endpoint.forwarding.value().value};
    }
    for (auto& database : deployment.databases) {
        auto const& imported = *import.instances.at(database.server).instance.database(database.name);
        database.guid = imported.service_broker_guid.value();
        database.broker = imported.broker;
        database.routes.clear();
        for (auto const* route : imported.routes.as_given()) database.routes.push_back(*route);
    }
    return deployment;
}

delivery::Timeline simulated_network(Deployment const& deployment) {
    delivery::TimelineParts parts{now()};
    auto const& servers = deployment.servers;
    for (std::size_t one = 0; one < servers.size(); ++one) {
        parts.instances.push_back(simulated_server(deployment, one));
        // A stopped endpoint neither sends nor receives.
        for (std::size_t other = 0; other < one; ++other)
            if (!servers[one].is_endpoint_started || !servers[other].is_endpoint_started)
                parts.events.push_back({now(), delivery::LinkReach{one, other, delivery::Reach::down}});
    }
    return delivery::Timeline::create(std::move(parts)).value();
}

RoundTrip simulate(Deployment const& deployment, delivery::Conversation const& conversation) {
    return simulate(deployment, conversation, simulated_network(deployment));
}

RoundTrip simulate(Deployment const& deployment, delivery::Conversation const& conversation,
                   delivery::Timeline const& network) {
    auto const first = delivery::trace_route(network, conversation, now(), {}).value();
    RoundTrip trip{always_arrives(first), always_arrives(first), {}, is_complete(first)};
    for (auto const& trace : first.traces)
        if (trace.message.arrival == delivery::Arrival::delivered)
            trip.targets.insert(trace.message.hops.back().instance + "/" + trace.message.hops.back().object);
    for (auto const& database : deployment.databases) {
        if (!trip.targets.contains(deployment.servers[database.server].name + "/" + database.name)) continue;
        auto later = conversation;
        later.to_broker_instance = database.guid;
        trip.works = trip.works && always_arrives(delivery::trace_route(network, later, now(), {}).value());
    }
    return trip;
}

}  // namespace ssbroute::estates
