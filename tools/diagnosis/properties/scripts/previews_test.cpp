// A script that follows the exports changes the configuration, but not the exported statuses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/properties/scripts/export_testing.hpp"

namespace ssbroute::scripts::previews {
namespace {

using diagnosis::Verdict;

constexpr auto timed_out = "Connection attempt failed with error: '10060(Timed out)'.";
constexpr auto create_out = "CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://depot:4022'";
constexpr auto create_back = "CREATE ROUTE Out WITH SERVICE_NAME = 'Orders', ADDRESS = 'TCP://shop:4022'";
constexpr auto point_at_depot = "ALTER ROUTE Out WITH ADDRESS = 'TCP://depot:4022'";
constexpr auto start_endpoint = "ALTER ENDPOINT Gate STATE = STARTED";

Source on_shop(std::string const& statements) { return {"a.sql", ":connect shop\nUSE Sales " + statements}; }
Source on_depot(std::string const& statements) {
    return {"b.sql", ":connect depot\nUSE Parts " + statements};
}

TimedExport stuck(std::string const& status) { return shop_at(9).complete().waiting(500, 3, status); }
TimedExport depot() { return depot_at(9).complete(); }

// The verdict on the waiting messages, then `+` if a new dialog arrives, then `!` if `lint` has an error.
std::string preview(std::vector<Source> const& files) {
    bool const fails_lint =
        diagnosis::any_of(diagnosis::lint(diagnosis_of(files).estate).findings,
                          [](auto const& one) { return one.severity == Severity::error; });
    return verdicts_of(files) + (new_dialog_verdict(files) == Verdict::arrives ? "+" : "") +
           (fails_lint ? "!" : "");
}

TEST(Previews, AConnectionErrorPredatesANewAddress) {
    for (auto const* old : {"depot:4023", "retired:4022", "depot.example.com:4022"}) {
        std::vector<Source> const files = {stuck(timed_out).routes_to(old), depot(), on_shop(point_at_depot)};
        EXPECT_EQ(preview(files), "?+") << old;
        auto const found = diagnosis_of(files).answers.at(0).diagnostics;
        ASSERT_EQ(found.size(), 1U);
        EXPECT_THAT(found[0].message, testing::HasSubstr("predates the script"));
        EXPECT_EQ(found[0].advice, "");
    }
}

TEST(Previews, AConnectionErrorPredatesTheRepairOfItsEndpoints) {
    auto const shop = stuck(timed_out).endpoint("STOPPED");
    auto const stopped = depot().endpoint("STOPPED");
    EXPECT_EQ(preview({shop, depot(), on_shop(start_endpoint)}), "?+");
    EXPECT_EQ(preview({stuck(timed_out), stopped, on_depot(start_endpoint)}), "?+");
    EXPECT_EQ(preview({shop, stopped, on_depot(start_endpoint)}), "-!");
    EXPECT_EQ(preview({stuck(timed_out).routes_to("depot:4023"), depot(),
                       on_depot("ALTER ENDPOINT Gate AS TCP (LISTENER_PORT = 4023)")}),
              "?+");
}

TEST(Previews, AConnectionErrorOutlastsTheFixOfAnotherFault) {
    EXPECT_EQ(preview({stuck(timed_out), depot().routes_to(""), on_depot(create_back)}), "-!");
    EXPECT_EQ(preview({stuck(timed_out).routes_to(""), depot(), on_shop(create_out)}), "-!");
}

TEST(Previews, AConnectionErrorStillCountsForOtherRoutesToTheOldAddress) {
    auto const* old = "depot.example.com:4022";
    std::vector<Source> const files = {stuck(timed_out).routes_to(old).route("Other", "Prices", old),
                                       depot().service("Parts", "Prices"), on_shop(point_at_depot)};
    EXPECT_EQ(new_dialog_verdict(files), Verdict::arrives);
    EXPECT_EQ(new_dialog_verdict(files, "Prices"), Verdict::cannot_tell);
}

TEST(Previews, AnyOfSeveralAddressesMayHaveFailedUnlessOneIsKnownToBeWrong) {
    auto const without_second = [](std::string const& host) {
        return preview(
            {stuck(timed_out).route("Second", "Stock", host), depot(), on_shop("DROP ROUTE Second")});
    };
    EXPECT_EQ(without_second("depot.example.com:4022"), "-!");
    EXPECT_EQ(without_second("depot:4023"), "?+");
}

TEST(Previews, AnotherStatusPredatesAScriptThatUnblocksTheMessage) {
    EXPECT_EQ(preview({stuck(""), depot().routes_to(""), on_depot(create_back)}), "++");
    EXPECT_EQ(preview({stuck("No route matches").routes_to(""), depot(), on_shop(create_out)}), "++");
    auto disabled = depot();
    disabled.views["sys.services"].back()["is_enqueue_enabled"] = false;
    EXPECT_EQ(preview({stuck(""), disabled, on_depot("ALTER QUEUE StockQueue WITH STATUS = ON")}), "++");
}

TEST(Previews, AScriptThatFixesNothingChangesNoVerdict) {
    std::vector<std::vector<Source>> const scripts = {
        {on_shop(std::string("DROP ROUTE Out ") + create_out)},
        {on_shop("DROP ROUTE Out"), on_shop(create_out)},
        {on_shop("ALTER ROUTE Out WITH LIFETIME = 600, ADDRESS = 'tcp://DEPOT:4022/'")},
        {on_depot("ALTER ENDPOINT Gate STATE = STOPPED"), on_depot(start_endpoint)}};
    for (auto files : scripts) {
        files.insert(files.begin(), {stuck(""), depot()});
        EXPECT_EQ(preview(files), "?") << files.back().text;
        files.front() = stuck(timed_out);
        EXPECT_EQ(preview(files), "-!") << files.back().text;
    }
}

TEST(Previews, RenewingARouteThatExpiredAfterTheExportExplainsNothing) {
    auto const renewed = [](int expiry) {
        auto shop = stuck("");
        shop.views["sys.routes"].back()["lifetime"] = at_hour(expiry);
        return preview({shop, depot(), on_shop("ALTER ROUTE Out WITH LIFETIME = 600")});
    };
    EXPECT_EQ(renewed(2), "++");
    EXPECT_EQ(renewed(12), "?");
}

TEST(Previews, AQueueThatIsListedAfterTheScriptDoesNotPredateIt) {
    EXPECT_EQ(preview({stuck(""), depot().routes_to(""), on_depot(create_back), shop_at(14).waiting(500, 3)}),
              "?");
}

TEST(Previews, ScriptsThatOnlyDescribeAServerAreNoFix) {
    auto const services = on_depot(
        "CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER\n"
        "CREATE QUEUE Inbox CREATE SERVICE Stock ON QUEUE Inbox ([DEFAULT])");
    EXPECT_EQ(preview({stuck(""), services, on_depot(create_back)}), "?");
    EXPECT_EQ(preview({services, stuck(""), on_depot(create_back)}), "++");
}

TEST(Previews, DoNotDependOnTheOrderOfNamedServers) {
    formats::InstanceSources const shop{"shop", {stuck("")}};
    formats::InstanceSources const fixed{"depot", {depot().routes_to(""), on_depot(create_back)}};
    for (auto const& files : {std::vector{shop, fixed}, std::vector{fixed, shop}}) {
        auto const estate =
            api::estate_of(formats::import(files, {.now = script_time()}).value(), {}, script_time());
        EXPECT_EQ(diagnosis::diagnose(estate.value()).value().answers.at(0).verdict, Verdict::arrives);
    }
}

}  // namespace
}  // namespace ssbroute::scripts::previews
