#include "conformance/verdicts/wrong_outcome.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/verdicts/expected_steps.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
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
constexpr auto past = "2026-01-01T00:00:00Z";

auto mentions(auto... words) { return AllOf(HasSubstr(words)...); }
auto omits(char const* word) { return Not(HasSubstr(word)); }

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
    EXPECT_THAT(mistake(from_shop(routes), send_to(south)), mentions("Branch0", "also fits", "and 24 more"));
    routes.push_back(route("Longer").to("Kilns").at(south));
    EXPECT_THAT(mistake(from_shop(routes), send_to(south)),
                AllOf(mentions("Longer", "'Kilns'"), omits("Branch")));
    routes.push_back(route("Any").at(south));
    EXPECT_THAT(mistake(from_shop(routes), send_to(south)),
                AllOf(mentions("Any", "MATCH-2"), omits("Longer")));
    routes.push_back(route("Old").to("kiln").at(south));
    auto const steps = steps_for(from_shop(routes), {send_to("tcp://SOUTH:4022/")});
    EXPECT_THAT(steps.mistake,
                mentions("That is the address of Old", "case-sensitive", "also the address of Any"));
    EXPECT_TRUE(steps.not_taken.empty());
    EXPECT_THAT(steps_for(from_shop(routes), {Drop{}}).not_taken,
                ElementsAre(HasSubstr("Old"), HasSubstr("Any")));
    routes.push_back(route("Second").to("Kiln").at(south));
    EXPECT_THAT(mistake(from_shop(routes), Forward{Address(south)}), mentions("Second", "send, not forward"));
}

TEST(WrongOutcome, AnExactAddressAndMirrorOutrankBeingPermitted) {
    Route const main = route("Main").to("Kiln").with(guid_1).at(north);
    Route const old = route("Old").to("Kiln").with(guid_1).at(north).mirrored_at(spare).until(past);
    Route const store = route("Store").to("Store").at(north).mirrored_at(spare);
    Send const pair{Address(north), Address(spare)};
    EXPECT_THAT(mistake(from_shop({main, old, store}), pair),
                AllOf(mentions("Old", "EXPIRY-1"), omits("Main"), omits("Store")));
    EXPECT_THAT(mistake(from_shop({main, store}), pair), AllOf(HasSubstr("'Store'"), omits("Main")));
}

TEST(WrongOutcome, NamesBothALostMirrorAndAnExcludedRouteWithoutOne) {
    Route const pair = route("Pair").to("Kiln").with(guid_1).at(north).mirrored_at(spare);
    Route const store = route("Store").to("Store").at(north);
    EXPECT_THAT(mistake(from_shop({pair, store}), send_to(north)),
                AllOf(mentions("Pair", "The route is right", "missing"), omits("Store")));

    Route const old = route("Old").to("Kiln").at(north).until(past);
    Route const older = route("Older").to("kiln").at(north).until(past);
    for (auto const& excluded : {old, older})
        EXPECT_THAT(mistake(from_shop({pair, store, excluded}), send_to(north)),
                    AllOf(mentions("That is the address of Old", "EXPIRY-1", "Pair", "missing"),
                          omits("is right"), omits("Store")));
    EXPECT_THAT(mistake(from_shop({pair, old, older}), send_to(north)), omits("Older"));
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
    Route const to_b = route("ToB").to("Kiln").with(guid_2).until(past);
    EXPECT_THAT(mistake(from_shop({to_a}, databases), Deliver{"B"}), mentions("identifier", "LOCATE-1"));
    EXPECT_THAT(mistake(from_shop({to_a, to_b}, databases), Deliver{"B"}), mentions("ToB", "EXPIRY-1"));
}

TEST(WrongOutcome, SaysWhyNotLocal) {
    Database const target = database("A").offering({"Kiln"});
    EXPECT_THAT(mistake(from_shop({}, {target}), Deliver{"A"}), mentions("LOCAL", "none matches"));
    EXPECT_THAT(mistake(from_shop({route("Store").to("Store")}, {target}), Deliver{"A"}),
                AllOf(mentions("none matches", "MATCH-6"), omits("Store")));
    EXPECT_THAT(mistake(from_shop({}, {target, database("msdb").routing_by({route("Here")})}), Deliver{"A"}),
                mentions("none matches", "MATCH-6", "Here in msdb", "not searched"));
    EXPECT_THAT(
        mistake(from_shop({route("Here"), route("Main").to("Kiln").at(north)}, {target}), Deliver{"A"}),
        mentions("Here", "MATCH-2"));
    Database const identified = database("A").identified_by(guid_1).offering({"Kiln"});
    std::vector<Route> const routes = {route("Here"), route("Other").to("Kiln").with(guid_2),
                                       route("Main").to("Kiln").at(north)};
    EXPECT_THAT(mistake(from_shop(routes, {identified}).with(guid_1), Deliver{"A"}),
                mentions("Route Other", "MATCH-1", "Route Here", "MATCH-2"));
    EXPECT_THAT(mistake(incoming("Kiln").in({target, database("msdb").disabled()}), Deliver{"A"}),
                HasSubstr("ENABLED-3"));
}

TEST(WrongOutcome, SaysWhyNoRouteMayBeRequested) {
    Route const dynamic = route("Ask").to("SQL/ServiceBroker/BrokerConfiguration");
    Outcome const request = Delay{RouteRequest::made};
    EXPECT_THAT(mistake(from_shop({dynamic}).pending("Kiln"), request), mentions("pending", "MATCH-4"));
    EXPECT_THAT(mistake(from_shop({dynamic, route("Main").to("Kiln")}), request),
                mentions("Ask", "earlier step (MATCH-2)"));
    EXPECT_THAT(mistake(from_shop({route("Any")}), request),
                AllOf(HasSubstr("there is no route"), omits("Any")));
}

TEST(WrongOutcome, NamesAnExcludedRouteToTheDynamicRoutingService) {
    auto const reason = [](std::vector<Route> own, std::vector<Route> in_msdb) {
        auto text = mistake(from_shop(std::move(own), {database("msdb").routing_by(std::move(in_msdb))}),
                            Delay{RouteRequest::made});
        EXPECT_THAT(text, omits("there is no"));
        return text;
    };
    Route const dynamic = route("Ask").to(dynamic_routing_service);
    EXPECT_THAT(reason({route("Old").to(dynamic_routing_service).until(past)}, {dynamic}),
                AllOf(mentions("Old", "EXPIRY-1"), omits("Ask")));
    EXPECT_THAT(reason({}, {dynamic}), mentions("Ask in msdb", "SCOPE-1"));
    EXPECT_THAT(reason({route("Lower").to("sql/servicebroker/brokerconfiguration")}, {}),
                mentions("Lower", "NAME-1"));
}

TEST(WrongOutcome, ExplainsOnlyTheWrongMemberOfASet) {
    auto const scenario = from_shop({route("Main").to("Kiln").at(north), route("Any").at(south)});
    EXPECT_EQ(mistake(scenario, send_to(north)), "");
    EXPECT_THAT(steps_for(scenario, {send_to(north), send_to(south)}).mistake, mentions(south, "Any"));
}

TEST(WrongOutcome, EscapesLineBreaks) {
    auto const scenario =
        outgoing("Shop", "Kiln\n").in({database("Shop").routing_by({route("Ma\nin").to("Kiln").at(north)})});
    auto const text = OutcomeJudge{}.explanation(scenario, send_to("TCP://north:4022/\n"));
    EXPECT_THAT(text, mentions("got send to TCP://north:4022/\\u000a (", "Ma\\u000ain", "'Kiln\\u000a'"));
    auto const shadowed = from_shop({route("Main").to("Kiln").at(north), route("A\nny").at(spare)});
    EXPECT_THAT(OutcomeJudge{}.explanation(shadowed, send_to(south)),
                mentions("Route A\\u000any is not taken"));
}

}  // namespace
}  // namespace ssbroute::conformance::wrong_outcome_test
