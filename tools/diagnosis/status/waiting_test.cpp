// The age and the destination of waiting messages, in the answers of `where` and `lint`.
#include "diagnosis/status/waiting.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/estate_testing.hpp"
#include "diagnosis/model/built_in_services.hpp"

namespace ssbroute::test::waiting_messages {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using State = diagnosis::Waiting::State;

constexpr std::int64_t hour = 3600;
constexpr auto timed_out = "Connection attempt failed with error: '10060(Timed out)'.";
constexpr auto held =
    "One or more messages could not be delivered to the local service targeted by this dialog.";
constexpr auto starting = "The service broker manager is initializing.";

class WaitingMessages : public EstateTest {
public:
    static diagnosis::Conversation queued(diagnosis::Conversation one, std::int64_t seconds,
                                          std::string const& status = "") {
        one.dialog = {.source = MessageSource::transmission_queue,
                      .count = 7,
                      .enqueue_time = time(lint_time).after_seconds(-seconds)};
        one.transmission_status = status;
        return one;
    }

    [[nodiscard]] std::vector<diagnosis::Diagnostic> findings() const {
        return diagnosis::lint(estate()).findings;
    }

    // A second database with the target service, on another host. `order` stays with the first.
    diagnosis::Conversation add_annex() {
        hosts["annex"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes};
        sales.routes = {route_via("Stock", "depot").with(guid_2),
                        route("ToAnnex").to("Stock").with(guid_3).at("TCP://annex:4022")};
        auto other = order;
        other.message.to_broker_instance.emplace(guid_3);
        order.message.to_broker_instance.emplace(guid_2);
        return other;
    }
};

TEST_F(WaitingMessages, AreInFlightForTwoMinutes) {
    for (auto const* status : {"", starting}) {
        order = queued(order, 119, status);
        EXPECT_EQ(result(), "arrives");
        EXPECT_EQ(answered().waiting.value().state, State::in_flight);
        EXPECT_THAT(findings(), IsEmpty());
        EXPECT_THAT(diagnosis::lint(estate()).waiting,
                    AllOf(HasSubstr("7 messages"), HasSubstr("119 seconds")));
        order = queued(order, 120, status);
        EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
        for (auto const& one : findings()) EXPECT_EQ(one.severity, Severity::note);
    }
}

TEST_F(WaitingMessages, AreBlockedByAFaultAtAnyAge) {
    order = queued(order, 1, timed_out);
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop");
    order = queued(order, 1);
    parts.routes.clear();
    EXPECT_EQ(result(), "blocked; route-missing depot");
    EXPECT_EQ(answered().waiting.value().state, State::delayed);
    EXPECT_THAT(findings().at(0).notes,
                Contains(AllOf(HasSubstr("7 messages"), HasSubstr("1 second"), Not(HasSubstr("flight")))));
}

TEST_F(WaitingMessages, OutliveATemporaryStatus) {
    order = queued(order, hour, starting);
    EXPECT_EQ(findings().at(0).severity, Severity::error);
    EXPECT_THAT(findings().at(0).advice, HasSubstr("error log"));
}

TEST_F(WaitingMessages, AreNotInFlightIfTheyWereSentInTheFuture) {
    order = queued(order, -hour);
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
    EXPECT_THAT(describe(answered().waiting.value()), HasSubstr("time zone"));
}

TEST_F(WaitingMessages, KeepTheirCauseIfTheRouteExpiresAfterTheExport) {
    order = queued(order, 9 * hour, timed_out);
    sales.routes.front().lifetime = time(lint_time).after_seconds(-hour);
    auto& exported_at = hosts["shop"].background.facts.exported_at;
    exported_at = time(lint_time).after_seconds(-2 * hour);
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop; route-expired shop ToStock");
    auto const last = findings().back();
    EXPECT_THAT(last.message, AllOf(HasSubstr("10060"), HasSubstr("TCP://depot:4022")));
    EXPECT_THAT(last.notes, Contains(HasSubstr("7 hours")));
    exported_at = time(lint_time);
    EXPECT_EQ(result(), "blocked; route-expired shop ToStock; status-disagrees shop");
}

TEST_F(WaitingMessages, AreEvidenceOnlyForTheirOwnDestination) {
    auto const to_annex = add_annex();
    for (auto const* status : {"", timed_out}) {
        other_conversations = {queued(to_annex, hour, status)};
        order.message.to_broker_instance.emplace(guid_2);
        EXPECT_EQ(result(), "arrives");
        order.message.to_broker_instance.emplace(guid_3);
        EXPECT_THAT(result(), testing::StartsWith("cannot tell"));
        // Load balancing can choose either host.
        order.message.to_broker_instance.reset();
        EXPECT_THAT(result(), testing::StartsWith("cannot tell"));
    }
}

TEST_F(WaitingMessages, AreEvidenceForOtherServicesOnlyIfTheConnectionFails) {
    parts.services.emplace_back("Prices");
    sales.routes.push_back(route_via("Prices", "depot"));
    auto to_prices = order;
    to_prices.message.to_service_name = ServiceName("Prices");
    other_conversations = {queued(to_prices, hour)};
    EXPECT_EQ(result(), "arrives");
    other_conversations = {queued(to_prices, hour, timed_out)};
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
}

TEST_F(WaitingMessages, AreEvidenceUnderEveryNameOfTheNextServer) {
    hosts["annex"].databases["Lists"] = {guid_3, {"Prices"}, parts.routes};
    aliases = {{"10.0.0.7", "depot"}};
    auto to_prices = order;
    to_prices.message.to_service_name = ServiceName("Prices");
    other_conversations = {queued(to_prices, hour, timed_out)};
    auto const result_with = [&](std::string const& host) {
        sales.routes = {route_via("Stock", "depot"), route_via("Prices", host)};
        return result();
    };
    EXPECT_EQ(result_with("depot.example.com"), "cannot tell; reported-by-the-server shop");
    EXPECT_EQ(result_with("10.0.0.7"), "cannot tell; reported-by-the-server shop");
    EXPECT_EQ(result_with("annex"), "arrives");
    EXPECT_EQ(result_with("10.0.0.8"), "arrives");
}

TEST_F(WaitingMessages, AreEvidenceInTheDatabaseThatReceivedThem) {
    parts.services.emplace_back("Prices");
    auto const at_target = [](std::string const& service) {
        return diagnosis::Conversation{
            1, {"Parts", SentBy::target, ServiceName(service)}, ServiceName("Billing")};
    };
    other_conversations = {queued(at_target("Stock"), hour, held)};
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server depot");
    other_conversations = {queued(at_target("Stock"), 5)};
    EXPECT_EQ(result(), "arrives");
    other_conversations = {queued(at_target("Prices"), hour, held)};
    EXPECT_EQ(result(), "arrives");
    other_conversations = {
        queued({0, {"Sales", SentBy::initiator, ServiceName("Orders")}, ServiceName("Stock")}, hour, held)};
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
}

TEST_F(WaitingMessages, AreEvidenceFromAnotherDatabaseOnlyForTheSameServicesAndWithoutAKnownCause) {
    auto& outlet = hosts["shop"].databases["Outlet"] = {guid_3, {"Orders", "Billing"}, sales.routes};
    parts.routes.push_back(route_via("Billing", "shop"));
    auto other = order;
    other.message.origin_database = "Outlet";
    other_conversations = {queued(other, hour)};
    EXPECT_EQ(result(), "cannot tell; message-backlog shop");
    other_conversations.front().from_service = ServiceName("Billing");
    EXPECT_EQ(result(), "arrives");
    other_conversations = {queued(other, hour)};
    outlet.is_enabled = false;
    EXPECT_EQ(result(), "arrives");
}

TEST_F(WaitingMessages, ForAnUnclaimedIdentifierAreNamedInAnAnswerThatIgnoresThem) {
    auto const description = [&] {
        auto const answer =
            diagnosis::diagnose(estate(), {order.message, order.from_service}).value().answers.at(0);
        EXPECT_EQ(answer.verdict, diagnosis::Verdict::arrives);
        return describe(answer.waiting.value());
    };
    sales.routes = {route_via("Stock", "depot").with(guid_2)};
    other_conversations = {queued(order, 5)};
    EXPECT_THAT(description(), Not(HasSubstr("identifier")));
    other_conversations.push_back(queued(order, hour));
    other_conversations.back().message.to_broker_instance.emplace(guid_3);
    EXPECT_THAT(description(),
                AllOf(HasSubstr("14 messages"), HasSubstr("no given database has accounts for 7")));
}

TEST_F(WaitingMessages, AreNoEvidenceIfAllWereRejectedLongAgo) {
    other_conversations = {
        queued(order, 999 * hour, "Service Broker received an error message on this conversation.")};
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
    auto& dialog = other_conversations.front().dialog;
    dialog.newest_enqueue_time = dialog.enqueue_time;
    EXPECT_EQ(result(), "arrives");
}

TEST_F(WaitingMessages, AreEvidenceIfAnyWasRejectedInTheLastDay) {
    constexpr auto rejected = "Service Broker received an error message on this conversation.";
    other_conversations = {queued(order, 24 * hour, rejected)};
    other_conversations.front().dialog.count = 1;
    EXPECT_EQ(result(), "arrives");
    other_conversations.push_back(queued(order, 23 * hour, rejected));
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
}

TEST_F(WaitingMessages, GetNoRouteIfTheirConversationHasEnded) {
    sales.routes.clear();
    parts.routes.clear();
    order = queued(order, hour, "Service Broker received an END CONVERSATION message on this conversation.");
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop");
    EXPECT_EQ(fixes() + decisions(), "");
    ASSERT_EQ(findings().size(), 1U);
    EXPECT_THAT(findings().at(0).advice, HasSubstr("END CONVERSATION"));
}

TEST_F(WaitingMessages, AreEvidenceOnTheReturnRoute) {
    diagnosis::Conversation back{1, {"Parts", SentBy::target, ServiceName("Orders")}, ServiceName("Stock")};
    other_conversations = {queued(back, hour)};
    EXPECT_EQ(result(), "cannot tell; message-backlog depot");
    back.message.sent_by = SentBy::initiator;
    other_conversations = {queued(back, hour, "Dialog security is not available for this conversation.")};
    EXPECT_EQ(result(), "arrives");
    for (auto const* status : {timed_out, "Error de DNS: '11001(Host desconocido.)'."}) {
        other_conversations = {queued(back, hour, status)};
        EXPECT_EQ(result(), "cannot tell; reported-by-the-server depot");
    }
}

TEST_F(WaitingMessages, ReportAFailedConnectionBeforeALaterFault) {
    order = queued(order, hour, timed_out);
    parts.routes.clear();
    EXPECT_EQ(result(), "blocked; route-missing depot; reported-by-the-server shop");
    EXPECT_THAT(findings().back().message, HasSubstr("10060"));
}

TEST_F(WaitingMessages, ForAnUnknownHostGetTheAliasHintFromLint) {
    order = queued(order, hour, "Connection handshake failed.");
    sales.routes = {route_via("Stock", "warehouse")};
    EXPECT_THAT(findings().at(0).notes, Contains(HasSubstr("--alias warehouse:4022=depot")));
}

TEST_F(WaitingMessages, FromQueryNotificationsAreCheckedForMisspellings) {
    order = queued({0,
                    {"Sales", SentBy::initiator, ServiceName("orders")},
                    ServiceName(std::string(query_notification_service))},
                   hour);
    EXPECT_EQ(result(), "blocked; message-to-another-service shop");
}

TEST_F(WaitingMessages, GetOneFindingForEachUnreachableHost) {
    other_conversations = {queued(add_annex(), hour, timed_out)};
    order = queued(order, hour, timed_out);
    auto const found = findings();
    ASSERT_EQ(found.size(), 2U);
    EXPECT_THAT(found[0].message, HasSubstr("route ToStock to TCP://depot:4022"));
    EXPECT_THAT(found[1].message, HasSubstr("route ToAnnex to TCP://annex:4022"));
}

TEST_F(WaitingMessages, StayIncomingAfterTheirQueueIsEnabled) {
    facts("shop", "Sales").services["Orders"].is_queue_enabled = Known<bool>{true};
    order = queued({0, {"Sales", SentBy::target, ServiceName("Orders")}, ServiceName("Stock")}, 300, held);
    EXPECT_EQ(result(), "cannot tell; reported-by-the-server shop");
    ASSERT_EQ(findings().size(), 1U);
    EXPECT_THAT(findings().at(0).advice, HasSubstr("queue is enabled"));
    EXPECT_EQ(fixes() + decisions(), "");
}

TEST_F(WaitingMessages, AreACopyOnAStandby) {
    hosts["live"].databases["Sales"] = sales;
    parts.routes = {route_via("Orders", "live")};
    sales.is_enabled = false;
    facts("shop", "Sales").is_read_only = Known<bool>{true};
    order = queued(order, hour, "The broker is disabled in the sender's database.");
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    EXPECT_EQ(answered().waiting.value().state, State::copy);
    EXPECT_THAT(findings(), IsEmpty());
}

TEST_F(WaitingMessages, FromQueryNotificationsAreEndedInsteadOfRouted) {
    auto const notification = [](std::string const& service) {
        return queued({0,
                       {"Sales", SentBy::initiator, ServiceName(service), BrokerIdentifier(guid_1)},
                       ServiceName(std::string(query_notification_service))},
                      hour);
    };
    order = notification("SqlQueryNotificationService-1");
    other_conversations = {notification("SqlQueryNotificationService-2")};
    sales.services.emplace_back("SqlQueryNotificationService-3");
    auto const found =
        diagnosis::lint(estate(), {.ignored = {diagnosis::Kind::partial_return_routes}}).findings;
    ASSERT_EQ(found.size(), 1U);
    EXPECT_THAT(found[0].advice, HasSubstr("END CONVERSATION"));
    EXPECT_THAT(found[0].notes, Contains(HasSubstr("14 messages")));
    EXPECT_FALSE(found[0].fix);
}

}  // namespace
}  // namespace ssbroute::test::waiting_messages
