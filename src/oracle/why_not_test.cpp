#include "oracle/why_not.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdexcept>
#include <string>
#include <vector>

#include "oracle/answer.hpp"
#include "test_support/builders.hpp"
#include "test_support/decide.hpp"

namespace ssbroute::test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

constexpr auto new_year = "2026-01-01T00:00:00Z";

std::string line(WhyNot const& one) {
    return one.table + "." + one.route + " " + std::string(id(one.rule)) + ": " + one.because;
}

Texts lines(std::vector<WhyNot> const& reasons) {
    Texts result;
    for (auto const& one : reasons) result.push_back(line(one));
    return result;
}

// What is found where this is the outcome.
std::vector<WhyNot> reasons(Scenario const& scenario, std::string const& outcome,
                            Profile const& profile = {}) {
    RoutingProcess process(scenario);
    for (auto const& one : answer_with_ways(process, profile))
        if (text(one.outcome) == outcome) return explained(process, one, profile).explanation.why_not;
    throw std::runtime_error("no way leads to " + outcome);
}

// What is said where this is the outcome.
Texts why(Scenario const& scenario, std::string const& outcome, Profile const& profile = {}) {
    return lines(reasons(scenario, outcome, profile));
}

// What is said on a way with these answers.
Texts why(Scenario const& scenario, ScriptedArbiter arbiter) {
    RoutingProcess process(scenario);
    TraceRecorder recorder;
    process.run(arbiter, recorder);
    return lines(why_not(scenario, recorder.steps()));
}

// A message to Svc is sent by the route Chosen; what is said of the others.
Texts beside_a_named_route(std::vector<Route> routes) {
    routes.insert(routes.begin(), route("Chosen").to("Svc").at("TCP://a:1"));
    return why(outgoing("A", "Svc").now(new_year).in({database("A").routing_by(std::move(routes))}),
               "send TCP://a:1");
}

std::string of_a_route_to(std::string service) {
    return beside_a_named_route({route("R").to(std::move(service))}).at(0);
}

TEST(WhyNot, NothingIsSaidOfTheChosenRoute) { EXPECT_THAT(beside_a_named_route({}), IsEmpty()); }

TEST(WhyNot, TellsThatLetterCaseCounts) {
    EXPECT_EQ(
        of_a_route_to("svc"),
        "A.R MATCH-2: this route is for 'svc', the message is for 'Svc': service names are case-sensitive");
    EXPECT_EQ(
        of_a_route_to("SvC"),
        "A.R MATCH-2: this route is for 'SvC', the message is for 'Svc': service names are case-sensitive");
}

TEST(WhyNot, TellsThePlaceOfADifferenceThatCannotBeSeen) {
    EXPECT_EQ(of_a_route_to("S\tc"),
              "A.R MATCH-2: this route is for 'S\tc', the message is for 'Svc': they differ at byte 2");
    EXPECT_EQ(of_a_route_to("Sv\xC3\xA7"),
              "A.R MATCH-2: this route is for 'Sv\xC3\xA7', the message is for 'Svc': they differ at byte 3");
    EXPECT_EQ(of_a_route_to("Sv\x7F"),
              "A.R MATCH-2: this route is for 'Sv\x7F', the message is for 'Svc': they differ at byte 3");
    EXPECT_EQ(of_a_route_to("Sv "),
              "A.R MATCH-2: this route is for 'Sv ', the message is for 'Svc': they differ at byte 3");
    EXPECT_EQ(of_a_route_to("Sv~"), "A.R MATCH-2: this route is for 'Sv~', the message is for 'Svc'");
}

TEST(WhyNot, BytesAreCountedNotCharacters) {
    auto const reasons =
        why(outgoing("A", "\xC3\xA9x")
                .in({
                    database("A").routing_by(
                        {route("R").to("\xC3\xA8x"), route("Q").to("\xC3\xA9y"), route("P").at("TCP://a:1")}),
                }),
            "send TCP://a:1");
    EXPECT_THAT(reasons,
                ElementsAre("A.R MATCH-2: this route is for '\xC3\xA8x', the message is for '\xC3\xA9x': "
                            "they differ at byte 2",
                            "A.Q MATCH-2: this route is for '\xC3\xA9y', the message is for '\xC3\xA9x'"));
}

TEST(WhyNot, NamesBothServicesWhereTheRoutesGoesOn) {
    EXPECT_EQ(of_a_route_to("Svc2"), "A.R MATCH-2: this route is for 'Svc2', the message is for 'Svc'");
    EXPECT_EQ(of_a_route_to("Svc "),
              "A.R MATCH-2: this route is for 'Svc ', the message is for 'Svc': they differ at byte 4");
}

TEST(WhyNot, NamesBothServicesWhereTheRoutesEndsBefore) {
    EXPECT_EQ(of_a_route_to("Sv"), "A.R MATCH-2: this route is for 'Sv', the message is for 'Svc'");
    EXPECT_EQ(of_a_route_to(""), "A.R MATCH-2: this route is for '', the message is for 'Svc'");
}

TEST(WhyNot, AServiceNameThatDiffersIsToldAtTheStepThatAsksForSuchARoute) {
    auto const by_identifier = route("R").to("svc").with(guid_1);
    EXPECT_EQ(
        beside_a_named_route({by_identifier}).at(0),
        "A.R MATCH-3: this route is for 'svc', the message is for 'Svc': service names are case-sensitive");
    auto const given =
        outgoing("A", "Svc")
            .with(guid_1)
            .in({
                database("A").routing_by({route("Chosen").to("Svc").at("TCP://a:1"), by_identifier}),
            });
    EXPECT_THAT(why(given, "send TCP://a:1"), ElementsAre("A.R MATCH-1: this route is for 'svc', the message "
                                                          "is for 'Svc': service names are case-sensitive"));
}

TEST(WhyNot, IdentifierDiffers) {
    auto const scenario = outgoing("A", "Svc")
                              .with(guid_1)
                              .in({
                                  database("A").routing_by({route("R").to("Svc").with("Broker"),
                                                            route("Q").to("Svc").at("TCP://a:1")}),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R MATCH-1: this route is for the identifier Broker, the message is for "
                            "11111111-1111-1111-1111-111111111111"));
}

TEST(WhyNot, AnotherIdentifierWasPicked) {
    auto const scenario = outgoing("A", "Svc")
                              .in({
                                  database("A").routing_by({
                                      route("R").to("Svc").with(guid_1).at("TCP://a:1"),
                                      route("Q").to("Svc").with("Broker").at("TCP://b:1"),
                                  }),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.Q MATCH-3: an identifier other than Broker was picked"));
    EXPECT_THAT(
        why(scenario, "send TCP://b:1"),
        ElementsAre("A.R MATCH-3: an identifier other than 11111111-1111-1111-1111-111111111111 was picked"));
}

TEST(WhyNot, AnEarlierStepEndedMatching) {
    EXPECT_THAT(
        beside_a_named_route({route("R").to("Svc").with(guid_1), route("Q"), route("P").with(guid_1)}),
        ElementsAre("A.R MATCH-2: a route for exactly this service was found first",
                    "A.Q MATCH-2: a route for exactly this service was found first",
                    "A.P MATCH-2: a route for exactly this service was found first"));
}

TEST(WhyNot, Match1EndedMatching) {
    auto const scenario =
        outgoing("A", "Svc")
            .with(guid_1)
            .in({
                database("A").routing_by(
                    {route("R").to("Svc"), route("Q").to("Svc").with(guid_1).at("TCP://a:1")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R MATCH-1: a route for exactly this service and identifier was found first"));
}

TEST(WhyNot, Match3EndedMatching) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by({route("R"), route("Q").to("Svc").with(guid_1).at("TCP://a:1")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R MATCH-3: a route for this service and some identifier was found first"));
}

TEST(WhyNot, Match4EndedMatching) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by({route("R"), route("D").to(dynamic_routing_service)}),
            });
    EXPECT_THAT(why(scenario, "delay, route requested"),
                ElementsAre("A.R MATCH-4: the dynamic routing service is asked first"));
}

TEST(WhyNot, WaitingForAnAnswerEndedMatching) {
    auto const scenario = outgoing("A", "Svc")
                              .pending("Svc")
                              .in({
                                  database("A").routing_by(
                                      {route("R").at("TCP://a:1"), route("D").to(dynamic_routing_service)}),
                              });
    EXPECT_EQ(why(scenario, ScriptedArbiter().reading(PendingRouteRequest::delay)).at(0),
              "A.R MATCH-4: the dynamic routing service is asked first");
}

TEST(WhyNot, ExpiredAt) {
    EXPECT_THAT(
        beside_a_named_route({route("R").to("Svc").at("TCP://b:1").until("2025-12-31T23:00:00-01:00"),
                              route("Q").to("Other").until("2025-06-01T12:00:00.5Z")}),
        ElementsAre(
            "A.R EXPIRY-1: it expired at 2026-01-01T00:00:00Z; the current time is 2026-01-01T00:00:00Z",
            "A.Q EXPIRY-1: it expired at 2025-06-01T12:00:00.5Z; the current time is 2026-01-01T00:00:00Z"));
}

TEST(WhyNot, AnExpiredRouteThatIsKeptIsNotToldToBeExpired) {
    auto const scenario =
        outgoing("A", "Svc")
            .now(new_year)
            .begun_at("2025-01-01T00:00:00Z")
            .in({
                database("A").routing_by(
                    {route("R").to("Svc").at("TCP://a:1").until("2025-06-01T00:00:00Z"), route("Q")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.Q MATCH-2: a route for exactly this service was found first"));
}

TEST(WhyNot, ARouteWithOnlyAnIdentifierIsTakenByNoStep) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({database("A").routing_by({route("R").with(guid_1), route("Q").at("TCP://a:1")})});
    EXPECT_THAT(
        why(scenario, "send TCP://a:1"),
        ElementsAre("A.R MATCH-5: it has an identifier and no service name: no message can match it"));
}

TEST(WhyNot, WhereARouteWithOnlyAnIdentifierIsTakenAnotherDiffersInItsIdentifier) {
    std::vector<Route> const routes = {route("R").with(guid_1).at("TCP://a:1"),
                                       route("Q").with("Broker").at("TCP://b:1")};
    Profile last_resort;
    last_resort.prefer(Reading::identifier_only_route,
                       static_cast<AnswerNumber>(IdentifierOnlyRoute::last_resort));
    auto const scenario = outgoing("A", "Svc").in({database("A").routing_by(routes)});
    EXPECT_THAT(why(ScenarioBuilder(scenario).with(guid_1), "send TCP://a:1", last_resort),
                ElementsAre("A.Q MATCH-5: this route is for the identifier Broker, the message is for "
                            "11111111-1111-1111-1111-111111111111"));
    EXPECT_THAT(why(scenario, "send TCP://a:1", last_resort),
                ElementsAre("A.Q MATCH-5: an identifier other than Broker was picked"));
}

TEST(WhyNot, DoesNotCallALastResortRouteUnmatchableForAnotherIdentifier) {
    Profile last_resort;
    last_resort.prefer(Reading::identifier_only_route,
                       static_cast<AnswerNumber>(IdentifierOnlyRoute::last_resort));
    auto const scenario =
        outgoing("A", "Svc").with(guid_1).in({database("A").routing_by({route("R").with("Broker")})});
    EXPECT_THAT(why(scenario, "delay", last_resort),
                ElementsAre(::testing::StartsWith("A.R MATCH-5: this route is for the identifier Broker")));
}

TEST(WhyNot, BlamesTheMissingServiceNameIfNoIdentifierWouldMatch) {
    auto const scenario =
        outgoing("A", "Svc").with(guid_1).in({database("A").routing_by({route("R").with("Broker")})});
    EXPECT_THAT(why(scenario, "delay"),
                ElementsAre(::testing::EndsWith("no service name: no message can match it")));
    // The trace alone does not show the reading.
    EXPECT_THAT(why(scenario, ScriptedArbiter()),
                ElementsAre(::testing::EndsWith("no service name, and its identifier is not the message's")));
}

TEST(WhyNot, ARouteOfLastResortWasTriedWhereTheDynamicRoutingServiceIsAskedLast) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by({route("R").with(guid_1), route("D").to(dynamic_routing_service)}),
            });
    EXPECT_EQ(why(scenario, ScriptedArbiter().reading(DynamicRoutingOrder::when_nothing_matches)).at(0),
              "A.R MATCH-5: it has an identifier and no service name: no message can match it");
}

TEST(WhyNot, LocalWithoutService) {
    auto const scenario = outgoing("A", "Svc")
                              .in({
                                  database("A").routing_by({route("R"), route("Q").at("TCP://a:1")}),
                                  database("B").offering({"Svc"}).disabled(),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R CHOOSE-2: no database with an enabled broker has the service 'Svc'"));
}

TEST(WhyNot, LocalWithoutServiceAlone) {
    auto const scenario = outgoing("A", "Svc").in({database("A").routing_by({route("R")})});
    EXPECT_THAT(why(scenario, "delay"),
                ElementsAre("A.R CHOOSE-2: no database with an enabled broker has the service 'Svc'"));
}

TEST(WhyNot, LocalWithoutServiceIsNotTheReasonWhereAnEarlierStepChose) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by({route("R"), route("Q").at("TCP://a:1").mirrored_at("TCP://b:1")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://a:1 or TCP://b:1"),
                ElementsAre("A.R CHOOSE-1: 'Q' comes first: it has a mirror address"));
}

TEST(WhyNot, AnotherWasPickedAmongTheCandidates) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by(
                    {route("R").at("TCP://a:1"), route("Q").at("TCP://b:1"), route("P").at("TCP://c:1")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://b:1"),
                ElementsAre("A.R CHOOSE-3: 'Q' was picked among 3", "A.P CHOOSE-3: 'Q' was picked among 3"));
}

TEST(WhyNot, CountsIdenticalCandidatesOnce) {
    auto const scenario = outgoing("A", "Svc")
                              .in({database("A").routing_by({
                                  route("R").at("TCP://a:1").mirrored_at("TCP://m:1"),
                                  route("P").at("TCP://b:1").mirrored_at("TCP://m:1"),
                                  route("Q").at("TCP://a:1").mirrored_at("TCP://n:1"),
                              })});
    EXPECT_THAT(why(scenario, "send TCP://b:1 or TCP://m:1"),
                ElementsAre("A.R CHOOSE-1: 'P' was picked among 2", "A.Q CHOOSE-1: 'P' was picked among 2"));
}

TEST(WhyNot, AnEarlierStepChose) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").offering({"Svc"}).routing_by(
                    {route("R").at("TCP://a:1"), route("Q").at("TRANSPORT"), route("P").at("LOCAL")}),
            });
    EXPECT_THAT(
        why(scenario, "deliver A"),
        ElementsAre("A.R CHOOSE-2: 'P' comes first: it is LOCAL, and the service is in this instance",
                    "A.Q CHOOSE-2: 'P' comes first: it is LOCAL, and the service is in this instance"));
}

TEST(WhyNot, AMirroredRouteWasChosenBefore) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by(
                    {route("R").at("TCP://a:1"), route("Q").at("TCP://b:1").mirrored_at("TCP://c:1")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://b:1 or TCP://c:1"),
                ElementsAre("A.R CHOOSE-1: 'Q' comes first: it has a mirror address"));
}

TEST(WhyNot, CountsAsOneWithTheChosenRoute) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by({route("R").at("TCP://a:1"), route("Q").at("tcp://a:1")}),
            });
    EXPECT_THAT(
        why(scenario, "send TCP://a:1"),
        ElementsAre("A.Q CHOOSE-0: it duplicates 'R': identifier, service name and address are equal"));
}

TEST(WhyNot, ThatRoutesCountAsOneDoesNotEndMatching) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by({route("R").to("Svc").at("TCP://a:1"),
                                          route("Q").to("Svc").at("TCP://a:1"),
                                          route("P").to("Svc").with(guid_1).at("TCP://b:1")}),
            });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                testing::Contains("A.P MATCH-2: a route for exactly this service was found first"));
}

TEST(WhyNot, ATwinWithoutMirrorAddressCountsAsOneWithTheMirroredRoute) {
    auto const scenario =
        outgoing("A", "Svc")
            .in({
                database("A").routing_by(
                    {route("R").at("TCP://a:1"), route("Q").at("TCP://a:1").mirrored_at("TCP://b:1")}),
            });
    EXPECT_THAT(
        why(scenario, "send TCP://a:1 or TCP://b:1"),
        ElementsAre("A.R CHOOSE-0: it duplicates 'Q': identifier, service name and address are equal"));
}

TEST(WhyNot, ARepresentativeWithoutMirrorAddressStandsForAMirroredRoute) {
    // Both classes are represented by their members without mirror address.
    auto const scenario = outgoing("A", "Svc")
                              .in({
                                  database("A").routing_by({
                                      route("R").at("TCP://a:1"),
                                      route("Q").at("TCP://a:1").mirrored_at("TCP://m:1"),
                                      route("P").at("TCP://b:1"),
                                      route("O").at("TCP://b:1").mirrored_at("TCP://m:1"),
                                  }),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.Q CHOOSE-0: it duplicates 'R': identifier, service name and address are equal",
                            "A.P CHOOSE-3: 'R' was picked among 2",
                            "A.O CHOOSE-0: it duplicates a route that has no mirror address"));
}

TEST(WhyNot, TheDestinationWasNotFoundAndAnotherRouteWasChosen) {
    auto const scenario = outgoing("A", "Svc")
                              .with(guid_3)
                              .in({
                                  database("A").offering({"Svc"}).routing_by({
                                      route("R").at("LOCAL"),
                                      route("Q").at("TCP://a:1"),
                                      route("P").at("TCP://b:1"),
                                      route("O").at("TRANSPORT"),
                                  }),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R LOCATE-4: the service was not found here, and another route was chosen",
                            "A.P CHOOSE-3: 'Q' was picked among 2",
                            "A.O CHOOSE-3: 'Q' comes first: it has a network address"));
}

TEST(WhyNot, EveryLocalRouteIsSetAsideWhereTheDestinationWasNotFound) {
    auto const scenario = outgoing("A", "Svc")
                              .with(guid_3)
                              .in({
                                  database("A").offering({"Svc"}).routing_by({
                                      route("R").at("LOCAL"),
                                      route("Q").at("TCP://a:1"),
                                      route("P").at("local"),
                                  }),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R LOCATE-4: the service was not found here, and another route was chosen",
                            "A.P LOCATE-4: the service was not found here, and another route was chosen"));
}

TEST(WhyNot, WhereTheProcessStopsOtherRoutesWereChosenBefore) {
    auto const scenario = outgoing("A", "Svc")
                              .with(guid_3)
                              .in({
                                  database("A").offering({"Svc"}).routing_by(
                                      {route("R").at("LOCAL"), route("Q").at("TCP://a:1")}),
                              });
    EXPECT_THAT(
        why(scenario, "delay"),
        ElementsAre("A.Q CHOOSE-2: 'R' comes first: it is LOCAL, and the service is in this instance"));
}

TEST(WhyNot, NothingIsSaidWhereNoTableWasInScope) {
    EXPECT_THAT(why(outgoing("A", "Svc").in({database("A").disabled().routing_by({route("R")})}), "delay"),
                IsEmpty());
    auto const reply = incoming("Svc")
                           .sent_by(SentBy::target)
                           .with(guid_1)
                           .in({
                               database("msdb").routing_by({route("M")}),
                               database("A").identified_by(guid_1).offering({"Svc"}),
                           });
    EXPECT_THAT(why(reply, "deliver A"), IsEmpty());
}

TEST(WhyNot, OnlyTheTableInScopeIsTold) {
    auto const scenario = outgoing("A", "Svc")
                              .in({
                                  database("msdb").routing_by({route("M")}),
                                  database("A").routing_by({route("R").to("X"), route("Q").at("TCP://a:1")}),
                                  database("B").routing_by({route("P")}),
                              });
    EXPECT_THAT(why(scenario, "send TCP://a:1"),
                ElementsAre("A.R MATCH-2: this route is for 'X', the message is for 'Svc'"));
}

TEST(WhyNot, TheRoutesAreInTheOrderOfTheTable) {
    auto const reasons = beside_a_named_route(
        {route("9"), route("1").to("X"), route("5").to("Svc").with(guid_1), route("2").to("Svc2")});
    Texts order;
    for (auto const& one : reasons) order.push_back(one.substr(0, 3));
    EXPECT_THAT(order, ElementsAre("A.9", "A.1", "A.5", "A.2"));
}

TEST(WhyNot, AfterALoopBothTablesAreToldTheSendingDatabasesFirst) {
    auto const scenario =
        outgoing("A", "Svc")
            .own_address("TCP://here:1")
            .forwarding()
            .in({
                database("msdb").routing_by({route("M").to("svc"), route("N").at("TCP://a:1")}),
                database("A").routing_by({route("R").to("Svc").at("TCP://here:1"), route("Q")}),
            });
    EXPECT_THAT(why(scenario, "forward TCP://a:1"),
                ElementsAre("A.Q MATCH-2: a route for exactly this service was found first",
                            "msdb.M MATCH-2: this route is for 'svc', the message is for 'Svc': service "
                            "names are case-sensitive"));
}

TEST(WhyNot, AfterALoopComparesRoutesWithTheCarriedIdentifier) {
    auto const scenario =
        outgoing("A", "Svc")
            .own_address("TCP://here:1")
            .in({
                database("msdb").routing_by({route("M").to("Svc").with(guid_2)}),
                database("A").routing_by({route("R").to("Svc").with(guid_1).at("TCP://here:1")}),
            });
    EXPECT_THAT(why(scenario, "delay"),
                ElementsAre(std::string("msdb.M MATCH-1: this route is for the identifier ") + guid_2 +
                            ", the message is for " + guid_1));
}

TEST(WhyNot, AfterALoopOfMsdbItsTableIsToldTwice) {
    auto const scenario = outgoing("msdb", "Svc")
                              .own_address("TCP://here:1")
                              .in({
                                  database("msdb").offering({"Svc"}).routing_by(
                                      {route("M").to("Svc").at("TCP://here:1"), route("N")}),
                              });
    auto const found = reasons(scenario, "drop");
    EXPECT_THAT(lines(found),
                ElementsAre("msdb.N MATCH-2: a route for exactly this service was found first",
                            "msdb.N MATCH-2: a route for exactly this service was found first"));
    EXPECT_EQ(found.at(0).round, 0U);
    EXPECT_EQ(found.at(1).round, 1U);
}

TEST(WhyNot, WhereTheLoopEndsBeforeMatchingOneTableIsTold) {
    auto const scenario =
        outgoing("A", "Svc")
            .own_address("TCP://here:1")
            .in({
                database("msdb").disabled().routing_by({route("M")}),
                database("A").routing_by({route("R").to("Svc").at("TCP://here:1"), route("Q")}),
            });
    EXPECT_THAT(why(scenario, "drop"),
                ElementsAre("A.Q MATCH-2: a route for exactly this service was found first"));
}

TEST(WhyNot, TheSupposedLocalRouteIsNoRouteOfTheTable) {
    auto const scenario = outgoing("A", "Svc")
                              .with(guid_1)
                              .in({
                                  database("A").identified_by(guid_1).offering({"Svc"}).routing_by(
                                      {route("R").to("svc"), route("").to("Other")}),
                              });
    EXPECT_THAT(why(scenario, "deliver A"),
                ElementsAre("A.R MATCH-2: this route is for 'svc', the message is for 'Svc': service names "
                            "are case-sensitive",
                            "A. MATCH-2: this route is for 'Other', the message is for 'Svc'"));
}

}  // namespace
}  // namespace ssbroute::test
