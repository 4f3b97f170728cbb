#include "diagnosis/fixes/topology.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <utility>
#include <vector>

#include "diagnosis/estate/listeners.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

bool are_linked(Estate const& estate, ServerId a, ServerId b) {
    return estate.index().neighbors[a].contains(b);
}

bool forwards_service(Estate const& estate, ServerId server, ServiceName const& service) {
    return any_of(estate.routing(server).msdb().routes.named(service.text()).all(),
                  [&](Route const& route) { return route.address.is_network() && estate.is_live(route); });
}

// The server from which this one received the message that is now being acknowledged.
std::optional<ServerId> reverse_hop(TripHop const& at) {
    if (!at.walk.is_return()) return std::nullopt;
    auto const& outward = at.trip.outward();
    for (auto const* hop = &outward.hops[*at.walk.answered_hop]; hop->previous; hop = outward.before(*hop))
        if (hop->server == at.hop.server) return outward.before(*hop)->server;
    return std::nullopt;
}

// The path that the destination's acknowledgement would take.
std::optional<Walk> opposite_walk(TripHop const& at, Site const& destination) {
    auto const& origin = at.conversation.message.origin_database;
    if (at.walk.is_return() || !origin) return std::nullopt;
    Site const sender{at.conversation.server, *origin};
    auto const& database = at.estate.database(sender);
    auto service = at.conversation.from_service;
    if (!service)
        for (auto const* one : user_services(database))
            if (!service || !at.estate.database(destination).routes.named(one->text()).empty())
                service = *one;
    if (!service) return std::nullopt;
    return walk_from(
        at.estate, destination.server,
        {{destination.database, SentBy::target, *service, database.service_broker_guid}, sender});
}

// The first step of the shortest chain of linked forwarders, searched from its far end.
std::optional<ServerId> first_of_chain(Estate const& estate, ServerId from, ServerId to,
                                       std::set<ServerId> unused) {
    for (std::deque<ServerId> queue = {to}; !queue.empty(); queue.pop_front()) {
        auto const server = queue.front();
        if (are_linked(estate, from, server)) return server;
        for (auto const neighbor : estate.index().neighbors[server])
            if (unused.erase(neighbor) > 0) queue.push_back(neighbor);
    }
    return std::nullopt;
}

// Empty if no route shows how the two servers communicate.
std::optional<ServerId> next_server(TripHop const& at, ServerId to, std::optional<Walk> const& opposite) {
    auto const from = at.hop.server;
    std::set<ServerId> passed;
    for (auto const* hop = &at.hop; hop != nullptr; hop = at.walk.before(*hop)) passed.insert(hop->server);
    if (auto const back = reverse_hop(at); back && !passed.contains(*back)) return back;
    if (opposite)
        for (auto const& hop : opposite->hops)
            if (hop.link && hop.link->to && hop.link->to->server == from && !passed.contains(hop.server))
                return hop.server;

    std::set<ServerId> forwarders;
    for (auto const server : at.estate.index().forwarders)
        if (server != to && !passed.contains(server) && acts_as_forwarder(at, server))
            forwarders.insert(server);
    std::optional<ServerId> with_route;
    for (auto const server : forwarders) {
        if (!forwards_service(at.estate, server, at.service()) || !are_linked(at.estate, server, to))
            continue;
        if (are_linked(at.estate, from, server)) return server;
        with_route = server;
    }
    auto const chain = first_of_chain(at.estate, from, to, forwarders);
    return chain ? chain : with_route;
}

enum class NameKind : std::uint8_t { other_listener, server, own_listener };

// A listener follows the primary of its group, so it suits only the databases of that group.
NameKind kind_of(Estate const& estate, std::string_view host, ListenerRole role, Site const& site) {
    auto const& server = estate.server(site.server);
    auto const is_host = [&](std::string const& name) {
        return ascii::equal_without_case(first_label(name), first_label(host));
    };
    if (is_host(listener_of(server, site.database)) ||
        (is_host(estate.index().hosts.shared_alias(site.server)) &&
         (role == ListenerRole::none || may_be_behind(server, site.database, host))))
        return NameKind::own_listener;
    bool const is_listener = role != ListenerRole::none || any_of(server.background.facts.listeners, is_host);
    return is_listener ? NameKind::other_listener : NameKind::server;
}

// An alias with a port says that the host's other ports do not reach the server.
bool is_unmapped(std::vector<DeclaredAlias> const& aliases, std::string_view host, int port) {
    bool has_other_port = false;
    for (auto const& alias : aliases) {
        if (!ascii::equal_without_case(alias.address.host, host)) continue;
        if (alias.address.port.value_or(port) == port) return false;
        has_other_port = true;
    }
    return has_other_port;
}

// The names that may be declared for the database's server, each with whether it counts as an alias.
std::vector<std::pair<HostAndPort, bool>> names_for(Estate const& estate, Site const& site) {
    auto const& server = estate.server(site.server);
    auto const& hosts = estate.index().hosts;
    std::vector<std::pair<HostAndPort, bool>> names;
    names.emplace_back(HostAndPort{server.host()}, false);
    // A client's name for the server is of use only if it supplies the domain, or names the listener.
    for (auto const& [address, may_be_client_only] : hosts.aliases_of(site.server))
        if (!may_be_client_only || hosts.is_computer_name(site.server, address.host) ||
            ascii::equal_without_case(address.host, hosts.shared_alias(site.server)))
            names.emplace_back(address, !may_be_client_only);
    names.emplace_back(HostAndPort{listener_of(server, site.database)}, false);
    for (auto const& one : values_of(estate.index().routed_addresses, site.server))
        names.emplace_back(host_and_port(one.first), false);
    return names;
}

// Chooses among the declared names: the database's listener, a name that routes use, an alias, and last the
// server's own name.
NextAddress address_of(Estate const& estate, ServerId from, Site const& site) {
    auto const& hosts = estate.index().hosts;
    auto const& server = estate.server(site.server);
    auto const& routed = values_of(estate.index().routed_addresses, site.server);
    auto const& ports = values_of(estate.index().routed_ports, site.server);
    int const port = server.port().value_or(ports.empty() ? usual_broker_port : *ports.begin());

    NextAddress next;
    std::optional<std::array<bool, 8>> best;
    std::set<std::string> undeclared;
    for (auto const& [name, is_alias] : names_for(estate, site)) {
        if (is_unmapped(hosts.aliases_of(site.server), name.host, name.port.value_or(port))) continue;
        auto const address = tcp_address(name.host, name.port.value_or(port));
        for (auto const& match : hosts.resolve(from, address)) {
            if (match.server != site.server || !address.is_well_formed()) continue;
            auto const kind = kind_of(estate, name.host, match.role, site);
            if (kind == NameKind::other_listener) continue;
            if (!match.is_declared && !is_loopback_host(name.host))
                undeclared.insert(ascii::lower(name.host));
            auto const& users = values_of(routed, address.text());
            bool const is_used_alias = match.is_alias && !users.empty();
            bool const selects_domain = is_used_alias && hosts.is_computer_name(site.server, name.host);
            bool const knows_port = name.port || server.port() || !ports.empty();
            // The preferences, with the strongest first.
            std::array const rank = {kind == NameKind::own_listener,
                                     !check_address(estate, from, address),
                                     selects_domain,
                                     users.contains(from),
                                     is_used_alias,
                                     !users.empty(),
                                     is_alias,
                                     knows_port};
            if (!match.is_declared || (best && rank <= *best)) continue;
            best = rank;
            next = {address};
            if (kind == NameKind::server &&
                is_known_to_be(server.facts(site.database).role, ReplicaRole::primary))
                next.notes.emplace_back(
                    "The database is in an availability group whose listener is not known. This address "
                    "works until the next failover; use the listener's name instead if there is one.");
            if (!knows_port)
                next.notes.push_back(fmt::format("The endpoint's port on {} was not given; this assumes {}.",
                                                 server.name, port));
        }
    }
    if (!undeclared.empty())
        next.notes.push_back(
            fmt::format("Other routes refer to {0} as {1}. To use such a name, add --alias HOST={0}.",
                        server.name, fmt::join(undeclared, " or ")));
    return next;
}

std::optional<Address> mirror_address(Estate const& estate, ServerId from, Site const& principal) {
    std::vector<Site> mirrors;
    for (auto const& site : estate.sites_with(*estate.database(principal).service_broker_guid))
        if (is_known_to_be(estate.server(site.server).facts(site.database).role, ReplicaRole::mirror))
            mirrors.push_back(site);
    if (mirrors.size() != 1 || mirrors.front().server == from) return std::nullopt;
    auto const address = address_of(estate, from, mirrors.front()).address;
    return address && !check_address(estate, from, *address) ? address : std::nullopt;
}

}  // namespace

bool acts_as_forwarder(TripHop const& at, ServerId server) {
    auto const& instance = at.estate.routing(server);
    if (instance.message_forwarding() == MessageForwarding::enabled) return true;
    if (!is_one_of(server, at.estate.index().forwarders)) return false;
    // With forwarding off, network routes in msdb may exist only for msdb's own messages.
    auto const& index = at.estate.index();
    if (any_of(values_of(index.conversations_to, at.service().text()), [&](std::size_t one) {
            return index.conversations[one].server == server &&
                   index.conversations[one].message.origin_database == "msdb";
        }))
        return false;
    auto const& from = at.conversation.from_service;
    return forwards_service(at.estate, server, at.conversation.message.to_service_name) ||
           (from && forwards_service(at.estate, server, *from)) ||
           !any_of(instance.databases(), [&](Database const& one) {
               return &one != &instance.msdb() && !user_services(one).empty();
           });
}

NextAddress next_address(TripHop const& at, Site const& destination, bool may_add_mirror) {
    if (destination.server == at.hop.server) return {Address("LOCAL")};
    auto const opposite = opposite_walk(at, destination);
    auto const server = next_server(at, destination.server, opposite).value_or(destination.server);
    if (server != destination.server) return address_of(at.estate, at.hop.server, {server, "msdb"});
    auto next = address_of(at.estate, at.hop.server, destination);
    if (!is_known_to_be(at.estate.server(server).facts(destination.database).role, ReplicaRole::principal))
        return next;
    if (auto mirror = mirror_address(at.estate, at.hop.server, destination);
        may_add_mirror && mirror != next.address)
        next.mirror_address = std::move(mirror);
    if (!next.mirror_address && !(at.lookup.route && at.lookup.route->mirror_address))
        next.notes.emplace_back(
            "The database is mirrored: add MIRROR_ADDRESS so that the route survives a failover.");
    return next;
}

}  // namespace ssbroute::diagnosis
