// A transmission_status that names a fault which the input shows.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test::status_check_test {
namespace {

using testing::Contains;
using testing::HasSubstr;

constexpr auto key_status = "The database master key is required for this operation.";
constexpr auto undelivered_status = "One or more messages could not be delivered to the local service.";

std::string enqueue_status(int error) {
    return "An exception occurred while enqueueing a message in the target queue. Error: " +
           std::to_string(error) + ", State: 3.";
}

// Both databases are on shop.
class NamedFault : public EstateTest {
public:
    NamedFault() {
        hosts["shop"].databases["Parts"] = {guid_2, {"Stock"}};
        hosts.erase("depot");
        sales.routes.clear();
    }

    void expect_only(std::string const& id, std::string const& status) {
        order.transmission_status = status;
        EXPECT_EQ(result(), "blocked; " + id + " shop");
        EXPECT_THAT(answered().diagnostics.at(0).notes, Contains(HasSubstr(status)));
        auto findings = diagnosis::lint(estate(), {}).findings;
        std::erase_if(findings, [](auto const& one) { return one.severity != Severity::error; });
        ASSERT_EQ(findings.size(), 1U);
        EXPECT_THAT(findings.front().notes, Contains(HasSubstr(status)));
    }
};

TEST_F(NamedFault, AMissingMasterKeyGetsItsFix) {
    facts("shop", "Sales").has_master_key = Known<bool>{false};
    expect_only("master-key-missing", key_status);
    EXPECT_THAT(fixes(sql::Grade::needs_value), HasSubstr("CREATE MASTER KEY"));
}

TEST_F(NamedFault, AWarningBecomesAnError) {
    facts("shop", "Sales").is_trustworthy = Known<bool>{false};
    EXPECT_EQ(result(), "cannot tell; cross-database-not-trusted shop");
    expect_only("cross-database-not-trusted", enqueue_status(916));
    facts("shop", "Sales").is_trustworthy.reset();
    facts("shop", "Parts").has_valid_owner = Known<bool>{false};
    expect_only("invalid-database-owner", enqueue_status(15517));
}

TEST_F(NamedFault, AnErrorIsReportedOnce) {
    facts("shop", "Parts").services["Stock"].is_queue_enabled = Known<bool>{false};
    expect_only("queue-disabled", undelivered_status);
    facts("shop", "Parts") = {.is_read_only = Known<bool>{true}};
    expect_only("database-unavailable", "The Service Broker in the target database is unavailable.");
}

TEST_F(NamedFault, AStoppedEndpointIsReportedOnce) {
    hosts["shop"].databases.erase("Parts");
    sales.routes = {route_via("Stock", "depot")};
    hosts["shop"].background.facts.endpoint.state = Known<EndpointState>{EndpointState::stopped};
    expect_only("endpoint-stopped", "The Service Broker protocol transport is disabled or not configured.");
}

TEST_F(NamedFault, AStatusAboutAnotherFaultStaysAnErrorOfItsOwn) {
    order.transmission_status = key_status;
    facts("shop", "Sales").has_master_key = Known<bool>{true};
    facts("shop", "Parts").services["Stock"].is_queue_enabled = Known<bool>{false};
    EXPECT_EQ(result(), "blocked; queue-disabled shop; reported-by-the-server shop");
}

TEST_F(NamedFault, TheSendersDisabledQueueDoesNotExplainAFailedDelivery) {
    order.transmission_status = undelivered_status;
    facts("shop", "Sales").services["Orders"].is_queue_enabled = Known<bool>{false};
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop; queue-disabled shop");
}

using RemoteFault = EstateTest;

TEST_F(RemoteFault, IsNotWhatTheSendersStatusReports) {
    order.transmission_status = enqueue_status(15517);
    facts("depot", "Parts").has_valid_owner = Known<bool>{false};
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop; invalid-database-owner depot");
}

TEST_F(RemoteFault, AFailedHandshakeDoesNotNeedTheSendingDatabasesKey) {
    order.transmission_status = "Connection handshake failed. Please create a master key in the database.";
    facts("shop", "Sales").has_master_key = Known<bool>{false};
    EXPECT_EQ(result(), "blocked; reported-by-the-server shop");
}

TEST_F(RemoteFault, AStatusShowsThatTheDialogNeedsABinding) {
    order.transmission_status =
        "Dialog security is not available because there is no remote service binding.";
    facts("shop", "Sales").bound_services = Known<std::vector<std::string>>{};
    EXPECT_EQ(result(), "blocked; remote-service-binding-missing shop");
}

}  // namespace
}  // namespace ssbroute::test::status_check_test
