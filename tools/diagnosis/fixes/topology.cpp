#include "diagnosis/fixes/topology.hpp"

#include <deque>
#include <fmt/format.h>
#include <set>
#include <vector>

#include "diagnosis/estate/host_and_port.hpp"
#include "diagnosis/estate/listeners.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

bool are_linked(Estate const& estate, ServerId a, ServerId b) {
    return estate.index().neighbors[a].contains(b);
}

std::optional<HostMatch> match_for(Estate const& estate, ServerId from, Address const& address, ServerId to) {
    for (auto const& match : estate.index().hosts.resolve(from, address))
        if (match.server == to) return match;
    return std::nullopt;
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

// A listener follows the primary of its group, so it suits only the databases of that group.
bool stays_valid(TripHop const& at, Address const& address, HostMatch const& match, Site const& destination) {
    if (match.server != destination.server)
        return match.role == ListenerRole::none &&
               at.estate.index().hosts.resolve(at.hop.server, address).size() == 1;
    return match.role == ListenerRole::none ||
           ascii::equal_without_case(
               first_label(host_and_port(address.text()).host),
               first_label(listener_of(at.estate.server(match.server), destination.database)));
}

// The address by which another table already sends this service's messages to the server. Routes with the
// message's identifier come first.
std::optional<Address> address_in_use(TripHop const& at, ServerId to, Site const& destination) {
    for (auto const& identifier : {at.identifier(), std::optional<BrokerIdentifier>()})
        for (auto const& text : values_of(at.estate.index().service_addresses, {at.service(), identifier})) {
            Address address(text);
            auto const match = match_for(at.estate, at.hop.server, address, to);
            if (match && match->has_port && address.is_well_formed() &&
                stays_valid(at, address, *match, destination))
                return address;
        }
    return std::nullopt;
}

NextAddress address_of_server(TripHop const& at, ServerId id, Site const& destination) {
    auto const& index = at.estate.index();
    auto const& server = at.estate.server(id);
    auto const role = id == destination.server ? server.facts(destination.database).role : std::nullopt;
    NextAddress next{address_in_use(at, id, destination)};
    if (is_known_to_be(role, ReplicaRole::principal) && !(at.lookup.route && at.lookup.route->mirror_address))
        next.note = "The database is mirrored: add MIRROR_ADDRESS so that the route survives a failover.";
    if (next.address) return next;

    auto host = index.hosts.shared_alias(id);

    if (host.empty() && is_known_to_be(role, ReplicaRole::primary)) {
        host = listener_of(server, destination.database);
        if (host.empty())
            next.note =
                "The database is in an availability group whose listener is not known. This address works "
                "until the next failover; use the listener's name instead if there is one.";
    }
    if (auto const used = index.addresses.find(id); host.empty() && used != index.addresses.end()) {
        next.address = used->second;
        return next;
    }
    if (host.empty()) host = server.host();
    auto const address = tcp_address(host, server.port().value_or(usual_broker_port));
    if (address.is_well_formed()) next.address = address;
    if (next.address && !server.port())
        next.note = fmt::format("The endpoint's port on {} was not given; this assumes {}.", server.name,
                                usual_broker_port);
    return next;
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

NextAddress next_address(TripHop const& at, Site const& destination) {
    if (destination.server == at.hop.server) return {Address("LOCAL")};
    auto const opposite = opposite_walk(at, destination);
    auto const server = next_server(at, destination.server, opposite);
    return address_of_server(at, server.value_or(destination.server), destination);
}

}  // namespace ssbroute::diagnosis
