// Why the oracle delays or drops a message. Each function tests one explanation; the first that fits is
// reported.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/fixes/topology.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::diagnosis {
namespace {

using MaybeCause = std::optional<Diagnostic>;

std::optional<Site> local_destination(TripHop const& at) {
    for (auto const& site : at.destinations().sites)
        if (site.server == at.hop.server) return site;
    return std::nullopt;
}

bool can_pass_on(TripHop const& at) { return !at.is_incoming() || acts_as_forwarder(at, at.hop.server); }

bool belongs_to_no_database(TripHop const& at, std::optional<BrokerIdentifier> const& identifier) {
    return identifier && at.estate.sites_with(*identifier).empty();
}

// The routes whose identifier would match the message.
std::span<Route const> matching_routes(TripHop const& at, RoutesOfOneName const& routes) {
    if (!at.identifier()) return routes.all();
    auto const same = routes.with_identifier(*at.identifier());
    return same.empty() ? routes.without_identifier().all() : same.all();
}

bool stays_in_estate(TripHop const& at, Route const& route) {
    return route.address.is_local() || any_of(network_addresses_of(route), [&](Address const& address) {
               return !at.estate.index().hosts.resolve(at.hop.server, address).empty();
           });
}

std::string why_names_differ(std::string_view a, std::string_view b) {
    if (!only_look_alike(a, b)) return "";
    auto const differing = difference(a, b);
    return differing == "case" ? " Service names are case-sensitive."
                               : fmt::format(" The names differ in {}, and must match exactly.", differing);
}

Diagnostic disabled(TripHop const& at, Site const& site) {
    auto message = fmt::format("Service Broker is disabled in database {}.", site.database);
    if (auto const* duplicate = duplicate_of(at.estate, site); duplicate != nullptr)
        message += fmt::format(" It has the same broker identifier as {}, as after a restore.",
                               describe_site(at, *duplicate));
    auto found =
        error_at(at, Kind::broker_disabled, nullptr, std::move(message), enable_broker(at.estate, site));
    auto const& facts = at.server().facts(site.database);
    found.database = site.database;
    found.place = facts.broker ? facts.broker->place : facts.place;

    return found;
}

// The disabled database to which a route has led, although another server has an enabled one.
std::optional<Site> local_copy(TripHop const& at) {
    auto const& route = at.lookup.route;
    bool const is_named_here = route && route->address.is_local() && route->broker_instance;
    if ((!at.is_incoming() && !is_named_here) || at.walk.intended) return std::nullopt;
    for (auto const& site : at.estate.sites_with(at.service()))
        if (site.server == at.hop.server && at.estate.database(site).broker == Broker::disabled &&
            !at.server().is_standby(site.database) && may_receive(at.estate, site, at.walk.addressee(at.hop)))
            return site;
    return std::nullopt;
}

// ENABLED-1 to ENABLED-3.
MaybeCause disabled_broker(TripHop const& at) {
    auto const rule = at.hop.decision.last_rule;
    if (rule == Rule::enabled_2 || rule == Rule::enabled_3) return disabled(at, at.table());
    if (auto const site = local_destination(at))
        return at.estate.database(*site).broker == Broker::disabled ? MaybeCause(disabled(at, *site))
                                                                    : std::nullopt;
    auto const copy = local_copy(at);
    if (!copy) return std::nullopt;
    auto found = disabled(at, *copy);
    if (auto const other = at.destinations().sites; !other.empty())
        found.advice = fmt::format("If the service has moved to {}, change the route instead.",
                                   describe_site(at, other.front()));
    return found;
}

// A route leads to an inactive database, and an active one on another server has the same identifier.
MaybeCause moved_database(TripHop const& at) {
    auto const upstream = at.upstream();
    if (!upstream || can_pass_on(at) || local_destination(at)) return std::nullopt;
    for (auto const& site : at.destinations().sites) {
        if (at.estate.database(site).broker == Broker::disabled) continue;
        for (auto const& old : at.estate.sites_with(*at.estate.database(site).service_broker_guid)) {
            if (old.server != at.hop.server || at.server().is_standby(old.database)) continue;
            bool const is_offline = is_known_to_be(at.server().facts(old.database).is_offline, true);
            if (!is_offline && at.estate.database(old).broker == Broker::enabled) continue;
            auto const& route = *upstream->lookup.route;
            auto found =
                error_at(*upstream, Kind::route_with_wrong_address, &route,
                         fmt::format("Route {} leads to {}, which {}. Its broker identifier is in use in {}.",
                                     route.name, describe_site(*upstream, old),
                                     is_offline ? "is not online" : "has Service Broker disabled",
                                     describe_site(*upstream, site)),
                         redirect(*upstream));
            found.advice =
                fmt::format("If the database has not moved, and the one on {} is a copy, {} instead.",
                            at.estate.server(site.server).name,
                            is_offline ? "bring the original online" : "enable the original's broker");
            return found;
        }
    }
    return std::nullopt;
}

// A database that is not online has the message's identifier, or a route chose its server.
MaybeCause offline_database(TripHop const& at) {
    if (local_destination(at)) return std::nullopt;
    auto const addressee = at.walk.addressee(at.hop);
    auto const elsewhere = at.destinations().sites;
    for (auto const& [name, facts] : at.server().background.facts.databases) {
        if (!is_known_to_be(facts.is_offline, true) || at.server().standby_copies.contains(name) ||
            !may_receive(at.estate, {at.hop.server, name}, addressee))
            continue;
        bool const is_named = addressee.identifier && at.server().knows_identifier(name) && elsewhere.empty();
        if (!is_named && can_pass_on(at)) continue;
        auto found = error_at(
            at, Kind::database_unavailable, nullptr,
            is_named
                ? fmt::format("Database {} has the message's broker identifier, but is not online.", name)
                : fmt::format(
                      "Database {} is not online, and no other database on this server has the service '{}'.",
                      name, at.service().text()));
        found.database = name;
        found.place = facts.is_offline->place;
        found.advice = is_named
                           ? "Bring the database online. If it has moved, add its new server to the input."
                           : "If that database has the service, bring it online. Otherwise check the route "
                             "that leads here.";
        if (!elsewhere.empty())
            found.notes.push_back(
                fmt::format("A service of that name is in {}.", describe_site(at, elsewhere.front())));
        return found;
    }
    return std::nullopt;
}

// FORWARD-1.
MaybeCause forwarding_off(TripHop const& at) {
    if (at.hop.decision.last_rule != Rule::forward_1 || local_destination(at)) return std::nullopt;
    auto const& route = *at.lookup.route;
    auto const& endpoint = at.server().endpoint();
    sql::Fix fix{sql::EnableForwarding{endpoint.name ? std::optional(endpoint.name->value) : std::nullopt}};
    if (!at.routes().unnamed().without_identifier().without_local().empty())
        add_note(fix,
                 "msdb has a catch-all network route, so the server then forwards messages for any service.");

    auto found = error_at(at, Kind::forwarding_disabled, &route,
                          fmt::format("Route {} in msdb leads to {}, but message forwarding is disabled.",
                                      route.name, route.address.text()),
                          std::move(fix));
    if (endpoint.forwarding) found.place = endpoint.forwarding->place;
    return found;
}

// The route that the message would match under a similar name that no service has.
std::optional<Route> route_for_unused_name(TripHop const& at, std::string_view name) {
    ServiceName const service{std::string(name)};
    bool const is_local = local_destination(at).has_value();
    if (!at.estate.sites_with(service).empty() || (!is_local && !can_pass_on(at))) return std::nullopt;
    for (auto const& route : matched_by_name(at.estate, at.table(), service, at.identifier()))
        if (route.address.is_local() == is_local) return route;
    return std::nullopt;
}

Diagnostic misnamed(TripHop const& at, Route const& route, sql::Fix fix) {
    auto const& name = route.remote_service_name->text();
    if (at.destinations().sites.empty()) {
        add_note(fix, "Either spelling can be wrong. If the route is right, correct the dialog instead.");
        fix.question = fmt::format("Is the service at {} named '{}' or '{}'?", route.address.text(),
                                   at.service().text(), name);
    }
    return error_at(at, Kind::route_for_another_service, &route,
                    fmt::format("Route {} is for '{}', but the message is for '{}'.{}", route.name, name,
                                at.service().text(), why_names_differ(name, at.service().text())),
                    std::move(fix));
}

// NAME-1.
MaybeCause look_alike_route(TripHop const& at) {
    for (auto const name : at.estate.service_names().look_alikes(at.service().text())) {
        auto const route = route_for_unused_name(at, name);
        if (!route) continue;
        // With the right name and no identifier, the route would also take the messages for a local namesake.
        bool const hides_namesake =
            at.identifier() && !route->broker_instance && !route->address.is_local() &&
            !at.estate.routing(at.hop.server).databases_with_service(at.service()).empty();
        if (at.estate.index().conversations_to.contains(std::string(name)) || hides_namesake)
            return misnamed(at, *route, add_route(at, &*route));
        auto renamed = *route;
        renamed.remote_service_name = at.service();
        return misnamed(at, *route, {sql::AlterRoute{at.table().database, *route, renamed}});
    }
    return std::nullopt;
}

MaybeCause misspelled_route(TripHop const& at) {
    bool const is_located = !at.destinations().sites.empty();
    for (auto const name : at.estate.misspellings(at.service())) {
        auto const route = route_for_unused_name(at, name);
        if (!route || (is_located && !stays_in_estate(at, *route))) continue;
        auto fix = add_route(at, &*route);
        if (!is_located)
            add_note(fix, "This is a guess: the names may belong to two services on different servers.");
        return misnamed(at, *route, std::move(fix));
    }
    return std::nullopt;
}

// EXPIRY-1. A lifetime cannot be removed or restored, so the fix is a new route.
MaybeCause expired_route(TripHop const& at) {
    bool const is_local = local_destination(at).has_value();
    if (!is_local && !can_pass_on(at)) return std::nullopt;
    for (auto const routes : {matching_routes(at, at.routes().named(at.service().text())),
                              at.routes().unnamed().without_identifier().all()}) {
        Route const* last = nullptr;
        for (auto const& route : routes)
            if (!at.estate.is_live(route) && route.address.is_local() == is_local &&
                (last == nullptr || route.lifetime > last->lifetime))
                last = &route;
        if (last == nullptr) continue;
        // A live route with a typo may have replaced it, and lead to another database with the service.
        if (auto live = at.destinations().sites.size() > 1 ? misspelled_route(at) : std::nullopt) return live;
        auto fix = add_route(at, last);
        add_note(fix, "The new route does not expire.");
        return error_at(at, Kind::route_expired, last,
                        fmt::format("{} {} in {} expired at {}.",
                                    last->remote_service_name ? "Route" : "The catch-all route", last->name,
                                    at.table().database, last->lifetime->text()),
                        std::move(fix));
    }
    return std::nullopt;
}

Diagnostic stale(TripHop const& at, Route const& route, Site const& site, sql::Fix fix) {
    auto const& identifiers = at.estate.identifiers();
    auto const& current = *at.estate.database(site).service_broker_guid;
    auto const named = identifiers.is_given(*route.broker_instance)
                           ? "broker identifier " + route.broker_instance->text()
                           : "a former broker identifier";
    return error_at(at, Kind::route_for_another_identifier, &route,
                    fmt::format("Route {} names {}, but service '{}' is in {}, which has {}.", route.name,
                                named, at.service().text(), describe_site(at, site),
                                identifiers.is_given(current) ? current.text() : "another one"),
                    std::move(fix));
}

// LOCATE-1. A LOCAL route names a database that has moved, and a local one has the service too.
MaybeCause local_route_to_moved_database(TripHop const& at) {
    auto const& route = at.lookup.route;
    if (at.identifier() || !route || !route->address.is_local() || !route->broker_instance ||
        at.estate.routing(at.hop.server).databases_with_service(at.service()).empty())
        return std::nullopt;
    auto const destinations = at.destinations();
    if (destinations.is_guess || destinations.sites.empty() || local_destination(at)) return std::nullopt;
    auto const site = *likely_destination(at, destinations);
    if (!has_service(at.estate.database(site), at.service())) return std::nullopt;
    return error_at(at, Kind::route_with_wrong_address, &*route,
                    fmt::format("Route {} leads to LOCAL, but its broker identifier belongs to {}.",
                                route->name, describe_site(at, site)),
                    redirect(at));
}

sql::Fix update_identifier(TripHop const& at, Route const& route, Site const& site) {
    auto updated = route;
    updated.broker_instance = at.estate.database(site).service_broker_guid;
    return {sql::AlterRoute{at.table().database, route, std::move(updated)}};
}

// The databases that the message would reach from here if it had their identifier.
std::vector<Site> reachable_with_other_identifier(TripHop const& at) {
    std::vector<Site> sites;
    for (auto const* database : at.estate.targets(at.hop.server).databases_with_service(at.service()))
        sites.push_back({at.hop.server, database->name});
    if (!sites.empty() || !belongs_to_no_database(at, at.identifier())) return sites;
    for (auto const& route : at.routes().named(at.service().text()).all())
        if (auto const named = destinations_of(at.estate, {at.service(), route.broker_instance});
            route.broker_instance && !named.is_guess)
            sites.insert(sites.end(), named.sites.begin(), named.sites.end());
    return matching_routes(at, at.routes().named(at.service().text())).empty() ? sites : std::vector<Site>();
}

// The first lookup on the path whose route has a broker identifier, or else the last one.
TripHop source_of_identifier(TripHop const& at) {
    auto const upstream = at.upstream();
    if (!upstream) return at;
    auto const earlier = source_of_identifier(*upstream);
    return earlier.lookup.route && earlier.lookup.route->broker_instance ? earlier : at;
}

// MATCH-1, LOCATE-1. A route has an identifier that no database with the service has. The route is at fault
// even if the conversation has that identifier too, because a new dialog would take it again.
MaybeCause chosen_route_is_stale(TripHop const& at) {
    if (at.walk.intended) return std::nullopt;
    auto const source = at.identifier() ? source_of_identifier(at) : at;
    auto const& route = source.lookup.route;
    if (!route || !route->broker_instance) return std::nullopt;
    if (at.identifier() && any_of(at.estate.sites_with(*at.identifier()), [&](Site const& owner) {
            return may_receive(at.estate, owner, {at.service()});
        }))
        return std::nullopt;
    auto sites = reachable_with_other_identifier(at);
    if (sites.empty()) return std::nullopt;
    auto const has_route = [&](Site const& site) {
        auto const& identifier = *at.estate.database(site).service_broker_guid;
        return !source.routes().named(at.service().text()).with_identifier(identifier).empty();
    };
    bool const is_surplus = std::all_of(sites.begin(), sites.end(), has_route);
    if (!is_surplus) std::erase_if(sites, has_route);
    auto const site = *likely_destination(source, {std::move(sites)});
    auto fix = at.estate.server(site.server).knows_identifier(site.database)
                   ? update_identifier(source, *route, site)
                   : add_route(source);
    if (at.walk.message.to_broker_instance || is_surplus)
        add_note(fix, "Drop the route instead if its database no longer exists.");
    return stale(source, *route, site, std::move(fix));
}

// The conversation names an identifier that no database with the service has.
MaybeCause stale_conversation(TripHop const& at) {
    auto const& sites = at.estate.sites_with(at.service());
    if (!at.walk.message.to_broker_instance || at.walk.intended || sites.empty()) return std::nullopt;
    auto const& identifier = *at.identifier();
    auto const state = at.estate.identifiers().state_of(identifier);
    auto const destinations = at.destinations();
    bool const may_be_right = any_of(destinations.sites, [&](Site const& site) {
        return !destinations.is_guess || (identifier.is_guid() && state == IdentifierState::unclaimed &&
                                          !at.estate.server(site.server).knows_identifier(site.database));
    });
    if (may_be_right) return std::nullopt;

    auto const& owners = at.estate.sites_with(identifier);
    auto const& notification = at.conversation.dialog.notification;
    auto const origin = at.at(at.walk.hops.front());
    std::string named = "a broker identifier that was replaced by NEW_BROKER";
    if (!owners.empty())
        named = "the broker identifier of " + describe_site(origin, owners.front());
    else if (state == IdentifierState::unclaimed)
        named = fmt::format("broker identifier {}, which no given database has", identifier.text());
    auto found = error_at(
        origin, Kind::message_to_another_identifier, nullptr,
        fmt::format("{} names {}. Service '{}' is in {}.",
                    notification.empty() ? "The conversation" : "Event notification " + notification, named,
                    at.service().text(),
                    sites.size() == 1 ? describe_site(origin, sites.front())
                                      : fmt::format("{} databases with other identifiers", sites.size())));
    found.place = at.conversation.place;
    found.advice =
        notification.empty()
            ? "If the target now has another service_broker_guid, begin a new dialog and send the messages "
              "again. If it is on a server that was not given, add that server."
            : "Recreate the event notification with the target database's current service_broker_guid.";
    return found;
}

// MATCH-4.
MaybeCause shadowed_by_dynamic_routing(TripHop const& at) {
    auto const site = local_destination(at);
    if (at.hop.decision.last_rule != Rule::match_4 || !site) return std::nullopt;
    auto const& route = at.routes().named(dynamic_routing_service).all().front();
    return error_at(
        at, Kind::hidden_by_dynamic_routing, &route,
        fmt::format(
            "Route {} to the dynamic routing service shadows the catch-all route, so messages for '{}' "
            "wait even though the service is in {}.",
            route.name, at.service().text(), describe_site(at, *site)),
        add_route(at));
}

MaybeCause no_route_to_local_service(TripHop const& at) {
    auto const site = local_destination(at);
    if (!site || !has_service(at.estate.database(*site), at.service())) return std::nullopt;
    auto const* route = at.lookup.route ? &*at.lookup.route : nullptr;
    auto const problem = route != nullptr
                             ? fmt::format("route {} in {} leads elsewhere", route->name, at.table().database)
                             : fmt::format("{} has no route to it", at.table().database);
    auto found = error_at(
        at, Kind::route_missing, route,
        fmt::format("Service '{}' is in {}, but {}.", at.service().text(), describe_site(at, *site), problem),
        add_route(at));
    if (at.lookup.is_unnamed)
        found.possible_faults = {{Kind::auto_created_local_missing, found.server, found.database}};
    return found;
}

Diagnostic wrong_service_name(TripHop const& at, std::string message, std::string_view name) {
    auto found = error_at(at, Kind::message_to_another_service, nullptr, std::move(message));
    found.place = at.conversation.place;
    found.advice = fmt::format("If you meant '{}', begin a new dialog with that name.", name);
    return found;
}

// NAME-1. No service has the message's name, but one has almost that name.
MaybeCause look_alike_service(TripHop const& at) {
    auto const& wanted = at.service().text();
    if (at.walk.is_return() || !at.estate.sites_with(at.service()).empty()) return std::nullopt;
    auto names = at.estate.service_names().look_alikes(wanted);
    for (auto const name : at.estate.misspellings(at.service()))
        if (!at.estate.routing(at.hop.server).databases_with_service(ServiceName(std::string(name))).empty())
            names.push_back(name);
    for (auto const name : names)
        if (at.estate.index().services.contains(std::string(name)))
            return wrong_service_name(at,
                                      fmt::format("The message is for '{}', but the service is named '{}'.{}",
                                                  wanted, name, why_names_differ(name, wanted)),
                                      name);
    if (!at.estate.has_route_named(at.table(), wanted)) return std::nullopt;
    for (auto const* route : at.routes().as_given())
        if (auto const& service = route->remote_service_name;
            route->name == wanted && service && service != at.service())
            return wrong_service_name(at,
                                      fmt::format("'{}' is the name of a route. Its service is named '{}'.",
                                                  wanted, service->text()),
                                      service->text());
    return std::nullopt;
}

// No given database has the service, and nothing suggests that it is on another server.
MaybeCause missing_local_service(TripHop const& at) {
    if (at.is_incoming() || !at.estate.sites_with(at.service()).empty()) return std::nullopt;
    auto const own = at.table();
    std::optional<Site> meant = at.walk.intended;
    if (!meant && at.identifier() && !at.estate.sites_with(*at.identifier()).empty())
        meant = at.estate.sites_with(*at.identifier()).front();
    if (meant && meant->server == own.server) {
        auto found =
            error_at(at, Kind::service_missing, nullptr,
                     fmt::format("Database {} has no service '{}'.", meant->database, at.service().text()));
        found.database = meant->database;
        found.advice = "The message names that database's broker identifier, so create the service there.";
        return found;
    }
    bool const has_network_route =
        any_of(at.estate.routing(own.server).databases(), [](Database const& database) {
            return any_of(database.routes.as_given(),
                          [](Route const* route) { return !route->address.is_local(); });
        });
    auto const& endpoint = at.server().endpoint();
    if (at.conversation.dialog.source != MessageSource::dialog || at.identifier() || has_network_route ||
        endpoint.state || at.server().port() || at.estate.size() > 1)
        return std::nullopt;
    auto found =
        error_at(at, Kind::service_missing, nullptr,
                 fmt::format("No database on this server has the service '{}'.", at.service().text()));
    found.advice =
        "Create the service. If it runs on another server, this server needs an endpoint and a route to it.";
    return found;
}

// MATCH-1. A route for a database that exists is not at fault, and neither is one to another server.
MaybeCause route_for_another_identifier(TripHop const& at) {
    auto const& identifiers = at.estate.identifiers();
    if (!at.identifier() || !identifiers.is_given(*at.identifier()) ||
        !at.estate.index().tables_with_unclaimed_identifiers.contains(at.table()))
        return std::nullopt;
    auto const destinations = at.destinations();
    for (auto const& route : at.routes().named(at.service().text()).all()) {
        if (!route.broker_instance || route.broker_instance == at.identifier() ||
            identifiers.state_of(*route.broker_instance) != IdentifierState::unclaimed)
            continue;
        if (!destinations.sites.empty() && !destinations.is_guess) {
            auto const& site = destinations.sites.front();
            if (reach_of(at.estate, {at.table(), site, at.service(), true}, route) == Reach::elsewhere)
                continue;
            return stale(
                at, route, site,
                at.estate.is_live(route) ? update_identifier(at, route, site) : add_route(at, &route));
        }
        auto fix = add_route(at, &route);
        add_note(
            fix,
            "This is right only if the database at that address has the message's identifier. Check there: "
            "SELECT name, service_broker_guid FROM sys.databases;");
        return error_at(at, Kind::route_for_another_identifier, &route,
                        fmt::format("Route {} is for broker identifier {}, but the message is for {}.",
                                    route.name, route.broker_instance->text(), at.identifier()->text()),
                        std::move(fix));
    }
    return std::nullopt;
}

// The message has reached a server that neither has its destination nor forwards.
MaybeCause dead_end(TripHop const& at) {
    auto const local = local_destination(at);
    if (can_pass_on(at) && !local) return std::nullopt;
    auto const upstream = at.upstream();
    auto const destinations = at.destinations();
    if (local || !upstream || (destinations.sites.empty() && !at.hop.decision.looped)) {
        auto found = error_at(
            at, Kind::service_missing, nullptr,
            local ? fmt::format("Database {} has no service '{}'.", local->database, at.service().text())
                  : fmt::format("No database on this server has the service '{}'.", at.service().text()));
        found.advice =
            upstream && !local
                ? fmt::format("Create the service here, or point route {} on {} at the server that has it.",
                              upstream->lookup.route->name, upstream->server().name)
                : "Create the service here, or send the message to the server that has it.";
        return found;
    }
    auto const& route = *upstream->lookup.route;
    // The message takes a route without an identifier only because the one that was meant for it is stale.
    if (!route.broker_instance && !destinations.is_guess && !destinations.sites.empty())
        if (auto found = route_for_another_identifier(*upstream)) return found;
    if (auto const standby = standby_of_destination(*upstream, at.hop.server))
        return route_to_standby(*upstream, *standby);
    auto fix = redirect(*upstream);
    if (destinations.sites.empty())
        return error_at(
            *upstream, Kind::service_missing, &route,
            fmt::format("Route {} leads to {}, which is this server's own address, and the server "
                        "has no service '{}'.",
                        route.name, route.address.text(), at.service().text()),
            std::move(fix));
    auto const reached = at.hop.decision.looped
                             ? fmt::format("{}, which is this server's own address", route.address.text())
                             : at.server().name;
    auto const namesakes = at.estate.targets(at.hop.server).databases_with_service(at.service());
    bool const is_split = route.broker_instance && !namesakes.empty();
    auto found = error_at(*upstream, Kind::route_with_wrong_address, &route,
                          fmt::format("Route {} leads to {}, but {} {}.", route.name, reached,
                                      is_split ? "its broker identifier belongs to"
                                               : fmt::format("service '{}' is in", at.service().text()),
                                      describe_site(*upstream, *likely_destination(at, destinations))),
                          std::move(fix));
    if (is_split && !at.walk.is_return())
        found.advice = fmt::format("If the address is right, set BROKER_INSTANCE to that of {} instead.",
                                   describe_site(*upstream, {at.hop.server, namesakes.front()->name}));
    return found;
}

// SCOPE-1, SCOPE-2.
MaybeCause route_in_another_database(TripHop const& at) {
    auto const own = at.table();
    // With several possible targets, another database's route may be for another tenant.
    bool const is_shared = at.destinations().sites.size() > 1;
    for (auto const& table : values_of(at.estate.index().tables, at.service().text())) {
        if (table.server != own.server || table == own) continue;
        for (auto const& route :
             matching_routes(at, at.estate.database(table).routes.named(at.service().text())))
            if (route.address.is_network() && at.estate.is_live(route))
                return error_at(at, Kind::route_in_another_database, nullptr,
                                fmt::format("Database {} has no route for '{}'. Route {} is in {}, and each "
                                            "database uses only its own routes.",
                                            own.database, at.service().text(), route.name, table.database),
                                add_route(at, is_shared ? nullptr : &route));
    }
    return std::nullopt;
}

// Event notifications keep sending after their target database is dropped.
MaybeCause orphaned_notification(TripHop const& at) {
    if (at.is_incoming() || at.walk.is_return() ||
        at.conversation.dialog.source != MessageSource::transmission_queue ||
        at.conversation.from_service != ServiceName(std::string(built_in_services.front())) ||
        !belongs_to_no_database(at, at.identifier()) || !at.destinations().sites.empty())
        return std::nullopt;
    auto found =
        error_at(at, Kind::message_to_another_identifier, nullptr,
                 fmt::format("An event notification sends to service '{}' and broker identifier {}. No given "
                             "database has either, and {} has no route to them.",
                             at.service().text(), at.identifier()->text(), at.table().database));
    found.place = at.conversation.place;
    found.advice =
        "If the target is gone, find the notification in sys.server_event_notifications or "
        "sys.event_notifications, "
        "run DROP EVENT NOTIFICATION, and discard its messages with END CONVERSATION ... WITH CLEANUP. It "
        "needs a "
        "route only if the target is on another server.";
    return found;
}

// A route with several faults at once matches no single explanation, but is still worth a mention.
std::string similar_route_advice(TripHop const& at) {
    auto names = at.estate.service_names().look_alikes(at.service().text());
    auto const& typos = at.estate.misspellings(at.service());
    names.insert(names.end(), typos.begin(), typos.end());
    std::erase_if(
        names, [&](std::string_view name) { return at.estate.index().services.contains(std::string(name)); });
    names.emplace_back(at.service().text());
    for (auto const name : names)
        for (auto const& table : values_of(at.estate.index().tables, std::string(name))) {
            if (table.server != at.hop.server || (table == at.table() && name == at.service().text()))
                continue;
            for (auto const& route : at.estate.database(table).routes.named(name).all())
                if (!at.identifier() || !route.broker_instance || route.broker_instance == at.identifier() ||
                    belongs_to_no_database(at, route.broker_instance))
                    return fmt::format(
                        "Check whether route {} in {}, which is for '{}', was meant for these messages.",
                        route.name, table.database, name);
        }
    return "";
}

// MATCH-7, CHOOSE-5.
Diagnostic missing_route(TripHop const& at) {
    auto const destinations = at.destinations();
    std::string whereabouts = "no given database has that service";
    if (auto const site = likely_destination(at, destinations))
        whereabouts = "the service is in " + describe_site(at, *site);
    else if (!at.estate.sites_with(at.service()).empty())
        whereabouts = "the given databases with that service are standbys or have other broker identifiers";
    for (auto const& route : matching_routes(at, at.routes().named(at.service().text())))
        if (route.address.is_local() && at.estate.is_live(route))
            return error_at(at, Kind::service_missing, &route,
                            fmt::format("Route {} looks for '{}' on this server, but {}.", route.name,
                                        at.service().text(), whereabouts),
                            add_route(at, &route));
    auto found = error_at(at, Kind::route_missing, nullptr,
                          fmt::format("Database {} has no {}route for '{}'{}; {}.", at.table().database,
                                      at.walk.is_return() ? "return " : "", at.service().text(),
                                      at.identifier() && !at.routes().named(at.service().text()).empty()
                                          ? " with the message's broker identifier"
                                          : "",
                                      whereabouts),
                          add_route(at));
    found.advice = similar_route_advice(at);
    if (at.lookup.route && at.lookup.route->address.is_transport())
        found.notes.push_back(fmt::format(
            "The TRANSPORT route {} works only for service names that begin with TCP://host:port.",
            at.lookup.route->name));
    return found;
}

}  // namespace

Diagnostic routing_cause(TripHop const& at) {
    constexpr std::array explanations = {
        moved_database,
        disabled_broker,
        forwarding_off,
        offline_database,
        local_route_to_moved_database,
        chosen_route_is_stale,
        look_alike_route,
        expired_route,
        stale_conversation,
        shadowed_by_dynamic_routing,
        no_route_to_local_service,
        look_alike_service,
        missing_local_service,
        dead_end,
        misspelled_route,
        route_for_another_identifier,
        route_in_another_database,
        orphaned_notification,
    };
    for (auto const explanation : explanations)
        if (auto found = explanation(at)) return std::move(*found);
    return missing_route(at);
}

}  // namespace ssbroute::diagnosis
