// The table's index and the list cache agree with the rules.
#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>

#include "model/route_index.hpp"
#include "oracle/sample.hpp"
#include "routing/routes_in_scope.hpp"
#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

constexpr std::uint64_t runs_per_scenario = 8;

Lines route_names(routing::Routes routes) {
    Lines names;
    for (auto const& route : routes) names.push_back(route.name);
    return names;
}

// A run as text: its steps from the first MATCH rule on, and its outcome.
Lines transcript(TraceRecorder const& recorder, Outcome const& outcome) {
    Lines lines;
    for (auto const& step : recorder.steps())
        if (step.rule >= Rule::match_1)
            lines.push_back(fmt::format("{} [{}] {}", id(step.rule),
                                        fmt::join(step.routes.value_or(Lines()), ","),
                                        step.chosen.value_or("")));
    lines.push_back(line(outcome));
    return lines;
}

RoutingTable const& first_table(Scenario const& scenario) {
    return (scenario.origin() != nullptr ? *scenario.origin() : scenario.instance().msdb()).routes;
}

// Every route, in the order in which the table stores them.
std::vector<Route> all_routes(RoutingTable const& table) {
    auto stored = table.as_given();
    std::sort(stored.begin(), stored.end(), std::less<>());
    std::vector<Route> routes;
    for (auto const* route : stored) routes.push_back(*route);
    return routes;
}

Expiry expiry_under(Profile const& profile, Scenario const& scenario) {
    return {scenario.now(), scenario.message().conversation_begun_at,
            static_cast<ExpiryInstant>(profile.preferred(Reading::expiry_instant)),
            static_cast<ExpiredRouteExistingConversation>(
                profile.preferred(Reading::expired_route_existing_conversation))};
}

PROPERTY(TheRulesDecideTheSameOnTheWholeTableAsOnTheIndexedRoutes, "", at_least(25)) {
    auto const parts = *scenario_parts();
    auto dice = any_dice();
    auto const profile = any_profile(dice);
    auto const scenario = tested(parts, profile);
    auto const& table = first_table(scenario);
    auto const whole_table = all_routes(table);
    interest.when(
        relevant_routes(table, scenario.message().to_service_name, scenario.message().to_broker_instance)
            .size() < table.size());

    auto const run = [&](std::uint64_t seed, bool use_index) {
        SamplingArbiter arbiter(seed, profile);
        routing::ListCache cache(arbiter);
        TraceRecorder recorder;
        routing::Decision const decision(scenario, cache, recorder);
        auto const live = use_index
                              ? routing::live_routes(decision, table)
                              : routing::expiry_1(decision, expiry_under(profile, scenario), whole_table);
        auto const outcome = routing::route_with(decision, live);
        return transcript(recorder, outcome);
    };
    for (std::uint64_t seed = 0; seed < runs_per_scenario; ++seed)
        REQUIRE_EQ(run(seed, true), run(seed, false));
}

PROPERTY(TheTraceListsTheRoutesThatExpiryRemovesFromTheWholeTable, "EXPIRY-1", at_least(10)) {
    auto const parts = *scenario_parts();
    auto dice = any_dice();
    auto const profile = any_profile(dice);
    auto const scenario = tested(parts, profile);
    auto const expiry = expiry_under(profile, scenario);
    SamplingArbiter arbiter(0, profile);
    routing::ListCache cache(arbiter);
    TraceRecorder recorder;
    routing::Decision const decision(scenario, cache, recorder);

    auto const whole_table = all_routes(first_table(scenario));
    auto const live = route_names(routing::expiry_1(decision, expiry, whole_table));
    routing::live_routes(decision, first_table(scenario));
    auto const listed = recorder.steps().empty() ? Lines() : *recorder.steps().front().expired;
    interest.when(!listed.empty());
    for (auto const& route : whole_table) {
        bool const is_removed = std::count(live.begin(), live.end(), route.name) == 0;
        REQUIRE_EQ(std::count(listed.begin(), listed.end(), route.name), is_removed ? 1 : 0);
        REQUIRE_EQ(expiry.removes(route), is_removed);
    }
}

// A new process has nothing cached.
PROPERTY(EarlierRunsOfAProcessDoNotChangeALaterOne, "", at_least(35)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    if (dice.percent(50)) let_routes_meet(dice, parts);
    if (dice.percent(25)) point_to_itself(dice, parts);
    auto const scenario = parts.built();

    auto const run = [](RoutingProcess& process, std::uint64_t seed, Profile const& profile) {
        TraceRecorder recorder;
        auto const outcome = sample(process, seed, profile, recorder);
        return transcript(recorder, outcome);
    };
    RoutingProcess reused(scenario);
    Lines previous;
    for (std::uint64_t seed = 0; seed < runs_per_scenario; ++seed) {
        auto const profile = any_profile(dice);
        RoutingProcess fresh(tested(parts, profile));
        auto const expected = run(fresh, seed, profile);
        REQUIRE_EQ(run(reused, seed, profile), expected);
        interest.when(seed > 0 && expected != previous);
        previous = expected;
    }
}

PROPERTY(ASetOfTheIndexHoldsTheRoutesThatMatchTogether, "", at_least(30)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    let_routes_meet(dice, parts);
    clear_lifetimes(parts);
    if (auto const routes = parts.searched().routes; dice.percent(50))
        for (auto const& route : routes) add_route(parts.searched(), route);
    parts.addresses.clear();  // Without LOOP-1, only one table is searched.
    RoutingTable const table(parts.searched().routes);

    for (auto const& way : ways(parts)) {
        auto const* match = way.first_match();
        if (match == nullptr || match->rule == Rule::match_4 || match->rule > Rule::match_5) continue;
        Route const& first = match->routes.front();
        auto const named =
            first.remote_service_name ? table.named(first.remote_service_name->text()) : table.unnamed();
        auto const set = first.broker_instance ? named.with_identifier(*first.broker_instance)
                                               : named.without_identifier();
        interest.when(set.size() > 1);
        REQUIRE_EQ(route_names(set), route_names(match->routes));
        REQUIRE_EQ(std::adjacent_find(set.begin(), set.end(), are_identical) != set.end(),
                   way.passes(Rule::choose_0));
    }
}

}  // namespace
}  // namespace ssbroute::testing
