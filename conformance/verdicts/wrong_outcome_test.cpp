#include "conformance/verdicts/wrong_outcome.hpp"

#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <set>

#include "conformance/generation/drawing.hpp"
#include "conformance/verdicts/expected_steps.hpp"
#include "formats/json/scenario_json.hpp"
#include "test_support/builders.hpp"

namespace ssbroute::conformance::wrong_outcome_test {
namespace {

using test::database;
using test::guid_1;
using test::guid_2;
using test::incoming;
using test::outgoing;
using test::route;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr auto north = "TCP://north:4022";
constexpr auto south = "TCP://south:4022";
constexpr auto spare = "TCP://spare:4022";

auto mentions(auto... words) { return AllOf(HasSubstr(words)...); }

test::ScenarioBuilder from_shop(std::vector<Route> routes, std::vector<Database> others = {}) {
    others.push_back(database("Shop").routing_by(std::move(routes)));
    return outgoing("Shop", "Kiln").in(std::move(others)).now("2026-06-01T00:00:00Z");
}

ExpectedSteps steps_for(Scenario const& scenario, std::vector<Outcome> const& replied) {
    return expected_steps(formats::write_scenario(scenario), {}, replied);
}

std::string mistake(Scenario const& scenario, Outcome const& outcome) {
    return steps_for(scenario, {outcome}).mistake;
}

Outcome send_to(char const* address) { return Send{Address(address)}; }

TEST(WrongOutcome, PrefersTheMostRelevantRouteBehindAGateway) {
    std::vector<Route> routes = {route("Main").to("Kiln").at(north)};
    for (int i = 0; i < 30; ++i) routes.push_back(route("Branch" + std::to_string(i)).to("Store").at(south));
    routes.push_back(route("Longer").to("Kilns").at(south));
    EXPECT_THAT(mistake(from_shop(routes), send_to(south)), mentions("Longer", "'Kilns'"));
    routes.push_back(route("Any").at(south));
    EXPECT_THAT(mistake(from_shop(routes), send_to(south)), mentions("Any", "MATCH-2"));
    routes.push_back(route("Old").to("kiln").at(south));
    auto const steps = steps_for(from_shop(routes), {send_to("tcp://SOUTH:4022/")});
    EXPECT_THAT(steps.mistake, mentions("Old", "case-sensitive", "MATCH-2"));
    EXPECT_THAT(steps.not_taken, ElementsAre(HasSubstr("Any")));
    routes.push_back(route("Second").to("Kiln").at(south));
    EXPECT_THAT(mistake(from_shop(routes), Forward{Address(south)}), mentions("Second", "send, not forward"));
}

TEST(WrongOutcome, FollowsThePathThatPicksTheRoutesIdentifier) {
    auto const steps =
        steps_for(from_shop({route("First").to("Kiln").with(guid_1).at("TCP://first:4022"),
                             route("Pair").to("Kiln").with(guid_2).at(north).mirrored_at(spare),
                             route("Single").to("Kiln").with(guid_2).at(south)}),
                  {send_to(south)});
    EXPECT_THAT(steps.mistake, mentions("Single", "Pair", "CHOOSE-1"));
    EXPECT_THAT(steps.outcome, HasSubstr(north));
    EXPECT_TRUE(steps.not_taken.empty());
}

TEST(WrongOutcome, ReportsAnotherTableOrAnUnknownAddress) {
    auto const scenario = from_shop({}, {database("msdb").routing_by({route("Relay").at(south)})});
    EXPECT_THAT(mistake(scenario, send_to(south)), mentions("Relay in msdb", "not searched", "SCOPE-1"));
    EXPECT_THAT(mistake(scenario, send_to("")), mentions("No route", "''"));
}

TEST(WrongOutcome, NamesTheFaultAfterARightRoute) {
    Route const plain = route("Main").to("Kiln").at(north);
    auto relay = incoming("Kiln").in({database("msdb").routing_by({plain})});
    EXPECT_THAT(mistake(relay, Forward{Address(north)}), mentions("Main", "forwarding", "FORWARD-1"));
    EXPECT_THAT(mistake(relay.forwarding(), send_to(north)), mentions("forward, not send", "FORWARD-2"));
    EXPECT_THAT(mistake(from_shop({plain}).own_address(north), send_to(north)),
                mentions("own address", "LOOP-1"));
    EXPECT_THAT(mistake(from_shop({plain}), Send{Address(north), Address(spare)}), HasSubstr("no mirror"));

    auto const mirrored = from_shop({plain, route("Pair").to("Kiln").at(north).mirrored_at(spare)});
    EXPECT_THAT(mistake(mirrored, send_to(north)), mentions("Pair", "missing", spare));
    EXPECT_THAT(mistake(mirrored, send_to(spare)), mentions("mirror address of Pair", north));
}

TEST(WrongOutcome, FindsTheAddressOfATransportRoute) {
    auto const scenario =
        outgoing("Shop", "TCP://south:4022/Kiln")
            .in({database("Shop").routing_by({route("ByName").at("TRANSPORT"), route("Any").at(north)})});
    EXPECT_THAT(mistake(scenario, send_to(south)), mentions("ByName", "CHOOSE-3"));
}

TEST(WrongOutcome, SaysWhyNotThatDatabase) {
    std::vector<Database> const databases = {
        database("A").identified_by(guid_1).offering({"Kiln"}).routing_by({route("Local")}),
        database("B").identified_by(guid_2).offering({"Kiln"}), database("Off").offering({"Kiln"}).disabled(),
        database("Lower").offering({"kiln"})};
    auto from_a = outgoing("A", "Kiln").in(databases);
    EXPECT_THAT(mistake(from_a, Deliver{"a"}), mentions("no database", "'a'"));
    EXPECT_THAT(mistake(from_a, Deliver{"Off"}), mentions("Off", "ENABLED-1"));
    EXPECT_THAT(mistake(from_a, Deliver{"Lower"}), mentions("'kiln'", "case-sensitive"));
    EXPECT_THAT(mistake(from_a, Deliver{"msdb"}), HasSubstr("no service 'Kiln'"));
    EXPECT_THAT(mistake(from_a, Deliver{"B"}), mentions("sending database", "LOCATE-2"));
    EXPECT_THAT(mistake(from_a.with(guid_2), Deliver{"A"}), mentions(guid_2, "LOCATE-1"));

    Route const to_a = route("ToA").to("Kiln").with(guid_1);
    Route const to_b = route("ToB").to("Kiln").with(guid_2).until("2026-01-01T00:00:00Z");
    EXPECT_THAT(mistake(from_shop({to_a}, databases), Deliver{"B"}), mentions("identifier", "LOCATE-1"));
    EXPECT_THAT(mistake(from_shop({to_a, to_b}, databases), Deliver{"B"}), mentions("ToB", "EXPIRY-1"));
}

TEST(WrongOutcome, SaysWhyNotLocal) {
    Database const target = database("A").offering({"Kiln"});
    EXPECT_THAT(mistake(from_shop({}, {target}), Deliver{"A"}), mentions("LOCAL", "there is none"));
    EXPECT_THAT(
        mistake(from_shop({route("Here"), route("Main").to("Kiln").at(north)}, {target}), Deliver{"A"}),
        mentions("Here", "MATCH-2"));
    EXPECT_THAT(mistake(incoming("Kiln").in({target, database("msdb").disabled()}), Deliver{"A"}),
                HasSubstr("ENABLED-3"));
}

TEST(WrongOutcome, SaysWhyNoRouteMayBeRequested) {
    Route const dynamic = route("Ask").to("SQL/ServiceBroker/BrokerConfiguration");
    Outcome const request = Delay{RouteRequest::made};
    EXPECT_THAT(mistake(from_shop({dynamic}).pending("Kiln"), request), mentions("pending", "MATCH-4"));
    EXPECT_THAT(mistake(from_shop({dynamic, route("Main").to("Kiln")}), request),
                HasSubstr("does not reach"));
}

TEST(WrongOutcome, ExplainsOnlyTheWrongMemberOfASet) {
    auto const scenario = from_shop({route("Main").to("Kiln").at(north), route("Any").at(south)});
    EXPECT_EQ(mistake(scenario, send_to(north)), "");
    EXPECT_THAT(steps_for(scenario, {send_to(north), send_to(south)}).mistake, mentions(south, "Any"));
}

// Read from full traces, independently of PermittedPaths.
std::set<Route const*> routes_ever_chosen(Scenario const& scenario, Profile const& profile) {
    RoutingProcess process(scenario);
    TraceRecorder recorder;
    explore(process, profile, OtherReadings::left_out, recorder, [](WayTaken const&) {});
    std::set<Route const*> chosen;
    std::vector<Route const*> table;
    for (auto const& step : recorder.steps()) {
        if (step.table) table = scenario.instance().database(*step.table)->routes.as_given();
        for (auto const* one : table)
            if (step.chosen == one->name) chosen.insert(one);
    }
    return chosen;
}

std::vector<Outcome> wrong_outcomes(Scenario const& scenario, Profile const& profile) {
    std::vector<Outcome> outcomes;
    for (auto const& one : scenario.instance().databases()) {
        outcomes.emplace_back(Deliver{one.name});
        for (auto const* row : one.routes.as_given()) {
            outcomes.emplace_back(Send{row->address, row->mirror_address});
            outcomes.emplace_back(Forward{row->mirror_address.value_or(row->address)});
        }
    }
    RoutingProcess process(scenario);
    for (auto const& permitted : answer(process, profile, OtherReadings::left_out).permitted)
        std::erase(outcomes, permitted);
    return outcomes;
}

TEST(WrongOutcome, AnExcludedRouteIsChosenOnNoPermittedPath) {
    generation::SeededDice dice(20260101);
    int excluded = 0;
    int right = 0;
    for (int run = 0; run < 500; ++run) {
        auto parts = generation::draw_scenario(dice);
        if (dice.percent(60)) let_routes_meet(dice, parts);
        if (dice.percent(40)) let_services_be_found(dice, parts, 60);
        if (dice.percent(30)) point_to_itself(dice, parts);
        auto const scenario = parts.built();
        auto const answers = static_cast<Answers>(dice.percent(50) ? 0 : dice.below(1U << readings.size()));
        SCOPED_TRACE(formats::to_line(formats::write_scenario(scenario)) + " " +
                     text(PartialProfile{answers, answers}));

        PermittedPaths paths(scenario, profile_of(answers));
        auto const chosen = routes_ever_chosen(scenario, paths.profile());
        for (auto const& outcome : wrong_outcomes(scenario, paths.profile())) {
            auto const wrong = explain_wrong_outcome(paths, outcome);
            ASSERT_THAT(wrong.sentence, AllOf(Not(""), Not(HasSubstr("picked"))));
            if (wrong.route == nullptr) continue;
            if (wrong.sentence.find("The route is right") == std::string::npos) {
                ++excluded;
                ASSERT_FALSE(chosen.contains(wrong.route)) << wrong.sentence;
            } else {
                ++right;
                auto const is_copy = [&](Route const* one) { return are_identical(*one, *wrong.route); };
                ASSERT_TRUE(std::any_of(chosen.begin(), chosen.end(), is_copy)) << wrong.sentence;
            }
        }
    }
    EXPECT_GT(excluded, 1000);
    EXPECT_GT(right, 200);
}

}  // namespace
}  // namespace ssbroute::conformance::wrong_outcome_test
