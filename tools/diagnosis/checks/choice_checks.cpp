// Routes that match together: which of them is never chosen, and which is chosen by chance. A set here is
// what MATCH-1, MATCH-2, MATCH-3 or MATCH-5 matches as a whole.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>
#include <set>
#include <unordered_map>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/estate/destinations.hpp"
#include "diagnosis/fixes/route_reach.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array choice_kinds = {
    KindEntry{
        .kind = Kind::duplicate_route,
        .id = "duplicate-route",
        .severity = Severity::warning,
        .sentence = "Two routes have the same service name, identifier and address, so they count as one.",
        .remedy = "Drop one of them.",
        .rules = {"CHOOSE-0"},
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
CREATE ROUTE ToStockAgain WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::different_mirror_addresses,
        .id = "different-mirror-addresses",
        .severity = Severity::note,
        .sentence = "Routes that count as one have different mirror addresses.",
        .remedy = "Keep the route with the correct mirror address.",
        .rules = {"CHOOSE-0", "CHOOSE-1", "identical-routes"},
        .route_column = "mirror_address",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022',
    MIRROR_ADDRESS = 'TCP://parts2:4022';
CREATE ROUTE ToNewMirror WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022',
    MIRROR_ADDRESS = 'TCP://parts3:4022';)",
    },
    KindEntry{
        .kind = Kind::hidden_by_mirrored_route,
        .id = "hidden-by-mirrored-route",
        .severity = Severity::warning,
        .sentence = "A route is shadowed by a mirrored route and is never chosen.",
        .remedy = "Drop the route that is not intended.",
        .rules = {"CHOOSE-1", "MIRROR-1"},
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022',
    MIRROR_ADDRESS = 'TCP://parts2:4022';
CREATE ROUTE ToNewServer WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts3:4022';)",
    },
    KindEntry{
        .kind = Kind::hidden_by_local_route,
        .id = "hidden-by-local-route",
        .severity = Severity::warning,
        .sentence = "A route is shadowed by a LOCAL route, because this server has the service.",
        .remedy = "Drop the route that is not intended, or give each a broker identifier.",
        .rules = {"CHOOSE-2", "LOCATE-4"},
        .example = R"(
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE StockHere WITH SERVICE_NAME = 'Stock', ADDRESS = 'LOCAL';
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::hidden_by_network_route,
        .id = "hidden-by-network-route",
        .severity = Severity::warning,
        .sentence = "A TRANSPORT route is shadowed by a network route and is never chosen.",
        .remedy = "Drop the route that is not intended.",
        .rules = {"CHOOSE-3", "CHOOSE-4"},
        .example = R"(
CREATE ROUTE ByName WITH ADDRESS = 'TRANSPORT';
CREATE ROUTE ToGateway WITH ADDRESS = 'TCP://gateway:4022';)",
    },
    KindEntry{
        .kind = Kind::load_balancing_by_name_only,
        .id = "load-balancing-by-name-only",
        .severity = Severity::warning,
        .sentence = "Routes without a broker identifier lead to several addresses, so a dialog's messages "
                    "can split up.",
        .remedy = "Give each route the BROKER_INSTANCE of its database.",
        .rules = {"CHOOSE-3", "ACK-1"},
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
CREATE ROUTE ToStock2 WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts2:4022';)",
    },
    KindEntry{
        .kind = Kind::identifier_at_several_addresses,
        .id = "identifier-at-several-addresses",
        .severity = Severity::warning,
        .sentence = "Routes for one database lead to several addresses.",
        .remedy = "Check that each address reaches that database.",
        .rules = {"MATCH-1", "CHOOSE-3"},
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022';
CREATE ROUTE ToStock2 WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts2:4022';)",
    },
};

std::optional<ServiceName> const& service_of(std::span<Route const> set) {
    return set[0].remote_service_name;
}

std::optional<BrokerIdentifier> const& identifier_of(std::span<Route const> set) {
    return set[0].broker_instance;
}

// "to 'OrderParts'", "to any service".
std::string to_whom(std::span<Route const> set) {
    return service_of(set) ? "to " + in_quotes(service_of(set)->text()) : "to any service";
}

template <typename Predicate>
std::vector<Route const*> those(std::span<Route const> routes, Predicate wanted) {
    std::vector<Route const*> result;
    for (auto const& route : routes)
        if (wanted(route)) result.push_back(&route);
    return result;
}

std::string mirror_of(Route const& route) {
    return route.mirror_address ? route.mirror_address->canonical() : std::string();
}

// The other services of the route's target that have no route in this table.
std::vector<std::string_view> unrouted_neighbors(Estate const& estate, Table const& table,
                                                 Route const& route) {
    std::vector<std::string_view> names;
    if (!route.remote_service_name || route.address.is_local()) return names;
    Site const from{estate.index().servers.at(table.owner.name), table.database.name};
    auto const targets = destinations_of(estate, {*route.remote_service_name, route.broker_instance});
    for (auto const& site : targets.sites) {
        if (reach_of(estate, {from, site, *route.remote_service_name}, route).reach < Reach::destination)
            continue;
        for (auto const* service : user_services(estate.database(site)))
            if (table.live.named(service->text()).empty() && !ships_with_msdb(*service))
                names.emplace_back(service->text());
    }
    return names;
}

// A duplicate is often a copied statement whose SERVICE_NAME was not changed.
std::string advice_on_duplicates(Estate const& estate, Table const& table,
                                 std::vector<Route const*> const& routes) {
    auto const unrouted = unrouted_neighbors(estate, table, *routes.front());
    return fmt::format(
        "{}If one of the routes was meant for another service, correct its SERVICE_NAME. Otherwise keep the "
        "one that lasts longest, and drop the others.",
        unrouted.empty() ? ""
                         : fmt::format("Their target also has {}, for which {} has no route. ",
                                       listed(unrouted), table.database.name));
}

// Routes with one address, all of one set.
void check_one_address(Estate const& estate, Table const& table, std::span<Route const> set,
                       std::vector<Route const*> const& routes, Findings& findings) {
    std::unordered_map<std::string, std::vector<Route const*>> by_mirror;
    for (auto const* route : routes) by_mirror[mirror_of(*route)].push_back(route);
    for (auto& [mirror, equal] : by_mirror)
        std::sort(equal.begin(), equal.end(),
                  [](Route const* a, Route const* b) { return a->name < b->name; });
    for (auto const* route : routes) {
        auto const& equal = by_mirror.at(mirror_of(*route));
        if (equal.front() != route || equal.size() == 1) continue;
        findings.add(
            Kind::duplicate_route, table, equal,
            fmt::format(
                "Routes {} {} have the same broker identifier and address{}, so they count as one route.",
                listed(equal), to_whom(set), route->mirror_address ? "es" : ""),
            advice_on_duplicates(estate, table, equal));
    }

    std::vector<Route const*> mirrored;
    std::copy_if(routes.begin(), routes.end(), std::back_inserter(mirrored),
                 [](Route const* route) { return route->mirror_address.has_value(); });
    bool const differ = by_mirror.size() - by_mirror.count("") > 1;
    if (differ)
        findings.add(Kind::different_mirror_addresses, table, mirrored,
                     fmt::format("Routes {} {} have the same address, {}, but different mirror addresses. "
                                 "SQL Server picks one of them arbitrarily.",
                                 listed(mirrored), to_whom(set), mirrored.front()->address.text()),
                     "Keep the route with the current mirror address.");
}

// See CHOOSE-0. Routes equal in identifier, service name, address and mirror address are one route; those
// that differ in mirror address are one as well, and any of them may stand for it.
void check_identical(Estate const& estate, Table const& table, std::span<Route const> set,
                     Findings& findings) {
    if (std::adjacent_find(set.begin(), set.end(), are_identical) == set.end()) return;
    std::unordered_map<std::string, std::vector<Route const*>> by_address;
    for (auto const& route : set) by_address[route.address.canonical()].push_back(&route);
    for (auto const& route : set) {
        auto const& identical = by_address.at(route.address.canonical());
        if (identical.front() == &route && identical.size() > 1)
            check_one_address(estate, table, set, identical, findings);
    }
}

// CHOOSE-1 chooses a mirrored route before any other. Only if that is LOCAL and leads nowhere (LOCATE-4), the
// choice is made again, and then without LOCAL routes.
void check_hidden_by_mirrored(Table const& table, MatchedSet const& matched, Findings& findings) {
    auto const& set = matched.set;
    auto const& routing = matched.routing;
    if (routing.choice.rule != Rule::choose_1) return;
    auto const remote = routing.remote_choice().rule;
    bool const hides_all = remote == Rule::choose_1 || remote == Rule::choose_5;
    auto const hidden = those(set, [&](Route const& route) {
        return !route.mirror_address && (hides_all || route.address.is_local());
    });
    if (hidden.empty()) return;
    auto const hiding = pointers(routing.choice.candidates);
    findings.add(Kind::hidden_by_mirrored_route, table, joined(hidden, hiding),
                 fmt::format("{} never chosen for messages {}, because {} {} a mirror address and the same "
                             "service name and broker identifier.",
                             routes_with_verb(hidden, "is", "are"), to_whom(set), routes_listed(hiding),
                             hiding.size() == 1 ? "has" : "have"),
                 "If the target database is mirrored, drop the routes without a mirror address. Otherwise, "
                 "drop the mirrored routes.");
}

// CHOOSE-2 chooses a LOCAL route before those that lead elsewhere, if the instance has the service. For
// routes without service name that is what they are for.
void check_hidden_by_local(Table const& table, MatchedSet const& matched, Findings& findings) {
    if (!matched.routing.stays_local()) return;
    auto const& set = matched.set;
    auto const hidden = those(set, [](Route const& route) { return !route.address.is_local(); });
    if (hidden.empty()) return;
    auto const hiding = pointers(matched.routing.choice.candidates);
    // Without identifier in the route a conversation may bring one that leads nowhere here.
    auto const* const unless = identifier_of(set) ? ""
                                                  : " SQL Server may still fall back to the network for a "
                                                    "conversation that specifies a remote broker identifier.";
    findings.add(
        Kind::hidden_by_local_route, table, joined(hidden, hiding),
        fmt::format("{} shadowed for messages {}, because {} LOCAL and the service is on this server.{}",
                    routes_with_verb(hidden, "is", "are"), to_whom(set),
                    routes_listed(hiding) + (hiding.size() == 1 ? " is" : " are"), unless),
        "If the messages should leave this server, drop the LOCAL route once its conversations have ended. "
        "Keep both if the service can move or fail over.");
}

// CHOOSE-3 comes before CHOOSE-4.
void check_hidden_by_network(Table const& table, MatchedSet const& matched, Findings& findings) {
    if (matched.routing.stays_local() || matched.routing.remote_choice().rule != Rule::choose_3) return;
    auto const& set = matched.set;
    auto const hidden =
        those(set, [](Route const& route) { return route.address.is_transport() && !route.mirror_address; });
    if (hidden.empty()) return;
    auto const hiding = matched.routing.remote_routes();
    findings.add(
        Kind::hidden_by_network_route, table, joined(hidden, hiding),
        fmt::format("{} never chosen for messages {}, because {} {} a network address.",
                    routes_with_verb(hidden, "is", "are"), to_whom(set), routes_listed(hiding),
                    hiding.size() == 1 ? "has" : "have"),
        "Drop the TRANSPORT route, or replace the other route with one for each service that uses it.");
}

// CHOOSE-3, or CHOOSE-1 for mirrored routes: which of several is left to chance, anew for each message until
// an acknowledgement brings the identifier (ACK-1).
void check_load_balancing(Table const& table, MatchedSet const& matched, Findings& findings) {
    if (matched.routing.stays_local() || matched.routing.remote_choice().candidates.size() < 2) return;
    auto const& set = matched.set;
    auto const routes = matched.routing.remote_routes();
    std::set<Address> addresses;
    for (auto const* route : routes) addresses.insert(route->address);
    if (addresses.size() < 2) return;

    if (identifier_of(set)) {
        findings.add(Kind::identifier_at_several_addresses, table, routes,
                     fmt::format("Routes {} {} have the same broker identifier but {} addresses. SQL Server "
                                 "picks one of them arbitrarily.",
                                 listed(routes), to_whom(set), addresses.size()),
                     "Unless every address leads to the database, as with redundant forwarders, keep only "
                     "the correct one. For mirroring, use one route with MIRROR_ADDRESS. For an availability "
                     "group, use the listener.");
        return;
    }
    findings.add(Kind::load_balancing_by_name_only, table, routes,
                 fmt::format("Routes {} {} have {} addresses and no broker identifier, so the messages of "
                             "one conversation can go to different servers.",
                             listed(routes), to_whom(set), addresses.size()),
                 set[0].remote_service_name
                     ? "Set BROKER_INSTANCE on each route to the service_broker_guid of its target database, "
                       "so that each conversation stays with one database."
                     : "Unless these are redundant forwarders, replace them with a route for each service.");
}

}  // namespace

Topic choice_topic() { return {"Duplicate and shadowed routes", choice_kinds}; }

void check_choices(Estate const& estate, Table const& table, Findings& findings) {
    for (auto const& set : table.sets()) check_identical(estate, table, set, findings);
    for (auto const& matched : table.matched) {
        check_hidden_by_mirrored(table, matched, findings);
        check_hidden_by_local(table, matched, findings);
        check_hidden_by_network(table, matched, findings);
        check_load_balancing(table, matched, findings);
    }
}

}  // namespace ssbroute::diagnosis
