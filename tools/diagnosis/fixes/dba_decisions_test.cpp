// The fixes that are always the DBA's decision, and what they tell the DBA.
#include "diagnosis/fixes/dba_decisions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "diagnosis/fixes/grading_testing.hpp"

namespace ssbroute::test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

class DbaDecisions : public GradeTest {
public:
    [[nodiscard]] sql::Fix fix(std::size_t index = 0) const {
        return answered().diagnostics.at(index).fix.value();
    }
};

TEST_F(DbaDecisions, AnAddressOrIdentifierIsNeverChanged) {
    hosts["former"] = {};
    for (auto const& faulty :
         std::vector<Route>{route_via("Stock", "former"), route_via("Stock", "depot").with(guid_3),
                            route_via("Stock", "").at("TCP://depot:1433")}) {
        sales.routes = {faulty};
        EXPECT_EQ(failed_condition(), Condition::needs_no_decision);
        EXPECT_THAT(decisions(), StartsWith("shop: ALTER ROUTE ToStock"));
    }
}

TEST_F(DbaDecisions, AStaleRouteIsBlamedEvenIfItsForwarderLacksARoute) {
    add_hub().pop_back();
    parts.routes = {route_via("Orders", "hub").with(guid_3)};
    EXPECT_EQ(result(), "blocked; route-for-another-identifier depot ToOrders; route-missing hub");
    EXPECT_EQ(fixes(), "");
}

TEST_F(DbaDecisions, OutrankingARouteCountsAsChangingIt) {
    hosts["former"] = {};
    for (auto const& used :
         std::vector<Route>{route("Any").at("TCP://former:4022"), route("Here").to("Stock")}) {
        sales.routes = {used};
        EXPECT_EQ(failed_condition(), Condition::needs_no_decision);
        EXPECT_THAT(decisions(), AllOf(StartsWith("shop: CREATE ROUTE"), HasSubstr("TCP://depot:4022")));
    }
}

TEST_F(DbaDecisions, AFixBehindADecisionIsOfferedButNotExecutable) {
    parts.is_enabled = false;
    parts.routes.clear();
    EXPECT_EQ(fixes(), "");
    EXPECT_EQ(fix(1).failed_condition, Condition::needs_no_decision);
    EXPECT_THAT(fix(1).note, HasSubstr("ALTER DATABASE Parts SET ENABLE_BROKER"));
}

TEST_F(DbaDecisions, ADecisionAboutOneLoadBalancedTargetDoesNotHoldUpAnother) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}, parts.routes, false};
    sales.routes = {route_via("Stock", "depot").with(guid_2),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://west:4022")};
    parts.routes.clear();
    EXPECT_THAT(fixes(), StartsWith("depot: CREATE ROUTE"));
    EXPECT_THAT(decisions(), StartsWith("west: ALTER DATABASE"));
}

TEST_F(DbaDecisions, EachCandidateIsListedWithItsEvidence) {
    hosts["dev"].databases["Parts"] = {guid_3, {"Stock"}};
    sales.routes = {route_via("Stock", "depot").with(guid_3)};
    EXPECT_THAT(
        fix().candidates,
        ElementsAre(
            AllOf(HasSubstr("on dev"), HasSubstr("names it by identifier"), HasSubstr("no route to Sales")),
            AllOf(HasSubstr(guid_2), HasSubstr("another identifier"), HasSubstr("ToOrders leads to Sales"))));
    EXPECT_THAT(fix().question, HasSubstr("database Parts on dev?"));
}

TEST_F(DbaDecisions, AnotherPortMayBelongToAnotherInstance) {
    sales.routes = {route_via("Stock", "").at("TCP://depot:4023")};
    EXPECT_THAT(fix().question, HasSubstr("another instance"));
}

TEST_F(DbaDecisions, EitherSpellingCanBeWrongWithoutTheTarget) {
    sales.routes = {route_via("stock", "depot")};
    EXPECT_EQ(fixes(), "shop: ALTER ROUTE Tostock WITH SERVICE_NAME = 'Stock';");
    EXPECT_EQ(fix().question, "");
    hosts.erase("depot");
    EXPECT_THAT(note(), HasSubstr("Either spelling can be wrong"));
    EXPECT_THAT(fix().question, HasSubstr("'Stock' or 'stock'?"));
}

}  // namespace
}  // namespace ssbroute::test
