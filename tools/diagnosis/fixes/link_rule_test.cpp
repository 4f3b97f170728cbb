// Estates with copies, tenants and gaps, in which a fix can work and still connect the wrong databases.
#include "diagnosis/fixes/link_rule.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "diagnosis/fixes/grading_testing.hpp"

namespace ssbroute::test {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

class LinkRule : public GradeTest {};

TEST_F(LinkRule, AReturnRouteToAnotherDatabaseContradictsTheLink) {
    hosts["production"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    for (auto const& other :
         std::vector<Route>{route_via("Orders", "production"), route_via("Orders", "production").with(guid_3),
                            route_via("Orders", "production").until("2025-01-01T00:00:00Z"),
                            route_via("orders", "production"), route_via("Orders", "absent").with(guid_4)}) {
        parts.routes = {other};
        EXPECT_EQ(fixes(), "") << other.address.text();
        EXPECT_THAT(decisions(), HasSubstr("TCP://shop:4022"));
    }
}

TEST_F(LinkRule, AnIdentifierDoesNotTellACopyFromItsOriginal) {
    hosts["other"].databases["Parts"] = {guid_2, {"Stock"}, parts.routes, false};
    sales.routes.clear();
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
}

TEST_F(LinkRule, ADisabledCopyBesideItsOriginalDoesNotQualify) {
    parts.routes.clear();
    hosts["depot"].databases["Restored"] = {guid_2, {"Stock"}, {}, false};
    hosts["shop"].databases["Restored"] = {guid_1, {"Orders"}, sales.routes, false};
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
}

TEST_F(LinkRule, AnExpiredRouteIsNotRevivedBesideALaterOne) {
    hosts["former"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    for (auto const* name : {"Stock", "stock"}) {
        sales.routes = {route("Old").to(name).at("TCP://former:4022").until("2024-01-01T00:00:00Z"),
                        route_via("stock", "depot")};
        EXPECT_EQ(fixes(), "shop: ALTER ROUTE Tostock WITH SERVICE_NAME = 'Stock';");
        sales.routes.back() = route_via("Stock", "depot").until("2025-01-01T00:00:00Z");
        EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
        sales.routes.back() = route_via("Stcok", "depot");
        EXPECT_THAT(decisions(), HasSubstr("TCP://depot:4022"));
    }
}

// Sales has no route. Parts has one to a name that is only assumed to mean shop.
class AssumedLink : public GradeTest {
public:
    AssumedLink() {
        sales.routes.clear();
        parts.routes = {route_via("Orders", "shop.lab.test")};
    }

    void add_second_target() { hosts["spare"].databases["Parts"] = {guid_3, {"Stock"}}; }

    void expect_listed(std::string const& sentence) const {
        auto const found = diagnosis::diagnose(estate()).value();
        EXPECT_THAT(found.answers.front().assumptions,
                    testing::Contains(testing::ResultOf(assumption_text, sentence)));
        ASSERT_EQ(found.plan.steps.size(), 1U);
        EXPECT_THAT(found.plan.steps.front().fix.note, HasSubstr(sentence));
    }
};

TEST_F(AssumedLink, IsListedInTheAnswerAndInTheScript) {
    EXPECT_TRUE(has_executable_fix());
    expect_listed("shop.lab.test is another name for shop");
    add_second_target();
    expect_listed("shop.lab.test is another name for shop");
}

TEST_F(AssumedLink, IsListedIfAForwarderUsesTheName) {
    add_hub().back() = route_via("Orders", "shop.lab.test");
    sales.routes.clear();
    expect_listed("shop.lab.test is another name for shop");
}

TEST_F(AssumedLink, IsListedIfOnlyACorrectedRouteUsesTheName) {
    sales.routes = {route_via("Stcok", "depot.lab.test")};
    parts.routes = {route_via("Orders", "shop")};
    expect_listed("depot.lab.test is another name for depot");
}

TEST_F(AssumedLink, CanBeRenewedAndIsListed) {
    add_second_target();
    sales.routes = {route_via("Stock", "depot.lab.test").until("2025-01-01T00:00:00Z")};
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot.lab.test:4022"));
    expect_listed("depot.lab.test is another name for depot");
}

TEST_F(AssumedLink, CannotPickOneOfSeveralTargets) {
    add_second_target();
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
    EXPECT_THAT(note(), HasSubstr("shop.lab.test"));
    add_hub() = {route_via("Orders", "shop.lab.test")};
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
}

TEST_F(AssumedLink, CannotPickEitherEndWithoutAKnownMessage) {
    auto const lint_fixes = [&] { return steps(diagnosis::lint(estate()).plan, sql::Grade::verified); };
    order.message.to_service_name = ServiceName("Orders");
    EXPECT_THAT(lint_fixes(), HasSubstr("TCP://depot:4022"));
    add_second_target();
    EXPECT_EQ(lint_fixes(), "");
    aliases = {{"shop.lab.test", "shop"}};
    EXPECT_THAT(lint_fixes(), HasSubstr("TCP://depot:4022"));
    // A message from Parts shows that the missing route is a return route.
    aliases.clear();
    order = {1, {"Parts", SentBy::initiator, ServiceName("Orders")}, ServiceName("Stock")};
    EXPECT_THAT(lint_fixes(), HasSubstr("TCP://depot:4022"));
}

TEST_F(AssumedLink, PicksATargetWithAnAliasOrAnIdentifier) {
    add_second_target();
    aliases = {{"shop.lab.test", "shop"}};
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
    aliases.clear();
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
    order.message.to_broker_instance.reset();
    parts.routes = {route_via("Orders", "shop.lab.test").with(guid_1)};
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
}

TEST_F(AssumedLink, PicksTheTargetThatAReplyNames) {
    add_second_target();
    order.message.sent_by = SentBy::target;
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
}

TEST_F(AssumedLink, PicksATargetIfAnotherReturnRouteHasADeclaredName) {
    add_second_target();
    // One name sorts before the assumed one, and the other after it.
    for (std::string const host : {"front", "till"}) {
        aliases = {{host, "shop"}};
        parts.routes = {route_via("Orders", "shop.lab.test"),
                        route("Declared").to("Orders").at("TCP://" + host + ":4022")};
        EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022")) << host;
    }
}

TEST_F(AssumedLink, DoesNotWithholdALocalRouteBehindADeclaredName) {
    add_second_target();
    sales.routes = {route_via("Stock", "depot")};
    hosts["depot"].databases["msdb"].has_default_route = false;
    EXPECT_THAT(fixes(), testing::AllOf(StartsWith("depot: CREATE ROUTE"), HasSubstr("'LOCAL'")));
}

TEST_F(AssumedLink, DoesNotCountAStandbyAsATarget) {
    add_second_target();
    facts("spare", "Parts").role = Known<ReplicaRole>{ReplicaRole::secondary};
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
}

TEST_F(AssumedLink, StillGetsItsReturnRoute) {
    add_second_target();
    sales.routes = {route_via("Stock", "depot.lab.test")};
    parts.routes.clear();
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
    expect_listed("depot.lab.test is another name for depot");
}

TEST_F(LinkRule, AServiceNameAloneConnectsNothing) {
    sales.routes.clear();
    parts.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::established);
}

// A test copy of the sender, with its routes removed, still names the production database.
TEST_F(LinkRule, AnIdentifierAloneConnectsNothing) {
    order.message.to_broker_instance.emplace(guid_2);
    sales.routes.clear();
    parts.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::established);
    parts.routes = {route_via("Orders", "shop")};
    EXPECT_TRUE(has_executable_fix());
    parts.routes.clear();
    sales.routes = {route_via("Stock", "depot")};
    EXPECT_TRUE(has_executable_fix());
}

TEST_F(LinkRule, StartingTheSendersEndpointRequiresAReturnRoute) {
    stop_endpoint("shop");
    EXPECT_TRUE(has_executable_fix());
    parts.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::established);
    hosts.erase("depot");
    EXPECT_EQ(failed_condition(), Condition::established);
}

TEST_F(LinkRule, ASeparateStagingPairDoesNotBlockFixesThatChooseNoDestination) {
    hosts["test-shop"].databases["Sales"] = {guid_3, {"Orders"}, {route_via("Stock", "test-depot")}};
    hosts["test-depot"].databases["Parts"] = {guid_4, {"Stock"}, {route_via("Orders", "test-shop")}};
    stop_endpoint("depot");
    EXPECT_THAT(fixes(), StartsWith("depot: ALTER ENDPOINT"));
    hosts["depot"].background = {};
    parts.routes.clear();
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
}

TEST_F(LinkRule, AnExpiredRouteIsRenewedOnlyToItsOwnGivenDatabase) {
    hosts["former"] = {};
    sales.routes = {route_via("Stock", "former").until("2025-01-01T00:00:00Z")};
    EXPECT_EQ(failed_condition(), Condition::established);
    hosts.erase("former");
    EXPECT_EQ(failed_condition(), Condition::established);
}

TEST_F(LinkRule, AStartIsCheckedForEveryConversationThatItReleases) {
    hosts["production"].databases["Billing"] = {guid_3, {"Invoices"}, {route_via("Payments", "live")}};
    hosts["shop"].databases["Copy"] = {guid_4, {"Payments"}, {route_via("Invoices", "production")}};
    stop_endpoint("shop");
    EXPECT_EQ(failed_condition(), Condition::established);
    EXPECT_THAT(note(), HasSubstr("Copy"));
    hosts["production"].databases["Billing"].routes = {route_via("Payments", "shop")};
    EXPECT_TRUE(has_executable_fix());
}

TEST_F(LinkRule, AWaitingMessageForAnotherIdentifierIsEvidenceAgainstACopy) {
    parts.services.clear();
    sales.routes.clear();
    hosts["dev"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    EXPECT_THAT(fixes(), StartsWith("shop: CREATE ROUTE"));
    other_conversations = {order};
    other_conversations[0].message.to_broker_instance.emplace(guid_2);
    EXPECT_EQ(failed_condition(), Condition::established);
    EXPECT_THAT(note(), HasSubstr("Parts on dev"));
}

TEST_F(LinkRule, AnOldMessageDoesNotOutweighTheSendersRoute) {
    parts.routes.clear();
    other_conversations = {order};
    other_conversations[0].message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
}

TEST_F(LinkRule, AForwardersRouteForAnotherDatabaseDoesNotContradictTheSendersIdentifier) {
    add_hub() = {route_via("Stock", "west").with(guid_3), route_via("Orders", "shop")};
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route("ToDepot").to("Stock").with(guid_2).at("TCP://hub:4022"),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://hub:4022")};
    EXPECT_THAT(fixes(), StartsWith("hub: CREATE ROUTE"));
}

TEST_F(LinkRule, OnlyOneTargetMayQualify) {
    sales.routes.clear();
    auto& rival = hosts["east"].databases["Parts"] = {guid_3, {"Stock"}};
    EXPECT_THAT(fixes(), HasSubstr("TCP://depot:4022"));
    rival.routes = parts.routes;
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
    rival.is_enabled = false;
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_TRUE(has_executable_fix());
}

TEST_F(LinkRule, ACatchAllRouteEstablishesALink) {
    sales.routes.clear();
    parts.routes = {route("Any").at("TCP://shop:4022")};
    EXPECT_TRUE(has_executable_fix());
    hosts["east"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
}

TEST_F(LinkRule, OnlyOneSenderMayQualify) {
    hosts["production"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
    EXPECT_THAT(note(), HasSubstr("Sales on production"));
    parts.routes = {route_via("Orders", "shop").until("2025-01-01T00:00:00Z")};
    EXPECT_TRUE(has_executable_fix());
}

TEST_F(LinkRule, ATenantIsConnectedToItsOwnTarget) {
    hosts["shop"].databases["Neighbor"] = {guid_3, {"Orders"}, sales.routes};
    sales.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::unambiguous);
    EXPECT_THAT(note(), HasSubstr("Neighbor"));
    parts.routes = {route_via("Orders", "shop").with(guid_3)};
    hosts["west"].databases["Parts"] = {guid_4, {"Stock"}, {route_via("Orders", "shop").with(guid_1)}};
    EXPECT_THAT(fixes(), HasSubstr("TCP://west:4022"));
}

TEST_F(LinkRule, AnUnreadDatabaseThatNothingNamesIsOnlyAnAssumption) {
    for (auto const* host : {"shop", "depot"}) facts(host, "Archive").is_unreadable = true;
    hosts["shop"].databases["Archive"] = {guid_3};
    hosts["depot"].databases["Archive"] = {guid_4};
    stop_endpoint("shop");
    EXPECT_THAT(fixes(), StartsWith("shop: ALTER ENDPOINT"));
    hosts["shop"].background.facts.endpoint.state = Known<EndpointState>{EndpointState::started};
    parts.routes.clear();
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
    EXPECT_THAT(answered().diagnostics.at(0).fix.value().note,
                HasSubstr("database Archive on shop or 1 more, which could not be read"));
}

TEST_F(LinkRule, ALinkThatLacksTwoRoutesWasNeverSetUp) {
    auto& in_hub = add_hub();
    in_hub.pop_back();
    EXPECT_TRUE(has_executable_fix());
    parts.routes.clear();
    EXPECT_EQ(failed_condition(), Condition::established);
    parts.routes = {route_via("Orders", "hub").until("2025-01-01T00:00:00Z")};
    EXPECT_TRUE(has_executable_fix());
}

}  // namespace
}  // namespace ssbroute::test
