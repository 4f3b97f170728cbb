#include "diagnosis/fixes/change.hpp"

#include <gtest/gtest.h>

#include "test_support/builders.hpp"

namespace ssbroute::diagnosis {
namespace {

using test::database;
using test::route;

TEST(Change, IsAStatementForAnyName) {
    EXPECT_EQ(tsql(AlterRoute{.database = "Sales", .route = "R", .service_name = ServiceName("it's")}),
              "ALTER ROUTE R WITH SERVICE_NAME = 'it''s';");
    EXPECT_EQ(tsql(CreateRoute{"Sales", route("a]b").to("größer").at("TCP://a:1")}),
              "CREATE ROUTE [a]]b] WITH SERVICE_NAME = N'größer', ADDRESS = 'TCP://a:1';");
    EXPECT_EQ(tsql(EnableBroker{"my sales"}), "ALTER DATABASE [my sales] SET ENABLE_BROKER;");
}

TEST(Change, ChangesWhatItNamesAndNothingElse) {
    auto const before =
        Instance::create({.databases = {database("Sales").routing_by(
                                            {route("R").to("a").until("2025-01-01T00:00:00Z").at("TCP://a:1"),
                                             route("S").to("a").at("TCP://b:1")}),
                                        database("msdb")}})
            .value();
    auto const now = test::time("2026-01-01T00:00:00Z");
    auto const after =
        changed(before, AlterRoute{.database = "Sales", .route = "R", .lifetime = 60}, now).value();
    auto const routes = after.database("Sales")->routes.as_given();
    ASSERT_EQ(routes.size(), 2U);
    EXPECT_EQ(routes[0]->lifetime, test::time("2026-01-01T00:01:00Z"));
    EXPECT_EQ(routes[0]->remote_service_name, ServiceName("a"));
    EXPECT_EQ(routes[0]->address, Address("TCP://a:1"));
    EXPECT_EQ(routes[1]->lifetime, std::nullopt);
}

// Message 9772.
TEST(Change, CannotEnableASecondBrokerWithTheSameIdentifier) {
    auto const server = Instance::create({.databases = {database("A").identified_by(test::guid_1),
                                                        database("B").identified_by(test::guid_1).disabled(),
                                                        database("msdb")}})
                            .value();
    EXPECT_FALSE(changed(server, EnableBroker{"B"}, std::nullopt));
    EXPECT_TRUE(changed(server, NewBroker{"B"}, std::nullopt));
}

}  // namespace
}  // namespace ssbroute::diagnosis
