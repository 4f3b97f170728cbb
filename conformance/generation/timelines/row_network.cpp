#include "conformance/generation/timelines/row_network.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>

namespace ssbroute::generation::rows {
namespace {

using delivery::MirrorRole;
using Kind = Condition::Kind;

constexpr unsigned branch_count = 24;
constexpr auto rival_host = "c";
// Two instances that form a ring.
constexpr auto detour_host = "x";
constexpr auto ring_host = "y";
constexpr auto missing_host = "nowhere";
constexpr std::string_view listener_prefix = "listener-";

bool has_host(std::vector<std::string> const& hosts, std::string const& host) {
    return std::find(hosts.begin(), hosts.end(), host) != hosts.end();
}

std::string listener_of(Site const& site) { return std::string(listener_prefix) + site.hosts.front(); }

Route service_route(std::string name, std::optional<std::string> const& service, Address address) {
    Route made{std::move(name), std::nullopt, std::nullopt, std::nullopt, std::move(address), std::nullopt};
    if (service) made.remote_service_name = ServiceName(*service);
    return made;
}

bool are_same_route(Route const& a, Route const& b) {
    return are_identical(a, b) && a.lifetime == b.lifetime && a.mirror_address == b.mirror_address;
}

}  // namespace

BrokerIdentifier numbered_identifier(unsigned number) {
    return BrokerIdentifier(fmt::format("{:08x}-abcd-4111-8111-111111111111", number));
}

RowNetwork::RowNetwork(Row const& row) : row_(row) {
    auto const hosts_of = [&](std::string const& host, Replicas replicas, bool is_initiator) {
        auto const moves = [&](Fault fault) {
            return fault.kind == FaultKind::move &&
                   (row.path == Path::one_database || row.is_initiator(fault.place) == is_initiator);
        };
        if (replicas == Replicas::single && !moves(row.fault) && !moves(row.second)) return std::vector{host};
        return std::vector{host, host + "2"};
    };
    std::string const target_host = row.is_local() ? "a" : "b";
    // The decoy comes first, so that a broker that ignores the identifier finds it first.
    if (row.routes == Routes::by_identifier) decoy_ = add_party("Stock", {"Decoy", 6, {target_host}});
    neighbor_initiator = add_party("People", {"Staff", 3, {"a"}});
    initiator = add_party("Orders", {"Shop", 1, hosts_of("a", row.initiator, true), row.initiator});
    if (row.path == Path::one_database) {
        target = {"Stock", initiator.site};
        services_.emplace(target.site, target.service);
    } else {
        target = add_party("Stock", {"Store", 2, hosts_of(target_host, row.target, false), row.target});
    }
    neighbor_target = add_party("Payroll", {"Bank", 4, {target_host}});
    if (row.routes == Routes::rival_target) rival_ = add_party("Stock", {"Rival", 5, {rival_host}});
    // The branches resemble the receiver. With identifiers they share a service, and with replicas a standby.
    for (unsigned i = 1; row.peers == Peers::fan_out && i <= branch_count; ++i) {
        Site site{fmt::format("Branch{}", i), 1000 + i, {fmt::format("p{}", i)}, receiver().site->replicas};
        if (site.replicas != Replicas::single) site.hosts.emplace_back("z");
        auto& branch = branches.emplace_back(add_party(
            row.routes == Routes::by_identifier ? "Till" : fmt::format("Till{}", i), std::move(site)));
        branch.label = branch.site->database;
    }
    if (row.is_forwarded()) forwarders_.emplace_back("f");
    if (row.path == Path::two_forwarders) forwarders_.emplace_back("g");
    add_hosts();
}

Party RowNetwork::add_party(std::string service, Site site) {
    sites_.push_back(std::move(site));
    services_.emplace(&sites_.back(), service);
    return {std::move(service), &sites_.back()};
}

void RowNetwork::add_hosts() {
    auto const add_host = [&](std::string const& host) {
        if (!has_host(hosts_, host)) hosts_.push_back(host);
    };
    for (auto const& site : sites_) add_host(site.host);
    for (auto const& host : forwarders_) add_host(host);
    if (row_.fault.kind == FaultKind::misrouted || row_.fault.kind == FaultKind::loop)
        for (auto const* host : {detour_host, ring_host}) add_host(host);
    if (row_.activity == Activity::flapping) add_host(bystander);
    for (auto const& site : sites_) add_host(site.hosts.back());
}

delivery::InstanceNumber RowNetwork::number(std::string const& host) const {
    return static_cast<std::size_t>(std::find(hosts_.begin(), hosts_.end(), host) - hosts_.begin());
}

delivery::Endpoint RowNetwork::endpoint(std::string const& table) const {
    for (auto const& site : sites_)
        if (site.database == table) return {number(site.host), table};
    return {number(table), "msdb"};
}

Address RowNetwork::address(std::string const& host) const {
    if (row_.addresses == Addresses::own_hosts) return Address(fmt::format("TCP://{}.example:4022", host));
    if (row_.addresses == Addresses::similar_hosts)
        return Address(fmt::format("TCP://sql.example.{}:4022", host));
    // 4022 is a prefix of the next ten ports, which do not fit in 15 bits.
    auto index = number(host);
    if (host.starts_with(listener_prefix)) index += 1 + number(host.substr(listener_prefix.size()));
    return Address(fmt::format("TCP://farm.example:{}", index == 0 ? 4022 : 40219 + index));
}

std::vector<std::string> RowNetwork::forwarders_to(Party const& to) const {
    bool const is_branch =
        std::any_of(branches.begin(), branches.end(), [&](Party const& one) { return &one == &to; });
    auto const* end = is_branch ? &receiver() : &to;
    if (end == &target || end == &neighbor_target) return forwarders_;
    return {forwarders_.rbegin(), forwarders_.rend()};
}

std::string RowNetwork::last_forwarder() const {
    return forwarders_.empty() ? "" : forwarders_to(receiver()).back();
}

Conditions RowNetwork::cut(Party const& from, Party const& to) const {
    auto const next_hops = forwarders_.empty() ? to.site->hosts : std::vector{forwarders_to(to).front()};
    Conditions links;
    for (auto const& host : from.site->hosts)
        for (auto const& next : next_hops) links.push_back({Kind::link_down, host, next});
    return links;
}

void RowNetwork::add(Conditions const& conditions) {
    conditions_.insert(conditions_.end(), conditions.begin(), conditions.end());
}

void RowNetwork::remove(Conditions const& conditions) {
    for (auto const& one : conditions)
        if (auto const found = std::find(conditions_.begin(), conditions_.end(), one);
            found != conditions_.end())
            conditions_.erase(found);
}

bool RowNetwork::holds(Kind kind, std::string const& place, std::string const& object) const {
    return std::find(conditions_.begin(), conditions_.end(), Condition{kind, place, object}) !=
           conditions_.end();
}

// The route in a table at the instance `here`. `next_hop` is a forwarder, or empty.
std::optional<Route> RowNetwork::route(std::string const& table, std::string const& here, Party const& to,
                                       std::string const& next_hop) const {
    auto const& site = *to.site;
    auto const& host = next_hop.empty() ? site.routed_host : next_hop;
    auto made = service_route("To" + to.label, to.service, host == here ? Address("LOCAL") : address(host));
    if (&to == &neighbor_initiator || &to == &neighbor_target) {
        // A forwarder has the routes of both conversations in one table.
        if (row_.trap == Trap::same_route_names && !has_host(forwarders_, table))
            made.name = "To" + (&to == &neighbor_target ? target : initiator).label;
        return made;
    }

    auto const is = [&](Kind kind) { return holds(kind, table, to.label) || holds(kind, table); };
    if (is(Kind::dropped)) return std::nullopt;
    auto const replicas = next_hop.empty() ? site.replicas : Replicas::single;
    if (row_.routes != Routes::by_name || replicas == Replicas::mirrored)
        made.broker_instance = numbered_identifier(site.routed_identifier);
    made.lifetime = expiry.contains(table) ? expiry.at(table) : lease;
    if (is(Kind::detour) || is(Kind::dead_end)) {
        made.address = address(is(Kind::detour) ? detour_host : missing_host);
    } else if (replicas == Replicas::mirrored) {
        made.address = address(site.hosts[0]);
        made.mirror_address = address(site.hosts[1]);
    } else if (replicas == Replicas::listener) {
        made.address = address(listener_of(site));
    }
    return made;
}

void RowNetwork::add_path(RouteMap& routes, Party const& from, Party const& to,
                          std::vector<std::string> const& via) const {
    for (std::size_t i = 0; i <= via.size(); ++i) {
        auto const& table = i == 0 ? from.site->database : via[i - 1];
        auto const& here = i == 0 ? from.site->routed_host : table;
        auto made = route(table, here, to, i < via.size() ? via[i] : "");
        if (!made) continue;
        routes.insert({{table, made->name}, *made});
        if (row_.trap != Trap::local_route || to.site->routed_host == here) continue;
        made->name += "Locally";
        made->address = Address("LOCAL");
        routes.insert({{table, made->name}, *made});
    }
}

RowNetwork::RouteMap RowNetwork::current_routes() const {
    RouteMap routes;
    auto const add_route = [&](std::string const& table, char const* name,
                               std::optional<std::string> const& service, Address to) {
        routes.insert({{table, name}, service_route(name, service, std::move(to))});
    };
    auto const connect = [&](Party const& one, Party const& other) {
        add_path(routes, one, other, forwarders_to(other));
        add_path(routes, other, one, forwarders_to(one));
    };
    connect(initiator, target);
    connect(neighbor_initiator, neighbor_target);
    for (auto const& branch : branches) connect(sender(), branch);
    if (decoy_) add_path(routes, *decoy_, initiator, forwarders_to(initiator));
    if (rival_) add_path(routes, *rival_, initiator, {});
    // The catch-all route would turn a delay in transit into a drop.
    for (auto const& host : hosts_)
        if (!holds(Kind::dropped, host, receiver().label))
            add_route(host, "Local", std::nullopt, Address("LOCAL"));
    if (has_host(hosts_, detour_host)) {
        add_route(detour_host, "Next", std::nullopt, address(ring_host));
        add_route(ring_host, "Next", std::nullopt, address(detour_host));
    }
    if (auto const& table = initiator.site->database;
        rival_ && holds(Kind::rival_route) && !holds(Kind::dropped, table, target.label))
        add_route(table, "ToRival", target.service,
                  address(holds(Kind::dead_end, table, target.label) ? missing_host : rival_host));
    auto const& senders_table = sender().site->database;
    auto const lacks_route = [&](Party const& to) { return holds(Kind::dropped, senders_table, to.label); };
    if (row_.state == State::requesting &&
        (lacks_route(receiver()) || std::any_of(branches.begin(), branches.end(), lacks_route)))
        add_route(senders_table, "Dynamic", dynamic_routing_service, address(missing_host));
    if (holds(Kind::unused_routes)) {
        auto tables = forwarders_;
        for (auto const* site : {initiator.site, target.site})
            tables.insert(tables.end(), {site->database, site->host});
        for (auto const& table : tables) add_route(table, "Unused", "Unused", address(missing_host));
    }
    return routes;
}

RoutingTable RowNetwork::table_of(std::string const& table) const {
    std::vector<Route> routes;
    for (auto one = routes_.lower_bound({table, ""}); one != routes_.end() && one->first.first == table;
         ++one)
        routes.push_back(one->second);
    return RoutingTable(std::move(routes));
}

delivery::InstanceSetup RowNetwork::instance(std::string const& host) const {
    bool const forwards = has_host(forwarders_, host) ||
                          (row_.fault.kind == FaultKind::loop && (host == detour_host || host == ring_host));
    InstanceParts parts{forwards ? MessageForwarding::enabled : MessageForwarding::disabled, {address(host)}};
    std::vector<delivery::MirroredDatabase> mirrored;
    for (auto const& site : sites_) {
        bool const is_replica = site.replicas != Replicas::single && has_host(site.hosts, host);
        if (site.host != host && !is_replica) continue;
        Database database{site.database, numbered_identifier(site.identifier)};
        for (auto [one, end] = services_.equal_range(&site); one != end; ++one)
            database.services.emplace_back(one->second);
        database.routes = table_of(site.database);
        parts.databases.push_back(std::move(database));
        if (is_replica)
            mirrored.push_back(
                {site.database, site.host == host ? MirrorRole::principal : MirrorRole::mirror});
        if (site.replicas == Replicas::listener) mirrored.back().listener = address(listener_of(site));
    }
    parts.databases.push_back({.name = "msdb", .routes = table_of(host)});
    return {host, Instance::create(std::move(parts)).value(), MirrorRole::none, std::move(mirrored)};
}

std::vector<delivery::InstanceSetup> RowNetwork::start() {
    routes_ = current_routes();
    std::vector<delivery::InstanceSetup> instances;
    for (auto const& host : hosts_) instances.push_back(instance(host));
    return instances;
}

std::vector<delivery::EventKind> RowNetwork::changes() {
    using namespace delivery;
    std::vector<EventKind> events;
    auto const old_routes = std::exchange(routes_, current_routes());
    for (auto const& [key, old] : old_routes)
        if (!routes_.contains(key)) events.emplace_back(RouteDropped{endpoint(key.first), old.name});
    for (auto const& [key, now] : routes_) {
        auto const old = old_routes.find(key);
        if (old == old_routes.end())
            events.emplace_back(RouteCreated{endpoint(key.first), now});
        else if (!are_same_route(old->second, now))
            events.emplace_back(RouteAltered{endpoint(key.first), now});
    }

    auto const old_links = std::exchange(broken_links_, {});
    for (auto const& one : conditions_)
        if (one.kind == Kind::link_down) broken_links_.insert(std::minmax(one.place, one.object));
    auto const add_links = [&](std::set<Link> const& links, std::set<Link> const& except, Reach reach) {
        for (auto const& link : links)
            if (!except.contains(link))
                events.emplace_back(LinkReach{number(link.first), number(link.second), reach});
    };
    add_links(old_links, broken_links_, Reach::up);
    add_links(broken_links_, old_links, Reach::down);
    return events;
}

}  // namespace ssbroute::generation::rows
