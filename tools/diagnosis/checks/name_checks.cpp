// Service names that are probably not the ones that were meant.
#include <array>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/estate/similar_names.hpp"
#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array name_kinds = {
    KindEntry{
        .kind = Kind::similar_service_names,
        .id = "similar-service-names",
        .severity = Severity::warning,
        .sentence = "A service name differs from another only in case, width or surrounding spaces, or has "
                    "brackets inside its quotes (a note for a route).",
        .remedy = "Spell the name exactly as in CREATE SERVICE.",
        .rules = {"NAME-1"},
        .route_column = "remote_service_name",
        .cause = Kind::route_for_another_service,
        .example = R"(
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToStock WITH SERVICE_NAME = 'stock', ADDRESS = 'LOCAL';)",
    },
    KindEntry{
        .kind = Kind::service_name_is_route_name,
        .id = "service-name-is-route-name",
        .severity = Severity::warning,
        .sentence = "A route's service name is the name of a route, and no known service has that name.",
        .remedy = "Use the name from CREATE SERVICE.",
        .rules = {"NAME-1", "MATCH-2"},
        .route_column = "remote_service_name",
        .depends_on = DoubtReason::services_assumed,
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'ToStock', ADDRESS = 'TCP://parts:4022';)",
    },
};

std::string place(KnownService const& service) {
    return fmt::format("database {} on {}", in_quotes(service.database->name),
                       in_quotes(service.instance->name));
}

ServiceName const& service_of(RoutesOfOneName const& name) { return *name.all()[0].remote_service_name; }

constexpr auto spell_it_right =
    "Service names are case-sensitive and compared byte by byte. Spell the name exactly as in CREATE "
    "SERVICE.";

// A name that no service has, where a service, or the dynamic routing service, has one like it.
bool check_beside_service(Table const& table, RoutesOfOneName const& name, KnownServices const& services,
                          Findings& findings) {
    auto const& wrong = service_of(name).text();
    auto const* known = services.like(wrong);
    bool const asks_for_routes = only_look_alike(wrong, dynamic_routing_service);
    if (known == nullptr && !asks_for_routes) return false;
    auto const right = known != nullptr ? std::string(known->name) : std::string(dynamic_routing_service);
    auto const whose = known != nullptr ? "the service in " + place(*known) : "the dynamic routing service";
    auto const routes = pointers(name.all());
    findings.add(Kind::similar_service_names, table, routes,
                 fmt::format("{} for {}, but {} is named {}. The names differ in {}.",
                             routes_with_verb(routes, "is", "are"), in_quotes(wrong), whose, in_quotes(right),
                             difference(wrong, right)),
                 spell_it_right);
    return true;
}

// See NAME-1. Names that only look alike are different names. A name that no service has is told if a service
// has one like it; if none has, all the routes with names like it.
void check_similar(Table const& table, KnownServices const& services, Findings& findings) {
    std::vector<LookAlikes::Numbered> untold;
    std::vector<RoutesOfOneName const*> names;
    for (auto const& name : table.names) {
        auto const& service = service_of(name);
        if (services.has(service) || service.text() == dynamic_routing_service) continue;
        if (check_beside_service(table, name, services, findings)) continue;
        if (is_bracketed(service.text())) {
            auto const routes = pointers(name.all());
            findings.add(Kind::similar_service_names, table, routes,
                         fmt::format("{} for {}. {}", routes_with_verb(routes, "is", "are"),
                                     in_quotes(service.text()), brackets_count),
                         "Remove the brackets, unless the name in sys.services has them.", Severity::note);
        }
        untold.push_back({service.text(), static_cast<std::uint32_t>(names.size())});
        names.push_back(&name);
    }
    for (auto const& alike : LookAlikes(untold).groups()) {
        std::vector<Route const*> routes;
        for (auto const number : alike) routes = joined(std::move(routes), pointers(names[number]->all()));
        auto const one = untold[alike.front()].text;
        auto const other = untold[alike.back()].text;
        findings.add(Kind::similar_service_names, table, routes,
                     fmt::format("Routes {} are for {} and {}, which differ only in {}.", listed(routes),
                                 in_quotes(one), in_quotes(other), difference(one, other)),
                     spell_it_right);
    }
}

// A route's own name, or that of its neighbour, given as SERVICE_NAME: it matches nothing, and messages go by
// the last-resort route. Often services do give their routes their name, so only a name that no service has
// is told.
void check_names_of_routes(Table const& table, KnownServices const& services, Findings& findings) {
    for (auto const& name : table.names) {
        auto const& service = service_of(name);
        if (services.has(service) || !table.route_names.contain(service.text())) continue;
        auto const routes = pointers(name.all());
        auto const* const whose = routes.size() == 1 && routes.front()->name == service.text()
                                      ? "its own name"
                                      : "the name of a route";
        findings.add(Kind::service_name_is_route_name, table, routes,
                     fmt::format("{} for service {}, which is {}. No known service has that name.",
                                 routes_with_verb(routes, "is", "are"), in_quotes(service.text()), whose),
                     "SERVICE_NAME must match TO SERVICE in BEGIN DIALOG. Ignore this if another server has "
                     "a service with that name.");
    }
}

}  // namespace

Topic name_topic() { return {"Service names", name_kinds}; }

void check_names(Table const& table, KnownServices const& services, Findings& findings) {
    check_similar(table, services, findings);
    check_names_of_routes(table, services, findings);
}

}  // namespace ssbroute::diagnosis
