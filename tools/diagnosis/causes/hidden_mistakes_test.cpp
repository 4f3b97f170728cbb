#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {
namespace {

// As in Microsoft's example 4, Sales has a catch-all route to a forwarder. The forwarder has no routes.
class BehindCatchAll : public EstateTest {
public:
    BehindCatchAll() {
        hosts["hub"].forwards = true;
        sales.routes = {catch_all_to("hub")};
    }

    static Route catch_all_to(std::string const& host) { return route("Rest").at("TCP://" + host + ":4022"); }
    static Route expired(std::string const& service, std::string const& host) {
        return route_via(service, host).until("2025-01-01T00:00:00Z");
    }
};

TEST_F(BehindCatchAll, AnAbsentRouteIsNoMistake) {
    EXPECT_EQ(result(), "blocked; route-missing hub");
    hosts["shop"].databases["Other"].routes = {route_via("Stock", "depot")};
    EXPECT_EQ(result(), "blocked; route-missing hub");
}

TEST_F(BehindCatchAll, TheRouteToAForwarderWithForwardingOffIsNoMistake) {
    hosts["hub"].forwards = false;
    hosts["hub"].databases["msdb"].routes = {catch_all_to("depot")};
    EXPECT_EQ(result(), "blocked; forwarding-disabled hub Rest");
}

TEST_F(BehindCatchAll, AnExpiredRouteIsAWarningThatStaysOutOfTheScript) {
    sales.routes.push_back(expired("Stock", "depot"));
    EXPECT_EQ(result(), "blocked; route-missing hub; route-expired shop ToStock");
    auto const warning = answered().diagnostics.back();
    EXPECT_EQ(warning.severity, Severity::warning);
    EXPECT_FALSE(warning.fix);
    EXPECT_THAT(warning.notes, testing::Contains(testing::HasSubstr("catch-all route Rest")));
    EXPECT_TRUE(diagnosis::diagnose(estate()).value().plan.remaining.empty());
}

TEST_F(BehindCatchAll, AMisspelledRouteIsNamed) {
    for (std::string const name : {"stock", "Stcok"}) {
        sales.routes = {catch_all_to("hub"), route_via(name, "depot")};
        EXPECT_EQ(result(), "blocked; route-missing hub; route-for-another-service shop To" + name);
    }
}

TEST_F(BehindCatchAll, AnOldIdentifierOnTheReturnPathIsNamed) {
    sales.routes = {route_via("Stock", "depot")};
    parts.routes = {catch_all_to("hub"), route_via("Orders", "shop").with(guid_3)};
    EXPECT_EQ(result(), "blocked; route-missing hub; route-for-another-identifier depot ToOrders");
    EXPECT_EQ(answered().diagnostics.back().leg, diagnosis::Leg::acknowledgement);
}

TEST_F(BehindCatchAll, ADisabledLocalBrokerIsNamed) {
    parts.services.clear();
    hosts["shop"].databases["Parts"] = {guid_3, {"Stock"}, {}, false};
    sales.routes = {catch_all_to("elsewhere")};
    order.transmission_status = "";
    EXPECT_THAT(result(), testing::EndsWith("; broker-disabled shop"));
}

TEST_F(BehindCatchAll, AMistakeOnAForwarderIsNamed) {
    hosts["relay"].forwards = true;
    hosts["hub"].databases["msdb"].routes = {catch_all_to("relay"), expired("Stock", "depot")};
    EXPECT_EQ(result(), "blocked; route-missing relay; route-expired hub ToStock");
}

TEST_F(BehindCatchAll, AMistakeOnAForwarderOfTheReturnPathIsNamed) {
    hosts["relay"].forwards = true;
    add_hub() = {route_via("Stock", "depot"), catch_all_to("relay"), expired("Orders", "shop")};
    EXPECT_EQ(result(), "blocked; route-missing relay; route-expired hub ToOrders");
}

TEST_F(BehindCatchAll, NothingIsAddedUnlessTheMessageIsBlockedOrStuck) {
    hosts["hub"].databases["msdb"].routes = {route_via("Stock", "depot")};
    sales.routes.push_back(expired("Stock", "depot"));
    EXPECT_EQ(result(), "arrives");
    hosts.erase("hub");
    EXPECT_EQ(result(), "cannot tell; server-not-given shop");
    order.transmission_status = "";
    EXPECT_THAT(result(),
                testing::AllOf(testing::StartsWith("cannot tell"), testing::HasSubstr("route-expired shop")));
}

}  // namespace
}  // namespace ssbroute::test
