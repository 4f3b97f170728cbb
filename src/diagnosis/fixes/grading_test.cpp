// Estates with copies, tenants and gaps, in which a fix must not be executable even though it works.
#include "diagnosis/fixes/grading.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::StartsWith;

constexpr auto guid_4 = "44444444-4444-4444-4444-444444444444";
constexpr auto guid_5 = "55555555-5555-5555-5555-555555555555";

class Grading : public EstateTest {
public:
    /// The note of the first fix that is offered, provided that none is executable.
    [[nodiscard]] std::string objection() const {
        if (auto const executable = fixes(); !executable.empty()) return "executable: " + executable;
        for (auto const& one : answered().diagnostics)
            if (one.fix) return one.fix->note;
        return "no fix";
    }

    void stop_endpoint(std::string const& host) {
        hosts[host].background.facts.endpoint.state = {{EndpointState::stopped}};
    }
};

TEST_F(Grading, OrdinaryFixesAreExecutable) {
    parts.routes.clear();
    EXPECT_THAT(objection(), StartsWith("executable: depot: CREATE ROUTE"));
    parts.routes = {route_via("Orders", "shop").with(guid_3)};
    EXPECT_THAT(objection(), StartsWith("executable: depot: CREATE ROUTE"));
    hosts["former"] = {};
    parts.routes = {route_via("Orders", "former")};
    EXPECT_THAT(objection(), StartsWith("executable: depot: ALTER ROUTE"));
    parts.routes = {route_via("Orders", "shop")};
    sales.routes = {route_via("Stock", "former")};
    EXPECT_THAT(objection(), StartsWith("executable: shop: ALTER ROUTE"));
}

TEST_F(Grading, ASeparateStagingPairDoesNotBlockFixesThatChooseNoDestination) {
    hosts["test-shop"].databases["Sales"] = {guid_3, {"Orders"}, {route_via("Stock", "test-depot")}};
    hosts["test-depot"].databases["Parts"] = {guid_4, {"Stock"}, {route_via("Orders", "test-shop")}};
    stop_endpoint("depot");
    EXPECT_THAT(objection(), StartsWith("executable: depot: ALTER ENDPOINT"));
    hosts["depot"].background = {};
    parts.routes.clear();
    EXPECT_THAT(objection(), StartsWith("executable: depot: CREATE ROUTE"));
}

TEST_F(Grading, EveryDatabaseThatMayHaveTheServiceIsACandidate) {
    sales.routes.clear();
    auto& other = hosts["other"].databases["Parts"] = {guid_3, {"Stock"}, {}, false};
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
    other.services.clear();
    EXPECT_THAT(objection(), StartsWith("executable"));
    facts("other", "Parts").is_unreadable = true;
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
    facts("other", "Parts").role = {{ReplicaRole::mirror}};
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, AnIdentifierDoesNotTellACopyFromItsOriginal) {
    hosts["other"].databases["Parts"] = {guid_2, {"Stock"}, parts.routes, false};
    sales.routes.clear();
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
}

TEST_F(Grading, AServiceNameAloneConnectsNothing) {
    sales.routes.clear();
    parts.routes.clear();
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
}

TEST_F(Grading, AReturnRouteToAnotherDatabaseContradictsTheLink) {
    hosts["production"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    for (auto const& other :
         std::vector<Route>{route_via("Orders", "production"), route_via("Orders", "production").with(guid_3),
                            route_via("Orders", "production").until("2025-01-01T00:00:00Z"),
                            route_via("orders", "production"), route_via("Orders", "absent").with(guid_4)}) {
        parts.routes = {other};
        EXPECT_THAT(objection(), HasSubstr("unconfirmed link")) << other.address.text();
    }
}

TEST_F(Grading, AMisspelledRouteWithTheSendersIdentifierOutweighsARouteWithoutOne) {
    hosts["west"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes = {route_via("Orders", "west"),
                    route("ToShop").to("orders").with(guid_1).at("TCP://shop:4022")};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, AStaleReturnRouteToTheSendersServerOutweighsARouteWithoutAnIdentifier) {
    hosts["west"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes = {route_via("Orders", "west"),
                    route("ToShop").to("Orders").with(guid_4).at("TCP://shop:4022")};
    EXPECT_THAT(objection(), AllOf(StartsWith("executable: depot: CREATE ROUTE"), HasSubstr(guid_1)));
    hosts["shop"].databases["Neighbor"] = {guid_4, {"Orders"}};
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
}

TEST_F(Grading, ATenantIsOfferedItsOwnTargetAndNotItsNeighbors) {
    hosts["shop"].databases["Neighbor"] = {guid_3, {"Orders"}, sales.routes};
    sales.routes.clear();
    EXPECT_THAT(objection(), HasSubstr("no route tells the two apart"));
    parts.routes = {route_via("Orders", "shop").with(guid_3)};
    hosts["west"].databases["Parts"] = {guid_4, {"Stock"}, {route_via("Orders", "shop").with(guid_1)}};
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
    EXPECT_THAT(fixes(sql::Grade::your_decision), HasSubstr("TCP://west:4022"));
}

TEST_F(Grading, StagingThatRoutesToProductionGetsNoReturnRoute) {
    hosts["production"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes.clear();
    EXPECT_THAT(objection(),
                HasSubstr("also sends to database Parts on depot from database Sales on production"));
    parts.routes = {route_via("Orders", "shop").until("2025-01-01T00:00:00Z")};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, AStaleIdentifierMayBelongToTheTargetOfAnotherTenant) {
    hosts.erase("depot");
    auto& local_parts = hosts["shop"].databases["Parts"] = {guid_2, {"Stock"}};
    sales.routes = {route("Here").to("Stock").with(guid_4)};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["shop"].databases["Neighbor"] = {guid_3, {"Orders"}, {route("Here").to("Stock").with(guid_2)}};
    EXPECT_THAT(objection(), HasSubstr("may be meant for another database"));
    local_parts.routes = {route("Back").to("Orders").with(guid_1)};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, ANeighborsRouteToAnUnknownServerIsNotCopied) {
    hosts.erase("depot");
    hosts["shop"].databases["Neighbor"] = {guid_3, {"Orders"}, sales.routes};
    sales.routes.clear();
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
}

TEST_F(Grading, OnlyTheOtherSideCanVouchForAFencedSender) {
    stop_endpoint("shop");
    EXPECT_THAT(objection(), StartsWith("executable"));
    parts.routes.clear();
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
    hosts.erase("depot");
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
}

TEST_F(Grading, AStartIsCheckedForEveryConversationThatItReleases) {
    hosts["production"].databases["Billing"] = {guid_3, {"Invoices"}, {route_via("Payments", "live")}};
    hosts["shop"].databases["Copy"] = {guid_4, {"Payments"}, {route_via("Invoices", "production")}};
    stop_endpoint("shop");
    EXPECT_THAT(objection(), HasSubstr("also releases messages for 'Invoices' from database Copy"));
    hosts["production"].databases["Billing"].routes = {route_via("Payments", "shop")};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, AnEndpointIsNotStartedForADatabaseThatCouldNotBeRead) {
    hosts["shop"].databases["Locked"] = {guid_3};
    facts("shop", "Locked").is_unreadable = true;
    order.message.to_broker_instance.emplace(guid_2);
    stop_endpoint("shop");
    EXPECT_THAT(objection(), HasSubstr("database Locked, which could not be read"));
}

TEST_F(Grading, AnEndpointIsNotStartedForADatabaseWhoseRoutesWereNotExported) {
    hosts["shop"].databases["Billing"] = {guid_3, {"Invoices"}};
    stop_endpoint("shop");
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["shop"].background.assumptions = {{Unknown::routes, "Billing", ""}};
    EXPECT_THAT(objection(), HasSubstr("database Billing, whose routes were not given"));
}

TEST_F(Grading, ASharedServiceIsNotEnabledBesideADatabaseWhoseRoutesWereNotExported) {
    hosts["depot"].databases["Billing"] = {guid_3, {"Invoices"}};
    hosts["west"].databases["Parts"] = {guid_4, {"Stock"}};
    order.message.to_broker_instance.emplace(guid_2);
    parts.is_enabled = false;
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["depot"].background.assumptions = {{Unknown::routes, "Billing", ""}};
    EXPECT_THAT(objection(), HasSubstr("divert messages from database Billing"));
}

TEST_F(Grading, ACopyBesideItsOriginalIsNotConnectedToALocalTarget) {
    hosts.erase("depot");
    sales.routes.clear();
    sales.is_enabled = false;
    hosts["shop"].databases["Parts"] = {guid_2, {"Stock"}};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["shop"].databases["Original"] = {guid_3, {"Orders"}};
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
}

TEST_F(Grading, AFixMustAlsoCarryTheLaterMessagesOfADialog) {
    sales.routes = {route("Here").to("Stock").with(guid_2)};
    EXPECT_EQ(diagnosis::diagnose(estate(), {.after_fixes = true})->answers.at(0).verdict,
              diagnosis::Verdict::arrives);
    hosts["former"] = {};
    sales.routes = {route_via("Stock", "depot"),
                    route("Old").to("Stock").with(guid_2).at("TCP://former:4022")};
    parts.routes.clear();
    EXPECT_THAT(fixes(), AllOf(HasSubstr("depot: CREATE ROUTE"), HasSubstr("shop: ALTER ROUTE Old")));
    facts("shop", "Sales").is_read_only = Known<bool>{true};
    EXPECT_THAT(objection(), HasSubstr("Only the first message would arrive"));
}

TEST_F(Grading, AStaleIdentifierIsCorrectedAtBothEnds) {
    sales.routes = {route_via("Stock", "depot").with(guid_3)};
    hosts["depot"].databases["msdb"].routes = {route("Here").to("Stock").with(guid_3)};
    EXPECT_THAT(fixes(), AllOf(HasSubstr("depot: ALTER ROUTE Here"), HasSubstr("shop: CREATE ROUTE")));
}

TEST_F(Grading, AnExpiredRouteToAnUnknownServerIsNotRenewedIfAGivenDatabaseExpectsTheMessages) {
    sales.routes = {route_via("Stock", "retired").with(guid_3).until("2025-01-01T00:00:00Z")};
    EXPECT_THAT(objection(), HasSubstr("database Parts on depot, which has a return route"));
    hosts.erase("depot");
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, ALoadBalancedSetIsNotWidenedWhileItsSendersAreUnknown) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://depot:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://depot:4022")};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(objection(), StartsWith("executable"));
    parts.services.clear();
    hosts["depot"].background.assumptions = {{Unknown::services, "", ""}};
    EXPECT_THAT(objection(), HasSubstr("whose services are unknown"));
    sales.routes.front().address = Address("TCP://absent:4022");
    EXPECT_THAT(objection(), HasSubstr("whose services are unknown"));
}

// Without an identifier, the dialogs of Billing would reach west too (MATCH-3), which cannot answer them.
TEST_F(Grading, ASendingServiceInSeveralDatabasesIsProtected) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, {route_via("Orders", "shop")}};
    hosts["former"] = {};
    add_hub() = {route("ToDepot").to("Stock").with(guid_2).at("TCP://depot:4022"),
                 route("ToWest").to("Stock").with(guid_3).at("TCP://depot:4022"),
                 route_via("Orders", "shop")};
    order.message.to_broker_instance.emplace(guid_3);
    hosts["office"].databases["Billing"] = {guid_4, {"Invoices"}, {route_via("Stock", "hub")}};
    hosts["former"].databases["Billing"].services = {"Invoices"};
    parts.routes.push_back(route_via("Invoices", "office"));
    EXPECT_THAT(fixes(), HasSubstr("SERVICE_NAME = 'Invoices'"));
}

TEST_F(Grading, MessagesThatArriveGetNoPathWithAnUnknownEnd) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://depot:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://depot:4022")};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["west"].forwards = true;
    hosts["west"].databases["msdb"].routes = {route_via("Stock", "absent").with(guid_4),
                                              route("Here").to("Stock").with(guid_3)};
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
}

// On west, messages without an identifier match the route in msdb (MATCH-3), and forwarding is off.
TEST_F(Grading, DialogsThatMayArriveThroughAnotherInstanceAreProtected) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    hosts["west"].databases["msdb"].routes = {route_via("Stock", "absent").with(guid_4)};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://depot:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://depot:4022"),
                    route("ToOther").to("Stock").with(guid_4).at("TCP://depot:4023")};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
}

TEST_F(Grading, AnEndpointThatMayFenceOffACopyIsNotStarted) {
    hosts["depot"].databases["Ledger"] = {guid_3, {"Invoices"}};
    stop_endpoint("depot");
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["live"].databases["Ledger"] = {guid_3, {"Invoices"}, {}, false};
    EXPECT_THAT(objection(), HasSubstr("to fence off a copy"));
}

TEST_F(Grading, TheOriginalMayBeOnAnotherInstanceOfAGivenComputer) {
    sales.is_enabled = false;
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["office"].databases["Billing"] = {
        guid_3, {}, {route("Old").to("Orders").with(guid_1).at("TCP://depot:4023")}};
    EXPECT_THAT(objection(), HasSubstr("may have the original"));
}

TEST_F(Grading, ARetiredTargetIsNotEnabled) {
    hosts["successor"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    parts.is_enabled = false;
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
}

TEST_F(Grading, AFixThatDependsOnADoubtIsNotExecutable) {
    parts.routes.clear();
    facts("depot", "Parts")
        .services["Stock"]
        .is_queue_enabled.put_in_doubt({{"depot.sql", 7}, "IF RAND() > 0.5"});
    EXPECT_THAT(objection(), HasSubstr("(incomplete input): This depends on depot.sql:7"));
}

TEST_F(Grading, ANamedInstanceMayShareItsComputer) {
    sales.routes = {route_via("Stock", "").at("TCP://depot:4023")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["depot"].background.facts.server_name = Known<std::string>{"depot\\TRIAL"};
    EXPECT_THAT(objection(), HasSubstr("incomplete input"));
}

TEST_F(Grading, APortThatRoutesUseForAnUnknownServiceMayBeRight) {
    sales.routes = {route_via("Stock", "").at("TCP://depot:4023"),
                    route_via("Audit", "").at("TCP://depot:4023")};
    EXPECT_THAT(objection(), HasSubstr("incomplete input"));
    sales.routes = {route("Any").at("TCP://depot:4023")};
    EXPECT_THAT(objection(), HasSubstr("incomplete input"));
}

TEST_F(Grading, RoutesToTwoPortsOfAComputerSuggestTwoInstances) {
    parts.services.emplace_back("Prices");
    sales.routes = {route_via("Stock", "").at("TCP://depot:4023"),
                    route_via("Prices", "").at("TCP://depot:4023")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    sales.routes.push_back(route_via("Audit", "depot"));
    EXPECT_THAT(objection(), HasSubstr("an instance that was not given"));
}

TEST_F(Grading, AnotherPortOfAServerThatDoesNotForwardMayBeRight) {
    add_hub();
    sales.routes = {route_via("Stock", "").at("TCP://hub:4023")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["hub"].forwards = false;
    EXPECT_THAT(objection(), HasSubstr("an instance that was not given"));
}

TEST_F(Grading, AnotherPortOfAThirdComputerMayBeRight) {
    hosts["other"] = {};
    sales.routes = {route_via("Stock", "").at("TCP://other:4023")};
    EXPECT_THAT(objection(), HasSubstr("an instance that was not given"));
}

TEST_F(Grading, TheUsualPortIsNotAssumedWhereOthersAreInUse) {
    hosts["shop"].port.reset();
    parts.routes.clear();
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["other"].port = 5022;
    EXPECT_THAT(objection(), HasSubstr("Neither an endpoint nor a route shows the port of shop"));
    parts.routes = {route_via("Audit", "shop")};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, ACatchAllRouteDoesNotVouchForADisabledSenderWithoutARoute) {
    sales.is_enabled = false;
    parts.routes = {route("Any").at("TCP://shop:4022")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    sales.routes.clear();
    EXPECT_THAT(objection(), HasSubstr("may be a copy"));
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
    EXPECT_THAT(objection(), StartsWith("executable"));
    other_conversations = {{0, {"Sales", SentBy::initiator, ServiceName("Orders")}, ServiceName("Orders")}};
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
}

TEST_F(Grading, AStaleRouteInMsdbIsNotPointedAtOneOfSeveralDatabases) {
    hosts.erase("depot");
    sales.services = {"Orders", "Stock"};
    sales.routes = {route_via("Stock", "shop").with(guid_4)};
    hosts["shop"].databases["msdb"].routes = {route("Here").to("Stock").with(guid_4)};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["shop"].databases["Warehouse"] = {guid_2, {"Stock"}};
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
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
    EXPECT_THAT(objection(), StartsWith("executable"));
    other_conversations = {
        {0, {"Billing", SentBy::initiator, ServiceName("Stock")}, ServiceName("Invoices")}};
    EXPECT_THAT(objection(), HasSubstr("messages for 'Stock' from Billing"));
}

// The route's identifier is not sent, so on west the dialogs could reach either database (LOCATE-3).
TEST_F(Grading, APartlyWorkingSetDoesNotGainADatabaseThatNoRouteNames) {
    hosts["former"] = {};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://depot:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://former:4022")};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["west"].databases["Other"] = {guid_4, {"Stock"}};
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
}

// Only Billing has a route to Other, which says nothing about the dialogs that Sales may begin.
TEST_F(Grading, AnUnknownDialogDoesNotGainADatabaseThatOnlyAnotherSenderNames) {
    add_hub() = {route_via("Stock", "depot").with(guid_2), route_via("Orders", "shop")};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://hub:4022"),
                    route("Any").at("TCP://west:4022")};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["west"].databases["Other"] = {guid_4, {"Stock"}, parts.routes};
    hosts["east"].databases["Billing"] = {guid_5, {"Invoices"}, {route_via("Stock", "west").with(guid_4)}};
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
}

TEST_F(Grading, ARouteIsNotAddedInFrontOfADatabaseWithUnknownServices) {
    sales.routes = {route("Here").to("Stock"), route_via("Stock", "depot").with(guid_2)};
    facts("shop", "Sales").services["Orders"] = {};
    hosts["shop"].databases["Unlisted"] = {guid_3};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["shop"].background.assumptions = {{Unknown::services, "", ""}};
    EXPECT_THAT(objection(), HasSubstr("away from database Unlisted"));
}

TEST_F(Grading, ARoutesIdentifierDoesNotRuleOutAnUnlistedDatabaseBesideTheTarget) {
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    stop_endpoint("depot");
    facts("depot", "Parts").services["Stock"] = {};
    hosts["depot"].databases["Unlisted"] = {guid_3};
    hosts["depot"].background.assumptions = {{Unknown::services, "", ""}};
    EXPECT_THAT(objection(), HasSubstr("may also be in database Unlisted"));
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, AStartDoesNotReleaseMessagesToAnInstanceThatWasNotGiven) {
    hosts["depot"].databases["Ledger"] = {guid_3, {"Invoices"}};
    stop_endpoint("shop");
    EXPECT_THAT(objection(), StartsWith("executable"));
    sales.routes.push_back(route_via("Invoices", "").at("TCP://depot:4023"));
    EXPECT_THAT(objection(), HasSubstr("also releases messages for 'Invoices'"));
}

// The route's identifier is not sent, so the unreadable database receives the messages if it has the service.
TEST_F(Grading, AStartDoesNotReleaseMessagesToAnUnreadableDatabase) {
    hosts["depot"].databases["Ledger"] = {guid_3, {"Invoices"}};
    hosts["west"].databases["Locked"] = {guid_4};
    order.message.to_broker_instance.emplace(guid_2);
    sales.routes.push_back(route_via("Invoices", "west").with(guid_3));
    other_conversations = {{0, {"Sales", SentBy::initiator, ServiceName("Invoices")}, ServiceName("Orders")}};
    stop_endpoint("shop");
    EXPECT_THAT(objection(), StartsWith("executable: shop: ALTER ENDPOINT"));
    facts("west", "Locked").is_unreadable = true;
    EXPECT_THAT(objection(), AllOf(HasSubstr("incomplete input"), HasSubstr("database Locked on west")));
}

TEST_F(Grading, AForwardersRouteIsNotAddedInFrontOfADatabaseWithUnknownServices) {
    add_hub() = {route_via("Orders", "shop")};
    order.message.to_broker_instance.emplace(guid_2);
    hosts["hub"].databases["Unlisted"] = {guid_3};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["hub"].background.assumptions = {{Unknown::services, "", ""}};
    EXPECT_THAT(objection(), HasSubstr("away from database Unlisted"));
}

// A second route with an identifier takes a share of the dialogs that name none (MATCH-3).
TEST_F(Grading, DialogsThatMayReachAnotherInstanceDoNotGainADatabaseThatNoRouteNames) {
    hosts["west"] = {};
    sales.routes = {route("ToWest").to("Stock").with(guid_3).at("TCP://west:4023")};
    order.message.to_broker_instance.emplace(guid_2);
    sales.routes.push_back(route_via("stock", "depot").with(guid_2));
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["depot"].databases["Other"] = {guid_4, {"Stock"}};
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
}

TEST_F(Grading, DialogsDoNotGainADatabaseWhoseIdentifierWasNotGiven) {
    add_hub() = {route_via("Stock", "depot").with(guid_2), route_via("Orders", "shop"),
                 route("Any").at("TCP://former:4022")};
    hosts["former"] = {};
    hosts["hub"].databases["Parts"] = {guid_3, {"Stock"}, {route_via("Orders", "shop")}};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:4022"),
                    route("ToHub").to("Stock").with(guid_3).at("TCP://hub:4022")};
    order.message.to_broker_instance.emplace(guid_3);
    hosts["hub"].databases["Parts"].identifier.clear();
    EXPECT_THAT(objection(), HasSubstr("affects other messages"));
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
    facts("depot", "Parts").services["Stock"].contracts = Known<std::vector<std::string>>{};
    facts("west", "Parts").services["Stock"].contracts = Known<std::vector<std::string>>{};
    EXPECT_THAT(executable(), HasSubstr("TCP://west:4022"));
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

TEST_F(Grading, AShadowedRouteDoesNotChooseAmongDatabasesWithTheService) {
    hosts["former"] = {};
    sales.routes = {route_via("Stock", "former"),
                    route("Pinned").to("Stock").with(guid_2).at("TCP://depot:4022")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
    hosts["depot"].databases["msdb"].routes = {route("Here").to("Stock").with(guid_2)};
    EXPECT_THAT(objection(), HasSubstr("ambiguous destination"));
}

// Alone, the return route would take the dialogs that Parts begins with the local Orders (MATCH-3).
TEST_F(Grading, AReturnRouteComesWithALocalRouteForANamesakeOfTheSender) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes.clear();
    EXPECT_EQ(result(), "blocked; route-missing depot; identifier-hides-local-service depot");
    EXPECT_EQ(
        fixes(),
        std::string("depot: CREATE ROUTE Local_Orders WITH SERVICE_NAME = 'Orders', ADDRESS = 'LOCAL';\n"
                    "depot: CREATE ROUTE To_Orders_11111111 WITH SERVICE_NAME = 'Orders', "
                    "BROKER_INSTANCE = '") +
            guid_1 + "', ADDRESS = 'TCP://shop:4022';");
    EXPECT_EQ(
        steps(diagnosis::lint(estate(), {.ignored = {diagnosis::Kind::identifier_hides_local_service}}).plan,
              sql::Grade::verified),
        "");
}

// The copy has a new identifier, but its old message still names the production database.
TEST_F(Grading, ACopyOfALocalSenderIsNotConnectedToTheOriginalsTarget) {
    order.message.to_broker_instance.emplace(guid_2);
    parts.routes.clear();
    sales.routes.clear();
    auto& original = hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    EXPECT_THAT(objection(), HasSubstr("is not a copy"));
    sales.routes = {route("Any").at("TCP://depot:4022")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    original.routes = sales.routes;
    EXPECT_THAT(objection(), HasSubstr("is not a copy"));
}

TEST_F(Grading, AMemberOfALoadBalancedSetBehindAForwarderIsCorrected) {
    add_hub() = {route_via("Stock", "depot").with(guid_2),
                 route("ToWest").to("Stock").with(guid_3).at("TCP://west:4022"), route_via("Orders", "shop")};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:1433"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://hub:4022")};
    stop_endpoint("hub");
    EXPECT_THAT(fixes(), AllOf(HasSubstr("ALTER ROUTE ToDepot"), HasSubstr("ALTER ENDPOINT")));
}

TEST_F(Grading, AReturnRouteThatNeedsAValueIsOfferedWithItsLocalRoute) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes.clear();
    sales.identifier.clear();
    EXPECT_EQ(fixes(), "");
    EXPECT_THAT(fixes(sql::Grade::needs_value), HasSubstr("<service_broker_guid>"));
    EXPECT_THAT(fixes(sql::Grade::your_decision), HasSubstr("ADDRESS = 'LOCAL'"));
}

TEST_F(Grading, AMisspelledReturnRouteIsCopiedIfRenamingItWouldDivertLocalDialogs) {
    hosts["depot"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes = {route_via("orders", "shop")};
    EXPECT_THAT(fixes(), AllOf(HasSubstr("ADDRESS = 'LOCAL'"), HasSubstr(guid_1)));
}

TEST_F(Grading, AStartMayReleaseMessagesWhosePathWasNotGiven) {
    parts.services.emplace_back("Invoices");
    other_conversations = {{0, {"Sales", SentBy::initiator, ServiceName("Invoices")}, ServiceName("Orders")}};
    sales.routes.push_back(route_via("Invoices", "gateway"));
    stop_endpoint("depot");
    EXPECT_THAT(objection(), StartsWith("executable: depot: ALTER ENDPOINT"));
    hosts["west"].databases["Ledger"] = {guid_3, {"Invoices"}};
    EXPECT_THAT(objection(), AllOf(HasSubstr("ambiguous destination"), HasSubstr("'Invoices'")));
}

TEST_F(Grading, AStartDoesNotReleaseMessagesPastAnUnreadableCopy) {
    add_hub() = {route("Any").at("TCP://depot:4022"), route_via("Orders", "shop")};
    hosts["depot"].databases["Ledger"] = {guid_3, {"Invoices"}, {}, false};
    hosts["hub"].databases["Ledger"] = {guid_4};
    facts("hub", "Ledger").is_unreadable = true;
    order.message.to_broker_instance.emplace(guid_2);
    sales.routes = {route_via("Stock", "hub").with(guid_2), route_via("Invoices", "hub").with(guid_3)};
    other_conversations = {{0,
                            {"Sales", SentBy::initiator, ServiceName("Invoices"), BrokerIdentifier(guid_3)},
                            ServiceName("Orders")}};
    stop_endpoint("shop");
    EXPECT_THAT(objection(), StartsWith("executable: shop: ALTER ENDPOINT"));
    hosts["hub"].databases["Ledger"].identifier = guid_3;
    EXPECT_THAT(objection(), AllOf(HasSubstr("incomplete input"), HasSubstr("database Ledger on hub")));
}

TEST_F(Grading, ALocalRouteDoesNotOverrideARouteToAServerThatWasNotGiven) {
    hosts["former"] = {};
    order.message.to_broker_instance.emplace(guid_2);
    auto& in_msdb = hosts["depot"].databases["msdb"].routes = {route_via("Stock", "former")};
    EXPECT_THAT(objection(), StartsWith("executable: depot"));
    in_msdb = {route_via("Stock", "").at("TCP://former:4023")};
    EXPECT_THAT(objection(), AllOf(HasSubstr("unconfirmed link"), HasSubstr("TCP://former:4023")));
}

// A test copy of the sender, with its routes removed, still names the production database.
TEST_F(Grading, AnIdentifierAloneConnectsNothing) {
    order.message.to_broker_instance.emplace(guid_2);
    sales.routes.clear();
    parts.routes.clear();
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
    parts.routes = {route_via("Orders", "shop")};
    EXPECT_THAT(objection(), StartsWith("executable"));
    parts.routes.clear();
    sales.routes = {route_via("Stock", "depot")};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, ALocalRouteFollowsItsDatabaseAndNotANamesake) {
    hosts["shop"].databases["Other"] = {guid_3, {"Stock"}};
    sales.routes = {route("Here").to("Stock").with(guid_2)};
    EXPECT_EQ(result(), "blocked; route-with-wrong-address shop Here");
    EXPECT_EQ(fixes(sql::Grade::your_decision), "shop: ALTER ROUTE Here WITH ADDRESS = 'TCP://depot:4022';");
}

TEST_F(Grading, ADatabaseThatMayBeASecondaryReplicaIsNotChanged) {
    parts = {"", {"Stock"}, {route_via("orders", "shop")}};
    facts("depot", "Parts").routes["Toorders"] = {"routes.csv", 2};
    hosts["west"].databases["Parts"] = {guid_2, {"Stock"}};
    EXPECT_THAT(objection(), StartsWith("executable"));
    facts("west", "Parts").role = {{ReplicaRole::primary}};
    EXPECT_THAT(objection(), HasSubstr("may not run"));
}

TEST_F(Grading, AMoveFromAHostThatIsGoneIsOffered) {
    order.transmission_status = "";
    sales.routes = {route_via("Stock", "retired")};
    EXPECT_EQ(fixes(sql::Grade::your_decision),
              "shop: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://depot:4022';");
    parts.routes = {route_via("Orders", "production")};
    EXPECT_EQ(objection(), "no fix");
}

TEST_F(Grading, AStatementThatTheServerWouldRejectIsNotOffered) {
    sales.is_enabled = false;
    facts("shop", "Sales").role = {{ReplicaRole::primary}};
    EXPECT_EQ(objection(), "no fix");
    facts("shop", "Sales").role.reset();
    hosts["shop"].background.facts.is_managed_instance = Known<bool>{true};
    EXPECT_EQ(objection(), "no fix");
}

TEST_F(Grading, ARouteNamesAListenerOnlyIfItsGroupIsKnown) {
    sales.routes.clear();
    facts("depot", "Parts").role = {{ReplicaRole::primary}};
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
    EXPECT_THAT(objection(), HasSubstr("breaks again after a failover"));
    EXPECT_EQ(fixes(sql::Grade::your_decision),
              std::string("depot: DROP ROUTE ToStock; CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', "
                          "BROKER_INSTANCE = '") +
                  guid_2 + "', ADDRESS = 'LOCAL';");
}

TEST_F(Grading, AStaleMirroredRouteIsFoundAmongSeveralDatabasesWithTheService) {
    hosts["depot"].databases["Archive"] = {guid_3, {"Stock"}, parts.routes};
    facts("depot", "Parts").role = {{ReplicaRole::principal}};
    sales.routes = {route_via("Stock", "depot").with(guid_4).mirrored_at("TCP://partner:4022")};
    EXPECT_THAT(result(), StartsWith("blocked"));
    EXPECT_THAT(fixes(sql::Grade::your_decision), HasSubstr(guid_2));
}

TEST_F(Grading, ACopyOnAForwarderIsNotEnabled) {
    hosts["shop"].forwards = true;
    sales.is_enabled = false;
    EXPECT_THAT(objection(), StartsWith("executable"));
    hosts["live"] = {};
    hosts["shop"].databases["msdb"].routes = {route_via("Orders", "").at("TCP://live:4023")};
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
    hosts["shop"].databases["msdb"].routes = {route("Any").at("TCP://live:4023")};
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
}

TEST_F(Grading, AForwardersRouteWithAnUnknownIdentifierMayLeadToTheOriginal) {
    hosts["shop"].forwards = true;
    sales.is_enabled = false;
    hosts["shop"].databases["msdb"].routes = {route_via("Orders", "west").with(guid_3)};
    EXPECT_THAT(objection(), HasSubstr("unconfirmed link"));
    hosts["west"].databases["Sales"] = {guid_3, {"Orders"}};
    EXPECT_THAT(objection(), StartsWith("executable"));
}

TEST_F(Grading, AMirroredRouteKeepsBothPartners) {
    sales.routes = {route_via("Stock", "shop").with(guid_2).mirrored_at("TCP://depot:4022")};
    EXPECT_EQ(
        fixes(),
        "shop: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://depot:4022', MIRROR_ADDRESS = 'TCP://shop:4022';");
}

}  // namespace
}  // namespace ssbroute::test
