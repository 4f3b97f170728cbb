#include "diagnosis/planner/planner.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {
namespace {

using sql::Grade;
using testing::HasSubstr;
using testing::MatchesRegex;
class Fixes : public EstateTest {};

TEST_F(Fixes, KeepTheForwarderInBothDirections) {
    add_hub();
    hosts["hub"].forwards = false;
    parts.routes.clear();
    EXPECT_THAT(fixes(),
                MatchesRegex("hub: ALTER ENDPOINT Broker .*\ndepot: CREATE ROUTE .*'TCP://hub:4022';"));
    add_hub();
    sales.routes.clear();
    EXPECT_EQ(fixes(),
              "shop: CREATE ROUTE To_Stock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://hub:4022';");
}

TEST_F(Fixes, DoNotBypassAServerThatWasNotGiven) {
    sales.routes.clear();
    parts.routes = {route_via("Orders", "gateway")};
    EXPECT_EQ(fixes(), "");
}

TEST_F(Fixes, AStaleMessageLeavesALiveRouteAlone) {
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_EQ(fixes(), "");
    hosts.erase("depot");
    EXPECT_EQ(fixes(), "");
    EXPECT_THAT(fixes(Grade::your_decision), HasSubstr("CREATE ROUTE"));
}

TEST_F(Fixes, AnotherShardGetsItsOwnRoute) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_EQ(fixes(), "");
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    EXPECT_THAT(fixes(),
                MatchesRegex("shop: CREATE ROUTE .*" + std::string(guid_3) + ".*'TCP://west:4022';"));
}

// MATCH-3 comes before MATCH-5, so the new route would capture dialogs that stay on shop today.
TEST_F(Fixes, AHarmfulFixIsWithheldAndTheOthersAreKept) {
    sales.routes.clear();
    hosts["shop"].databases["Parts"] = {guid_3, {"Stock"}};
    parts.services.emplace_back("Prices");
    other_conversations = {order};
    other_conversations[0].message.to_service_name = ServiceName("Prices");
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_EQ(fixes(),
              "shop: CREATE ROUTE To_Prices WITH SERVICE_NAME = 'Prices', ADDRESS = 'TCP://depot:4022';");
    EXPECT_EQ(answered().diagnostics.at(0).fix.value().failed_condition, diagnosis::Condition::harmless);
}

// The new route lets Billing's dialogs reach west too (MATCH-3).
TEST_F(Fixes, ANewDestinationGetsTheReturnRoutesOfOtherSenders) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.services.emplace_back("Billing");
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    parts.routes.push_back(route_via("Billing", "shop"));
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(fixes(), MatchesRegex("shop: CREATE ROUTE To_Stock.*\nwest: CREATE ROUTE To_Billing.*"));
}

// A LOCAL route (MATCH-2) would keep dialogs with the remote database from reaching dynamic routing
// (MATCH-4).
TEST_F(Fixes, ALocalRouteDoesNotStrandDynamicallyRoutedDialogs) {
    sales.services.emplace_back("Stock");
    sales.routes = {route("Dynamic").to(dynamic_routing_service)};
    other_conversations = {order};
    other_conversations[0].message.to_broker_instance.emplace(guid_2);
    EXPECT_NE(diagnosis::diagnose(estate(), {.after_fixes = true})->answers.at(1).verdict,
              diagnosis::Verdict::blocked);
}

TEST_F(Fixes, AnotherPortOfTheSendingComputerMayBeAnotherInstance) {
    sales.services.emplace_back("Stock");
    sales.routes = {route_via("Stock", "").at("TCP://shop:4023")};
    EXPECT_EQ(fixes(), "");
    EXPECT_THAT(fixes(Grade::your_decision), HasSubstr("TCP://shop:4022"));
}

TEST_F(Fixes, ARouteThatAnotherConversationUsesIsNotRenamed) {
    hosts.erase("depot");
    sales.routes = {route_via("stock", "depot")};
    EXPECT_EQ(decisions(), "shop: ALTER ROUTE Tostock WITH SERVICE_NAME = 'Stock';");
    other_conversations = {order};
    other_conversations[0].message.to_service_name = ServiceName("stock");
    EXPECT_THAT(decisions(), HasSubstr("CREATE ROUTE"));
}

TEST_F(Fixes, GuessesAndPlaceholdersAreNotExecutable) {
    order.message.to_service_name = ServiceName("OrderPartsUS");
    EXPECT_THAT(fixes(Grade::needs_value), HasSubstr("TCP://<host>:<port>"));
    sales.routes = {route_via("OrderPartsEU", "europe")};
    EXPECT_THAT(fixes(Grade::your_decision), HasSubstr("TCP://europe:4022"));
    sales.routes = {route_via("OrderPartsUS", "").at("TCP://america:1433")};
    EXPECT_THAT(fixes(Grade::needs_value), HasSubstr("TCP://america:<port>"));
}

TEST_F(Fixes, ARestoredCopyIsNotEnabled) {
    hosts["production"] = hosts["shop"];
    parts.routes = {route_via("Orders", "production")};
    sales.is_enabled = false;
    EXPECT_EQ(fixes(), "");
    EXPECT_EQ(fixes(Grade::your_decision), "shop: ALTER DATABASE Sales SET NEW_BROKER WITH NO_WAIT;");
    hosts.erase("production");
    EXPECT_EQ(decisions(), "shop: ALTER DATABASE Sales SET ENABLE_BROKER WITH NO_WAIT;");
}

TEST_F(Fixes, NothingRunsUnlessTheRoundTripThenWorks) {
    sales.is_enabled = false;
    parts.services.clear();
    EXPECT_EQ(result(), "blocked; broker-disabled shop; service-missing depot");
    EXPECT_EQ(fixes(), "");
    EXPECT_EQ(diagnosis::diagnose(estate())->plan.remaining.size(), 1U);
}

TEST_F(Fixes, AStaleRouteIsBlamedOnlyForTheShardThatItLeadsTo) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route_via("Stock", "west").with("44444444-4444-4444-4444-444444444444")};
    other_conversations = {order};
    order.message.to_broker_instance.emplace(guid_2);
    other_conversations[0].message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
    EXPECT_THAT(decisions(), HasSubstr(guid_3));
    EXPECT_THAT(diagnosis::diagnose(estate())->plan.remaining, testing::IsEmpty());
}

// The dialog to Prices gets the endpoint started. The stale route on hub blocks only messages that carry an
// identifier.
TEST_F(Fixes, AWarningAboutLaterMessagesKeepsItsFixWhileTheyAreBlocked) {
    add_hub().front() = route_via("Stock", "depot").with(guid_3);
    hosts["edge"].forwards = true;
    hosts["edge"].databases["msdb"].routes = {route_via("Stock", "hub").with(guid_2)};
    parts.services.emplace_back("Prices");
    sales.routes = {route_via("Stock", "edge"), route_via("Prices", "depot")};
    other_conversations = {order};
    other_conversations[0].message.to_service_name = ServiceName("Prices");
    hosts["shop"].background.facts.endpoint.state = Known<EndpointState>{EndpointState::stopped};
    EXPECT_EQ(fixes(), "shop: ALTER ENDPOINT Broker STATE = STARTED;");
    EXPECT_THAT(decisions(), MatchesRegex("hub: ALTER ROUTE ToStock .*" + std::string(guid_2) + ".*"));
    auto const warning = answered().diagnostics.at(1);
    EXPECT_EQ(warning.severity, Severity::warning);
    EXPECT_EQ(warning.fix.value().grade, Grade::your_decision);

    hosts["hub"].databases["msdb"].routes.front() = route_via("Stock", "depot").with(guid_2);
    EXPECT_EQ(answered().diagnostics.size(), 1U);
    EXPECT_EQ(decisions(), "");
}

TEST_F(Fixes, UseTheRealNameOfAServer) {
    hosts["depot"].background.facts.hosts = {"depot", "SQL07"};
    hosts["depot"].background.facts.server_name = Known<std::string>{"SQL07\\PARTS"};
    parts.routes.clear();
    EXPECT_THAT(fixes(), HasSubstr("SQL07\\PARTS: CREATE ROUTE"));
    parts.routes = {route_via("Orders", "shop")};
    sales.routes.clear();
    EXPECT_THAT(fixes(), HasSubstr("'TCP://SQL07:4022';"));
}

TEST_F(Fixes, LintFixesItsFindingsUnlessTheyAreIgnored) {
    parts.routes.clear();
    EXPECT_THAT(steps(diagnosis::lint(estate()).plan, Grade::verified), HasSubstr("depot: CREATE ROUTE"));
    EXPECT_EQ(diagnosis::lint(estate()).findings.size(), 1U);
    EXPECT_TRUE(diagnosis::lint(estate(), {.ignored = {diagnosis::Kind::no_way_back}}).plan.steps.empty());
}

}  // namespace
}  // namespace ssbroute::test
