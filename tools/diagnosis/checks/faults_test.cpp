#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {
namespace {

using diagnosis::Kind;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

class OneFindingPerFault : public EstateTest {
public:
    [[nodiscard]] std::vector<diagnosis::Diagnostic> problems(std::vector<Kind> const& ignored = {}) const {
        auto findings = diagnosis::lint(estate(), {.ignored = ignored}).findings;
        std::erase_if(findings, [](auto const& one) { return one.severity == Severity::note; });
        return findings;
    }

    [[nodiscard]] std::vector<std::string_view> ids(std::vector<Kind> const& ignored = {}) const {
        std::vector<std::string_view> found;
        for (auto const& one : problems(ignored)) found.push_back(id(one.kind));
        return found;
    }
};

TEST_F(OneFindingPerFault, AMisspelledRouteIsNotAlsoAnUndeliveredRoute) {
    sales.routes = {route_via("stock", "depot")};
    ASSERT_THAT(ids(), ElementsAre("similar-service-names"));
    EXPECT_THAT(problems()[0].notes, Contains(HasSubstr("no-delivery-elsewhere")));
    EXPECT_THAT(ids({Kind::similar_service_names}), Contains("no-delivery-elsewhere"));
}

TEST_F(OneFindingPerFault, TwoMisnamedRoutesAreErrorsUnlessTheLinkWorks) {
    order.message.to_service_name = ServiceName("Orders");
    parts.services.emplace_back("Prices");
    auto const has_severity = [](Severity severity) {
        return testing::Field(&diagnosis::Diagnostic::severity, severity);
    };
    for (auto const* name : {"Stokc", "[Stock]", "STOCK"}) {
        sales.routes = {route("Out").to(name).at("TCP://depot:4022")};
        parts.routes = {route_via("Billing", "shop")};
        EXPECT_THAT(problems(), ElementsAre(has_severity(Severity::error), has_severity(Severity::error)))
            << name;
        sales.routes.push_back(route_via("Stock", "depot"));
        parts.routes.push_back(route_via("Orders", "shop"));
        EXPECT_THAT(problems(), testing::Each(has_severity(Severity::warning))) << name;
    }
}

TEST_F(OneFindingPerFault, AMisspelledLocalRouteIsNotAlsoARouteToAnAbsentService) {
    sales.routes.push_back(route("Here").to("orders"));
    EXPECT_THAT(ids(), ElementsAre("similar-service-names"));
    EXPECT_THAT(ids({Kind::similar_service_names}), ElementsAre("local-route-for-absent-service"));
}

TEST_F(OneFindingPerFault, ADisabledBrokerTakesTheSeverityOfTheRoutesThatItBreaks) {
    hosts["depot"].databases["Archive"] = {guid_3, {"History"}, {}, false};
    hosts["depot"].databases["msdb"].routes = {route("Here").to("History").with(guid_3)};
    parts.routes.push_back(route_via("History", "depot"));
    ASSERT_THAT(ids(), ElementsAre("disabled-broker"));
    EXPECT_EQ(problems()[0].severity, Severity::error);
    EXPECT_THAT(problems()[0].notes, ElementsAre(HasSubstr("in Parts (own-address-without-delivery)"),
                                                 HasSubstr("in msdb (local-route-with-unknown-identifier)")));
    EXPECT_EQ(problems({Kind::local_route_with_unknown_identifier})[0].severity, Severity::warning);
}

TEST_F(OneFindingPerFault, AStaleLocalRouteDoesNotAlsoHideItsService) {
    sales.routes.push_back(route("Here").to("Orders").with(guid_3));
    EXPECT_THAT(ids(), ElementsAre("local-route-with-unknown-identifier"));
}

TEST_F(OneFindingPerFault, AReturnRouteToItsOwnServerHasTheFixAndTheSeverityOfItsEffect) {
    parts.routes = {route_via("Orders", "depot")};
    ASSERT_THAT(ids(), ElementsAre("own-address-without-delivery"));
    EXPECT_EQ(problems()[0].severity, Severity::error);
    EXPECT_TRUE(problems()[0].fix.has_value());
}

TEST_F(OneFindingPerFault, ACatchAllRouteWithTheWrongAddressIsOneFaultForAllServices) {
    hosts["former"] = {};
    parts.services.emplace_back("Prices");
    other_conversations = {{0, {"Sales", SentBy::initiator, ServiceName("Prices")}, ServiceName("Orders")}};
    sales.routes = {route("Any").at("TCP://former:4022")};
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_THAT(problems()[0].notes, Contains(HasSubstr("'Prices'")));
}

TEST_F(OneFindingPerFault, ARouteThatIsMissingInBothDirectionsIsOneFault) {
    hosts["depot"].databases["Parts"].routes.clear();
    other_conversations = {{1, {"Parts", SentBy::initiator, ServiceName("Orders")}, ServiceName("Stock")}};
    EXPECT_THAT(ids(), ElementsAre("no-way-back"));
}

TEST_F(OneFindingPerFault, AnExpiredReturnRouteShowsWhichServiceSends) {
    sales.services = {"Audit", "Orders"};
    parts.routes = {route_via("Orders", "shop").until("2025-01-01T00:00:00Z")};
    EXPECT_THAT(ids(), ElementsAre("expired-route"));
}

TEST_F(OneFindingPerFault, TwoFaultsStayTwoFindings) {
    sales.routes.push_back(route("Here").to("Orders").with(guid_3));
    parts.routes.push_back(route("Here").to("Stock").with(guid_3));
    EXPECT_THAT(ids(),
                ElementsAre("local-route-with-unknown-identifier", "local-route-with-unknown-identifier"));
}

// The fixture cannot drop AutoCreatedLocal.
TEST(MissingCatchAllRoute, ExplainsEveryLocalServiceWithoutARoute) {
    auto const findings = [](std::vector<Route> const& routes_of_msdb, std::vector<Kind> ignored = {}) {
        auto const server =
            instance().in({database("msdb").routing_by(routes_of_msdb),
                           database("Sales").routing_by({auto_created_local()}).offering({"A", "B", "C"})});
        std::vector<diagnosis::Conversation> const incoming = {{0, {.to_service_name = ServiceName("A")}},
                                                               {0, {.to_service_name = ServiceName("B")}}};
        std::vector<std::pair<Kind, Severity>> found;
        auto const estate = diagnosis::Estate::create({server}, incoming, {}, time(lint_time)).value();
        for (auto const& one : diagnosis::lint(estate, {.ignored = std::move(ignored)}).findings)
            found.emplace_back(one.kind, one.severity);
        return found;
    };
    std::pair const missing = {Kind::route_missing, Severity::error};
    EXPECT_THAT(findings({}), ElementsAre(std::pair(Kind::auto_created_local_missing, Severity::error)));
    EXPECT_THAT(findings({}, {Kind::auto_created_local_missing}), ElementsAre(missing, missing));
    // With a route for each exposed service, the finding is about Database Mail.
    EXPECT_THAT(
        findings({route("R").to("C")}),
        ElementsAre(std::pair(Kind::auto_created_local_missing, Severity::warning), missing, missing));
}

}  // namespace
}  // namespace ssbroute::test
