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
using testing::HasSubstr;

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

std::string preview_sentences(std::vector<Doubt> const& assumptions) {
    std::string text;
    for (auto const& one : assumptions)
        if (assumption_id(one) == "script-not-run") text += one.server + ": " + assumption_text(one);
    return text;
}

// For the first waiting message, a new dialog and `lint`.
std::vector<std::string> assumed(std::vector<Source> const& files) {
    auto const found = diagnosis_of(files);
    return {preview_sentences(found.answers.at(0).assumptions),
            preview_sentences(new_dialog(files).assumptions),
            preview_sentences(diagnosis::lint(found.estate).unseen)};
}

TEST(Previews, StateHowManyMessagesTheySetAside) {
    auto const shop = stuck("").waiting(20, 4, "No route matches").routes_to("");
    EXPECT_THAT(assumed({shop, depot(), on_shop(create_out)}),
                testing::Each(HasSubstr("shop: a.sql had not run when 520 messages")));
    EXPECT_THAT(assumed({stuck(timed_out).routes_to("old:4022"), depot(), on_shop(point_at_depot)}),
                testing::Each(HasSubstr("500 messages")));
}

TEST(Previews, AssumeNothingUnlessTheySetEvidenceAside) {
    EXPECT_THAT(assumed({stuck(""), depot(), on_shop(point_at_depot)}), testing::Each(""));
    auto const in_flight = shop_at(9).complete().waiting(5, 9).routes_to("");
    EXPECT_THAT(assumed({in_flight, depot(), on_shop(create_out)}), testing::Each(""));
    auto const unrelated = new_dialog({stuck("").routes_to("").route("Other", "Prices", "depot:4022"),
                                       depot().service("Parts", "Prices"), on_shop(create_out)},
                                      "Prices");
    EXPECT_EQ(unrelated.verdict, Verdict::arrives);
    EXPECT_EQ(preview_sentences(unrelated.assumptions), "");
}

TEST(Previews, NameTheFirstOfManyScriptsAndNoneThatPrecedesTheQueue) {
    std::vector<Source> files = {depot(), on_depot(start_endpoint), stuck("").routes_to(""),
                                 on_shop(create_out)};
    for (auto const* name : {"1.sql", "2.sql", "3.sql"})
        files.push_back({name, on_shop(start_endpoint).text});
    EXPECT_THAT(assumed(files), testing::Each(HasSubstr("4 scripts, starting with a.sql")));
}

TEST(Previews, StateThatNewBrokerDiscardsMessages) {
    std::vector<Source> const files = {stuck(""), depot(), on_shop("ALTER DATABASE Sales SET NEW_BROKER")};
    EXPECT_THAT(preview_sentences(new_dialog(files).assumptions), HasSubstr("a.sql had not run when 500"));
    EXPECT_THAT(preview_sentences(diagnosis::lint(diagnosis_of(files).estate).unseen), HasSubstr("500"));
}

constexpr auto no_certificate = "There is no security certificate bound to the database principal (Id: 1).";
constexpr auto no_master_key = "The database master key is required for this operation.";

TEST(Previews, ARouteDoesNotRepairDialogSecurity) {
    for (auto const* status :
         {no_certificate, no_master_key, "There is no remote service binding.",
          "An exception occurred while enqueueing a message in the target queue. Error: 916, State: 3."}) {
        std::vector<Source> const files = {stuck(status), depot().routes_to(""), on_depot(create_back)};
        EXPECT_EQ(preview(files), "?") << status;
        auto const warning = new_dialog(files).diagnostics.at(0);
        EXPECT_THAT(warning.message, HasSubstr(status));
        EXPECT_NE(warning.advice, "");
    }
    EXPECT_EQ(preview({stuck("Not recognized"), depot().routes_to(""), on_depot(create_back)}), "?+");
}

TEST(Previews, ARemainingRoutingFaultDoesNotExplainACertificate) {
    auto const beside_refunds = [](std::string const& status) {
        auto shop = stuck(status).service("Sales", "Refunds");
        shop.last_row()["from_service_name"] = "Refunds";
        return new_dialog_verdict({shop, depot().routes_to(""), on_depot(create_back)});
    };
    EXPECT_EQ(beside_refunds(no_certificate), Verdict::cannot_tell);
    EXPECT_EQ(beside_refunds(""), Verdict::arrives);
}

TEST(Previews, AFailedHandshakeCountsUntilTheMessagesGoToAnotherEndpoint) {
    auto const* status = "Connection handshake failed. The certificate used by the peer is invalid.";
    auto const moved_from = [&](std::string const& old) {
        return preview({stuck(status).routes_to(old), depot(), on_shop(point_at_depot)});
    };
    EXPECT_EQ(moved_from("retired:4022"), "?+");
    EXPECT_EQ(moved_from("depot:4023"), "?+");
    EXPECT_EQ(moved_from("depot.example.com:4022"), "?");
    EXPECT_EQ(preview({stuck(status), depot().endpoint("STOPPED"), on_depot(start_endpoint)}), "?");
    EXPECT_EQ(preview({stuck(status).routes_to("depot:4023"), depot(),
                       on_depot("ALTER ENDPOINT Gate AS TCP (LISTENER_PORT = 4023)")}),
              "?");
}

TEST(Previews, TheSendersOwnCertificateCountsAtAnyAddress) {
    for (std::string const reason :
         {"The certificate used by this endpoint was not found: Certificate expired.",
          "Error 15581 occurred while initializing the private key."})
        EXPECT_EQ(preview({stuck("Connection handshake failed. " + reason).routes_to("retired:4022"), depot(),
                           on_shop(point_at_depot)}),
                  "?")
            << reason;
}

TEST(Previews, ANewMasterKeyExcusesOnlyAStatusAboutThatKey) {
    auto const keyless = [](std::string const& status) {
        auto shop = stuck(status);
        shop.views["sys.databases"].back()["has_master_key"] = false;
        shop.views["sys.remote_service_bindings"].push_back(
            {{"database_name", "Sales"}, {"remote_service_name", "Stock"}});
        return shop;
    };
    auto const new_key = on_shop("CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'x'");
    EXPECT_EQ(preview({keyless(no_master_key), depot(), new_key}), "?+");
    EXPECT_EQ(preview({keyless(no_master_key).routes_to(""), depot(), new_key, on_shop(create_out)}), "?+");
    EXPECT_EQ(preview({keyless(no_certificate), depot(), new_key}), "?");
}

TEST(Previews, ANewMasterKeyIsRecognizedForEachWaitingDialog) {
    auto shop = stuck(no_master_key).routes_to("").waiting(5, 3, no_master_key);
    shop.last_row()["to_service_name"] = "Prices";
    shop.views["sys.databases"].back()["has_master_key"] = false;
    for (auto const* service : {"Stock", "Prices"})
        shop.views["sys.remote_service_bindings"].push_back(
            {{"database_name", "Sales"}, {"remote_service_name", service}});
    std::vector<Source> const files = {shop, depot().service("Parts", "Prices"),
                                       on_shop("CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'x' CREATE ROUTE "
                                               "Rest WITH ADDRESS = 'TCP://depot:4022'")};
    EXPECT_EQ(new_dialog_verdict(files, "Stock"), Verdict::arrives);
    EXPECT_EQ(new_dialog_verdict(files, "Prices"), Verdict::arrives);
}

// A folder with both exports and a script that sorts after them, followed by named files.
std::vector<Source> folder(TimedExport const& shop, std::string const& statements,
                           std::vector<Source> named = {}) {
    std::vector<Source> const files = {shop, depot(), {"z.sql", on_shop(statements).text}};
    for (auto const& file : files) named.insert(named.begin(), {"in/" + file.name, file.text, {}, "in"});
    return named;
}

TEST(Previews, AScriptInTheQueuesFolderCountsOnlyIfItIsAlsoNamed) {
    auto const shop = stuck("").routes_to("");
    EXPECT_EQ(preview(folder(shop, create_out)), "?");
    EXPECT_EQ(preview(folder(shop, create_out, {on_shop(start_endpoint)})), "?");
    EXPECT_EQ(preview(folder(shop, create_out, {{"in/z.sql", on_shop(create_out).text}})), "++");
    EXPECT_EQ(preview(folder(shop, start_endpoint, {on_shop(create_out)})), "++");
    EXPECT_EQ(preview(folder(shop, start_endpoint, {{"fixes/1.sql", on_shop(create_out).text, {}, "fixes"}})),
              "++");
}

TEST(Previews, AScriptInTheQueuesFolderNeitherExplainsNorDiscardsMessages) {
    EXPECT_EQ(preview(folder(stuck(""), "DROP ROUTE Out", {on_shop(create_out)})), "?");
    EXPECT_EQ(preview(folder(stuck(""), "ALTER DATABASE Sales SET NEW_BROKER")), "?");
}

}  // namespace
}  // namespace ssbroute::scripts::previews
