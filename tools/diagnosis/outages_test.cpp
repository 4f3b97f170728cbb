// Outages as a DBA meets them: the answers of both `where` and `lint`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/diff/estate_comparison.hpp"
#include "diagnosis/fixes/grading_testing.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::test::outages {
namespace {

using diagnosis::Verdict;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Outage : public GradeTest {
public:
    static constexpr std::int64_t day = 86'400;

    // The warnings and errors of `lint`.
    [[nodiscard]] std::string findings() const {
        std::string text;
        for (auto const& one : diagnosis::lint(estate()).findings)
            if (one.severity != Severity::note)
                text += (text.empty() ? "" : "; ") + std::string(name(one.severity)) + " " +
                        std::string(id(one.kind)) + " " + one.server;
        return text;
    }

    [[nodiscard]] diagnosis::Diagnostic finding() const { return diagnosis::lint(estate()).findings.at(0); }
    [[nodiscard]] diagnosis::Diagnostic cause() const { return answered().diagnostics.at(0); }
    [[nodiscard]] std::string lint_fixes(sql::Grade grade) const {
        return steps(diagnosis::lint(estate()).plan, grade);
    }

    void wait_for(std::int64_t seconds) {
        order.dialog = {.source = MessageSource::transmission_queue,
                        .count = 700,
                        .enqueue_time = time(lint_time).after_seconds(-seconds)};
    }

    // Leaves only a local dialog, so that `lint` has to rely on the routes.
    void forget_dialog() { order.message.to_service_name = ServiceName("Orders"); }

    void add_replica(std::string const& host, ReplicaRole role, std::string const& group = "") {
        hosts[host].databases.emplace("Parts", parts);
        facts(host, "Parts").role = Known<ReplicaRole>{role};
        if (group.empty()) return;
        facts(host, "Parts").group_id = group;
        hosts[host].background.facts.listeners = {group};
        hosts[host].background.facts.listener_groups[group] = group;
    }
};

TEST_F(Outage, ABacklogIsAWarningAfterFifteenMinutes) {
    wait_for(899);
    EXPECT_EQ(findings(), "");
    wait_for(900);
    EXPECT_EQ(findings(), "warning message-backlog shop");
    wait_for(day);
    EXPECT_EQ(findings(), "warning message-backlog shop");
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop; message-backlog shop");
    EXPECT_THAT(answered().diagnostics.back().message,
                AllOf(HasSubstr("700 messages"), HasSubstr("1 day,"), HasSubstr("--now")));
}

TEST_F(Outage, ABacklogIsMeasuredByTheServersClock) {
    wait_for(9 * day);
    auto& exported_at = hosts["shop"].background.facts.exported_at;
    exported_at = order.dialog.enqueue_time->after_seconds(5);
    EXPECT_EQ(findings(), "");
    exported_at = order.dialog.enqueue_time->after_seconds(3 * day);
    EXPECT_THAT(finding().message, AllOf(HasSubstr("3 days"), Not(HasSubstr("--now"))));
}

TEST_F(Outage, ABacklogIsANoteOnItsCause) {
    wait_for(2 * day);
    parts.routes.clear();
    EXPECT_EQ(findings(), "error no-way-back depot");
    EXPECT_THAT(finding().notes, Contains(HasSubstr("2 days")));
    EXPECT_THAT(cause().notes, Contains(HasSubstr("2 days")));
    EXPECT_EQ(diagnosis::diagnose(estate(), {.after_fixes = true}).value().answers.at(0).verdict,
              Verdict::arrives);
}

TEST_F(Outage, AFailureOfWaitingMessagesCountsAgainstANewDialog) {
    other_conversations = {order};
    other_conversations[0].transmission_status = "";
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
    other_conversations[0].transmission_status = "Connection attempt failed with error: '10060'.";
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
    other_conversations[0].message.to_broker_instance.emplace(guid_4);
    // A stale identifier explains an unreachable broker, but not a failed connection.
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
    other_conversations[0].transmission_status = "The target service broker is unreachable.";
    EXPECT_EQ(result(), "arrives; reported-by-the-server shop");
}

TEST_F(Outage, DeadRoutesInBothDirectionsAreErrors) {
    forget_dialog();
    hosts["shop"].port = hosts["depot"].port = 4500;
    EXPECT_EQ(findings(), "error no-delivery-elsewhere shop; error no-delivery-elsewhere depot");
    EXPECT_THAT(finding().advice, HasSubstr("--alias depot:4022=depot"));
    aliases = {{"depot:4022", "depot"}, {"shop:4022", "shop"}};
    EXPECT_EQ(findings(), "");
    parts.services.emplace_back("Prices");
    sales.routes.push_back(route("Old").to("Prices").at("TCP://depot:4600"));
    EXPECT_EQ(findings(), "warning no-delivery-elsewhere shop");
}

TEST_F(Outage, ARouteToASecondaryIsRedirectedToThePrimarysListener) {
    add_replica("depot", ReplicaRole::secondary, "east");
    add_replica("spare", ReplicaRole::primary, "west");
    for (auto const* host : {"depot", "east"}) {
        sales.routes = {route_via("Stock", host)};
        EXPECT_THAT(cause().message, HasSubstr("is a secondary replica"));
        EXPECT_THAT(decisions(), HasSubstr("TCP://west:4022"));
        EXPECT_EQ(lint_fixes(sql::Grade::your_decision), decisions());
    }
}

TEST_F(Outage, TheRouteToAReadableStandbyIsChangedForEstablishedDialogsToo) {
    order.message.to_broker_instance.emplace(guid_2);
    hosts["spare"].databases["Parts"] = parts;
    auto const* const change = "shop: ALTER ROUTE ToStock WITH ADDRESS = 'TCP://spare:4022';";
    facts("depot", "Parts").is_read_only = Known<bool>{true};
    EXPECT_EQ(decisions(), change);
    facts("depot", "Parts") = {.role = Known<ReplicaRole>{ReplicaRole::secondary}};
    facts("spare", "Parts").role = Known<ReplicaRole>{ReplicaRole::primary};
    EXPECT_EQ(decisions(), change);
    // The route may be meant for this database.
    hosts["depot"].databases["Tenant"] = {guid_3, {"Stock"}};
    EXPECT_THAT(decisions(), HasSubstr("CREATE ROUTE"));
}

TEST_F(Outage, AGroupWithoutAPrimaryIsAnErrorIfMessagesWait) {
    add_replica("depot", ReplicaRole::resolving, "east");
    add_replica("spare", ReplicaRole::resolving, "east");
    for (auto const* host : {"depot", "east"}) {
        sales.routes = {route_via("Stock", host)};
        EXPECT_EQ(findings(), "error database-unavailable depot");
    }
    forget_dialog();
    EXPECT_EQ(findings(), "warning no-delivery-elsewhere depot");
    add_replica("spare", ReplicaRole::primary, "east");
    EXPECT_EQ(findings(), "");
}

TEST_F(Outage, ALogShippingStandbyMattersOnlyIfARouteLeadsToIt) {
    (hosts["spare"].databases["Parts"] = parts).is_enabled = false;
    EXPECT_EQ(findings(), "warning disabled-broker spare");
    facts("spare", "Parts").is_read_only = Known<bool>{true};
    EXPECT_EQ(findings(), "");
    sales.routes = {route_via("Stock", "spare")};
    stop_endpoint("spare");
    parts.is_enabled = false;
    EXPECT_THAT(decisions(),
                AllOf(HasSubstr("TCP://depot:4022"), HasSubstr("ENABLE_BROKER"), Not(HasSubstr("spare:"))));
}

TEST_F(Outage, MirroringPartnersAreCheckedLikeReplicas) {
    add_replica("depot", ReplicaRole::principal);
    add_replica("spare", ReplicaRole::mirror);
    EXPECT_EQ(findings(), "warning route-to-replica shop");
    sales.routes = {route_via("Stock", "depot").with(guid_2).mirrored_at("TCP://spare:4500")};
    EXPECT_EQ(findings(), "warning replica-port-differs shop");
    EXPECT_EQ(result(), "arrives; replica-port-differs shop ToStock");
    hosts["spare"].port = 4500;
    EXPECT_EQ(findings(), "");
    stop_endpoint("spare");
    EXPECT_EQ(findings(), "warning replica-endpoint-down spare");
}

TEST_F(Outage, NewBrokerCorrectsEveryRouteThatANewDialogTakes) {
    add_hub().front().broker_instance = order.message.to_broker_instance = BrokerIdentifier(guid_4);
    sales.routes.front().broker_instance.emplace(guid_4);
    EXPECT_THAT(decisions(),
                AllOf(HasSubstr("shop: ALTER ROUTE"), HasSubstr("hub: ALTER ROUTE"), HasSubstr(guid_2)));
    EXPECT_THAT(result(), HasSubstr("message-to-another-identifier"));
}

TEST_F(Outage, AMissingEndpointGetsThePortThatRoutesUse) {
    hosts["shop"].port.reset();
    hosts["shop"].background.facts.endpoint = {.exists = Known<bool>{false}};
    parts.routes.front().address = Address("TCP://shop:4500");
    EXPECT_THAT(decisions(), HasSubstr("LISTENER_PORT = 4500"));
    EXPECT_EQ(lint_fixes(sql::Grade::your_decision), decisions());
}

TEST_F(Outage, OneMissingRouteGetsOneStatement) {
    sales.routes.clear();
    other_conversations = {order};
    other_conversations[0].message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(fixes(), AllOf(HasSubstr("CREATE ROUTE"), Not(HasSubstr("\n"))));
    EXPECT_EQ(lint_fixes(sql::Grade::verified), fixes());
    EXPECT_EQ(findings(), "error no-way-back shop");
}

TEST_F(Outage, RenewalMustNotDivertADialogThatArrives) {
    hosts["next"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
    sales.routes = {route_via("Stock", "depot").with(guid_2).until(lint_time),
                    route("Successor").to("Stock").with(guid_3).at("TCP://next:4022")};
    auto const unpinned = order;
    order.message.to_broker_instance.emplace(guid_2);
    EXPECT_THAT(fixes(), HasSubstr("CREATE ROUTE"));
    EXPECT_THAT(cause().notes, Contains(HasSubstr("Successor")));
    EXPECT_THAT(finding().notes, Contains(HasSubstr("Successor")));
    other_conversations = {unpinned};
    EXPECT_EQ(failed_condition(), Condition::harmless);
    EXPECT_THAT(note(), HasSubstr("Parts on depot"));
}

TEST_F(Outage, AWaitingReplyDoesNotEstablishALink) {
    hosts["live"].databases["Sales"] = {guid_3, {"Orders"}, sales.routes};
    parts.routes = {route_via("Orders", "live").with(guid_3)};
    other_conversations = {{1,
                            {"Parts", SentBy::target, ServiceName("Orders"), BrokerIdentifier(guid_1)},
                            ServiceName("Stock")}};
    EXPECT_EQ(fixes(), "");
    other_conversations[0].message.sent_by = SentBy::initiator;
    EXPECT_THAT(fixes(), HasSubstr("TCP://shop:4022"));
}

TEST_F(Outage, TheUsualPortIsAGuessIfNoRouteUsesIt) {
    hosts["shop"].port = hosts["depot"].port = std::nullopt;
    parts.routes.clear();
    EXPECT_THAT(fixes(), HasSubstr("TCP://shop:4022"));
    sales.routes.front().address = Address("TCP://depot:4500");
    EXPECT_EQ(failed_condition(), Condition::verifiable);
}

TEST_F(Outage, AnEventCollectorNeedsNoForwarding) {
    std::string const notifications(built_in_services.front());
    hosts["shop"].databases["msdb"] = {guid_3, {notifications}, {route_via("Stock", "depot")}};
    EXPECT_EQ(findings(), "warning forwarding-disabled shop");
    parts.routes.push_back(route_via(notifications, "shop").with(guid_3));
    EXPECT_EQ(findings(), "");
}

TEST_F(Outage, ADuplicateRouteNamesTheServiceThatHasNone) {
    parts.services.emplace_back("Prices");
    sales.routes.push_back(route("Copy").to("Stock").at("TCP://depot:4022"));
    EXPECT_THAT(finding().advice, HasSubstr("'Prices'"));
}

TEST_F(Outage, ASingleCandidateIsListedOnlyWithEvidenceAgainstIt) {
    hosts["former"] = {};
    sales.routes = {route_via("Stock", "former")};
    EXPECT_TRUE(cause().fix.value().is_candidate_obvious);
    parts.routes.clear();
    EXPECT_FALSE(cause().fix.value().is_candidate_obvious);
    EXPECT_THAT(cause().fix.value().candidates, Contains(HasSubstr("no route to Sales")));
}

TEST_F(Outage, TheIdentifierOfMsdbIsADifferenceOnlyForUserServices) {
    auto const is_same_with = [&](std::string const& service) {
        hosts["shop"].databases["msdb"] = {guid_3, {service}};
        auto const before = estate();
        hosts["shop"].databases["msdb"].identifier = guid_4;
        return diagnosis::compare_estates({before.server(0)}, {estate().server(0)}, time(lint_time), {})
            .value()
            .is_same();
    };
    EXPECT_TRUE(is_same_with("InternalMailService"));
    EXPECT_FALSE(is_same_with("Alerts"));
}

TEST_F(Outage, TheSendingServerCanBeGivenByItsShortOrQualifiedName) {
    hosts["sql01.test"].databases["Sales"] = {guid_3};
    hosts["sql01.test\\TWO"].databases["Sales"] = {guid_4};
    auto const servers = [&](std::string const& origin) {
        std::vector<std::string> names;
        if (auto const found =
                diagnosis::diagnose(estate(), {Message{origin, SentBy::initiator, ServiceName("Stock")}}))
            for (auto const& answer : found->answers) names.push_back(answer.server);
        return names;
    };
    EXPECT_THAT(servers("SQL01/Sales"), ElementsAre("sql01.test"));
    EXPECT_THAT(servers("sql01\\two/Sales"), ElementsAre("sql01.test\\TWO"));
    EXPECT_THAT(servers("shop.example.com/Sales"), ElementsAre("shop"));
    EXPECT_THAT(servers("sql01.prod/Sales"), IsEmpty());
    hosts["sql01"].databases["Sales"] = {};
    EXPECT_THAT(servers("sql01/Sales"), ElementsAre("sql01"));
}

}  // namespace
}  // namespace ssbroute::test::outages
