// A route or a conversation has an outdated broker identifier.
#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/explanations.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::diagnosis {
namespace {

// The database on the hop's server that a LOCAL route identifies.
std::optional<Site> local_owner(TripHop const& at, Route const& route) {
    if (!route.address.is_local()) return std::nullopt;
    for (auto const& owner : at.estate.sites_with(*route.broker_instance))
        if (owner.server == at.hop.server) return owner;
    return std::nullopt;
}

std::string describe_identifier(TripHop const& at, Route const& route) {
    auto const& identifier = *route.broker_instance;
    auto const& owners = at.estate.sites_with(identifier);
    if (!identifier.is_placeholder()) {
        auto const owner = local_owner(at, route);
        return "broker identifier " + identifier.text() + (owner ? " of " + describe_site(at, *owner) : "");
    }
    return owners.empty() ? "a former broker identifier"
                          : "the broker identifier of " + describe_site(at, owners.front());
}

Diagnostic stale(TripHop const& at, Route const& route, Site const& site, std::optional<sql::Fix> fix) {
    auto const& current = *at.estate.database(site).service_broker_guid;
    return error_at(at, Kind::route_for_another_identifier, &route,
                    fmt::format("Route {} names {}, but service '{}' is in {}, which has {}.", route.name,
                                describe_identifier(at, route), at.service().text(), describe_site(at, site),
                                !current.is_placeholder() ? current.text() : "another one"),
                    std::move(fix));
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

}  // namespace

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
    bool const knows_identifier = at.estate.server(site.server).knows_identifier(site.database);
    if (!knows_identifier && (local_owner(source, *route) ||
                              has_wrong_identifier(at.estate, {at.service(), route->broker_instance}))) {
        auto found = stale(source, *route, site, std::nullopt);
        found.advice = fmt::format("Set the route's BROKER_INSTANCE to the service_broker_guid of {}.",
                                   describe_site(source, site));
        return found;
    }
    auto fix = knows_identifier ? update_identifier(source, *route, site) : add_route(source);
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

// See MATCH-1. A route for a database that exists is not at fault, and neither is one to another server.
MaybeCause route_for_another_identifier(TripHop const& at) {
    auto const& identifiers = at.estate.identifiers();
    if (!at.identifier() || at.identifier()->is_placeholder() ||
        !at.estate.index().tables_with_unclaimed_identifiers.contains(at.table()))
        return std::nullopt;
    auto const destinations = at.destinations();
    for (auto const& route : at.routes().named(at.service().text()).all()) {
        if (!route.broker_instance || route.broker_instance == at.identifier() ||
            identifiers.state_of(*route.broker_instance) != IdentifierState::unclaimed)
            continue;
        if (!destinations.sites.empty() && !destinations.is_guess) {
            auto const& site = destinations.sites.front();
            if (reach_of(at.estate, {at.table(), site, at.service(), true}, route).reach == Reach::elsewhere)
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

// Event notifications keep sending after their target database is dropped.
MaybeCause orphaned_notification(TripHop const& at) {
    if (at.is_incoming() || at.walk.is_return() || !at.conversation.is_waiting() ||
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

// SqlDependency drops its temporary service when the application stops, but the subscriptions remain. The
// message does not name the service, so that all such services of a database form one finding.
MaybeCause leftover_query_notification(TripHop const& at) {
    if (at.is_incoming() || at.walk.is_return() || !at.conversation.is_waiting() ||
        at.conversation.from_service != ServiceName(std::string(query_notification_service)) ||
        !at.estate.sites_with(at.service()).empty() || !at.routes().named(at.service().text()).empty())
        return std::nullopt;
    for (auto const misspelling : {look_alike_route, look_alike_service, misspelled_route})
        if (auto found = misspelling(at)) return found;
    auto found = error_at(
        at, Kind::service_missing, nullptr,
        fmt::format("Query notifications from {} are for a service that no given database has, as after an "
                    "application that uses SqlDependency has stopped.",
                    at.table().database));
    found.place = at.conversation.place;
    found.advice =
        "If the subscriber is gone, discard the messages with END CONVERSATION ... WITH CLEANUP, and remove "
        "its subscriptions in sys.dm_qn_subscriptions with KILL QUERY NOTIFICATION SUBSCRIPTION.";
    return found;
}

}  // namespace ssbroute::diagnosis
