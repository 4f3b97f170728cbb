#include "diagnosis/causes/cause.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>
#include <vector>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/doubt_advice.hpp"
#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/fixes/topology.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/assumptions.hpp"
#include "diagnosis/walk/export_time.hpp"
#include "diagnosis/walk/gaps.hpp"

namespace ssbroute::diagnosis {
namespace {

Diagnostic endpoint_down(TripHop const& at, ServerId id) {
    auto const& server = at.estate.server(id);
    auto const& endpoint = server.endpoint();
    Diagnostic found{Kind::endpoint_missing, Severity::error, server.name};
    if (is_known_to_be(endpoint.exists, false)) {
        auto const& routed = at.estate.index().routed_ports;
        int port = id == at.hop.server ? usual_broker_port : *host_and_port(at.hop.link->address.text()).port;
        if (routed.contains(id)) port = *routed.at(id).begin();
        found.message =
            "The server has no Service Broker endpoint, so it cannot exchange messages with other servers.";
        found.place = endpoint.exists->place;
        found.fix = sql::Fix{.change = sql::CreateEndpoint{port},
                             .note =
                                 "This opens a network port. Choose the authentication, and grant CONNECT to "
                                 "the other servers."};
        return found;
    }
    auto const state = endpoint.state->value;
    auto const name = endpoint.name ? std::optional(endpoint.name->value) : std::nullopt;
    found.kind = Kind::endpoint_stopped;
    found.message = fmt::format(
        "The Service Broker endpoint{} is {}, so the server cannot exchange messages with other servers.",
        name ? " " + *name : "", state == EndpointState::stopped ? "stopped" : "disabled");
    found.place = endpoint.state->place;
    found.fix = sql::Fix{sql::StartEndpoint{name, state}};
    return found;
}

// Starting the endpoint of a standby would not help.
Diagnostic unreachable_server(TripHop const& at) {
    auto const server = at.hop.link->to->server;
    auto const standby = acts_as_forwarder(at, server) ? std::nullopt : standby_of_destination(at, server);
    return standby ? route_to_standby(at, *standby) : endpoint_down(at, server);
}

// Whether the server forwards the message, or has a destination that no broker identifier rules out.
bool may_serve(TripHop const& at, ServerId server) {
    auto const addressee = at.walk.addressee(at.hop);
    return acts_as_forwarder(at, server) || any_of(at.destinations().sites, [&](Site const& site) {
               return site.server == server && !has_other_identifier(at.estate, site, addressee);
           });
}

Diagnostic wrong_address(TripHop const& at) {
    auto const& link = *at.hop.link;
    auto const port = link.to ? at.estate.server(link.to->server).port() : std::nullopt;
    std::string problem = "but port 1433 is for client connections, not for Service Broker";
    if (at.hop.ending == Ending::bad_address)
        problem = "which does not have the form TCP://host:port";
    else if (port)
        problem = fmt::format("but Service Broker on {} listens on port {}",
                              at.estate.server(link.to->server).name, *port);
    auto fix = correct_address(at);
    if (may_reach_other_instance(at.hop))
        fix.question = fmt::format("Is {} a mistake, rather than another instance or a port mapping?",
                                   link.address.text());
    auto found = error_at(
        at, Kind::route_with_wrong_address, &*at.lookup.route,
        fmt::format("Route {} leads to {}, {}.", at.lookup.route->name, link.address.text(), problem),
        std::move(fix));
    if (auto const used = host_and_port(link.address.text());
        used.port && may_reach_other_instance(at.hop) && may_serve(at, link.to->server))
        found.advice = fmt::format("For a port mapping, add --alias {}:{}={}.", used.host, *used.port,
                                   at.estate.server(link.to->server).name);
    return found;
}

// See LOOP-2. The route at fault is on the server that is closest to the destination.
Diagnostic forwarding_loop(TripHop const& at) {
    std::vector<Hop const*> cycle = {&at.hop};
    while (cycle.back()->server != at.hop.link->to->server) cycle.push_back(at.walk.before(*cycle.back()));
    auto const destinations = at.destinations();
    auto const distance = [&](Hop const* hop) {
        auto const& neighbors = at.estate.index().neighbors[hop->server];
        if (any_of(destinations.sites, [&](Site const& site) { return site.server == hop->server; }))
            return 0;
        return any_of(destinations.sites, [&](Site const& site) { return neighbors.contains(site.server); })
                   ? 1
                   : 2;
    };
    // Start at the lowest server, so that the text does not depend on where a message enters the loop.
    auto const by_server = [](Hop const* a, Hop const* b) { return a->server < b->server; };
    auto const by_distance = [&](Hop const* a, Hop const* b) { return distance(a) < distance(b); };
    auto const culprit = at.at(**std::min_element(cycle.begin(), cycle.end(), by_distance));
    std::reverse(cycle.begin(), cycle.end());
    std::rotate(cycle.begin(), std::min_element(cycle.begin(), cycle.end(), by_server), cycle.end());
    std::vector<std::string_view> names;
    for (auto const* hop : cycle) names.emplace_back(at.estate.server(hop->server).name);

    bool const is_for_any_service = at.service().text().empty();
    auto found =
        error_at(culprit, Kind::forwarding_loop, &*culprit.lookup.route,
                 fmt::format("Messages for {} are forwarded in a loop: {} to {}.",
                             is_for_any_service ? "an unknown service" : "'" + at.service().text() + "'",
                             fmt::join(names, " to "), names.front()));
    if (is_for_any_service) return found;
    found.advice =
        fmt::format("Route {} in msdb should lead to the service instead.", culprit.lookup.route->name);
    found.fix = redirect(culprit);
    return found;
}

Diagnostic delivery_to_wrong_database(TripHop const& at) {
    auto found = error_at(
        at, Kind::duplicate_broker_identifier, nullptr,
        fmt::format(
            "Database {} receives messages meant for {}, because both have the same broker identifier.",
            at.hop.database, describe_site(at, *at.walk.intended)));
    found.database = at.hop.database;
    found.place = at.server().place_of(found.database);
    found.advice = entry(found.kind).remedy;
    return found;
}

// If several principals have the service, prefers one that no other route of the table names.
Database const& intended_principal(TripHop const& at, Server const& partner) {
    auto const routes = at.estate.database(at.table()).routes.named(at.service().text());
    auto const rank = [&](Database const* one) {
        if (!is_known_to_be(partner.facts(one->name).role, ReplicaRole::principal)) return 2;
        return routes.with_identifier(*one->service_broker_guid).empty() ? 0 : 1;
    };
    auto const hosts = partner.instance.databases_with_service(at.service());
    return **std::min_element(hosts.begin(), hosts.end(),
                              [&](Database const* a, Database const* b) { return rank(a) < rank(b); });
}

Diagnostic stale_mirrored_route(TripHop const& at) {
    auto const& route = *at.lookup.route;
    auto const partner = at.hop.link->to->server;
    auto const& principal = intended_principal(at, at.estate.server(partner));
    auto corrected = route;
    corrected.broker_instance = principal.service_broker_guid;
    return error_at(
        at, Kind::route_for_another_identifier, &route,
        fmt::format("Mirrored route {} names broker identifier {}, but the principal, {}, has {}.",
                    route.name, route.broker_instance->text(), describe_site(at, {partner, principal.name}),
                    corrected.broker_instance->text()),
        sql::Fix{sql::AlterRoute{at.table().database, route, corrected}});
}

Diagnostic missing_primary(TripHop const& at) {
    auto const& replica = *at.hop.replica;
    if (!lacks_primary(at.estate, replica)) return route_to_standby(at, replica);
    auto const& server = at.estate.server(replica.server);
    return {.kind = Kind::database_unavailable,
            .severity = Severity::error,
            .server = server.name,
            .database = replica.database,
            .message = fmt::format("Database {} is RESOLVING, and its availability group has no primary "
                                   "replica among the given servers.",
                                   replica.database),
            .advice = "Check the cluster's quorum, and bring the group online or fail it over.",
            .place = server.place_of(replica.database),
            .assumptions = {doubt_about(DoubtReason::primary_ignored).in(server.name, replica.database)}};
}

// A live route for another broker identifier may lead to the successor of the message's target.
void mention_live_routes(TripHop const& at, Diagnostic& cause) {
    constexpr std::size_t most_named = 3;
    std::vector<std::string> routes;
    for (auto const& route : at.routes().named(at.service().text()).all()) {
        if (!at.estate.is_live(route) || is_one_of(route.name, cause.routes)) continue;
        if (routes.size() == most_named) {
            routes.emplace_back("and others");
            break;
        }
        routes.push_back(fmt::format("{} to {}", route.name, route.address.text()));
        if (auto const named = destinations_of(at.estate, {at.service(), route.broker_instance});
            route.broker_instance && !named.is_guess && !named.sites.empty())
            routes.back() += fmt::format(" (for {})", describe_site(at, named.sites.front()));
    }
    if (!routes.empty())
        cause.notes.push_back(fmt::format("The service has {} in {}: {}.",
                                          routes.size() == 1 ? "a live route" : "live routes",
                                          at.table().database, fmt::join(routes, ", ")));
}

// A server without an endpoint may never have been meant to send, as after a restore from production.
void mention_local_service(TripHop const& at, Diagnostic& cause) {
    auto const sender = at.first();  // after LOOP-1, `at` is the lookup in msdb
    for (auto const* database : at.estate.targets(at.hop.server).databases_with_service(at.service()))
        if (Site const site{at.hop.server, database->name};
            at.walk.intended.value_or(site) == site &&
            !has_other_identifier(at.estate, site, {at.service(), at.identifier()}))
            return cause.add_kept_note(fmt::format(
                "Service '{}' is on this server, in database {}, but route {} in {} leads away from it. If "
                "the "
                "messages are meant for that database, change or drop the route; they then need no endpoint.",
                at.service().text(), site.database, sender.lookup.route->name, sender.table().database));
}

Diagnostic cause_by_ending(TripHop const& at) {
    switch (at.hop.ending) {
        case Ending::no_endpoint_here: return endpoint_down(at, at.hop.server);
        case Ending::no_endpoint_there: return unreachable_server(at);
        case Ending::bad_address:
        case Ending::wrong_port: return wrong_address(at);
        case Ending::no_principal: return stale_mirrored_route(at);
        case Ending::no_primary: return missing_primary(at);
        case Ending::loop: return forwarding_loop(at);
        case Ending::wrong_database: return delivery_to_wrong_database(at);
        default: return routing_cause(at);
    }
}

// See LOOP-1. The message was blocked after a route had led it back to its own server.
void mention_loop(TripHop const& at, TableLookup const& looped, Diagnostic& cause) {
    auto const& route = *looped.route;
    bool const is_blamed = is_one_of(route.name, cause.routes);
    if (!is_blamed)
        cause.notes.push_back(fmt::format(
            "Route {} in {} leads to {}, which is this server's own address, so the routes of msdb apply.",
            route.name, looped.table, route.address.text()));
    auto const is_here = [&](Site const& site) { return site.server == at.hop.server; };
    if (route.mirror_address && !any_of(at.destinations().sites, is_here))
        cause.notes.push_back(
            fmt::format("The documentation conflicts here. Under the reading mirrored-self-address=send, the "
                        "message goes to {} if that partner is the principal.",
                        route.mirror_address->text()));
    // Unrelated problems can lie behind one catch-all route.
    if (is_blamed || route.remote_service_name)
        cause.possible_faults.push_back(
            {Kind::own_address_without_delivery, at.server().name, looped.table, route.name});
}

void mention_fallback(TripHop const& at, std::string const& route, Diagnostic& cause) {
    cause.add_kept_note(fmt::format(
        "After the LOCAL route fails, SQL Server may take route {} in {}, but need not (LOCATE-4).", route,
        site_name(at.estate, at.table())));
}

}  // namespace

Diagnostic error_at(TripHop const& at, Kind kind, Route const* route, std::string message,
                    std::optional<sql::Fix> fix) {
    Diagnostic found{kind, Severity::error, at.server().name, at.table().database, {}, std::move(message)};
    if (route != nullptr) found.routes.push_back(route->name);
    found.place = at.server().place_of(found.database, route != nullptr ? route->name : "");
    found.fix = std::move(fix);
    return found;
}

std::optional<Site> standby_of_destination(TripHop const& at, ServerId server) {
    for (auto const& standby : standbys_for(at.estate, server, at.walk.addressee(at.hop)))
        if (auto const* active = active_copy_of(at.estate, standby);
            active != nullptr && *active == likely_destination(at, at.destinations()))
            return standby;
    return std::nullopt;
}

Diagnostic route_to_standby(TripHop const& at, Site const& standby) {
    auto const& route = *at.lookup.route;
    auto found = error_at(at, Kind::route_with_wrong_address, &route,
                          fmt::format("Route {} leads to {}, but {} is {}. {}", route.name,
                                      (at.hop.link ? at.hop.link->address : route.address).text(),
                                      site_name(at.estate, standby), standby_role(at.estate, standby),
                                      active_copy_sentence(at.estate, standby)),
                          redirect(at));
    if (at.estate.server(standby.server).standby_copies.contains(standby.database))
        found.advice =
            "If there was no failover, make the standby writable instead. Only one of the copies may have "
            "its broker enabled.";
    return found;
}

std::string describe_site(TripHop const& at, Site const& site) {
    auto text = "database " + site.database;
    if (site.server != at.hop.server) text += " on " + at.estate.server(site.server).name;
    return text;
}

Diagnostic cause_of(TripHop const& at) {
    auto found = cause_by_ending(at);
    found.leg = at.walk.leg;
    if (found.kind == Kind::route_missing || found.kind == Kind::route_expired ||
        found.kind == Kind::route_in_another_database)
        mention_live_routes(at, found);
    if (found.kind == Kind::endpoint_missing && at.hop.ending == Ending::no_endpoint_here)
        mention_local_service(at, found);
    if (found.kind == Kind::route_expired && is_blocked_only_since_export(at.estate, at.conversation))
        found.notes.emplace_back(
            "The route was live when the queue was exported, so it is not why those messages were waiting.");

    if (found.place.file.empty()) found.place = at.conversation.place;
    for (auto const* hop = &at.hop; hop != nullptr; hop = at.walk.before(*hop))
        for (auto& one : assumptions_of(at.estate, *hop)) add_once(found.assumptions, std::move(one));
    if (auto sender = sender_assumption(at.estate, at.conversation); sender && at.walk.is_return())
        found.assumptions.push_back(std::move(*sender));
    if (auto const removal = removal_behind(at.estate, at.walk, at.hop))
        found.notes.push_back(explanation(at.estate, *removal));
    for (auto& one : assumptions_about_omitted_input(at.estate, at.walk, at.hop))
        add_once(found.assumptions, std::move(one));
    if (auto const& looped = at.hop.decision.looped; looped && looped->route)
        mention_loop(at, *looped, found);
    if (auto const& route = at.hop.decision.fallback_route) mention_fallback(at, *route, found);
    if (found.fix) offer(at.estate, found, std::move(*found.fix));
    return found;
}

}  // namespace ssbroute::diagnosis
