// Advice after a move or a restore, which must agree with the identifiers and routes in the input.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/fixes/grading_testing.hpp"

namespace ssbroute::test::advice {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Advice : public GradeTest {
public:
    void add_backlog() {
        constexpr int week = 7 * 86'400;
        order.dialog = {.source = MessageSource::transmission_queue,
                        .enqueue_time = time(lint_time).after_seconds(-week)};
        order.message.to_broker_instance.emplace(guid_2);
    }

    [[nodiscard]] std::string all_advice() const {
        std::string text;
        for (auto const& one : answered().diagnostics) text += one.advice;
        return text;
    }

    [[nodiscard]] std::string lint_decisions() const {
        return steps(diagnosis::lint(estate()).plan, sql::Grade::your_decision);
    }

    [[nodiscard]] std::vector<std::string> return_route_notes() const {
        std::vector<std::string> notes;
        for (auto const& one : diagnosis::lint(estate()).findings)
            if (one.kind == diagnosis::Kind::partial_return_routes && one.severity == Severity::note)
                notes.push_back(one.message);
        return notes;
    }
};

TEST_F(Advice, SuggestsNoAliasForAServerWithAnotherIdentifier) {
    for (auto const* address : {"TCP://store:4022", "TCP://depot:4023"}) {
        sales.routes = {route_via("Stock", "").at(address).with(guid_2)};
        EXPECT_THAT(all_advice(), HasSubstr("=depot")) << address;
        sales.routes = {route_via("Stock", "").at(address).with(guid_3)};
        EXPECT_THAT(all_advice(), Not(HasSubstr("--alias"))) << address;
    }
}

TEST_F(Advice, SuggestsAnAliasForTheServerWhoseIdentifierWasNotGiven) {
    sales.routes = {route_via("Stock", "store").with(guid_3)};
    hosts["west"].databases["Parts"].services = {"Stock"};
    EXPECT_THAT(all_advice(), HasSubstr("--alias store:4022=west"));
}

TEST_F(Advice, BothCommandsOfferEveryStepOfAMove) {
    add_backlog();
    sales.routes = {route_via("Stock", "retired")};
    parts.is_enabled = false;
    stop_endpoint("depot");
    auto const every_step =
        AllOf(HasSubstr("TCP://depot:4022"), HasSubstr("ENABLE_BROKER"), HasSubstr("ALTER ENDPOINT"));
    EXPECT_THAT(decisions(), every_step);
    EXPECT_THAT(lint_decisions(), every_step);
    // The retired host may still run the original.
    EXPECT_EQ(answered().verdict, diagnosis::Verdict::cannot_tell);
}

TEST_F(Advice, AFixBehindAMoveIsNotExecutable) {
    add_backlog();
    sales.routes = {route_via("Stock", "retired")};
    parts.routes.clear();
    EXPECT_EQ(fixes(), "");
    EXPECT_EQ(steps(diagnosis::lint(estate()).plan, sql::Grade::verified), "");
    EXPECT_THAT(decisions(), HasSubstr("depot: CREATE ROUTE"));
    EXPECT_EQ(lint_decisions(), decisions());
}

TEST_F(Advice, OffersTheRestoredCopyOfAnOfflineDatabase) {
    add_backlog();
    hosts["next"].databases["Parts"] = {guid_2, {"Stock"}, parts.routes, false};
    parts = {guid_2};
    facts("depot", "Parts").is_offline = Known<bool>{true};
    facts("depot", "Parts").is_unreadable = true;
    EXPECT_EQ(answered().diagnostics.at(0).kind, diagnosis::Kind::database_unavailable);
    auto const both_steps =
        AllOf(HasSubstr("TCP://next:4022"), HasSubstr("next: ALTER DATABASE Parts SET ENABLE_BROKER"));
    EXPECT_THAT(decisions(), both_steps);
    EXPECT_THAT(lint_decisions(), both_steps);
    hosts["next"].databases["Parts"].identifier = guid_3;
    EXPECT_THAT(decisions(), Not(HasSubstr("TCP://next:4022")));
}

TEST_F(Advice, EnablesTheRestoredDatabaseThatTheRoutesLeadTo) {
    add_backlog();
    hosts["dev"].databases["Parts"] = {guid_2, {"Stock"}};
    stop_endpoint("dev");
    parts.is_enabled = false;
    EXPECT_EQ(decisions(), "depot: ALTER DATABASE Parts SET ENABLE_BROKER WITH NO_WAIT;");
    EXPECT_EQ(lint_decisions(), decisions());
    EXPECT_THAT(note(), AllOf(HasSubstr("NEW_BROKER"), HasSubstr("Parts on dev")));
}

TEST_F(Advice, NewBrokerDoesNotClaimToReleaseTheMessages) {
    add_backlog();
    sales.is_enabled = false;
    EXPECT_THAT(note(), HasSubstr("releases"));
    hosts["production"].databases["Sales"] = {guid_1, {"Orders"}, sales.routes};
    parts.routes = {route_via("Orders", "production")};
    EXPECT_THAT(note(), AllOf(HasSubstr("discards"), Not(HasSubstr("releases"))));
}

TEST_F(Advice, NamesTheServicesWithoutAReturnRoute) {
    EXPECT_THAT(return_route_notes(), IsEmpty());
    sales.services = {"Audit", "Orders", "Refunds"};
    EXPECT_THAT(return_route_notes(), ElementsAre(HasSubstr("'Audit' and 'Refunds'")));
    order.message.to_service_name = ServiceName("Audit");
    EXPECT_THAT(return_route_notes(), ElementsAre(HasSubstr("from 'Refunds' would")));
    parts.routes.push_back(route("Any").at("TCP://shop:4022"));
    EXPECT_THAT(return_route_notes(), IsEmpty());
}

TEST_F(Advice, AServiceOfAnotherLinkNeedsNoReturnRoute) {
    sales.services.emplace_back("Refunds");
    sales.routes.push_back(route_via("Payments", "bank"));
    hosts["bank"].databases["Ledger"] = {guid_3, {"Payments"}, {route_via("Refunds", "shop")}};
    EXPECT_THAT(return_route_notes(), IsEmpty());
}

}  // namespace
}  // namespace ssbroute::test::advice
