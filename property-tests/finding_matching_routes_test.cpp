// "Finding matching routes".
#include <algorithm>
#include <map>
#include <set>

#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/odds.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// The step that takes a live route, each reading at its preferred answer; nothing if none does.
std::optional<Rule> step_that_takes(Route const& route, Message const& message) {
    auto const& given = message.to_broker_instance;
    if (route.remote_service_name == message.to_service_name) {
        if (!route.broker_instance) return Rule::match_2;
        if (!given) return Rule::match_3;
        if (route.broker_instance == given) return Rule::match_1;
    }
    if (is_to_dynamic_routing(route)) return Rule::match_4;
    if (!route.remote_service_name && !route.broker_instance) return Rule::match_5;
    return std::nullopt;
}

ScenarioParts with_route(ScenarioParts parts, Route route) {
    route.lifetime.reset();
    add_route(parts.searched(), std::move(route));
    return parts;
}

ScenarioParts with_only_route(ScenarioParts parts, Route const& route) {
    parts.searched().routes.clear();
    return with_route(std::move(parts), route);
}

// A scenario whose message is matched with a table: neither a reply nor stopped by a disabled broker.
ScenarioParts matched(ScenarioParts parts) {
    parts.message.sent_by = SentBy::initiator;
    parts.searched().broker = Broker::enabled;
    parts.searched().service_broker_guid.reset();  // or it might now be another's
    return parts;
}

// A scenario in which no step before `step` finds a route. Half of them have many routes for the service.
ScenarioParts reaching(Rule step) {
    auto parts = reaching_matching();
    auto dice = any_dice();
    auto const& message = parts.message;
    for (auto left = dice.percent(50) ? dice.below(8) : 0; left > 0; --left) {
        auto route = draw_route(dice, message);
        if (dice.percent(40))
            route.broker_instance = message.to_broker_instance.value_or(common_identifier());
        if (dice.keeps()) parts = with_route(parts, route);
    }
    bool const is_pending = std::count(parts.pending_route_requests.begin(),
                                       parts.pending_route_requests.end(), message.to_service_name) > 0;
    return without_routes(parts, [&](Route const& route) {
        auto const takes = step_that_takes(route, message);
        return takes && *takes < step && !(*takes == Rule::match_4 && is_pending);
    });
}

// Asserts that `step` ends matching if some route satisfies the predicate, and only then, and that the
// message can take exactly those routes. Returns whether it can.
bool expect_to_match(ScenarioParts const& parts, Rule step, RoutePredicate const& matches) {
    std::set<std::string> expected;
    for (auto const& route : parts.searched().routes)
        if (matches(route)) expected.insert(route.name);
    // With distinct addresses, a counterexample's outcome shows which routes matched.
    auto const distinct = with_distinct_addresses(parts);
    if (expected.empty()) {
        REQUIRE_NE(first_matching_step(distinct), step);
        REQUIRE_NE(first_matching_step(parts), step);
        return false;
    }
    expect_permitted(distinct, passed_on_by(distinct, matches));
    REQUIRE_EQ(first_matching_step(parts), step);

    std::set<std::string> found;
    for (auto const& way : ways(parts))
        for (auto const& route : way.first_match()->routes) found.insert(route.name);
    REQUIRE_EQ(found, expected);
    return true;
}

PROPERTY(WithAnIdentifierRoutesWithTheServiceNameAndThatIdentifierMatch, "MATCH-1", at_least(15)) {
    auto const parts = reaching(Rule::match_1);
    auto const& message = parts.message;
    interest.when(expect_to_match(parts, Rule::match_1, [&](Route const& route) {
        return message.to_broker_instance && route.remote_service_name == message.to_service_name &&
               route.broker_instance == message.to_broker_instance;
    }));
}

PROPERTY(RoutesWithTheServiceNameAndNoIdentifierMatch, "MATCH-2, NULL-1", at_least(45)) {
    auto const parts = reaching(Rule::match_2);
    interest.when(expect_to_match(parts, Rule::match_2, [&](Route const& route) {
        return route.remote_service_name == parts.message.to_service_name && !route.broker_instance;
    }));
}

PROPERTY(WithoutAnIdentifierRoutesWithTheServiceNameAndAnyIdentifierMatch, "MATCH-3", at_least(15)) {
    auto const parts = reaching(Rule::match_3);
    interest.when(expect_to_match(parts, Rule::match_3, [&](Route const& route) {
        return !parts.message.to_broker_instance &&
               route.remote_service_name == parts.message.to_service_name && route.broker_instance;
    }));
}

PROPERTY(EachIdentifierHasTheSameOddsHoweverManyRoutesItHas, "MATCH-3", at_least(50)) {
    auto parts = reaching_matching({.from = From::a_database, .identifiers = Identifiers::none});
    auto dice = any_dice();
    parts.searched().routes.clear();
    auto const identifiers = 2 + dice.below(2);
    std::map<std::string, std::string> expected;
    for (std::size_t i = 0; i < identifiers; ++i) {
        BrokerIdentifier const identifier("aaaaaaaa-0000-0000-0000-00000000000" + std::to_string(i));
        auto const count = 1 + dice.below(2);
        interest.when(count > 1);
        for (std::size_t port = 1; port <= count; ++port) {
            Address const address("TCP://host" + std::to_string(i) + ":" + std::to_string(port));
            add_route(parts.searched(),
                      {"R", parts.message.to_service_name, respelled(dice, identifier), {}, address, {}});
            expected[line(Send{address})] = "1/" + std::to_string(identifiers * count);
        }
    }
    REQUIRE_EQ(odds_by_address(parts), expected);
}

// A mirrored route wins against the routes with its own identifier, but not against those with another.
PROPERTY(OnlyTheRoutesOfThePickedIdentifierMatch, "MATCH-3, MIRROR-1", at_least(25)) {
    auto parts = with_distinct_addresses(reaching_matching({.identifiers = Identifiers::none}));
    auto dice = any_dice();
    auto& routes = parts.searched().routes;
    for (auto& route : routes) {
        route.remote_service_name = parts.message.to_service_name;
        route.broker_instance = dice.percent(50) ? respelled(dice, common_identifier())
                                                 : BrokerIdentifier(std::to_string(dice.below(3)));
    }
    auto& mirrored = routes[dice.below(routes.size())];
    mirrored.mirror_address = draw_network_address(dice);
    auto const expected = passed_on_by(parts, [&](Route const& route) {
        return route.mirror_address || route.broker_instance != mirrored.broker_instance;
    });
    interest.when(expected.size() > 1 && expected.size() < routes.size());
    expect_permitted(parts, expected);
}

PROPERTY(ARouteIsRequestedIfTheTableHasADynamicRoutingRouteAndNoRequestIsPending, "MATCH-4", at_least(25)) {
    auto parts = reaching(Rule::match_4);
    auto dice = any_dice();
    auto const& target = parts.message.to_service_name;
    if (target.text() == dynamic_routing_service) return;
    for (auto& database : parts.databases) {
        auto route = draw_route(dice, parts.message);
        route.remote_service_name = ServiceName(dynamic_routing_service);
        route.lifetime.reset();
        if (dice.percent(50)) add_route(database, route);
    }
    auto const& routes = parts.searched().routes;
    auto const& pending = parts.pending_route_requests;
    if (std::any_of(routes.begin(), routes.end(), is_to_dynamic_routing) &&
        std::find(pending.begin(), pending.end(), target) == pending.end()) {
        interest.when(true);
        expect_permitted(parts, Delay{RouteRequest::made});
        return;
    }
    REQUIRE_GT(first_matching_step(parts), Rule::match_4);
    auto without_dynamic = parts;
    for (auto& database : without_dynamic.databases) std::erase_if(database.routes, is_to_dynamic_routing);
    without_dynamic.pending_route_requests.clear();
    expect_permitted(parts, without(permitted(without_dynamic), {line(Delay{RouteRequest::made})}));
}

PROPERTY(RoutesWithNeitherAServiceNameNorAnIdentifierMatch, "MATCH-5, NULL-1", at_least(30)) {
    interest.when(expect_to_match(reaching(Rule::match_5), Rule::match_5, [](Route const& route) {
        return !route.remote_service_name && !route.broker_instance;
    }));
}

PROPERTY(WithAnIdentifierALocalServiceHasAnImplicitRouteAndOtherwiseTheMessageIsDelayed, "MATCH-6, MATCH-7",
         at_least(12)) {
    auto parts = reaching(Rule::match_6);
    auto dice = any_dice();
    auto const& message = parts.message;
    if (dice.percent(25)) remove_service(parts);
    if (message.to_broker_instance && message.to_broker_instance->is_guid() && dice.percent(30))
        place_service(dice, parts);
    bool const is_implicit = message.to_broker_instance && is_offered(parts, message.to_service_name);

    auto const* database = identified(parts);
    bool const is_found = database != nullptr && offers(*database, message.to_service_name);
    interest.when(is_found);
    if (is_implicit)
        expect_permitted(parts, is_found ? Deliver{database->name} : undeliverable(parts));
    else
        expect_permitted(parts, Delay{});
    REQUIRE_EQ(first_matching_step(parts), is_implicit ? Rule::match_6 : Rule::match_7);
}

PROPERTY(IfNoStepMatchesTheMessageIsDelayedWithoutARequest, "MATCH-7", at_least(30)) {
    auto parts = reaching(Rule::match_6);
    if (parts.message.to_broker_instance) remove_service(parts);
    interest.when(!parts.searched().routes.empty());
    expect_permitted(parts, Delay{});
}

PROPERTY(NullMatchesAnyServiceAndAnyIdentifier, "NULL-1", at_least(35)) {
    auto parts = with_distinct_addresses(with_one_matching_route());
    auto& route = parts.searched().routes.front();
    interest.when(parts.message.to_broker_instance.has_value());
    route.broker_instance.reset();
    expect_permitted(parts, passed_on(parts, route.address));
    route.remote_service_name.reset();
    expect_permitted(parts, passed_on(parts, route.address));
}

PROPERTY(AMoreExactStepHidesAllLessExactRoutes,
         "MATCH-1, MATCH-2, MATCH-3, MATCH-4, MATCH-5, MATCH-6, NULL-1", at_least(6)) {
    auto const parts = *scenario_parts();
    auto const route = *routes(parts.message);
    auto const ends = first_matching_step(parts);
    auto const takes = step_that_takes(route, parts.message);
    if (!ends || (takes && *takes <= *ends)) return;

    auto emptied = parts;
    emptied.searched().routes.clear();
    interest.when(permitted(with_route(emptied, route)) != permitted(emptied));
    REQUIRE_EQ(permitted(with_route(parts, route)), permitted(parts));
}

PROPERTY(AMoreExactRouteMakesAllOthersIrrelevant, "MATCH-1, MATCH-2, MATCH-3, MATCH-5, MATCH-6",
         at_least(10)) {
    auto const parts = matched(*scenario_parts());
    auto const route = *routes(parts.message);
    auto const ends = first_matching_step(parts);
    auto const takes = step_that_takes(route, parts.message);
    if (!ends || !takes || *takes >= *ends || *takes == Rule::match_4) return;
    interest.when(permitted(with_only_route(parts, route)) != permitted(parts));
    REQUIRE_EQ(permitted(with_route(parts, route)), permitted(with_only_route(parts, route)));
}

PROPERTY(WithAnIdentifierRoutesWithAnotherDoNotMatter, "MATCH-1, MATCH-2, MATCH-3", at_least(15)) {
    auto const parts = *scenario_parts({.identifiers = Identifiers::given});
    auto removed = parts;
    for (auto& database : removed.databases) {
        auto const count = std::erase_if(database.routes, [&](Route const& route) {
            return route.remote_service_name && !is_to_dynamic_routing(route) && route.broker_instance &&
                   route.broker_instance != parts.message.to_broker_instance;
        });
        interest.when(count > 0 && database.name == parts.searched().name);
    }
    REQUIRE_EQ(whole_answer(removed), whole_answer(parts));
}

PROPERTY(EveryIdentifierOfTheRoutesIsPermitted, "MATCH-3", at_least(8)) {
    auto parts = *scenario_parts({.identifiers = Identifiers::none});
    auto const& target = parts.message.to_service_name;
    auto dice = any_dice();
    clear_lifetimes(parts);
    let_routes_meet(dice, parts);
    std::erase_if(parts.searched().routes, [&](Route const& route) {
        return route.remote_service_name == target && !route.broker_instance;
    });
    std::set<BrokerIdentifier> identifiers;
    for (auto const& route : parts.searched().routes)
        if (route.remote_service_name == target) identifiers.insert(*route.broker_instance);
    if (identifiers.empty() || may_search_the_same_table_twice(parts)) return;

    Lines each;
    for (auto const& identifier : identifiers) {
        auto of_one = parts;
        std::erase_if(of_one.searched().routes, [&](Route const& route) {
            return route.remote_service_name == target && route.broker_instance != identifier;
        });
        interest.when(!each.empty() && permitted(of_one) != each);
        each = joined(each, permitted(of_one));
    }
    REQUIRE_EQ(permitted(parts), each);
}

// A table that names the target service nowhere, but has a route to the dynamic routing service.
std::optional<ScenarioParts> with_dynamic_routing(ScenarioParts parts, Route route) {
    auto const& target = parts.message.to_service_name;
    if (target.text() == dynamic_routing_service) return std::nullopt;
    std::erase_if(parts.searched().routes, [&](Route const& one) {
        return one.remote_service_name == target || is_to_dynamic_routing(one);
    });
    route.remote_service_name = ServiceName(dynamic_routing_service);
    return with_route(std::move(parts), std::move(route));
}

PROPERTY(TheDynamicRoutingServiceIsAskedBeforeTheLastResort,
         "MATCH-4, MATCH-5, MATCH-6, dynamic-routing-order", at_least(90)) {
    auto const drawn = matched(*scenario_parts());
    auto parts = with_dynamic_routing(drawn, *routes(drawn.message));
    if (!parts) return;
    std::erase(parts->pending_route_requests, parts->message.to_service_name);
    interest.when(true);
    REQUIRE_EQ(permitted(*parts), Lines{line(Delay{RouteRequest::made})});
}

PROPERTY(OnlyTheExactNameIsThatOfTheDynamicRoutingService, "MATCH-4, NAME-1", at_least(12)) {
    auto const parts = *scenario_parts();
    auto route = *routes(parts.message);
    std::string const exact = dynamic_routing_service;
    auto const name = *rc::gen::element<std::string>("sql/servicebroker/brokerconfiguration", exact + " ",
                                                     exact + "/x", "SQL/ServiceBroker");
    route.remote_service_name = ServiceName(exact);
    interest.when(permitted(with_route(parts, route)) != permitted(parts));
    route.remote_service_name = ServiceName(name);
    if (name == parts.message.to_service_name.text()) return;
    REQUIRE_EQ(whole_answer(with_route(parts, route)), whole_answer(parts));
}

PROPERTY(PendingRequestsMatterOnlyBesideARouteToTheDynamicRoutingService,
         "MATCH-4, pending-request-for, pending-route-request", at_least(20)) {
    auto const parts = *scenario_parts();
    auto without_dynamic = parts;
    for (auto& database : without_dynamic.databases) std::erase_if(database.routes, is_to_dynamic_routing);
    auto changed = without_dynamic;
    changed.pending_route_requests = {ServiceName("Other"), parts.message.to_service_name};
    interest.when(first_matching_step(without_dynamic) > Rule::match_4);
    REQUIRE_EQ(spelled_answer(changed), spelled_answer(without_dynamic));
    // The position of MATCH-4 is not in question either.
    for (auto const& way : ways(changed, {}, OtherReadings::explored))
        RC_ASSERT(!way.deviations.contains(Reading::dynamic_routing_order));
}

PROPERTY(TheIdentifierOfARouteToTheDynamicRoutingServiceDoesNotMatter, "MATCH-4", at_least(65)) {
    auto const drawn = *scenario_parts();
    auto route = *routes(drawn.message);
    route.broker_instance.reset();
    auto const without_identifier = with_dynamic_routing(drawn, route);
    route.broker_instance = BrokerIdentifier("dddddddd-0000-0000-0000-00000000000d");
    auto const with_identifier = with_dynamic_routing(drawn, route);
    if (!without_identifier) return;
    interest.when(first_matching_step(*without_identifier).has_value());
    REQUIRE_EQ(whole_answer(*with_identifier), whole_answer(*without_identifier));
}

PROPERTY(ARouteWithAnIdentifierOnlyIsNeverTaken, "NULL-1, MATCH-5, identifier-only-route", at_least(13)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    auto const given = parts.message.to_broker_instance.value_or(BrokerIdentifier("no-guid"));
    for (auto& route : parts.searched().routes) {
        if (dice.percent(40)) continue;
        route.remote_service_name.reset();
        route.broker_instance = given;
    }
    auto removed = parts;
    for (auto& database : removed.databases)
        std::erase_if(database.routes,
                      [](Route const& route) { return !route.remote_service_name && route.broker_instance; });
    interest.when(whole_answer(removed) != whole_answer(parts));
    REQUIRE_EQ(permitted(removed), permitted(parts));
}

// So that nothing before MATCH-6 matches, more often than not.
ScenarioParts with_few_matches(ScenarioParts parts, Dice& dice) {
    std::erase_if(parts.searched().routes, [&](Route const& route) {
        return step_that_takes(route, parts.message) && dice.percent(90);
    });
    return parts;
}

PROPERTY(AConversationWithAnIdentifierFindsAServiceHereAsByALocalRoute, "MATCH-6, MATCH-2", at_least(45)) {
    auto const drawn = *scenario_parts({.identifiers = Identifiers::given});
    auto dice = any_dice();
    auto const parts = with_few_matches(drawn, dice);
    // MATCH-7 is not skipped if the instance has the service, because MATCH-6 should have applied.
    auto const step = first_matching_step(parts);
    if (step < Rule::match_6 || (step == Rule::match_7 && !is_offered(parts, parts.message.to_service_name)))
        return;
    REQUIRE_EQ(step, Rule::match_6);
    interest.when(true);
    Route const local{
        "", parts.message.to_service_name, std::nullopt, std::nullopt, Address("LOCAL"), std::nullopt};
    REQUIRE_EQ(permitted(with_route(parts, local)), permitted(parts));
}

PROPERTY(AMirrorAddressDoesNotChangeMatching, "MIRROR-1", at_least(30)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    auto without_mirrors = parts;
    for (auto& route : without_mirrors.searched().routes) route.mirror_address.reset();
    for (auto& route : parts.searched().routes)
        if (dice.percent(50)) route.mirror_address = draw_address(dice);
    for (auto const& way : ways(parts)) {
        auto const* match = way.first_match();
        interest.when(match != nullptr && std::any_of(match->routes.begin(), match->routes.end(),
                                                      [](Route const& one) { return one.mirror_address; }));
    }
    REQUIRE_EQ(first_matches(without_mirrors), first_matches(parts));
}

PROPERTY(AMirrorAddressDoesNotMakeARouteMatch, "MIRROR-1", at_least(50)) {
    auto parts = with_distinct_addresses(reaching_matching());
    auto const expected = permitted(parts);
    for (auto& route : parts.searched().routes) {
        if (is_within({line(passed_on(parts, route.address))}, expected)) continue;
        interest.when(true);
        route.mirror_address = Address("TCP://mirror:4022");
    }
    expect_permitted(parts, expected);
}

}  // namespace
}  // namespace ssbroute::testing
