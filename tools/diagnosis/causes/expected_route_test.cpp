#include "diagnosis/causes/expected_route.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "test_support/builders.hpp"

namespace ssbroute::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::StartsWith;

using ReasonLines = std::vector<std::string>;
constexpr auto now = "2026-01-01T00:00:00Z";

// Formats as `Sales.R: it is for ...`.
ReasonLines lines_of(std::vector<diagnosis::AlikeRoute> const& alike) {
    ReasonLines result;
    for (auto const& one : alike) result.push_back(one.database + "." + one.route + ": " + one.words);
    return result;
}

// Formats as `Sales.R MATCH-2: ...`.
ReasonLines lines_of(std::vector<diagnosis::Reason> const& reasons) {
    ReasonLines result;
    for (auto const& one : reasons)
        result.push_back(one.database + (one.database.empty() ? "" : ".") + one.route +
                         (one.rule ? " " + std::string(id(*one.rule)) : "") + ": " + one.words);
    return result;
}

Route local() { return route("AutoCreatedLocal"); }

// A message from Sales to OrderParts. Sales has these routes and AutoCreatedLocal.
ScenarioBuilder from_sales(std::vector<Route> routes) {
    routes.insert(routes.begin(), local());
    return outgoing("Sales", "OrderParts").now(now).in({database("Sales").routing_by(std::move(routes))});
}

RouteBuilder to(std::string service) { return route("R").to(std::move(service)).at("TCP://a:1"); }

TEST(ExpectedRoute, IsTaken) {
    auto const found = diagnosis::expected_route(from_sales({to("OrderParts")}), "R");
    EXPECT_THAT(found.taken_for, ElementsAre("sent to TCP://a:1"));
    EXPECT_THAT(lines_of(found.reasons), IsEmpty());
    EXPECT_THAT(lines_of(found.alike), IsEmpty());
}

// CHOOSE-3 picks one of them.
TEST(ExpectedRoute, IsTakenSometimes) {
    auto const found = diagnosis::expected_route(
        from_sales({to("OrderParts"), route("S").to("OrderParts").at("TCP://b:1")}), "S");
    EXPECT_THAT(found.taken_for, ElementsAre("sent to TCP://b:1"));
    EXPECT_THAT(lines_of(found.reasons), ElementsAre("Sales.S CHOOSE-3: 'R' was picked among 2"));
}

TEST(ExpectedRoute, IsNotTakenIfItsServiceNameDiffers) {
    auto const found = diagnosis::expected_route(from_sales({to("orderparts")}), "R");
    EXPECT_THAT(found.taken_for, IsEmpty());
    EXPECT_THAT(lines_of(found.reasons),
                ElementsAre("Sales.R MATCH-2: this route is for 'orderparts', the "
                            "message is for 'OrderParts': service names are case-sensitive"));
}

TEST(ExpectedRoute, IsShadowedByAnEarlierMatchingStep) {
    auto const found = diagnosis::expected_route(from_sales({to("OrderParts")}), "AutoCreatedLocal");
    EXPECT_THAT(
        lines_of(found.reasons),
        ElementsAre("Sales.AutoCreatedLocal MATCH-2: a route for exactly this service was found first"));
    EXPECT_THAT(lines_of(found.alike), IsEmpty());
}

TEST(ExpectedRoute, IsInTheTableOfAnotherDatabase) {
    auto const found = diagnosis::expected_route(
        outgoing("Sales", "OrderParts")
            .in({database("Sales").routing_by({local()}), database("msdb").routing_by({to("OrderParts")})}),
        "R");
    EXPECT_THAT(
        lines_of(found.reasons),
        ElementsAre("msdb.R SCOPE-1: it is in msdb, but messages from Sales use the routes in Sales"));
}

TEST(ExpectedRoute, SuggestsSimilarRoutesIfNoneHasTheName) {
    auto const found = diagnosis::expected_route(from_sales({to("Stock")}), "r");
    EXPECT_THAT(lines_of(found.reasons), ElementsAre("r: no route has this name"));
    EXPECT_THAT(lines_of(found.alike), ElementsAre("Sales.R: its name differs only in case"));
    EXPECT_THAT(
        lines_of(diagnosis::expected_route(from_sales({route("PartsRoute").to("Stock")}), "PartRoute").alike),
        ElementsAre("Sales.PartsRoute: it has a similar name"));
    EXPECT_THAT(lines_of(diagnosis::expected_route(from_sales({to("Stock")}), "Stock").alike),
                ElementsAre("Sales.R: it routes to a service with this name"));
    EXPECT_THAT(lines_of(diagnosis::expected_route(from_sales({to("Stock")}), "Nothing like it").alike),
                IsEmpty());
}

// ENABLED-2, REPLY-1.
TEST(ExpectedRoute, ExplainsDecisionsThatUseNoTable) {
    auto const disabled = diagnosis::expected_route(
        outgoing("Sales", "OrderParts").in({database("Sales").disabled().routing_by({to("OrderParts")})}),
        "R");
    EXPECT_THAT(lines_of(disabled.reasons),
                ElementsAre("R ENABLED-2: Service Broker is disabled, so no route is used"));
    auto const reply =
        diagnosis::expected_route(incoming("OrderParts")
                                      .sent_by(SentBy::target)
                                      .with(guid_1)
                                      .in({database("Sales").identified_by(guid_1).offering({"OrderParts"}),
                                           database("msdb").routing_by({to("OrderParts")})}),
                                  "R");
    EXPECT_THAT(lines_of(reply.reasons), ElementsAre(StartsWith("R REPLY-1: ")));
}

// LOOP-1: first the table of Sales, then that of msdb.
TEST(ExpectedRoute, InMsdbIsTakenAfterALoopback) {
    auto const scenario =
        outgoing("Sales", "OrderParts")
            .own_address("TCP://a:1")
            .in({database("Sales").routing_by({to("OrderParts")}), database("Parts").offering({"OrderParts"}),
                 database("msdb").routing_by({route("Here").to("OrderParts"), local()})});
    EXPECT_THAT(diagnosis::expected_route(scenario, "Here").taken_for,
                ElementsAre("delivered to the service in database 'Parts'"));
    EXPECT_THAT(diagnosis::expected_route(scenario, "R").taken_for,
                ElementsAre("delivered to the service in database 'Parts'"));
    EXPECT_THAT(
        lines_of(diagnosis::expected_route(scenario, "AutoCreatedLocal").reasons),
        ElementsAre("msdb.AutoCreatedLocal MATCH-2: a route for exactly this service was found first"));
}

}  // namespace
}  // namespace ssbroute::test
