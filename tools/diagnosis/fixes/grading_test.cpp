// The conditions on a fix other than the link rule: it works, harms nothing, is needed and can run.
#include "diagnosis/fixes/grading.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "diagnosis/fixes/grading_testing.hpp"

namespace ssbroute::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::StartsWith;

class Grading : public GradeTest {};

TEST_F(Grading, AnEndpointIsNotStartedForADatabaseWhoseRoutesWereNotExported) {
    hosts["shop"].databases["Billing"] = {guid_3, {"Invoices"}};
    stop_endpoint("shop");
    EXPECT_TRUE(has_executable_fix());
    hosts["shop"].background.assumptions = {{.reason = DoubtReason::routes_assumed, .database = "Billing"}};
    EXPECT_EQ(failed_condition(), Condition::verifiable);
    EXPECT_THAT(note(), HasSubstr("Billing"));
}

TEST_F(Grading, AFixMustAlsoCarryTheLaterMessagesOfADialog) {
    hosts["former"] = {};
    sales.routes = {route_via("Stock", "depot"),
                    route("Old").to("Stock").with(guid_2).at("TCP://former:4022")};
    parts.routes.clear();
    EXPECT_THAT(decisions(), AllOf(HasSubstr("depot: CREATE ROUTE"), HasSubstr("shop: ALTER ROUTE Old")));
    EXPECT_EQ(failed_condition(), Condition::needs_no_decision);
}

TEST_F(Grading, ALoadBalancedSetIsNotWidenedWhileItsSendersAreUnknown) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    order.message.to_broker_instance.emplace(guid_3);
    hosts["office"].databases["Billing"] = {guid_4};
    EXPECT_TRUE(has_executable_fix());
    hosts["office"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    EXPECT_EQ(failed_condition(), Condition::harmless);
}

// Without an identifier, the dialogs of Billing would reach west too (MATCH-3), which cannot answer them.
TEST_F(Grading, ASendingServiceInSeveralDatabasesIsProtected) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, {route_via("Orders", "shop")}};
    hosts["former"] = {};
    add_hub() = {route("ToDepot").to("Stock").with(guid_2).at("TCP://depot:4022"),

                 route_via("Orders", "shop")};
    order.message.to_broker_instance.emplace(guid_3);
    hosts["office"].databases["Billing"] = {guid_4, {"Invoices"}, {route_via("Stock", "hub")}};
    hosts["former"].databases["Billing"].services = {"Invoices"};
    parts.routes.push_back(route_via("Invoices", "office"));
    EXPECT_EQ(fixes(), "");
    EXPECT_THAT(decisions(), HasSubstr("SERVICE_NAME = 'Invoices'"));
}

TEST_F(Grading, MessagesThatArriveGetNoPathWithAnUnknownEnd) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    add_hub() = {route_via("Stock", "depot").with(guid_2), route_via("Orders", "shop")};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_TRUE(has_executable_fix());
    hosts["west"].forwards = true;
    hosts["west"].databases["msdb"].routes = {route_via("Stock", "absent").with(guid_4),
                                              route("Here").to("Stock").with(guid_3)};
    EXPECT_EQ(failed_condition(), Condition::harmless);
}

TEST_F(Grading, AnEndpointThatMayIsolateACopyIsNotStarted) {
    hosts["depot"].databases["Ledger"] = {guid_3, {"Invoices"}};
    stop_endpoint("depot");
    EXPECT_TRUE(has_executable_fix());
    hosts["live"].databases["Ledger"] = {guid_3, {"Invoices"}, {}, false};
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
}

TEST_F(Grading, AFixThatDependsOnADoubtIsNotExecutable) {
    parts.routes.clear();
    facts("depot", "Parts")
        .services["Stock"]
        .is_queue_enabled.put_in_doubt({{"depot.sql", 7}, "IF RAND() > 0.5"});
    EXPECT_EQ(failed_condition(), Condition::verifiable);
    EXPECT_THAT(note(), HasSubstr("depot.sql:7"));
}

TEST_F(Grading, ARouteOfAManagedInstanceMustLeadToAnother) {
    parts.routes.clear();
    hosts["depot"].background.facts.is_managed_instance = Known<bool>{true};
    EXPECT_EQ(failed_condition(), Condition::runnable);
    hosts["shop"].background.facts.is_managed_instance = Known<bool>{true};
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
}

TEST_F(Grading, TheUsualPortIsNotAssumedWhereOthersAreInUse) {
    hosts["shop"].port.reset();
    parts.routes.clear();
    EXPECT_TRUE(has_executable_fix());
    hosts["other"].port = 5022;
    EXPECT_EQ(failed_condition(), Condition::verifiable);
    parts.routes = {route_via("Audit", "shop")};
    EXPECT_TRUE(has_executable_fix());
}

TEST_F(Grading, ALocalRouteToADisabledDatabaseIsNotRedirected) {
    hosts["shop"].databases["Parts"] = {guid_2, {"Stock"}, {}, false};
    hosts["shop"].databases["Other"] = {guid_3, {"Stock"}};
    sales.routes = {route("Here").to("Stock").with(guid_2)};
    EXPECT_EQ(result(), "blocked; broker-disabled shop");
}

// A return route to west would take a share of the dialogs that Parts begins with Orders (MATCH-3).
TEST_F(Grading, AReturnRouteDoesNotWidenASetThatDialogsMayUse) {
    hosts["west"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes = {route_via("orders", "shop").with(guid_1),
                    route("ToWest").to("Orders").with(guid_3).at("TCP://west:4022")};
    EXPECT_TRUE(has_executable_fix());
    other_conversations = {{0, {"Sales", SentBy::initiator, ServiceName("Orders")}, ServiceName("Orders")}};
    EXPECT_EQ(failed_condition(), Condition::harmless);
}

TEST_F(Grading, OneSendersRoutesDoNotMakeTargetsInterchangeableForAnother) {
    add_hub() = {route_via("Stock", "depot").with(guid_2), route_via("Orders", "shop"),
                 route_via("Invoices", "shop")};
    parts.routes.push_back(route_via("Invoices", "hub"));
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://hub:4022")};
    order.message.to_broker_instance.emplace(guid_3);
    hosts["shop"].databases["Billing"] = {guid_4, {"Invoices"}, {route_via("Stock", "hub")}};
    EXPECT_TRUE(has_executable_fix());
    other_conversations = {
        {0, {"Billing", SentBy::initiator, ServiceName("Stock")}, ServiceName("Invoices")}};
    EXPECT_EQ(failed_condition(), Condition::harmless);
    EXPECT_THAT(note(), HasSubstr("Billing"));
}

TEST_F(Grading, ARouteIsNotAddedInFrontOfADatabaseWithUnknownServices) {
    sales.routes.clear();
    facts("shop", "Sales").services["Orders"] = {};
    hosts["shop"].databases["Unlisted"] = {guid_3};
    EXPECT_TRUE(has_executable_fix());
    hosts["shop"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    EXPECT_EQ(failed_condition(), Condition::verifiable);
    EXPECT_THAT(note(), HasSubstr("Unlisted"));
}

TEST_F(Grading, AStartDoesNotReleaseMessagesToAnInstanceThatWasNotGiven) {
    hosts["depot"].databases["Ledger"] = {guid_3, {"Invoices"}};
    stop_endpoint("shop");
    EXPECT_TRUE(has_executable_fix());
    sales.routes.push_back(route_via("Invoices", "").at("TCP://depot:4023"));
    EXPECT_EQ(failed_condition(), Condition::established);
    EXPECT_THAT(note(), HasSubstr("Invoices"));
}

TEST_F(Grading, DialogsDoNotGainADatabaseWhoseIdentifierWasNotGiven) {
    add_hub() = {route_via("Stock", "depot").with(guid_2), route_via("Orders", "shop")};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_TRUE(has_executable_fix());
    hosts["west"].databases["Other"] = {"", {"Stock"}, parts.routes};
    EXPECT_EQ(failed_condition(), Condition::harmless);
}

// Without a message, nothing shows that the dialogs which name no identifier are meant for west too.
TEST_F(Grading, LintDoesNotWidenALoadBalancedSetThatNoMessageNeeds) {
    add_hub() = {route_via("Stock", "depot").with(guid_2), route_via("Orders", "shop")};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://hub:4022")};
    auto const executable = [&] { return steps(diagnosis::lint(estate(), {}).plan, sql::Grade::verified); };
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(executable(), HasSubstr("TCP://west:4022"));
    order.message = {"Sales", SentBy::initiator, ServiceName("Orders")};
    EXPECT_EQ(executable(), "");
}

TEST_F(Grading, LintAddsTheReturnRouteForAnotherSenderWithAKnownSendingService) {
    parts.routes = {route_via("Orders", "shop").with(guid_1)};
    hosts["west"].databases["Sales"] = {guid_3, {"Orders"}, {route_via("Stock", "hub").with(guid_2)}};
    parts.routes.push_back(route("ToWest").to("Orders").with(guid_3).at("TCP://hub:4022"));
    hosts["hub"].forwards = true;
    hosts["hub"].databases["msdb"].routes = {route_via("Stock", "depot")};
    EXPECT_THAT(steps(diagnosis::lint(estate(), {}).plan, sql::Grade::verified),
                AllOf(StartsWith("hub: CREATE ROUTE"), HasSubstr("TCP://west:4022")));
}

// Alone, the return route would take the dialogs that Parts begins with the local Orders (MATCH-3).
TEST_F(Grading, AReturnRouteComesWithALocalRouteForANamesakeOfTheSender) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::harmless);
    EXPECT_THAT(note(), HasSubstr("CREATE ROUTE Local_Orders"));
    parts.routes = {route("Local_Orders").to("Orders"), route_via("Orders", "shop").with(guid_1)};
    EXPECT_EQ(result(), "arrives");
}

TEST_F(Grading, AStartWaitsForTheDecisionOnALinkThatItOpens) {
    add_hub() = {route_via("Stock", "depot").with(guid_2),
                 route("ToWest").to("Stock").with(guid_3).at("TCP://west:4022"), route_via("Orders", "shop")};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:1433"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://hub:4022")};
    stop_endpoint("hub");
    EXPECT_THAT(decisions(), AllOf(HasSubstr("ALTER ROUTE ToDepot"), HasSubstr("ALTER ENDPOINT")));
}

TEST_F(Grading, AReturnRouteThatNeedsAValueIsOfferedWithItsLocalRoute) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes.clear();
    sales.identifier.clear();
    EXPECT_EQ(fixes(), "");
    EXPECT_THAT(fixes(sql::Grade::needs_value), HasSubstr("<service_broker_guid>"));
    EXPECT_THAT(note(), HasSubstr("ADDRESS = 'LOCAL'"));
}

TEST_F(Grading, AMisspelledReturnRouteIsCopiedIfRenamingItWouldDivertLocalDialogs) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes = {route_via("orders", "shop")};
    EXPECT_THAT(decisions(), AllOf(HasSubstr("CREATE ROUTE"), HasSubstr(guid_1)));
}

TEST_F(Grading, ALocalRouteFollowsItsDatabaseAndNotANamesake) {
    hosts["shop"].databases["Other"] = {guid_3, {"Stock"}};
    sales.routes = {route("Here").to("Stock").with(guid_2)};
    EXPECT_EQ(result(), "blocked; route-with-wrong-address shop Here");
    EXPECT_EQ(decisions(), "shop: ALTER ROUTE Here WITH ADDRESS = 'TCP://depot:4022';");
}

TEST_F(Grading, ADatabaseThatMayBeASecondaryReplicaIsNotChanged) {
    parts = {"", {"Stock"}, {route_via("orders", "shop")}};
    facts("depot", "Parts").routes["Toorders"] = {"routes.csv", 2};
    hosts["west"].databases["Parts"] = {guid_2, {"Stock"}};
    EXPECT_TRUE(has_executable_fix());
    facts("west", "Parts").role = Known<ReplicaRole>{ReplicaRole::primary};
    EXPECT_EQ(failed_condition(), Condition::runnable);
}

TEST_F(Grading, AMoveFromAHostThatIsGoneIsOffered) {
    order.transmission_status = "";
    sales.routes = {route_via("Stock", "retired")};
    EXPECT_EQ(decisions(), "shop: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://depot:4022';");
    parts.routes = {route_via("Orders", "production")};
    EXPECT_FALSE(offers_fix());
}

TEST_F(Grading, AStatementThatTheServerWouldRejectIsNotOffered) {
    sales.is_enabled = false;
    facts("shop", "Sales").role = Known<ReplicaRole>{ReplicaRole::primary};
    EXPECT_FALSE(offers_fix());
    facts("shop", "Sales").role.reset();
    hosts["shop"].background.facts.is_managed_instance = Known<bool>{true};
    EXPECT_FALSE(offers_fix());
}

TEST_F(Grading, ARouteNamesAListenerOnlyIfItsGroupIsKnown) {
    sales.routes.clear();
    facts("depot", "Parts").role = Known<ReplicaRole>{ReplicaRole::primary};
    hosts["depot"].background.facts.listeners = {"parts-group"};
    EXPECT_THAT(fixes(), HasSubstr("TCP://parts-group:4022"));
    hosts["depot"].background.facts.listeners = {"other-group", "parts-group"};
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
}

TEST_F(Grading, AMirroredRouteOnThePrincipalItselfMustBecomeLocal) {
    hosts["depot"].forwards = true;
    hosts["depot"].databases["msdb"].routes = {
        route_via("Stock", "shop").with(guid_2).mirrored_at("TCP://depot:4022")};
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(note(), HasSubstr("breaks again after a failover"));
    EXPECT_EQ(decisions(),
              std::string("depot: DROP ROUTE ToStock; CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', "
                          "BROKER_INSTANCE = '") +
                  guid_2 + "', ADDRESS = 'LOCAL';");
}

TEST_F(Grading, AStaleMirroredRouteIsFoundAmongSeveralDatabasesWithTheService) {
    hosts["depot"].databases["Archive"] = {guid_3, {"Stock"}, parts.routes};
    facts("depot", "Parts").role = Known<ReplicaRole>{ReplicaRole::principal};
    sales.routes = {route_via("Stock", "depot").with(guid_4).mirrored_at("TCP://partner:4022")};
    EXPECT_THAT(result(), StartsWith("blocked"));
    EXPECT_THAT(decisions(), HasSubstr(guid_2));
}

TEST_F(Grading, AMirroredRouteKeepsBothPartners) {
    sales.routes = {route_via("Stock", "shop").with(guid_2).mirrored_at("TCP://depot:4022")};
    EXPECT_EQ(
        decisions(),
        "shop: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://depot:4022', MIRROR_ADDRESS = 'TCP://shop:4022';");
}

}  // namespace
}  // namespace ssbroute::test
