// The database that should send or receive is disabled or offline, or has moved.
#include <fmt/format.h>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/explanations.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/proposals.hpp"

namespace ssbroute::diagnosis {
namespace {

Diagnostic disabled(TripHop const& at, Site const& site) {
    if (auto found = restoring_database(at.server(), site.database)) return std::move(*found);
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

}  // namespace

std::optional<Diagnostic> restoring_database(Server const& server, std::string const& database) {
    if (!server.facts(database).is_still_restoring() || server.is_standby(database)) return std::nullopt;
    return Diagnostic{
        .kind = Kind::database_unavailable,
        .severity = Severity::error,
        .server = server.name,
        .database = database,
        .message = fmt::format("Database {} is restoring, so its broker is not running.", database),
        .advice =
            "Complete the restore. If the database is a standby, add an export of the server that has the "
            "active copy.",
        .place = server.facts(database).place};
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
            // A copy on a server without a running endpoint has not taken over.
            if (!is_offline && !at.walk.intended && at.estate.server(site.server).is_endpoint_down())
                continue;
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
    for (auto const& name : values_of(at.estate.index().offline_databases, at.hop.server)) {
        if (at.server().standby_copies.contains(name) ||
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
        found.place = at.server().facts(name).is_offline->place;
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

// See LOCATE-1. A LOCAL route names a database that has moved, and a local one has the service too.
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

std::optional<Diagnostic> move_from_offline_database(TripHop const& at) {
    auto const upstream = at.upstream();
    auto const destinations = at.destinations();
    if (!upstream || destinations.is_guess) return std::nullopt;
    for (auto const& site : destinations.sites) {
        if (site.server == at.hop.server || at.estate.database(site).broker == Broker::enabled) continue;
        for (auto const& old : at.estate.sites_with(*at.estate.database(site).service_broker_guid)) {
            if (old.server != at.hop.server ||
                !is_known_to_be(at.server().facts(old.database).is_offline, true))
                continue;
            auto const& route = *upstream->lookup.route;
            auto found = error_at(
                *upstream, Kind::route_with_wrong_address, &route,
                fmt::format("Route {} leads to {}, which is not online. It may have been restored as {}, "
                            "which has the same broker identifier.",
                            route.name, describe_site(*upstream, old), describe_site(*upstream, site)));
            found.severity = Severity::warning;
            found.leg = at.walk.leg;
            auto fix = redirect(*upstream);
            fix.question = fmt::format("Has the database moved to {}?", at.estate.server(site.server).name);
            offer(at.estate, found, std::move(fix));
            return found;
        }
    }
    return std::nullopt;
}

}  // namespace ssbroute::diagnosis
