#include "diagnosis/causes/cause.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "test_support/builders.hpp"

namespace ssbroute::test {
namespace {

using diagnosis::NamedInstance;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

using ToldLines = std::vector<std::string>;
constexpr auto time_of_causes = "2026-01-01T00:00:00Z";

Route auto_created_local() { return route("AutoCreatedLocal"); }
RouteBuilder route_to(std::string service) { return route("R").to(std::move(service)).at("TCP://a:1"); }

// To OrderParts, from Sales with these routes beside AutoCreatedLocal.
ScenarioBuilder sales_with(std::vector<Route> routes, std::vector<Database> others = {}) {
    routes.insert(routes.begin(), auto_created_local());
    others.insert(others.begin(), database("Sales").routing_by(std::move(routes)));
    return outgoing("Sales", "OrderParts").now(time_of_causes).in(std::move(others));
}

// Each cause, and behind it its statement or advice.
ToldLines told(Scenario const& scenario, diagnosis::Surroundings const& surroundings = {}) {
    ToldLines lines;
    for (auto const& cause : diagnosis::causes(scenario, surroundings)) {
        lines.push_back(cause.sentence);
        lines.push_back(cause.change ? diagnosis::tsql(*cause.change) : cause.advice);
    }
    return lines;
}

TEST(Causes, AreNoneWhereTheMessageArrives) {
    EXPECT_THAT(told(sales_with({route_to("OrderParts")})), IsEmpty());
    EXPECT_THAT(told(sales_with({route_to("orderparts")}, {database("Parts").offering({"OrderParts"})})),
                IsEmpty());
}

// NAME-1.
TEST(Causes, ANameThatOnlyLooksAlike) {
    EXPECT_THAT(
        told(sales_with({route("OrderPartsRoute").to("orderparts").at("TCP://a:1")})),
        ElementsAre("Route OrderPartsRoute is for 'orderparts', the message for 'OrderParts': letter case "
                    "counts.",
                    "ALTER ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts';"));
    EXPECT_THAT(
        told(sales_with({route_to("OrderParts ")})),
        ElementsAre("Route R is for 'OrderParts ', the message for 'OrderParts': space at an end counts.",
                    "ALTER ROUTE R WITH SERVICE_NAME = 'OrderParts';"));
    EXPECT_THAT(
        told(sales_with({route_to("orderＰarts")})),
        ElementsAre("Route R is for 'orderＰarts', the message for 'OrderParts': letter case and width "
                    "count.",
                    "ALTER ROUTE R WITH SERVICE_NAME = 'OrderParts';"));
}

TEST(Causes, ARouteInUseStaysAsItIs) {
    std::vector<ServiceName> const in_use = {ServiceName("OrderParts"), ServiceName("orderparts")};
    EXPECT_THAT(
        told(sales_with({route_to("orderparts")}), {{}, in_use}),
        ElementsAre("Route R is for 'orderparts', the message for 'OrderParts': letter case counts.",
                    "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://a:1';"));
}

TEST(Causes, TheMessageHasTheWrongName) {
    ToldLines const expected = {
        "The service is called 'orderparts', the message is for 'OrderParts': letter case counts.",
        "Begin the conversation again with TO SERVICE 'orderparts'."};
    EXPECT_EQ(told(sales_with({}, {database("Parts").offering({"orderparts"})})), expected);
    std::vector<NamedInstance> const others = {
        {"parts",
         Instance::create({.databases = {database("Parts").offering({"orderparts"}), database("msdb")}})
             .value()}};
    EXPECT_EQ(told(sales_with({route_to("orderparts")}), {others}), expected);
}

// A guess takes nothing away.
TEST(Causes, AMisspeltName) {
    EXPECT_THAT(
        told(sales_with({route_to("OrderPart")})),
        ElementsAre("Route R is for 'OrderPart', the message for 'OrderParts'.",
                    "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://a:1';"));
    EXPECT_THAT(told(sales_with({route("OrderParts").to("Stock").at("TCP://a:1")})),
                ElementsAre("'OrderParts' is the name of a route; the service is called 'Stock'.",
                            "Begin the conversation again with TO SERVICE 'Stock'."));
}

TEST(Causes, NumberedNamesAreNotMisspelt) {
    auto const scenario = outgoing("Sales", "Parts1")
                              .in({database("Sales").routing_by(
                                  {auto_created_local(), route("R").to("Parts2").at("TCP://a:1")})});
    EXPECT_EQ(told(scenario).front(),
              "Sales has no route for 'Parts1', and no database on this server has that service.");
}

// EXPIRY-1.
TEST(Causes, AnExpiredRoute) {
    EXPECT_THAT(told(sales_with({route_to("OrderParts").until("2025-01-01T00:00:00Z")})),
                ElementsAre("Route R for 'OrderParts' expired at 2025-01-01T00:00:00Z.",
                            "ALTER ROUTE R WITH LIFETIME = 315360000;"));
}

// MATCH-1.
TEST(Causes, ARouteForAnotherIdentifier) {
    EXPECT_THAT(told(sales_with({route_to("OrderParts").with(guid_1)}).with(guid_2)),
                ElementsAre("Route R is for the database with broker identifier '" + std::string(guid_1) +
                                "', the message for '" + guid_2 + "'.",
                            "ALTER ROUTE R WITH BROKER_INSTANCE = '" + std::string(guid_2) + "';"));
}

// LOCATE-1.
TEST(Causes, AStaleIdentifierOfALocalRoute) {
    auto const parts = database("Parts").identified_by(guid_2).offering({"OrderParts"});
    EXPECT_EQ(told(sales_with({route_to("OrderParts").with(guid_1).at("LOCAL")}, {parts})).back(),
              "ALTER ROUTE R WITH BROKER_INSTANCE = '" + std::string(guid_2) + "';");
    EXPECT_EQ(told(sales_with({route_to("OrderParts").with(guid_1).at("LOCAL")},
                              {database("Parts").offering({"OrderParts"})}))
                  .back(),
              "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'LOCAL';");
}

TEST(Causes, AnIdentifierOfTheMessageThatLeadsNowhere) {
    auto const scenario =
        sales_with({}, {database("Parts").identified_by(guid_2).offering({"OrderParts"})}).with(guid_1);
    EXPECT_THAT(
        told(scenario),
        ElementsAre("The message is for the database with broker identifier '" + std::string(guid_1) +
                        "', which no database here is known to have; the service is in Parts.",
                    "Begin the conversation again without an identifier, or with service_broker_guid of "
                    "sys.databases."));
}

// DEFINE-6.
TEST(Causes, AnAddressWithAWrongForm) {
    EXPECT_THAT(told(sales_with({route_to("OrderParts").at("TCP://host2")})),
                ElementsAre("The address of route R, 'TCP://host2', has no port.",
                            "ALTER ROUTE R WITH ADDRESS = 'TCP://host2:4022';"));
    EXPECT_EQ(told(sales_with({route_to("OrderParts").at("TCP://host2:1433")})).back(),
              "ALTER ROUTE R WITH ADDRESS = 'TCP://host2:4022';");
}

// ENABLED-1 to ENABLED-3.
TEST(Causes, ADisabledBroker) {
    EXPECT_THAT(told(outgoing("Sales", "OrderParts")
                         .in({database("Sales").disabled().routing_by({route_to("OrderParts")})})),
                ElementsAre("Service Broker is switched off in database Sales.",
                            "ALTER DATABASE Sales SET ENABLE_BROKER;"));
    EXPECT_THAT(
        told(sales_with({}, {database("Parts").disabled().offering({"OrderParts"})})),
        ElementsAre("Service 'OrderParts' is in database Parts, where Service Broker is switched off.",
                    "ALTER DATABASE Parts SET ENABLE_BROKER;"));
    EXPECT_EQ(told(incoming("OrderParts").in({database("msdb").disabled()})).front(),
              "Service Broker is switched off in database msdb.");
}

// Message 9772.
TEST(Causes, ARestoredCopyNeedsAnIdentifierOfItsOwn) {
    auto const scenario =
        outgoing("Copy", "OrderParts")
            .in({database("Sales").identified_by(guid_1),
                 database("Copy").identified_by(guid_1).disabled().routing_by({route_to("OrderParts")})});
    EXPECT_EQ(told(scenario).back(), "ALTER DATABASE Copy SET NEW_BROKER;");
}

// SCOPE-1, MATCH-7.
TEST(Causes, AMissingRoute) {
    EXPECT_THAT(
        told(sales_with({}, {database("msdb").routing_by({route_to("OrderParts")})})),
        ElementsAre("Route R of msdb does not count: messages from Sales go by the routes of Sales only.",
                    "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://a:1';"));
    EXPECT_THAT(
        told(outgoing("Sales", "OrderParts")
                 .in({database("Sales"), database("Parts").offering({"OrderParts"})})),
        ElementsAre(
            "Service 'OrderParts' is on this server, in database Parts, but Sales has no route to it.",
            "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'LOCAL';"));
    EXPECT_THAT(
        told(incoming("OrderParts").in({database("Parts").offering({"OrderParts"}), database("msdb")})),
        ElementsAre("Service 'OrderParts' is on this server, in database Parts, but msdb has no route to it.",
                    "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'LOCAL';"));
    EXPECT_THAT(
        told(sales_with({})),
        ElementsAre(
            "Sales has no route for 'OrderParts', and no database on this server has that service.",
            "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://SERVER:4022';"));
}

// CHOOSE-2.
TEST(Causes, ALocalRouteWithoutTheService) {
    EXPECT_THAT(told(sales_with({route_to("OrderParts").at("LOCAL")})),
                ElementsAre("Route R looks for 'OrderParts' on this server, where no database has it.",
                            "ALTER ROUTE R WITH ADDRESS = 'TCP://SERVER:4022';"));
}

TEST(Causes, AnotherServerHasTheService) {
    std::vector<NamedInstance> const others = {
        {"parts",
         Instance::create({.addresses = {Address("TCP://localhost:5000"), Address("TCP://parts:5000")},
                           .databases = {database("Parts").offering({"OrderParts"}), database("msdb")}})
             .value()}};
    EXPECT_THAT(
        told(sales_with({}), {others}),
        ElementsAre(
            "Service 'OrderParts' is on parts, but Sales has no route to it.",
            "CREATE ROUTE OrderParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://parts:5000';"));
    EXPECT_EQ(told(sales_with({route_to("OrderParts").at("LOCAL")}), {others}).back(),
              "ALTER ROUTE R WITH ADDRESS = 'TCP://parts:5000';");
    EXPECT_EQ(told(sales_with({route_to("OrderParts").at("TCP://parts:4022")}), {others}).back(),
              "ALTER ROUTE R WITH ADDRESS = 'TCP://parts:5000';");
}

// FORWARD-1.
TEST(Causes, ForwardingIsOff) {
    EXPECT_THAT(
        told(incoming("OrderParts").in({database("msdb").routing_by({route_to("OrderParts")})})),
        ElementsAre("Route R of msdb sends the message on to TCP://a:1, but this server does not forward "
                    "messages.",
                    "ALTER ENDPOINT ServiceBrokerEndpoint FOR SERVICE_BROKER (MESSAGE_FORWARDING = "
                    "ENABLED);"));
}

TEST(Causes, SeveralAreMendedOneBehindTheOther) {
    auto const scenario = outgoing("Sales", "OrderParts")
                              .now(time_of_causes)
                              .in({database("Sales").disabled().routing_by(
                                  {route_to("orderparts").until("2025-01-01T00:00:00Z").at("TCP://a")})});
    auto const causes = diagnosis::causes(scenario);
    ASSERT_THAT(causes, SizeIs(4));
    EXPECT_EQ(causes[0].kind, diagnosis::CauseKind::broker_disabled);
    EXPECT_EQ(causes[1].kind, diagnosis::CauseKind::route_for_another_service);
    EXPECT_EQ(causes[2].kind, diagnosis::CauseKind::route_expired);
    EXPECT_EQ(causes[3].kind, diagnosis::CauseKind::route_with_wrong_address);
}

TEST(CauseByStatus, SaysWhatTheServerSays) {
    auto const queue_off = diagnosis::cause_by_status("The service queue \"Q\" is currently disabled.");
    EXPECT_EQ(queue_off.sentence, "The server says that the target queue is disabled (message 9617).");
    EXPECT_THAT(queue_off.advice, testing::HasSubstr("STATUS = ON"));
    EXPECT_EQ(diagnosis::cause_by_status("Die Route ...").sentence, "The server says: 'Die Route ...'");
    EXPECT_THAT(diagnosis::cause_by_status(" ").advice, testing::HasSubstr("way back"));
}

}  // namespace
}  // namespace ssbroute::test
