// A route or a dialog has almost the right service name.
#include <fmt/format.h>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/explanations.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

bool stays_in_estate(TripHop const& at, Route const& route) {
    return route.address.is_local() || any_of(network_addresses_of(route), [&](Address const& address) {
               return !at.estate.index().hosts.resolve(at.hop.server, address).empty();
           });
}

std::string why_names_differ(std::string_view a, std::string_view b) {
    if (is_bracketed(a)) return fmt::format(" {}", brackets_count);
    if (!only_look_alike(a, b)) return "";
    auto const differing = difference(a, b);
    return differing == "case" ? " Service names are case-sensitive."
                               : fmt::format(" The names differ in {}, and must match exactly.", differing);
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

Diagnostic wrong_service_name(TripHop const& at, std::string message, std::string_view name) {
    auto found = error_at(at, Kind::message_to_another_service, nullptr, std::move(message));
    found.place = at.conversation.place;
    found.advice = fmt::format("If you meant '{}', begin a new dialog with that name.", name);
    return found;
}

// Routes are often named after their service. Such a route is suspect only if nothing else uses the name, and
// if it leads to the message's service. For a service that was not given, its name must contain the
// service's.
std::string self_named_route_advice(TripHop const& at) {
    constexpr std::size_t most_suspects = 100;  // more than that is a naming convention
    auto const& names = values_of(at.estate.index().self_named_routes, at.table());
    if (names.empty() || names.size() > most_suspects) return "";
    auto const site = likely_destination(at, at.destinations());
    for (auto const& name : names) {
        auto const route = route_for_unused_name(at, name);
        if (!route || route->name != name || at.estate.index().conversations_to.contains(name)) continue;
        if (site ? reach_of(at.estate, {at.table(), *site, at.service()}, *route).reach >= Reach::near_miss
                 : name != at.service().text() && name.find(at.service().text()) != std::string::npos)
            return fmt::format(
                "Route {} has its own name as its SERVICE_NAME. If it was meant for these messages, change "
                "that to '{}'.",
                name, at.service().text());
    }
    return "";
}

}  // namespace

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

// See NAME-1. No service has the message's name, but one has almost that name.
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
    return self_named_route_advice(at);
}

}  // namespace ssbroute::diagnosis
