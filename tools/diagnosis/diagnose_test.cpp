#include "diagnosis/diagnose.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "diagnosis/estate_testing.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::test {
namespace {

using testing::HasSubstr;
class Diagnose : public EstateTest {};

// No false alarms.

TEST_F(Diagnose, HealthyEstates) {
    EXPECT_EQ(result(), "arrives");
    add_hub();
    EXPECT_EQ(result(), "arrives");
    EXPECT_EQ(answered().path.size(), 6U);
}

TEST_F(Diagnose, TheMirrorPartnerWithTheDatabaseIsThePrincipal) {
    sales.routes = {route_via("Stock", "standby").with(guid_2).mirrored_at("TCP://depot:4022")};
    EXPECT_EQ(result(), "arrives");
    hosts["standby"] = {};
    EXPECT_EQ(result(), "arrives");
    facts("depot", "Parts").role = Known<ReplicaRole>{ReplicaRole::mirror};
    hosts.erase("standby");
    EXPECT_EQ(result(), "cannot tell; server-not-given shop");
}

TEST_F(Diagnose, ThePrincipalMayBeAnotherInstanceOfAGivenComputer) {
    hosts["standby"].port = 4023;
    sales.routes = {route_via("Stock", "standby").with(guid_2).mirrored_at("TCP://depot:4022")};
    facts("depot", "Parts").role = Known<ReplicaRole>{ReplicaRole::mirror};
    EXPECT_EQ(result(), "cannot tell; server-not-given shop");
    EXPECT_EQ(answered().diagnostics.at(0).unknown_address, "TCP://standby:4022");
}

TEST_F(Diagnose, AnUnknownPartnerMayBeTheSendersOwnServer) {
    sales.routes = {route_via("Stock", "alias").with(guid_2).mirrored_at("TCP://depot:4022")};
    hosts["shop"].databases["Parts"] = {guid_2, {}, {}, false};
    facts("shop", "Parts").role = Known<ReplicaRole>{ReplicaRole::mirror};
    EXPECT_EQ(result(), "cannot tell; server-not-given shop");
}

TEST_F(Diagnose, ANamesakeOnAMirroringPartnerIsNotThePrincipal) {
    sales.routes = {route_via("Stock", "standby").with(guid_3).mirrored_at("TCP://depot:4022")};
    EXPECT_EQ(result(), "cannot tell; not-given shop");
}

TEST_F(Diagnose, AForwarderIsNotThePrincipalOfAMirroredRoute) {
    add_hub();
    hosts["spare"] = {};
    sales.routes = {route_via("Stock", "hub").with(guid_2).mirrored_at("TCP://depot:4022")};
    EXPECT_EQ(result(), "arrives");
    sales.routes = {route_via("Stock", "hub").with(guid_2).mirrored_at("TCP://spare:4022")};
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    hosts["hub"].databases["Parts"] = {guid_2};
    facts("hub", "Parts").role = Known<ReplicaRole>{ReplicaRole::mirror};
    EXPECT_EQ(result(), "cannot tell; not-given shop");
}

// LOCATE-3 applies to a message that comes back to its server, and LOCATE-2 to one that never leaves it.
TEST_F(Diagnose, LocalDeliveryAssumesThatAnUnlistedDatabaseLacksTheService) {
    auto const assumes_full_list = [&] {
        return testing::Value(answered().assumptions, testing::Contains(testing::Field(
                                                          &Doubt::reason, DoubtReason::services_assumed)));
    };
    hosts["shop"].databases["Unlisted"] = {guid_3};
    hosts["shop"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    sales.services = {"Orders", "Stock"};
    facts("shop", "Sales").services["Stock"] = {};
    sales.routes.clear();
    EXPECT_FALSE(assumes_full_list());
    sales.routes = {route_via("Stock", "shop")};
    EXPECT_TRUE(assumes_full_list());
    order.message.to_broker_instance.emplace(guid_1);
    EXPECT_FALSE(assumes_full_list());
}

TEST_F(Diagnose, APartnerWhoseIdentifierWasNotGivenComesBeforeTheKnownMirror) {
    hosts["spare"].databases["Parts"] = {guid_2};
    hosts["spare"].databases["Other"] = {guid_3, {"Stock"}};
    facts("spare", "Parts").role = Known<ReplicaRole>{ReplicaRole::mirror};
    parts.identifier.clear();
    sales.routes = {route_via("Stock", "spare").with(guid_2).mirrored_at("TCP://depot:4022")};
    EXPECT_EQ(answered().path.at(0).next_server, "depot");
}

TEST_F(Diagnose, AListenerLeadsBackToTheReplicaThatSent) {
    hosts["replica"] = hosts["shop"];
    aliases = {{"group", "replica"}, {"group", "shop"}};
    parts.routes = {route_via("Orders", "group")};
    EXPECT_EQ(result(), "arrives");
    hosts["replica"].port = 4023;
    EXPECT_EQ(result(), "cannot tell; replica-port-differs replica");
}

TEST_F(Diagnose, AnIdentifierThatIsNeitherConfirmedNorContradicted) {
    parts.identifier = "";
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_EQ(result(), "cannot tell; not-given depot");
    sales.identifier = "";
    parts.routes = {route_via("Orders", "shop").with(guid_1)};
    EXPECT_EQ(result(), "cannot tell; not-given depot; not-given shop");
}

TEST_F(Diagnose, HostNamesInTheirUsualForms) {
    sales.routes = {route_via("Stock", "DEPOT.example.com")};
    EXPECT_EQ(result(), "arrives");
    EXPECT_EQ(assumption_id(answered().assumptions.at(0)), "host-name-assumed");
    hosts["depot"].background.facts.hosts = {"depot.test"};
    EXPECT_EQ(result(), "cannot tell; server-not-given shop");
    sales.routes = {route_via("Stock", "").at("TCP://192.0.2.7:14022")};
    aliases = {{"192.0.2.7:14022", "DEPOT"}};
    EXPECT_EQ(result(), "arrives");
}

TEST_F(Diagnose, AnAliasForALoopbackAddressRequiresOneComputer) {
    hosts["depot"].port = 4023;
    auto const advice = [&](std::string const& host) {
        sales.routes = {route_via("Stock", "").at("TCP://" + host + ":4023")};
        return answered().diagnostics.at(0).advice;
    };
    for (auto const* host : {"127.0.0.1", "LocalHost", "[::1]"})
        EXPECT_THAT(advice(host),
                    HasSubstr("only if both servers are on one computer. If they are, add --alias"));
    EXPECT_THAT(advice("retired"), HasSubstr("If retired is another name for that server, add --alias"));
}

TEST_F(Diagnose, AnUnreadableDatabaseMayHaveTheService) {
    parts.services.clear();
    EXPECT_EQ(result(), "blocked; service-missing depot");
    facts("depot", "Parts").is_unreadable = true;
    EXPECT_EQ(result(), "cannot tell; not-given depot");
}

TEST_F(Diagnose, AViewThatWasNotExportedIsNotEmpty) {
    hosts["depot"].background.assumptions = {{.reason = DoubtReason::routes_assumed, .database = "Parts"},
                                             {.reason = DoubtReason::services_assumed}};
    parts.routes.clear();
    EXPECT_EQ(result(), "cannot tell; not-given depot");
    parts.services.clear();
    EXPECT_EQ(result(), "cannot tell; not-given depot");
}

TEST_F(Diagnose, TheSendersRouteSelectsTheRemoteDatabase) {
    hosts["depot"].databases["Trial"] = {guid_3, {"Stock"}};
    EXPECT_EQ(result(), "blocked; route-in-another-database depot");
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    EXPECT_EQ(result(), "arrives");
    EXPECT_EQ(answered().path.at(1).message.to_broker_instance, BrokerIdentifier(guid_2));
}

TEST_F(Diagnose, ARoutesIdentifierSurvivesALoopToTheSameServer) {
    hosts["shop"].databases["Live"] = {guid_3, {"Stock"}};
    sales.services = {"Orders", "Stock"};
    sales.routes = {route_via("Stock", "shop").with(guid_3)};
    ASSERT_EQ(answered().path.size(), 2U);
    EXPECT_EQ(answered().path.at(0).database, "Live");
}

TEST_F(Diagnose, NamesTheReadingThatWouldSendAMessageToTheOtherPartner) {
    auto const names_reading = testing::Contains(testing::HasSubstr("mirrored-self-address"));
    sales.routes = {route_via("Stock", "shop").with(guid_2)};
    EXPECT_THAT(answered().diagnostics.at(0).notes, testing::Not(names_reading));
    sales.routes.front().mirror_address = Route(route_via("Stock", "depot")).address;
    EXPECT_THAT(answered().diagnostics.at(0).notes, names_reading);
}

// No false all-clears.

TEST_F(Diagnose, AForwarderAddsNoIdentifier) {
    add_hub().front() = route_via("Stock", "depot").with(guid_2);
    hosts["depot"].databases["Trial"] = {guid_3, {"Stock"}};
    EXPECT_EQ(result(), "blocked; route-in-another-database depot");
}

TEST_F(Diagnose, AStaleRouteIsAltered) {
    sales.routes = {route_via("Stock", "depot").with(guid_3)};
    EXPECT_EQ(result(), "blocked; route-for-another-identifier shop ToStock");
    EXPECT_EQ(decisions(), "shop: ALTER ROUTE ToStock WITH BROKER_INSTANCE = '" + std::string(guid_2) + "';");

    add_hub().front() = route_via("Stock", "depot").with(guid_2);
    sales.routes = {route_via("Stock", "hub").with(guid_3)};
    EXPECT_EQ(result(), "blocked; route-for-another-identifier shop ToStock");
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(decisions(), testing::StartsWith("shop: ALTER ROUTE ToStock"));
}

TEST_F(Diagnose, TheReturnRouteMustBeForTheSendingService) {
    sales.services = {"Billing", "Orders"};
    parts.routes = {route_via("Billing", "shop")};
    EXPECT_EQ(result(), "blocked; route-missing depot");
    order.from_service.reset();
    EXPECT_EQ(result(), "cannot tell; not-given shop");
}

TEST_F(Diagnose, AWaitingReplyIsFollowed) {
    add_hub();
    hosts["hub"].forwards = false;
    order.message = {"Sales", SentBy::target, ServiceName("Stock"), BrokerIdentifier(guid_2)};
    EXPECT_EQ(result(), "blocked; forwarding-disabled hub ToStock");
}

TEST_F(Diagnose, AForwardingLoopIsBlamedOnTheServerNextToTheTarget) {
    add_hub().front() = route_via("Stock", "relay");
    hosts["relay"].forwards = true;
    hosts["relay"].databases["msdb"].routes = {route_via("Stock", "hub")};
    EXPECT_EQ(result(), "blocked; forwarding-loop hub ToStock");
    EXPECT_EQ(decisions(), "hub: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://depot:4022';");
}

TEST_F(Diagnose, AnEndpointThatIsStoppedUnknownOrMissing) {
    auto& endpoint = hosts["depot"].background.facts.endpoint;
    endpoint.state = Known<EndpointState>{EndpointState::stopped};
    EXPECT_EQ(result(), "blocked; endpoint-stopped depot");
    endpoint = {};
    EXPECT_EQ(result(), "cannot tell; not-given depot");
    endpoint.exists = Known<bool>{false};
    EXPECT_EQ(result(), "blocked; endpoint-missing depot");
    EXPECT_EQ(fixes(), "");
}

TEST_F(Diagnose, AStatementThatWasNotEvaluated) {
    hosts["depot"].background.facts.databases["Parts"].doubts.add(Object::route, any_name,
                                                                  {{"depot.sql", 7}, "EXEC"});
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    parts.routes.clear();
    EXPECT_EQ(fixes(), "");
}

// The object at fault.

TEST_F(Diagnose, BlamesTheRoute) {
    hosts["former"] = {};
    std::vector<std::pair<Route, std::string>> const faults = {
        {route_via("Stock", "former"), "route-with-wrong-address shop ToStock"},
        {route_via("Stock", "").at("TCP://depot:4023"), "route-with-wrong-address shop ToStock"},
        {route_via("Stock", "").at("depot"), "route-with-wrong-address shop ToStock"},
        {route_via("Stock", "shop"), "route-with-wrong-address shop ToStock"},
        {route_via("Stock", "").at("LOCAL"), "service-missing shop ToStock"},
        {route_via("Stcok", "depot"), "route-for-another-service shop ToStcok"},
        {route_via("STOCK", "depot"), "route-for-another-service shop ToSTOCK"},
        {route("Any").at("TCP://depot:4022").until("2025-01-01T00:00:00Z"), "route-expired shop Any"}};
    for (auto const& [faulty, cause] : faults) {
        sales.routes = {faulty};
        EXPECT_EQ(result(), "blocked; " + cause);
        auto const fix = answered().diagnostics.at(0).fix.value();
        auto const fixed = diagnosis::with_fixes(estate(), {{0, "", fix}}).value();
        EXPECT_EQ(diagnosis::diagnose(fixed)->answers.at(0).verdict, diagnosis::Verdict::arrives) << cause;
    }
}

TEST_F(Diagnose, AnExpiredRouteDoesNotMakeAServerAForwarder) {
    sales.routes = {route_via("Stock", "former")};
    hosts["former"].databases["Ledger"] = {guid_3, {"Invoices"}};
    auto& in_msdb = hosts["former"].databases["msdb"].routes = {route_via("Stock", "depot")};
    EXPECT_EQ(result(), "blocked; forwarding-disabled former ToStock");
    in_msdb = {route_via("Stock", "retired").until("2025-01-01T00:00:00Z")};
    EXPECT_EQ(result(), "blocked; route-with-wrong-address shop ToStock");
}

TEST_F(Diagnose, DynamicRoutingShadowsOnlyALocalService) {
    sales.routes = {route("Dynamic").to(dynamic_routing_service)};
    EXPECT_EQ(result(), "cannot tell; waiting-for-dynamic-routing shop");
    parts.services.clear();
    hosts["shop"].databases["Local"] = {guid_3, {"Stock"}};
    EXPECT_EQ(result(), "blocked; hidden-by-dynamic-routing shop Dynamic");
}

TEST_F(Diagnose, BlamesTheDatabaseThatTheRouteLeadsToAndNotItsNamesake) {
    hosts["other"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    parts.is_enabled = false;
    EXPECT_EQ(result(), "blocked; broker-disabled depot");
    parts = {guid_2};
    facts("depot", "Parts").is_unreadable = true;
    EXPECT_EQ(result(), "cannot tell; not-given depot");
    facts("depot", "Parts").is_offline = Known<bool>{true};
    EXPECT_EQ(result(), "blocked; database-unavailable depot");
}

TEST_F(Diagnose, AWrongPortAssumesThatNoOtherInstanceUsesIt) {
    sales.routes = {route_via("Stock", "").at("TCP://depot:4023")};
    EXPECT_EQ(assumption_id(answered().assumptions.at(0)), "server-not-given");
    sales.routes = {route_via("Stock", "").at("TCP://depot:1433")};
    EXPECT_TRUE(answered().assumptions.empty());
}

TEST_F(Diagnose, ExportedRoutesWithoutSysDatabasesAssumeAnEnabledBroker) {
    sales.identifier.clear();
    facts("shop", "Sales").routes["ToStock"] = {"routes.csv", 2};
    auto const assumptions = answered().assumptions;
    ASSERT_EQ(assumptions.size(), 1U);
    EXPECT_EQ(assumption_id(assumptions.front()), "databases-not-given");
}

TEST_F(Diagnose, DeliveryAssumesThatAnUnreadDatabaseLacksTheService) {
    hosts["depot"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    facts("depot", "Parts").services["Stock"] = {};
    EXPECT_TRUE(answered().assumptions.empty());
    hosts["depot"].databases["Unread"] = {guid_3};
    EXPECT_EQ(assumption_id(answered().assumptions.at(0)), "services-not-given");
}

TEST_F(Diagnose, AServiceMissingFromTheSendersOwnDatabaseNeedsNoRoute) {
    order.message = {"Sales", SentBy::initiator, ServiceName("Audit"), BrokerIdentifier(guid_1)};
    EXPECT_EQ(result(), "blocked; service-missing shop");
    EXPECT_FALSE(answered().diagnostics.at(0).fix);
}

TEST_F(Diagnose, ReportsARouteToTheServersOwnAddress) {
    sales.routes = {route_via("Stock", "shop")};
    EXPECT_THAT(answered().diagnostics.at(0).message, HasSubstr("own address"));
}

TEST_F(Diagnose, AStaleIdentifierInALocalRoute) {
    hosts.erase("depot");
    sales.services.emplace_back("Stock");
    sales.routes = {route("Here").to("Stock").with(guid_3)};
    EXPECT_EQ(result(), "blocked; route-for-another-identifier shop Here");
    EXPECT_THAT(decisions(), HasSubstr(guid_1));
}

TEST_F(Diagnose, AnEventNotificationWithAStaleIdentifier) {
    order.dialog = {.source = MessageSource::event_notification, .notification = "Deadlocks"};
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_EQ(result(), "blocked; message-to-another-identifier shop");
    EXPECT_THAT(answered().diagnostics.at(0).message, HasSubstr("Deadlocks"));
}

// Beyond routes.

TEST_F(Diagnose, ContractQueueMasterKeyAndOwner) {
    order.dialog = {.contract = "Urgent", .is_encrypted = true};
    EXPECT_EQ(result(), "arrives");
    auto& known = facts("depot", "Parts");
    known.services["Stock"].contracts = Known<std::vector<std::string>>{{"urgent"}};
    known.services["Stock"].is_queue_enabled = known.has_master_key = known.has_valid_owner =
        Known<bool>{false};
    EXPECT_EQ(result(),
              "blocked; contract-not-accepted depot; queue-disabled depot; master-key-missing depot; "
              "invalid-database-owner depot");
    EXPECT_EQ(fixes(), "");
}

TEST_F(Diagnose, AMasterKeyThatTheServerCannotOpenBlocksEncryptedDialogs) {
    facts("depot", "Parts").has_master_key = Known<bool>{true};
    facts("depot", "Parts").can_open_master_key = Known<bool>{false};
    EXPECT_EQ(result(), "cannot tell; master-key-not-openable depot");
    order.dialog.is_encrypted = false;
    EXPECT_EQ(result(), "arrives");
    order.dialog.is_encrypted = true;
    EXPECT_EQ(result(), "blocked; master-key-not-openable depot");
}

TEST_F(Diagnose, CrossDatabaseDeliveryNeedsTrustOrDialogSecurity) {
    sales.routes.clear();
    hosts["shop"].databases["Local"] = {guid_3, {"Stock"}};
    facts("shop", "Sales").is_trustworthy = Known<bool>{false};
    EXPECT_EQ(result(), "cannot tell; cross-database-not-trusted shop");
    facts("shop", "Sales").bound_services = Known<std::vector<std::string>>{{"Stock"}};
    EXPECT_EQ(result(), "arrives");
}

TEST_F(Diagnose, APreviewDropsOnlyTheStatusesThatTheFixesExplain) {
    auto const preview = [&] {
        return diagnosis::diagnose(estate(), {.after_fixes = true})->answers.at(0).verdict;
    };
    order.transmission_status = "";
    EXPECT_EQ(preview(), diagnosis::Verdict::cannot_tell);
    order.transmission_status = "Zertifikat abgelaufen";
    EXPECT_EQ(preview(), diagnosis::Verdict::blocked);
    parts.routes.clear();
    EXPECT_EQ(preview(), diagnosis::Verdict::cannot_tell);
    order.transmission_status = "";
    EXPECT_EQ(preview(), diagnosis::Verdict::arrives);
}

TEST_F(Diagnose, OneCauseOnSeveralServersIsOneGroup) {
    sales.routes.clear();
    hosts["west"].databases["Sales"] = {guid_3, {"Orders"}};
    parts.routes.push_back(route("ToWest").to("Orders").with(guid_3).at("TCP://west:4022"));
    other_conversations = {order};
    other_conversations[0].server = 2;
    auto const groups = diagnosis::diagnose(estate())->groups;
    ASSERT_EQ(groups.size(), 1U);
    EXPECT_EQ(groups[0].messages, 2U);
}

TEST_F(Diagnose, SimilarCausesForDifferentServicesAreMergedOnlyIfThereAreMany) {
    order.message.to_service_name = ServiceName("Store0");
    for (auto const* service : {"Store1", "Store2", "Store3", "Store4"}) {
        EXPECT_EQ(diagnosis::diagnose(estate())->groups.size(), other_conversations.size() + 1);
        other_conversations.emplace_back(order).message.to_service_name = ServiceName(service);
    }
    EXPECT_EQ(diagnosis::diagnose(estate())->groups.size(), 1U);
}

TEST_F(Diagnose, GroupsCountWaitingMessagesAndKeepStatusesApart) {
    other_conversations = {order, order, order};
    other_conversations[0].transmission_status = "Zertifikat abgelaufen";
    other_conversations[1].transmission_status = other_conversations[2].transmission_status =
        "Zertifikat fehlt";
    other_conversations[2].dialog.count = 30000;
    auto const groups = diagnosis::diagnose(estate())->groups;
    ASSERT_EQ(groups.size(), 2U);
    EXPECT_EQ(groups[0].messages, 30001U);
    EXPECT_EQ(groups[1].messages, 1U);
}

// What an export shows.

class Evidence : public EstateTest {
public:
    void take_offline(std::string const& host, std::string const& name, std::string const& identifier) {
        hosts[host].databases[name] = {identifier};
        facts(host, name).is_unreadable = true;
        facts(host, name).is_offline = Known<bool>{true};
    }
};

TEST_F(Evidence, AnOfflineTargetBlocksItsMessages) {
    order.message.to_broker_instance.emplace(guid_2);
    take_offline("depot", "Parts", guid_2);
    EXPECT_EQ(result(), "blocked; database-unavailable depot");
    hosts.erase("depot");
    sales.routes.clear();
    take_offline("shop", "Parts", guid_2);
    EXPECT_EQ(result(), "blocked; database-unavailable shop");
}

TEST_F(Evidence, AnOfflineBystanderIsOnlyAnAssumption) {
    take_offline("shop", "Archive", guid_3);
    order.message.to_service_name = ServiceName("stock");
    EXPECT_EQ(result(), "blocked; message-to-another-service shop");
    EXPECT_EQ(answered().assumptions.at(0).database, "Archive");
}

TEST_F(Evidence, ARestoringDatabaseReceivesNothingUntilAScriptMayHaveRecoveredIt) {
    facts("depot", "Parts").is_restoring = true;
    EXPECT_EQ(result(), "blocked; database-unavailable depot");
    facts("depot", "Parts").is_offline.put_in_doubt({{"restore.sql"}, "RESTORE DATABASE Parts"});
    EXPECT_THAT(result(), testing::StartsWith("cannot tell"));
}

class WithoutEndpoint : public Evidence {
public:
    WithoutEndpoint() {
        hosts.erase("depot");
        hosts["shop"].port.reset();
        hosts["shop"].background.facts.endpoint = {.exists = Known<bool>{false}};
    }
};

TEST_F(WithoutEndpoint, AWaitingMessageLacksItsServiceRatherThanARoute) {
    order.transmission_status = "The target service name could not be found.";
    sales.routes.clear();
    EXPECT_EQ(result(), "blocked; service-missing shop");
    take_offline("shop", "Archive", guid_3);
    EXPECT_THAT(answered().diagnostics.at(0).advice, HasSubstr("not online: Archive"));
    sales.routes = {route_via("Bills", "office")};
    EXPECT_EQ(result(), "blocked; route-missing shop");
}

TEST_F(WithoutEndpoint, ARouteThatLeadsAwayFromALocalServiceIsNamed) {
    auto const mentions_it = testing::Contains(HasSubstr("in database Parts, but route ToStock"));
    EXPECT_THAT(answered().diagnostics.at(0).notes, testing::Not(mentions_it));
    hosts["shop"].databases["Parts"] = {guid_2, {"Stock"}};
    EXPECT_THAT(answered().diagnostics.at(0).notes, mentions_it);
    order.message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(answered().diagnostics.at(0).notes, testing::Not(mentions_it));
}

TEST_F(Evidence, TheNewAddressOfAMovedDatabaseIsOffered) {
    hosts["annex"] = hosts["depot"];
    parts.is_enabled = false;
    auto const redirect = "shop: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://annex:4022';";
    EXPECT_EQ(fixes(sql::Grade::your_decision), redirect);
    take_offline("depot", "Parts", guid_2);
    EXPECT_EQ(fixes(sql::Grade::your_decision), redirect);
    EXPECT_EQ(fixes(), "");
}

TEST_F(Evidence, MessagesForADisabledQueueWaitInTheReceivingDatabase) {
    facts("shop", "Sales").services["Orders"].is_queue_enabled = Known<bool>{false};
    auto const queue_findings = [&] { return diagnosis::lint(estate(), {}).findings; };
    ASSERT_EQ(queue_findings().size(), 1U);
    EXPECT_EQ(queue_findings().front().severity, Severity::warning);

    order = {0, {"Sales", SentBy::initiator, ServiceName("Orders")}, ServiceName("Stock"), {}, ""};
    EXPECT_THAT(result(), testing::StartsWith("blocked; queue-disabled shop"));
    EXPECT_EQ(answered().path.size(), 1U);
    ASSERT_EQ(queue_findings().size(), 1U);
    EXPECT_EQ(queue_findings().front().severity, Severity::error);
}

TEST_F(Evidence, AFixShowsTheAgeOfTheOldestMessageThatItReleases) {
    auto const note = [&] { return diagnosis::diagnose(estate()).value().plan.steps.at(0).fix.note; };
    sales.routes.clear();
    order.transmission_status = "";
    order.dialog.enqueue_time = time(lint_time).after_seconds(-60);
    EXPECT_THAT(note(), testing::Not(HasSubstr("waited")));
    other_conversations = {order};
    other_conversations[0].dialog.contract = "Old";
    other_conversations[0].dialog.enqueue_time = time("2019-03-04T05:06:07Z");
    EXPECT_THAT(note(), HasSubstr("waited since 2019-03-04."));
}

TEST_F(Evidence, AnOrphanedEventNotificationGetsNoRoute) {
    order = {0,
             {"Sales", SentBy::initiator, ServiceName("Audit"), BrokerIdentifier(guid_3)},
             ServiceName(std::string(built_in_services.front())),
             {},
             ""};
    EXPECT_EQ(result(), "blocked; message-to-another-identifier shop");
    EXPECT_THAT(answered().diagnostics.at(0).advice, HasSubstr("DROP EVENT NOTIFICATION"));
    EXPECT_FALSE(answered().diagnostics.at(0).fix);
}

TEST_F(Evidence, AMissingServiceExplainsAnUnreachableBroker) {
    order.transmission_status = "The target service broker is unreachable.";
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop");
    parts.services.clear();
    EXPECT_EQ(result(), "blocked; service-missing depot");
}

TEST_F(Evidence, AKnownCauseReplacesTheAdviceAboutFirewalls) {
    order.transmission_status = "";
    EXPECT_THAT(answered().diagnostics.at(0).advice, HasSubstr("firewall"));
    facts("depot", "Parts").is_read_only = Known<bool>{true};
    EXPECT_EQ(result(), "blocked; database-unavailable depot");
    facts("depot", "Parts") = {};
    order.transmission_status = "Connection attempt failed with error: '10060(Timed out)'.";
    EXPECT_THAT(answered().diagnostics.at(0).advice, HasSubstr("firewall"));
    hosts["depot"].port = 4023;
    EXPECT_EQ(answered().diagnostics.at(1).advice, "");
}

TEST_F(Evidence, LintFailsOnAnErrorThatTheServerReports) {
    order.transmission_status = "Connection attempt failed with error: '10060(Timed out)'.";
    EXPECT_EQ(diagnosis::lint(estate()).findings.at(0).severity, Severity::error);
}

TEST_F(Evidence, AMessageThatLoopedNeedsAReturnPath) {
    order.from_service.reset();
    sales.routes = {route_via("Stock", "shop")};
    auto& local = hosts["shop"].databases["Spares"] = {guid_3, {"Stock"}};
    EXPECT_EQ(result(), "arrives");
    local.routes = {route_via("Orders", "depot")};
    EXPECT_EQ(answered().verdict, diagnosis::Verdict::blocked);
    EXPECT_EQ(answered().diagnostics.at(0).leg, diagnosis::Leg::acknowledgement);
}

TEST_F(Evidence, AnAssumedSendingServiceReceivesOnlyReplies) {
    hosts["shop"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    sales.services.clear();
    order.dialog.source = MessageSource::dialog;
    EXPECT_EQ(result(), "arrives");
    order.message.to_service_name = ServiceName("Orders");
    hosts["shop"].has_only_scripts = true;
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    EXPECT_EQ(answered().diagnostics.at(0).advice, "Add the script that creates the service.");
}

TEST_F(Evidence, TheAdvisedAliasLeavesOtherInstancesOfTheHostAlone) {
    hosts["depot"].port = 4023;
    sales.routes = {route_via("Stock", "").at("TCP://rack:4023")};
    parts.routes = {route_via("Orders", "rack")};
    EXPECT_THAT(answered().diagnostics.at(0).advice, HasSubstr("--alias rack:4023=depot."));
    aliases = {{"rack:4023", "depot"}};
    EXPECT_THAT(answered().diagnostics.at(0).advice, HasSubstr("--alias rack:4022=shop."));
    aliases.push_back({"rack:4022", "shop"});
    EXPECT_EQ(result(), "arrives");
}

TEST_F(Evidence, AFixScriptChecksTheNameThatTheServerReports) {
    auto const names = [&] { return diagnosis::diagnose(estate()).value().plan.checks.at("depot").names; };
    EXPECT_THAT(names(), testing::ElementsAre("depot"));
    hosts["depot"].background.facts.server_name = Known<std::string>{"DEPOT.example.com"};
    EXPECT_THAT(names(), testing::ElementsAre("DEPOT.example.com", "DEPOT"));
}

}  // namespace
}  // namespace ssbroute::test
