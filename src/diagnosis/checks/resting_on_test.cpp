#include "diagnosis/checks/resting_on.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint_testing.hpp"
#include "oracle/explanation.hpp"

namespace ssbroute::diagnosis {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::vector<Assumption> const everything = {
    {Unknown::routes, "Sales", "routes of Sales"},
    {Unknown::routes, "msdb", "routes of msdb"},
    {Unknown::services, "", "services"},
    {Unknown::port, "", "port"},
    {Unknown::statement, "Sales", "statement in Sales"},
    {Unknown::statement, "", "statement"},
};

// What an answer rests on if all of that was assumed.
std::vector<std::string> behind(Instance const& instance, Message message) {
    auto const scenario = Scenario::create(instance, std::move(message), test::time(test::lint_time)).value();
    RoutingProcess process(scenario);
    std::vector<std::string> result;
    for (auto const& one : resting_on(scenario, explained_answer(process), everything))
        result.push_back(one.sentence);
    return result;
}

Instance here(std::vector<Route> routes) {
    routes.push_back(test::auto_created_local());
    return test::instance()
        .own_address("TCP://here:4022")
        .in({test::database("Sales").routing_by(std::move(routes)),
             test::database("Parts").offering({"Stock"})})
        .made();
}

Message from_sales(std::string service) {
    return {.origin_database = "Sales", .to_service_name = ServiceName(std::move(service))};
}

TEST(RestingOn, ARouteThatNamesTheServiceNeedsNoAssumptionButThatItStays) {
    EXPECT_THAT(behind(here({test::route("R").to("Orders").at("TCP://there:4022")}), from_sales("Orders")),
                ElementsAre("statement in Sales", "statement"));
}

TEST(RestingOn, WithoutSuchARouteAnotherMayBeThere) {
    // MATCH-5, and LOCATE-3 finds it.
    EXPECT_THAT(behind(here({}), from_sales("Stock")),
                ElementsAre("routes of Sales", "statement in Sales", "statement"));
    // CHOOSE-2 does not.
    EXPECT_THAT(behind(here({}), from_sales("Bills")),
                ElementsAre("routes of Sales", "services", "statement in Sales", "statement"));
}

TEST(RestingOn, AMessageThatComesBackNeedsThePort) {
    // LOOP-1, then the routes of msdb.
    EXPECT_THAT(behind(here({test::route("R").to("Stock").at("TCP://here:4022")}), from_sales("Stock")),
                ElementsAre("routes of msdb", "port", "statement in Sales", "statement"));
}

TEST(RestingOn, OutsideOnlyMsdbMatters) {
    EXPECT_THAT(behind(here({}), {.to_service_name = ServiceName("Stock")}),
                ElementsAre("routes of msdb", "statement"));
}

std::vector<std::string> behind(std::vector<AssumedThere> const& assumptions) {
    std::vector<std::string> result;
    for (auto const& one : assumptions) result.push_back(one.instance + ": " + one.assumption.sentence);
    return result;
}

TEST(RestingOn, AFindingNamesWhatWasAssumedElsewhere) {
    NamedInstance sales =
        test::instance("A")
            .own_address("TCP://a:4022")
            .in({test::database("Sales").routing_by({test::route("R").to("Orders").at("TCP://b:4022")})});
    NamedInstance parts = test::instance("B").own_address("TCP://b:4022");
    sales.background.assumptions = parts.background.assumptions = everything;
    auto const findings = lint(std::vector{sales, parts}, test::time(test::lint_time));
    for (auto const& finding : findings) {
        if (finding.kind != Kind::no_delivery_elsewhere) continue;
        EXPECT_THAT(behind(finding.assumptions), ElementsAre("B: routes of msdb", "B: services", "B: port"));
        return;
    }
    ADD_FAILURE() << "nothing was found";
}

TEST(Unseen, DatabasesWithoutRoutesAndStatements) {
    NamedInstance one =
        test::instance("A").in({test::database("Sales").routing_by({test::auto_created_local()})});
    EXPECT_THAT(behind(unseen(std::vector{one})), IsEmpty());
    one.background.assumptions = everything;
    EXPECT_THAT(behind(unseen(std::vector{one})),
                ElementsAre("A: routes of Sales", "A: statement in Sales", "A: statement"));
    one.instance =
        test::instance()
            .in({test::database("Sales").routing_by({test::auto_created_local(), test::route("R")})})
            .made();
    EXPECT_THAT(behind(unseen(std::vector{one})), ElementsAre("A: statement in Sales", "A: statement"));
}

}  // namespace
}  // namespace ssbroute::diagnosis
