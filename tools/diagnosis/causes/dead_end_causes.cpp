// The message is on a server that can neither deliver it nor pass it on.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/explanations.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {

// FORWARD-1.
MaybeCause forwarding_off(TripHop const& at) {
    if (at.hop.decision.last_rule != Rule::forward_1 || local_destination(at)) return std::nullopt;
    auto const& route = *at.lookup.route;
    auto const& endpoint = at.server().endpoint();
    sql::Fix fix{sql::EnableForwarding{endpoint.name ? std::optional(endpoint.name->value) : std::nullopt}};
    if (any_of(at.routes().unnamed().without_identifier(),
               [](Route const& one) { return !one.address.is_local(); }))
        add_note(fix,
                 "msdb has a catch-all network route, so the server then forwards messages for any service.");

    auto found = error_at(at, Kind::forwarding_disabled, &route,
                          fmt::format("Route {} in msdb leads to {}, but message forwarding is disabled.",
                                      route.name, route.address.text()),
                          std::move(fix));
    if (endpoint.forwarding) found.place = endpoint.forwarding->place;
    return found;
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
    bool const is_local_only = is_known_to_be(endpoint.exists, false) ||
                               (at.conversation.dialog.source == MessageSource::dialog && !endpoint.state &&
                                !at.server().port() && at.estate.size() == 1);
    if (!is_local_only || at.identifier() || has_network_route) return std::nullopt;
    std::vector<std::string> offline;
    for (auto const& [name, facts] : at.server().background.facts.databases)
        if ((is_known_to_be(facts.is_offline, true) || facts.is_still_restoring()) &&
            facts.services.empty() && at.server().knows_identifier(name))
            offline.push_back(name);
    auto found = error_at(at, Kind::service_missing, nullptr,
                          fmt::format("No {}database on this server has the service '{}'.",
                                      offline.empty() ? "" : "online ", at.service().text()));
    found.advice =
        "Create the service. If it runs on another server, this server needs an endpoint and a route to it.";
    if (!offline.empty())
        found.advice = fmt::format(
            "It may be in a database that is not online: {}. If so, bring that database online. Otherwise "
            "create the service.",
            fmt::join(offline, ", "));
    return found;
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

}  // namespace ssbroute::diagnosis
