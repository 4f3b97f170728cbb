// One test for the sentence of each objection. The other tests assert only its Condition.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "diagnosis/fixes/grading_testing.hpp"

namespace ssbroute::test {
namespace {

using testing::HasSubstr;

class ObjectionWording : public GradeTest {
public:
    /// The message is for a second database with the service, to which Sales has no route.
    void add_unrouted_target() {
        hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
        sales.routes = {route_via("Stock", "depot").with(guid_2)};
        order.message.to_broker_instance.emplace(guid_3);
    }
};

TEST_F(ObjectionWording, NoRouteInEitherDirection) {
    sales.routes = parts.routes = {};
    EXPECT_THAT(note(), HasSubstr("No route connects database Sales on shop with database Parts on depot"));
}

TEST_F(ObjectionWording, RouteToAnotherServer) {
    hosts["former"] = {};
    sales.routes = {route_via("Stock", "former").until(lint_time)};
    EXPECT_THAT(note(), HasSubstr("does not lead to database Parts"));
}

TEST_F(ObjectionWording, ServerNotGiven) {
    sales.routes = {route_via("Stock", "former").until(lint_time)};
    EXPECT_THAT(note(), HasSubstr("The server at TCP://former:4022 was not given"));
}

TEST_F(ObjectionWording, MessagesForAnotherIdentifier) {
    sales.routes.clear();
    other_conversations = {order};
    other_conversations[0].message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(note(), HasSubstr("a broker identifier that database Parts on depot does not have"));
}

TEST_F(ObjectionWording, StoppedSenderWithoutReturnRoute) {
    stop_endpoint("shop");
    parts.routes.clear();
    EXPECT_THAT(note(), HasSubstr("leads back to database Sales on shop, which may be a copy"));
}

TEST_F(ObjectionWording, SeveralMissingRoutes) {
    add_hub().pop_back();
    parts.routes.clear();
    EXPECT_THAT(note(), HasSubstr("lacks 2 routes"));
}

TEST_F(ObjectionWording, OtherConversationsUnblocked) {
    stop_endpoint("shop");
    sales.routes.push_back(route_via("Invoices", "absent"));
    EXPECT_THAT(note(), HasSubstr("also releases messages for 'Invoices' from database Sales"));
}

TEST_F(ObjectionWording, TwoDatabasesQualify) {
    hosts["production"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes.clear();
    EXPECT_THAT(note(),
                HasSubstr("does not show whether database Sales on shop or database Sales on production"));
}

TEST_F(ObjectionWording, DuplicateIdentifierBehindAnEndpoint) {
    hosts["live"].databases["Parts"] = parts;
    stop_endpoint("depot");
    EXPECT_THAT(note(),
                HasSubstr("has the broker identifier of database Parts on live, so it may be a copy"));
}

TEST_F(ObjectionWording, DisabledBroker) {
    parts.is_enabled = false;
    EXPECT_THAT(note(), HasSubstr("can be disabled on purpose"));
}

TEST_F(ObjectionWording, ChangedRoute) {
    sales.routes.front().address = Address("TCP://depot:1433");
    EXPECT_THAT(note(), HasSubstr("changes where route ToStock leads"));
}

TEST_F(ObjectionWording, OverriddenRoute) {
    sales.routes = {route("Here").to("Stock")};
    EXPECT_THAT(note(), HasSubstr("overrides an existing route"));
}

TEST_F(ObjectionWording, AnotherDecision) {
    sales.routes.clear();
    parts.is_enabled = false;
    EXPECT_THAT(note(), HasSubstr("depends on another decision: ALTER DATABASE Parts SET ENABLE_BROKER"));
}

TEST_F(ObjectionWording, RoundTripStillBlocked) {
    stop_endpoint("depot");
    parts.services.clear();
    EXPECT_THAT(note(), HasSubstr("does not complete the round trip"));
}

TEST_F(ObjectionWording, DivertedMessages) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes.clear();
    EXPECT_THAT(note(), HasSubstr("could divert or block messages for 'Orders' from Parts on depot"));
}

TEST_F(ObjectionWording, NewDestination) {
    other_conversations = {order};
    add_unrouted_target();
    EXPECT_THAT(note(), HasSubstr("could then reach database Parts on west"));
}

TEST_F(ObjectionWording, UnknownSenders) {
    add_unrouted_target();
    hosts["office"].databases["Billing"] = {guid_4};
    hosts["office"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    EXPECT_THAT(note(), HasSubstr("database Billing on office, whose services are unknown"));
}

TEST_F(ObjectionWording, ManagedInstance) {
    sales.routes.clear();
    hosts["shop"].background.facts.is_managed_instance = Known<bool>{true};
    EXPECT_THAT(note(), HasSubstr("only with other managed instances"));
}

TEST_F(ObjectionWording, PossibleSecondaryReplica) {
    parts = {"", {"Stock"}, {route_via("orders", "shop")}};
    facts("depot", "Parts").routes["Toorders"] = {"routes.csv", 2};
    hosts["west"].databases["Parts"] = {guid_2, {"Stock"}};
    facts("west", "Parts").role = Known<ReplicaRole>{ReplicaRole::primary};
    EXPECT_THAT(note(), HasSubstr("may be a secondary replica of database Parts on west"));
}

TEST_F(ObjectionWording, DoubtedStatement) {
    sales.routes.clear();
    facts("depot", "Parts").services["Stock"].is_queue_enabled.put_in_doubt({{"depot.sql", 7}, "IF @on = 1"});
    EXPECT_THAT(note(), HasSubstr("could not be evaluated: depot.sql:7"));
}

TEST_F(ObjectionWording, RoutesNotGiven) {
    stop_endpoint("depot");
    hosts["depot"].databases["Billing"] = {guid_3, {"Invoices"}};
    hosts["depot"].background.assumptions = {{.reason = DoubtReason::routes_assumed, .database = "Billing"}};
    EXPECT_THAT(note(), HasSubstr("database Billing, whose routes were not given"));
}

TEST_F(ObjectionWording, ServicesNotGiven) {
    sales.routes.clear();
    facts("shop", "Sales").services["Orders"] = {};
    hosts["shop"].databases["Unlisted"] = {guid_3};
    hosts["shop"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    EXPECT_THAT(note(), HasSubstr("database Unlisted, whose services were not given"));
}

TEST_F(ObjectionWording, UnknownPort) {
    hosts["shop"].port.reset();
    hosts["other"].port = 5022;
    parts.routes.clear();
    EXPECT_THAT(note(), HasSubstr("Neither an endpoint nor the routes determine the port of shop"));
}

}  // namespace
}  // namespace ssbroute::test
