#include "diagnosis/walk/walk.hpp"

#include <fmt/format.h>
#include <set>
#include <utility>

#include "diagnosis/estate/listeners.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/doubts.hpp"
#include "diagnosis/walk/gaps.hpp"

namespace ssbroute::diagnosis {
namespace {

std::vector<Address> next_addresses(Outcome const& outcome) {
    auto const both = [](auto const& to) {
        return to.mirror_address ? std::vector{to.address, *to.mirror_address} : std::vector{to.address};
    };
    if (auto const* send = std::get_if<Send>(&outcome)) return both(*send);
    if (auto const* forward = std::get_if<Forward>(&outcome)) return both(*forward);
    return {};
}

Gap listener_gap(Link const& link) {
    auto const listener = host_and_port(link.address.text()).host;
    if (link.given_replicas == ListenerRole::secondary)
        return {fmt::format("Listener {} leads to the primary replica, and only a secondary was given.",
                            listener),
                "Add an export of the server that has the primary role."};
    return {
        fmt::format("The exports do not show which server is the primary replica behind listener {}.",
                    listener),
        "Export the replicas again with the current collection query, or make the listener an alias of its "
        "primary."};
}

Gap principal_gap(Route const& route) {
    return {fmt::format(
                "Mirrored route {} names a broker identifier that no given database at its addresses has.",
                route.name),
            "Add exports of both mirroring partners, and compare the route's BROKER_INSTANCE with the "
            "principal's service_broker_guid."};
}

Gap forwarder_gap(Route const& route, Server const& forwarder) {
    return {
        fmt::format(
            "Mirrored route {} leads to {}, a forwarder that is not known to host the target database. "
            "A mirrored route sends only to a server that claims to be that database's principal.",
            route.name, forwarder.name),
        "Use the addresses of the mirroring partners, or a route without MIRROR_ADDRESS to the forwarder."};
}

class Walker {
public:
    Walker(Estate const& estate, Walk& walk, Limits const& limits)
        : estate_(estate), walk_(walk), limits_(limits) {}

    // Depth first, so that a hop to a server on the current path is a loop.
    void run(ServerId start) {
        enter(start, std::nullopt);
        while (!path_.empty()) {
            auto& visit = path_.back();
            if (visit.next_hop == visit.end) {
                on_path_.erase(visit.server);
                path_.pop_back();
                continue;
            }
            auto const index = visit.next_hop++;
            auto& hop = walk_.hops[index];
            if (hop.ending != Ending::passed_on) continue;
            auto const next = hop.link->to->server;
            if (on_path_.contains(next))
                hop.ending = Ending::loop;
            else if (!visited_.contains({next, hop.decision.identifier_on_leaving()}))
                enter(next, index);
        }
    }

    Hop repeat(Hop const& hop) {
        enter(hop.server, hop.previous);
        return walk_.hops[path_.back().next_hop];
    }

private:
    struct Visit {
        ServerId server;
        std::size_t next_hop;
        std::size_t end;
    };

    void enter(ServerId server, std::optional<std::size_t> previous) {
        auto message = walk_.message;
        if (previous) {
            message.origin_database.reset();
            message.to_broker_instance = walk_.hops[*previous].decision.identifier_on_leaving();
        }
        if (!message.origin_database) {
            visited_.emplace(server, message.to_broker_instance);
            on_path_.insert(server);
        }
        auto const first = walk_.hops.size();
        auto const& instance = walk_.is_return() ? estate_.routing(server) : estate_.targets(server);
        auto const scenario = Scenario::create(instance, std::move(message), estate_.now());
        auto decisions = scenario.and_then(
            [&](Scenario const& one) { return permitted_decisions(one, limits_, estate_.profile()); });
        if (decisions) {
            for (auto& decision : *decisions) follow({server, previous, std::move(decision)});
        } else {
            Hop hop{server, previous, {}, Ending::undecided};
            hop.gap = Gap{fmt::format("The routes could not be evaluated: {}.", decisions.error().message)};
            walk_.hops.push_back(std::move(hop));
        }
        path_.push_back({server, first, walk_.hops.size()});
    }

    void follow(Hop hop) {
        auto const addresses = next_addresses(hop.decision.outcome);
        if (addresses.empty()) return stay(std::move(hop));
        for (auto& link : links_to(estate_, hop.server, addresses, walk_.addressee(hop))) {
            hop.link = std::move(link);
            hop.gap.reset();
            hop.ending = connect(hop);
            if (hop.ending == Ending::undecided) hop.gap = principal_gap(*hop.decision.lookup.route);
            if (hop.ending == Ending::passed_on && addresses.size() > 1 &&
                only_forwards(estate_, hop.link->to->server, walk_.addressee(hop))) {
                hop.ending = Ending::undecided;
                hop.gap = forwarder_gap(*hop.decision.lookup.route, estate_.server(hop.link->to->server));
            }
            if (hop.ending == Ending::unknown_server) hop.link->to.reset();
            if (hop.ending == Ending::unknown_server && hop.link->given_replicas != ListenerRole::none) {
                end_at_listener(hop);
            }
            if (hop.ending == Ending::unknown_server) end_at_ambiguous_name(hop);
            walk_.hops.push_back(hop);
        }
    }

    void end_at_ambiguous_name(Hop& hop) const {
        auto const& address = hop.link->address;
        auto const ambiguity = address_ambiguity(estate_, hop.server, address);
        if (!ambiguity) return;
        hop.ending = Ending::undecided;
        hop.gap =
            Gap{fmt::format("The input does not show which server is at {}: {}.", address.text(), *ambiguity),
                fmt::format("Give each server its qualified name with --instance, or add --alias {}=NAME.",
                            host_and_port(address.text()).host)};
    }

    // No given server is the primary behind the listener. That blocks the message if the group has no
    // primary, or
    // if the database's primary is in another group, as after the failover of a distributed group.
    void end_at_listener(Hop& hop) const {
        hop.ending = Ending::undecided;
        hop.gap = listener_gap(*hop.link);
        if (hop.link->given_replicas != ListenerRole::secondary) return;
        auto const listener = host_and_port(hop.link->address.text()).host;
        for (auto const& match : estate_.index().hosts.resolve(hop.server, hop.link->address))
            for (auto const& site : standbys_for(estate_, match.server, walk_.addressee(hop))) {
                if (!may_be_behind(estate_.server(site.server), site.database, listener)) continue;
                auto const* primary = active_copy_of(estate_, site);
                if (primary != nullptr ? is_in_other_group(*primary, site) : lacks_primary(estate_, site))
                    return end_without_primary(hop, site);
                if (primary != nullptr)
                    hop.gap =
                        Gap{fmt::format("The export of the primary does not list listener {}.", listener),
                            fmt::format("If it leads there, add --alias {}={}.", listener,
                                        estate_.server(primary->server).name)};
            }
    }

    // An older export has no group ids, but it lists the primary's listeners.
    [[nodiscard]] bool is_in_other_group(Site const& primary, Site const& replica) const {
        auto const& server = estate_.server(primary.server);
        auto const& own = server.facts(primary.database).group_id;
        auto const& other = estate_.server(replica.server).facts(replica.database).group_id;
        return own.empty() || other.empty() ? !server.background.facts.listeners.empty() : own != other;
    }

    static void end_without_primary(Hop& hop, Site const& replica) {
        hop.ending = Ending::no_primary;
        hop.replica = replica;
        hop.gap.reset();
    }

    void stay(Hop hop) {
        if (hop.decision.looped && estate_.server(hop.server).is_endpoint_down()) {
            hop.ending = Ending::no_endpoint_here;
        } else if (auto const* deliver = std::get_if<Deliver>(&hop.decision.outcome)) {
            hop.database = deliver->database;
            bool const is_wrong = walk_.intended && *walk_.intended != Site{hop.server, hop.database};
            hop.ending = is_wrong ? Ending::wrong_database : Ending::delivered;
        } else if (auto const* presumed = presumed_database(estate_, walk_, hop)) {
            hop.database = presumed->name;
            hop.ending = Ending::delivered;
            hop.gap = identifier_gap(estate_.server(hop.server), hop.database, *hop.decision.unlocated);
        } else {
            hop.gap = gap_behind(estate_, walk_, hop);
            hop.ending = hop.gap ? Ending::undecided : Ending::not_routed;
            if (hop.gap && hop.previous && hop.decision.misses_service)
                for (auto const& site : standbys_for(estate_, hop.server, walk_.addressee(hop)))
                    if (lacks_primary(estate_, site)) end_without_primary(hop, site);
        }
        walk_.hops.push_back(std::move(hop));
    }

    // Mirroring partners are asked about the route's identifier, even if the message has none. A database
    // that merely has the service is therefore not the principal.
    [[nodiscard]] bool has_only_namesakes(Hop const& hop) const {
        auto const& route = hop.decision.lookup.route;
        if (hop.decision.identifier || !route || !route->mirror_address || !route->broker_instance)
            return false;
        auto const& partner = estate_.server(hop.link->to->server);
        auto const hosts = partner.instance.databases_with_service(walk_.message.to_service_name);
        return !hosts.empty() &&
               !any_of(hosts, [&](Database const* one) { return !partner.knows_identifier(one->name); }) &&
               !any_of(estate_.sites_with(*route->broker_instance),
                       [&](Site const& site) { return site.server == hop.link->to->server; });
    }

    // No database has the route's identifier, and a principal on the partner has the service.
    [[nodiscard]] bool is_mirrored_route_stale(Hop const& hop) const {
        auto const& partner = estate_.server(hop.link->to->server);
        return estate_.identifiers().state_of(*hop.decision.lookup.route->broker_instance) ==
                   IdentifierState::unclaimed &&
               any_of(partner.instance.databases_with_service(walk_.message.to_service_name),
                      [&](Database const* one) {
                          return is_known_to_be(partner.facts(one->name).role, ReplicaRole::principal);
                      });
    }

    [[nodiscard]] Ending connect(Hop const& hop) const {
        auto const& address = hop.link->address;
        auto const& to = hop.link->to;
        if (!address.is_well_formed() || address.text().find('\\') != std::string::npos)
            return Ending::bad_address;
        if (estate_.server(hop.server).is_endpoint_down()) return Ending::no_endpoint_here;
        if (to && to->has_port && has_only_namesakes(hop))
            return is_mirrored_route_stale(hop) ? Ending::no_principal : Ending::undecided;
        if (to && to->has_port)
            return estate_.server(to->server).is_endpoint_down() ? Ending::no_endpoint_there
                                                                 : Ending::passed_on;
        if (host_and_port(address.text()).port == database_engine_port) return Ending::wrong_port;
        // Another port of a given computer can belong to an instance that was not given.
        bool const is_for_given_server =
            to && (is_one_of(to->server, estate_.index().forwarders) ||
                   !destinations_of(estate_, walk_.addressee(hop)).sites.empty());
        return is_for_given_server ? Ending::wrong_port : Ending::unknown_server;
    }

    Estate const& estate_;
    Walk& walk_;
    Limits const& limits_;
    std::vector<Visit> path_;
    // Servers that have received the message from outside, and its identifier there.
    std::set<std::pair<ServerId, std::optional<BrokerIdentifier>>> visited_;
    std::set<ServerId> on_path_;
};

}  // namespace

Walk walk_from(Estate const& estate, ServerId start, Walk walk, Limits const& limits) {
    Walker(estate, walk, limits).run(start);
    apply_doubts(estate, walk);
    return walk;
}

Hop decided_again(Estate const& estate, Walk walk, Hop const& hop, Limits const& limits) {
    return Walker(estate, walk, limits).repeat(hop);
}

}  // namespace ssbroute::diagnosis
