#include "conformance/derived/decoy_routes.hpp"

#include <fmt/format.h>
#include <iterator>
#include <utility>

#include "conformance/derived/near_misses.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;
using Routes = std::vector<Route>;

// The conversation's identifier, or else that of a database with the service, so that a LOCAL decoy can
// deliver.
BrokerIdentifier decoy_identifier(MutableCase const& test_case) {
    if (test_case.identifier()) return *test_case.identifier();
    for (auto const& database : test_case.scenario.databases)
        if (database.service_broker_guid && offers(database, test_case.service()))
            return *database.service_broker_guid;
    return unused_identifier(test_case.scenario);
}

Routes decoys_of_all_kinds(MutableCase const& test_case, std::string_view label) {
    Routes routes;
    for (auto const& kind : route_kinds) routes.push_back(decoy_route(test_case, kind, label));
    return routes;
}

bool searches_a_table(MutableCase const& test_case) {
    return test_case.has(Rule::scope_1) || test_case.has(Rule::scope_2);
}

// A flaw keeps a route from matching. Given a route, it returns flawed versions, or none if it does not
// apply.
using Flaw = std::function<Routes(MutableCase&, Route const&)>;

Route renamed(Route route, std::string_view label) {
    route.name = fmt::format("{}-{}", label, route.name);
    return route;
}

// EXPIRY-1. The route expired before the conversation began, so no reading keeps it.
Flaw expired(std::int64_t seconds_ago) {
    return [seconds_ago](MutableCase& test_case, Route const& route) {
        auto const now = test_case.fix_now();
        auto result = renamed(route, "expired");
        result.lifetime =
            test_case.scenario.message.conversation_begun_at.value_or(now).after_seconds(-seconds_ago);
        test_case.rules.insert(Rule::expiry_1);
        return Routes{result};
    };
}

// NAME-1.
Routes with_similar_names(MutableCase& /*test_case*/, Route const& route) {
    Routes routes;
    if (!route.remote_service_name) return routes;
    for (auto const& miss : near_misses(*route.remote_service_name))
        routes.emplace_back(renamed(route, miss.id)).remote_service_name = miss.value;
    return routes;
}

// MATCH-1 needs the same identifier, and MATCH-3 does not apply to a conversation that has one.
Routes with_other_identifiers(MutableCase& test_case, Route const& route) {
    Routes routes;
    if (test_case.step_of(route) != Rule::match_1) return routes;
    for (auto const& miss : near_misses(test_case.identifier().value()))
        routes.emplace_back(renamed(route, miss.id)).broker_instance = miss.value;
    routes.emplace_back(renamed(route, "other-identifier")).broker_instance =
        unused_identifier(test_case.scenario);
    return routes;
}

// Adds flawed routes of every kind to the searched tables. A flawed copy of a route that matches catches an
// implementation that removes duplicates too early, or by too few columns.
void add_flawed_routes(MutableCase& test_case, Flaw const& flaw, Placement placement) {
    auto const models = decoys_of_all_kinds(test_case, "decoy");
    for (auto& database : test_case.scenario.databases) {
        if (!test_case.searches(database)) continue;
        Routes decoys;
        for (auto const& model : models)
            std::ranges::move(flaw(test_case, model), std::back_inserter(decoys));
        for (auto const& route : database.routes)
            if (auto const copies = test_case.step_of(route) ? flaw(test_case, route) : Routes{};
                !copies.empty())
                decoys.push_back(copies.front());
        add_routes(database, std::move(decoys), placement);
    }
}

// Gives an empty table one decoy: the flawed version whose name starts with `flaw_id`.
Transformation lone_decoy(RouteKind const& kind, std::string const& flaw_id, Rule rule, Flaw const& flaw) {
    auto const decoys = [=](MutableCase& test_case) {
        auto routes = flaw(test_case, decoy_route(test_case, kind, "decoy"));
        std::erase_if(routes, [&](Route const& route) { return !route.name.starts_with(flaw_id); });
        return routes;
    };
    return {fmt::format("{}-{}", flaw_id, kind.id),
            fmt::format("the table has a single {} route, which must not match ({})", kind.id, flaw_id), rule,
            [=](MutableCase const& test_case) {
                if (!searches_a_table(test_case) || !test_case.table().empty()) return false;
                auto trial = test_case;
                // A TRANSPORT route can have no effect unless the name has an address.
                return !decoys(trial).empty() && (kind.destination != RouteDestination::transport ||
                                                  Address::that_begins(test_case.service().text()));
            },
            [=](MutableCase& test_case) {
                auto routes = decoys(test_case);
                test_case.scenario.searched().routes = std::move(routes);
            }};
}

// The step that ended matching, for a case that is matched by name.
Rule matching_step(MutableCase const& test_case) {
    return test_case.step_of(test_case.candidates().front()).value();
}

// The destinations that rank below the chosen one and that no candidate has yet.
std::vector<RouteDestination> outranked_destinations(MutableCase const& test_case) {
    auto const candidates = test_case.candidates();
    // A loser could be chosen after going back, or under another reading of identical routes.
    if (test_case.has(Rule::locate_4) || test_case.has(Rule::choose_0)) return {};
    if (candidates.empty() || test_case.may_loop() || test_case.has(Rule::match_4)) return {};
    auto const& model = candidates.front();
    if (std::ranges::any_of(candidates,
                            [&](Route const& one) { return one.broker_instance != model.broker_instance; }))
        return {};
    std::vector<RouteDestination> losers;
    bool const is_first_or_second = test_case.has(Rule::choose_1) || test_case.has(Rule::choose_2);
    if (test_case.has(Rule::choose_1) ||
        (!test_case.is_service_here() && (test_case.has(Rule::choose_3) || test_case.has(Rule::choose_4))))
        losers.push_back(RouteDestination::local);
    if (is_first_or_second) losers.push_back(RouteDestination::network);
    if (scope_of(model) == RouteScope::catch_all && (is_first_or_second || test_case.has(Rule::choose_3)))
        losers.push_back(RouteDestination::transport);
    std::erase_if(losers, [&](RouteDestination loser) {
        return std::ranges::any_of(candidates,
                                   [&](Route const& one) { return destination_of(one) == loser; });
    });
    return losers;
}

}  // namespace

void add_database(MutableCase& test_case, DatabaseParts database, Placement placement) {
    database.name = unused_name(test_case.scenario.databases, database.name);
    insert(test_case.scenario.databases, std::move(database), placement);
}

Route decoy_route(MutableCase const& test_case, RouteKind const& kind, std::string_view label) {
    auto const name = fmt::format("{}-{}", label, kind.id);
    Route route{name,
                std::nullopt,
                std::nullopt,
                std::nullopt,
                Address(fmt::format("TCP://{}.example:4022", name)),
                std::nullopt};
    if (kind.scope == RouteScope::dynamic_routing)
        route.remote_service_name = ServiceName(dynamic_routing_service);
    else if (kind.scope != RouteScope::catch_all)
        route.remote_service_name = test_case.service();
    if (kind.scope == RouteScope::identified) route.broker_instance = decoy_identifier(test_case);
    switch (kind.destination) {
        case RouteDestination::local: route.address = Address("LOCAL"); break;
        case RouteDestination::transport: route.address = Address("TRANSPORT"); break;
        case RouteDestination::mirrored:
            route.mirror_address = Address(fmt::format("TCP://{}-2.example:4022", name));
            break;
        case RouteDestination::network: break;
    }
    return route;
}

void add_routes(DatabaseParts& database, Routes routes, Placement placement) {
    auto& table = database.routes;
    auto const old_size = static_cast<std::ptrdiff_t>(table.size());
    for (auto& route : routes) {
        route.name = unused_name(table, route.name);
        table.push_back(std::move(route));
    }
    if (placement == Placement::first) std::rotate(table.begin(), table.begin() + old_size, table.end());
}

// A margin of one second also catches a coarse clock.
Transformation expired_routes(Placement placement) {
    return {fmt::format("expired-routes-{}", id(placement)), "expired routes of every kind are added",
            Rule::expiry_1, searches_a_table,
            [=](MutableCase& test_case) { add_flawed_routes(test_case, expired(1), placement); }};
}

// The lifetime has a later month and time of day, which catches a comparison of only some fields.
Transformation long_expired_routes() {
    return {"long-expired-routes", "routes of every kind that expired last year are added", Rule::expiry_1,
            searches_a_table, [](MutableCase& test_case) {
                add_flawed_routes(test_case, expired(300 * 86'400 - 3'661), Placement::last);
            }};
}

Transformation similar_routes(Placement placement) {
    return {fmt::format("similar-routes-{}", id(placement)),
            "routes for services with similar names are added", Rule::name_1, searches_a_table,
            [=](MutableCase& test_case) { add_flawed_routes(test_case, with_similar_names, placement); }};
}

Transformation routes_with_other_identifiers(Placement placement) {
    return {
        fmt::format("other-identifiers-{}", id(placement)),
        "routes for the service with other identifiers are added", Rule::match_1,
        [](MutableCase const& test_case) { return searches_a_table(test_case) && test_case.identifier(); },
        [=](MutableCase& test_case) { add_flawed_routes(test_case, with_other_identifiers, placement); }};
}

// Matching ends at the first step that finds a route.
Transformation later_routes(Placement placement) {
    return {fmt::format("later-routes-{}", id(placement)), "routes that match at a later step are added",
            std::nullopt, [](MutableCase const& test_case) { return test_case.is_matched_by_name(); },
            [=](MutableCase& test_case) {
                auto const step = matching_step(test_case);
                auto decoys = decoys_of_all_kinds(test_case, "later");
                std::erase_if(decoys, [&](Route const& route) { return test_case.step_of(route) <= step; });
                add_routes(test_case.scenario.searched(), std::move(decoys), placement);
            }};
}

// The CHOOSE steps run in order until one has a candidate.
Transformation outranked_routes(Placement placement) {
    return {fmt::format("outranked-routes-{}", id(placement)),
            "matching routes with a lower priority are added", std::nullopt,
            [](MutableCase const& test_case) { return !outranked_destinations(test_case).empty(); },
            [=](MutableCase& test_case) {
                auto const model = test_case.candidates().front();
                auto const losers = outranked_destinations(test_case);
                Routes decoys;
                for (auto const& kind : route_kinds)
                    if (kind.scope == scope_of(model) &&
                        std::ranges::find(losers, kind.destination) != losers.end())
                        decoys.emplace_back(decoy_route(test_case, kind, "outranked")).broker_instance =
                            model.broker_instance;
                add_routes(test_case.scenario.searched(), std::move(decoys), placement);
            }};
}

// SCOPE-1 and SCOPE-2 name one table. REPLY-1, ENABLED-2 and ENABLED-3 use none.
Transformation routes_out_of_scope(Placement placement) {
    return {fmt::format("out-of-scope-{}", id(placement)),
            "the tables that are not searched have routes of every kind", std::nullopt,
            [](MutableCase const& test_case) {
                return !test_case.may_loop() &&
                       (test_case.scenario.databases.size() > 1 || !searches_a_table(test_case));
            },
            [=](MutableCase& test_case) {
                auto const decoys = decoys_of_all_kinds(test_case, "out-of-scope");
                for (auto& database : test_case.scenario.databases)
                    if (!test_case.searches(database)) add_routes(database, decoys, placement);
            }};
}

std::vector<Transformation> lone_decoys() {
    std::vector<Transformation> all;
    for (auto const& kind : route_kinds) {
        all.push_back(lone_decoy(kind, "expired", Rule::expiry_1, expired(1)));
        if (kind.scope == RouteScope::catch_all) continue;
        for (auto const& miss : near_misses(ServiceName("Name")))
            if (miss.id == "other-case" || miss.id == "prefix" || kind.id == "named-network")
                all.push_back(lone_decoy(kind, miss.id, Rule::name_1, with_similar_names));
        if (kind.scope == RouteScope::identified)
            all.push_back(lone_decoy(kind, "other-last-digit", Rule::match_1, with_other_identifiers));
    }
    return all;
}

}  // namespace ssbroute::conformance::derivation
