#include "conformance/generation/conventions.hpp"

#include <gtest/gtest.h>

#include "conformance/generation/substitution.hpp"

namespace ssbroute::generation {
namespace {

ScenarioParts routed_to(std::string const& address, std::string const& service = "Orders") {
    return {.databases = {{.name = "msdb", .routes = {{.name = "R", .address = Address(address)}}}},
            .message = {.to_service_name = ServiceName(service)}};
}

TEST(Conventions, RequirePlainAddresses) {
    for (auto const* text : {"LOCAL", "tcp://SQL-01.Example:4022/", "TCP://sql_01:1", "TCP://localhost:4023",
                             "TCP://10.0.0.255:4022", "TCP://[2001:DB8::A]:4022"})
        EXPECT_EQ(convention_of(routed_to(text)), "") << text;
    for (auto const* text :
         {"local", "TCP://a.:1", "TCP://a:01", "TCP://a:1/b", "TCP://10.0.0.010:1", "TCP://10.1:1",
          "TCP://10.0.0.256:1", "TCP://[2001:0db8::1]:1", "TCP://[fe80::1%2]:1", "TCP://ü:1"})
        EXPECT_EQ(convention_of(routed_to(text)), "address-notation") << text;
}

TEST(Conventions, LeaveALoopbackAddressOpenOnlyOnThePortOfTheInstance) {
    auto parts = routed_to("TCP://localhost:4023");
    parts.addresses = {Address("TCP://sql01:4022")};
    EXPECT_EQ(convention_of(parts), "");
    parts.addresses = {Address("TCP://sql01:4023")};
    EXPECT_EQ(convention_of(parts), "address-notation");
}

TEST(Conventions, ApplyToAnAddressInAServiceNameOnlyWithATransportRoute) {
    for (auto const* name : {"TCP://a/Orders", "TCP://a:1?Orders", "TCP://a.:1/Orders"}) {
        EXPECT_EQ(convention_of(routed_to("TRANSPORT", name)), "address-notation") << name;
        EXPECT_EQ(convention_of(routed_to("LOCAL", name)), "") << name;
    }
    for (auto const* name : {"Orders", "http://a:1/Orders", "TCP://a:65536/Orders", "TCP://a:1/b c:2"})
        EXPECT_EQ(convention_of(routed_to("TRANSPORT", name)), "") << name;
}

TEST(Conventions, RequireTheRouteOfExample3) {
    auto parts = routed_to("TCP://a:1");
    parts.searched().routes.front().mirror_address = Address("TCP://b:1");
    EXPECT_EQ(convention_of(routed_to("TCP://a")), "address-notation");
    EXPECT_EQ(convention_of(parts), "invalid-route");
    parts.searched().routes.front().remote_service_name = ServiceName("Orders");
    EXPECT_EQ(convention_of(parts), "");
}

TEST(Conventions, RequireTheTimesThatDatetimeHolds) {
    auto const at = [](std::string const& time) {
        auto parts = routed_to("LOCAL");
        parts.now = spell_time(parts, time);
        return convention_of(parts);
    };
    EXPECT_EQ(at("1753-01-01 00:00:00.997"), "");
    EXPECT_EQ(at("9999-01-01T00:00:00.5000000-03:30"), "");
    EXPECT_EQ(at("1752-12-31T23:59:59Z"), "time-precision");
    EXPECT_EQ(at("2026-01-01T00:00:00.001Z"), "time-precision");
    EXPECT_EQ(at("2026-01-01t00:00:00z"), "time-notation");
}

TEST(Conventions, AreAvoidedInMostRandomScenarios) {
    SeededDice dice(1);
    int required = 0;
    for (int round = 0; round < 200; ++round) {
        auto parts = draw_scenario(dice);
        avoid_conventions(parts);
        ASSERT_TRUE(parts.build());
        if (convention_of(parts).empty()) ++required;
    }
    EXPECT_GT(required, 100);
}

}  // namespace
}  // namespace ssbroute::generation
