// The routing table has no usable route for the message.
#include <fmt/format.h>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/explanations.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {

// See EXPIRY-1. A lifetime cannot be removed or restored, so the fix is a new route.
MaybeCause expired_route(TripHop const& at) {
    bool const is_local = local_destination(at).has_value();
    if (!is_local && !can_pass_on(at)) return std::nullopt;
    for (auto const routes : {matching_routes(at, at.routes().named(at.service().text())),
                              at.routes().unnamed().without_identifier()}) {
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

// SCOPE-1, SCOPE-2.
MaybeCause route_in_another_database(TripHop const& at) {
    auto const own = at.table();
    for (auto const& table : values_of(at.estate.index().tables, at.service().text())) {
        if (table.server != own.server || table == own) continue;
        for (auto const& route :
             matching_routes(at, at.estate.database(table).routes.named(at.service().text())))
            if (route.address.is_network() && at.estate.is_live(route))
                return error_at(at, Kind::route_in_another_database, nullptr,
                                fmt::format("Database {} has no route for '{}'. Route {} is in {}, and each "
                                            "database uses only its own routes.",
                                            own.database, at.service().text(), route.name, table.database),
                                add_route_like(at, route));
    }
    return std::nullopt;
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

}  // namespace ssbroute::diagnosis
