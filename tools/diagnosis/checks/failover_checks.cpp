// Source: Service Broker with Always On Availability Groups.
#include "diagnosis/checks/failover_checks.hpp"

#include <array>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "diagnosis/assessment/dialog_checks.hpp"
#include "diagnosis/checks/checks.hpp"
#include "diagnosis/estate/listeners.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array failover_kinds = {
    KindEntry{
        .kind = Kind::replica_port_differs,
        .id = "replica-port-differs",
        .severity = Severity::warning,
        .sentence = "A replica or mirror listens on another port than the routes will use after a failover.",
        .remedy = "Use the same endpoint port on all availability replicas, and each partner's own port in a "
                  "mirrored route.",
        .example_language = "json",
        .example = R"(
{"sys.databases": [
  {"server_name": "node1", "name": "Parts", "role_desc": "PRIMARY",
   "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff"},
  {"server_name": "node2", "name": "Parts", "role_desc": "SECONDARY",
   "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff"}],
 "sys.service_broker_endpoints": [
  {"server_name": "node1", "is_message_forwarding_enabled": false, "port": 4022},
  {"server_name": "node2", "is_message_forwarding_enabled": false, "port": 4023}],
 "sys.routes": [{"server_name": "node1", "database_name": "Parts", "name": "ToOrders",
                 "remote_service_name": "Orders", "address": "TCP://sales:4022"}]})",
    },
    KindEntry{
        .kind = Kind::replica_endpoint_down,
        .id = "replica-endpoint-down",
        .severity = Severity::warning,
        .sentence = "A secondary replica or mirror has no started Service Broker endpoint.",
        .remedy = "Start an endpoint on every replica and mirror, on the port that the routes use.",
        .example_language = "json",
        .example = R"(
{"sys.databases": [
  {"server_name": "node1", "name": "Parts", "role_desc": "PRIMARY",
   "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff"},
  {"server_name": "node2", "name": "Parts", "role_desc": "SECONDARY",
   "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff"}],
 "sys.service_broker_endpoints": [
  {"server_name": "node1", "is_message_forwarding_enabled": false, "port": 4022},
  {"server_name": "node2", "is_message_forwarding_enabled": false, "state_desc": "STOPPED"}],
 "sys.routes": [{"server_name": "node1", "database_name": "Parts", "name": "ToOrders",
                 "remote_service_name": "Orders", "address": "TCP://sales:4022"}]})",
    },
    KindEntry{
        .kind = Kind::route_to_replica,
        .id = "route-to-replica",
        .severity = Severity::warning,
        .sentence = "A route names one replica of an availability group instead of its listener, or only one "
                    "mirroring partner.",
        .remedy = "Use the group's listener in the route's address, or add MIRROR_ADDRESS.",
        .route_column = "address",
        .example_language = "json",
        .example = R"(
{"sys.databases": [{"server_name": "node1", "name": "Parts", "is_broker_enabled": true, "role_desc": "PRIMARY"}],
 "sys.services": [{"server_name": "node1", "database_name": "Parts", "name": "Stock"}],
 "sys.routes": [{"server_name": "sales", "database_name": "Sales", "name": "ToStock",
                 "remote_service_name": "Stock", "address": "TCP://node1:4022"}]})",
    },
};

bool is_primary(Estate const& estate, Site const& site) {
    return is_known_to_be(estate.server(site.server).facts(site.database).role, ReplicaRole::primary);
}

bool is_principal(Estate const& estate, Site const& site) {
    return is_known_to_be(estate.server(site.server).facts(site.database).role, ReplicaRole::principal);
}

Diagnostic about_replica(Kind kind, Server const& replica, Place place, std::string message) {
    return {kind,
            entry(kind).severity,
            replica.name,
            "",
            {},
            std::move(message),
            std::string(entry(kind).remedy),
            std::move(place)};
}

Diagnostic replica_without_endpoint(Server const& replica) {
    auto const& endpoint = replica.endpoint();
    return about_replica(
        Kind::replica_endpoint_down, replica, endpoint.state ? endpoint.state->place : endpoint.exists->place,
        fmt::format(
            "Replica {} has no started Service Broker endpoint, so messages stop after a failover to it.",
            replica.name));
}

std::vector<Diagnostic> check_secondaries(Estate const& estate, Site const& site) {
    std::vector<Diagnostic> found;
    bool const is_mirrored = is_principal(estate, site);
    if (!is_mirrored && !is_primary(estate, site)) return found;
    auto const& primary = estate.server(site.server);
    for (auto const& other : estate.sites_with(*estate.database(site).service_broker_guid)) {
        auto const& replica = estate.server(other.server);
        auto const& facts = replica.facts(other.database);
        if (!is_known_to_be(facts.role, is_mirrored ? ReplicaRole::mirror : ReplicaRole::secondary) ||
            facts.group_id != primary.facts(site.database).group_id)
            continue;
        if (replica.is_endpoint_down())
            found.push_back(replica_without_endpoint(replica));
        else if (!is_mirrored && replica.port() && primary.port() && replica.port() != primary.port())
            found.push_back(replica_on_other_port(replica, primary));
    }
    return found;
}

// Mirroring partners can use different ports, because a route has an address for each.
std::optional<Diagnostic> mirror_on_other_port(Estate const& estate, Site const& table, Route const& route) {
    if (!route.mirror_address || !route.remote_service_name) return std::nullopt;
    for (auto const& address : network_addresses_of(route))
        for (auto const& match : estate.index().hosts.resolve(table.server, address)) {
            auto const& mirror = estate.server(match.server);
            if (match.has_port || !mirror.port() ||
                standbys_for(estate, match.server, {*route.remote_service_name, route.broker_instance})
                    .empty())
                continue;
            auto const& owner = estate.server(table.server);
            auto found = about_replica(
                Kind::replica_port_differs, owner, owner.place_of(table.database, route.name),
                fmt::format("Route {} leads to {}, but the mirror {} listens on port {}, so messages stop "
                            "after a failover to it.",
                            in_quotes(route.name), address.text(), mirror.name, *mirror.port()));
            found.database = table.database;
            found.routes = {route.name};
            found.route_column = address == route.address ? "address" : "mirror_address";
            found.advice = "Correct the port in the route, or declare a port mapping with --alias.";
            return found;
        }
    return std::nullopt;
}

std::string how_to_follow_failovers(Estate const& estate, Site const& site) {
    if (is_principal(estate, site))
        return "Give the route the database's BROKER_INSTANCE, and the other partner as its MIRROR_ADDRESS.";
    auto const listener = listener_of(estate.server(site.server), site.database);
    return fmt::format("Use {} in the route's address.",
                       listener.empty() ? "the group's listener" : "the listener " + listener);
}

void check_route_to_replica(Estate const& estate, Site const& table, Route const& route, Findings& findings) {
    if (!route.remote_service_name || route.mirror_address) return;
    for (auto const& match : estate.index().hosts.resolve(table.server, route.address)) {
        if (match.is_alias || !match.has_port) continue;
        for (auto const& site :
             destinations_of(estate, {*route.remote_service_name, route.broker_instance}).sites) {
            if (site.server != match.server || !(is_primary(estate, site) || is_principal(estate, site)))
                continue;
            auto& finding = findings.add(
                Kind::route_to_replica, estate.server(table.server), table.database,
                fmt::format("Route {} leads to {}, which has the {} of database {} only until "
                            "the next failover.",
                            in_quotes(route.name), estate.server(site.server).name,
                            is_principal(estate, site) ? "principal" : "primary replica", site.database),
                how_to_follow_failovers(estate, site));
            finding.routes = {route.name};
            finding.route_column = entry(finding.kind).route_column;
            finding.place = estate.server(table.server).place_of(table.database, route.name);
            return;
        }
    }
}

}  // namespace

Topic failover_topic() { return {"Availability groups and mirroring", failover_kinds}; }

std::vector<Diagnostic> failover_risks(Estate const& estate, RoundTrip const& trip) {
    std::vector<Diagnostic> found;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            if (hop.ending == Ending::delivered && hop.previous)
                for (auto& one : check_secondaries(estate, {hop.server, hop.database}))
                    found.push_back(std::move(one));
            auto const& lookup = hop.decision.lookup;
            if (hop.ending != Ending::passed_on || !lookup.route) continue;
            if (auto one = mirror_on_other_port(estate, {hop.server, lookup.table}, *lookup.route))
                found.push_back(std::move(*one));
        }
    return found;
}

void check_failover(Estate const& estate, ServerId id, Findings& findings) {
    std::set<std::string> reported;
    for (auto const& database : estate.routing(id).databases()) {
        if (database.broker == Broker::disabled) continue;
        bool uses_endpoint = false;
        for (auto const* route : database.routes.as_given()) {
            if (route->address.is_local() || !estate.is_live(*route)) continue;
            uses_endpoint = true;
            check_route_to_replica(estate, {id, database.name}, *route, findings);
            if (auto one = mirror_on_other_port(estate, {id, database.name}, *route))
                findings.add(std::move(*one));
        }
        if (!uses_endpoint) continue;
        for (auto& one : check_secondaries(estate, {id, database.name}))
            if (reported.insert(one.server).second) findings.add(std::move(one));
    }
}

}  // namespace ssbroute::diagnosis
