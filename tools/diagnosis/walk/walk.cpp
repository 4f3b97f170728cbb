#include "diagnosis/walk/walk.hpp"

#include <set>
#include <utility>

#include "diagnosis/estate/listeners.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/decision_facts.hpp"
#include "diagnosis/walk/gaps.hpp"
#include "routing/route_definition.hpp"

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

class Walker {
public:
    Walker(Estate const& estate, Walk& walk, Limits const& limits)
        : estate_(estate), walk_(walk), limits_(limits), facts_(estate) {}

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
            Hop hop{server, previous};
            hop.leave_undecided(doubt_about(DoubtReason::routes_not_evaluated, {decisions.error().message}));
            add(std::move(hop));
        }
        path_.push_back({server, first, walk_.hops.size()});
    }

    // Adds the hop, with the uncertain doubts of the hop before it and of the facts that were read for it.
    void add(Hop hop) {
        auto const of_connection = facts_.take();
        read_decision_facts(estate_, walk_, hop, facts_);
        for (auto const& one : of_connection) facts_.record(&one);
        if (auto const* before = walk_.before(hop))
            if (auto const* inherited = before->doubt(Effect::uncertain)) hop.doubts.push_back(*inherited);
        for (auto const& one : facts_.take())
            if (one.effect() == Effect::uncertain)
                hop.doubts.push_back(one.in(estate_.server(hop.server).name, hop.decision.lookup.table));
        walk_.hops.push_back(std::move(hop));
    }

    bool is_endpoint_down(ServerId server) {
        bool const is_missing = is_known_to_be(facts_.read(server, &EndpointFacts::exists), false);
        auto const& state = facts_.read(server, &EndpointFacts::state);
        return is_missing || (state && state->value != EndpointState::started);
    }

    void follow(Hop decided) {
        auto const addresses = next_addresses(decided.decision.outcome);
        if (addresses.empty()) return stay(std::move(decided));
        for (auto& link : links_to(estate_, decided.server, addresses, walk_.addressee(decided))) {
            auto hop = decided;
            hop.link = std::move(link);
            hop.ending = connect(hop);
            auto const& route = hop.decision.lookup.route;
            if (hop.ending == Ending::undecided)
                hop.leave_undecided(is_portless(hop.link->address)
                                        ? doubt_about(DoubtReason::address_without_port,
                                                      {route->name, hop.link->address.text()})
                                        : doubt_about(DoubtReason::principal_not_given, {route->name}));
            if (hop.ending == Ending::passed_on && addresses.size() > 1 &&
                only_forwards(estate_, hop.link->to->server, walk_.addressee(hop)))
                hop.leave_undecided(doubt_about(DoubtReason::mirror_is_forwarder,
                                                {route->name, estate_.server(hop.link->to->server).name}));
            if (hop.ending == Ending::unknown_server) hop.link->to.reset();
            if (hop.ending == Ending::unknown_server && hop.link->given_replicas != ListenerRole::none)
                end_at_listener(hop);
            if (hop.ending == Ending::unknown_server) end_at_ambiguous_name(hop);
            add(std::move(hop));
        }
    }

    void end_at_ambiguous_name(Hop& hop) const {
        auto const& address = hop.link->address;
        if (auto const ambiguity = address_ambiguity(estate_, hop.server, address))
            hop.leave_undecided(
                doubt_about(DoubtReason::server_ambiguous,
                            {address.text(), *ambiguity, host_and_port(address.text()).host}));
    }

    // No given server is the primary behind the listener. That blocks the message if the group has no
    // primary, or
    // if the database's primary is in another group, as after the failover of a distributed group.
    void end_at_listener(Hop& hop) const {
        bool const has_secondary = hop.link->given_replicas == ListenerRole::secondary;
        auto const listener = host_and_port(hop.link->address.text()).host;
        hop.leave_undecided(doubt_about(
            has_secondary ? DoubtReason::only_secondary_given : DoubtReason::primary_not_shown, {listener}));
        if (!has_secondary) return;
        for (auto const& match : estate_.index().hosts.resolve(hop.server, hop.link->address))
            for (auto const& site : standbys_for(estate_, match.server, walk_.addressee(hop))) {
                if (!may_be_behind(estate_.server(site.server), site.database, listener)) continue;
                auto const* primary = active_copy_of(estate_, site);
                if (primary != nullptr ? is_in_other_group(*primary, site) : lacks_primary(estate_, site))
                    return end_without_primary(hop, site);
                if (primary != nullptr)
                    hop.leave_undecided(doubt_about(DoubtReason::listener_not_listed,
                                                    {listener, estate_.server(primary->server).name}));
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
        hop.doubts.clear();
    }

    void stay(Hop hop) {
        if (hop.decision.looped) facts_.read(hop.server, &EndpointFacts::port);
        if (hop.decision.looped && is_endpoint_down(hop.server)) {
            hop.ending = Ending::no_endpoint_here;
        } else if (auto const* deliver = std::get_if<Deliver>(&hop.decision.outcome)) {
            hop.database = deliver->database;
            bool const is_wrong = walk_.intended && *walk_.intended != Site{hop.server, hop.database};
            hop.ending = is_wrong ? Ending::wrong_database : Ending::delivered;
        } else if (auto const* presumed = presumed_database(estate_, walk_, hop)) {
            hop.database = presumed->name;
            hop.ending = Ending::delivered;
            hop.doubts = {doubt_about(DoubtReason::identifier_not_given,
                                      {hop.database, hop.decision.unlocated->text()})};
        } else if (auto gap = gap_behind(estate_, walk_, hop)) {
            hop.leave_undecided(std::move(*gap));
            if (hop.previous && hop.decision.misses_service)
                for (auto const& site : standbys_for(estate_, hop.server, walk_.addressee(hop)))
                    if (lacks_primary(estate_, site)) end_without_primary(hop, site);
        } else {
            hop.ending = Ending::not_routed;
        }
        add(std::move(hop));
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

    Ending connect(Hop const& hop) {
        auto const& address = hop.link->address;
        auto const& to = hop.link->to;
        bool const is_down_here = is_endpoint_down(hop.server);
        bool const is_down_there = to && is_endpoint_down(to->server);
        if (to) facts_.read(to->server, &EndpointFacts::port);  // `has_port` depends on it
        if (is_portless(address)) return is_down_here ? Ending::no_endpoint_here : Ending::undecided;
        if (!address.is_well_formed() || address.text().find('\\') != std::string::npos)
            return Ending::bad_address;
        if (is_down_here) return Ending::no_endpoint_here;
        if (to && to->has_port && has_only_namesakes(hop))
            return is_mirrored_route_stale(hop) ? Ending::no_principal : Ending::undecided;
        if (to && to->has_port) return is_down_there ? Ending::no_endpoint_there : Ending::passed_on;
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
    FactReader facts_;
    std::vector<Visit> path_;
    // Servers that have received the message from outside, and its identifier there.
    std::set<std::pair<ServerId, std::optional<BrokerIdentifier>>> visited_;
    std::set<ServerId> on_path_;
};

}  // namespace

Walk walk_from(Estate const& estate, ServerId start, Walk walk, Limits const& limits) {
    Walker(estate, walk, limits).run(start);
    for (auto& hop : walk.hops) hop.apply_doubts();
    return walk;
}

Hop decided_again(Estate const& estate, Walk walk, Hop const& hop, Limits const& limits) {
    return Walker(estate, walk, limits).repeat(hop);
}

}  // namespace ssbroute::diagnosis
