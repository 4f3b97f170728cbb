// A change script reaches the server that it is meant for, or a warning says why it does not.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"
#include "diagnosis/test_support/imports.hpp"

namespace ssbroute::scripts::changes {
namespace {

using diagnosis::Verdict;
using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Groups = std::vector<formats::InstanceSources>;

// A replica behind the listener `yard`. It has the target service and the return route.
Source replica(std::string const& server = "EAST", std::string const& role = "PRIMARY", int year = 2025) {
    return {fmt::format("{}{}.json", server, year), fmt::format(R"({{
        "server_properties": [{{"server_name": "{}", "utc_time": "{}-12-31T00:00:00"}}], "sys": {{
        "databases": [{{"name": "Yard", "is_broker_enabled": true, "role_desc": "{}", "state_desc": "ONLINE",
                        "service_broker_guid": "11111111-1111-4111-8111-111111111111"}}],
        "availability_group_listeners": [{{"dns_name": "yard", "ip_address": "192.0.2.7"}}],
        "service_broker_endpoints": [{{"name": "Gate", "state_desc": "STARTED", "port": 4022,
                                       "is_message_forwarding_enabled": false}}],
        "remote_service_bindings": [{{"database_name": "Yard", "remote_service_name": "Far"}}],
        "routes": [{{"database_name": "Yard", "name": "Back", "remote_service_name": "Till",
                     "address": "TCP://store:4022"}}],
        "services": [{{"database_name": "Yard", "name": "Depot", "contracts": 1, "queue_name": "Q",
                       "is_enqueue_enabled": true}}]}}}})",
                                                                server, year, role)};
}

Source change(std::string const& server, std::string const& text = "DROP ROUTE Back") {
    return {"change.sql", fmt::format(":connect {}\nUSE Yard\n{}\n", server, text)};
}

Source saved(std::vector<Source> sources) {
    return {"saved.json", formats::write_import(import_of(std::move(sources))).dump()};
}

struct Checked {
    Verdict verdict = Verdict::blocked;
    std::string warnings;
    bool fails_check = false;
};

// Adds a sender with a route to `address`, and checks its dialog.
Checked check_groups(Groups groups, std::vector<diagnosis::Alias> const& aliases = {},
                     std::string const& address = "east:4022") {
    groups.push_back({"store",
                      {{"store.sql", fmt::format(R"(
        CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
        CREATE DATABASE Store USE Store CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q
        CREATE ROUTE Out WITH SERVICE_NAME = 'Depot', ADDRESS = 'TCP://{}'
        BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Depot' WITH ENCRYPTION = OFF)",
                                                 address)}}});
    auto imported = formats::import(groups, api::with_aliases({.now = script_time()}, aliases)).value();
    Checked result;
    for (auto const& one : imported.reported) {
        if (one.severity == Severity::warning) result.warnings += one.place.file + ": " + one.message + "\n";
        result.fails_check |= one.can_fail_check();
    }
    auto const estate = api::estate_of(std::move(imported), aliases, script_time()).value();
    result.verdict = diagnosis::diagnose(estate).value().answers.at(0).verdict;
    return result;
}

Checked check(std::vector<Source> sources, std::vector<diagnosis::Alias> const& aliases = {}) {
    return check_groups({{"", std::move(sources)}}, aliases);
}

TEST(ListenerScripts, ApplyToThePrimary) {
    auto const west = replica("WEST", "SECONDARY");
    for (auto const* name : {"YARD", "yard.live.test", "tcp:yard,1500", "192.0.2.7"}) {
        SCOPED_TRACE(name);
        EXPECT_EQ(check({west, replica(), change(name)}).verdict, Verdict::blocked);
        EXPECT_EQ(check({saved({west, replica()}), change(name)}).verdict, Verdict::blocked);
        EXPECT_EQ(check_groups({{"", {replica()}}, {name, {change(".")}}}).verdict, Verdict::blocked);
        EXPECT_EQ(check({west, replica(), change(name, "CREATE QUEUE Spare")}).verdict, Verdict::arrives);
    }
    EXPECT_EQ(check({west, replica(), change("yard")}, {{"yard", "EAST"}, {"yard", "WEST"}}).verdict,
              Verdict::blocked);
}

TEST(ListenerScripts, DoNotMakeTheListenerAHostOfThePrimary) {
    auto const imported = import_of({replica(), change("yard.live.test")});
    EXPECT_THAT(imported.instances.at(0).background.facts.hosts, testing::ElementsAre("EAST"));
}

TEST(ListenerScripts, RaiseADoubtWithoutOnePrimaryOrWithTwoDomains) {
    for (auto const& result :
         {check({replica(), replica("WEST"), change("yard")}),
          check({replica("EAST", "SECONDARY"), change("yard")}),
          check_groups({{"", {replica(), change("yard.lab.test")}}}, {}, "yard.live.test:4022")}) {
        EXPECT_NE(result.verdict, Verdict::arrives);
        EXPECT_THAT(result.warnings, HasSubstr("one primary replica"));
    }
}

TEST(ClientPorts, RaiseADoubtUntilTheUserDecides) {
    auto const script = change("east,1500");
    auto const result = check({replica(), script});
    EXPECT_EQ(result.verdict, Verdict::cannot_tell);
    EXPECT_THAT(result.warnings, HasSubstr("--alias east,1500=EAST"));
    EXPECT_EQ(check({replica(), script}, {{"east,1500", "EAST"}}).verdict, Verdict::blocked);
    EXPECT_EQ(check_groups({{"", {script}}, {"east,1433", {replica()}}}).verdict, Verdict::arrives);
    EXPECT_EQ(check({replica("EAST\\\\A"), script}).verdict, Verdict::cannot_tell);
}

TEST(ClientPorts, IncludeTheDefaultPortBesideANamedInstance) {
    auto const script = change("east,1433");
    auto const named = replica("EAST\\\\A");
    EXPECT_EQ(check({named, script}).verdict, Verdict::cannot_tell);
    EXPECT_EQ(check({named, script}, {{"east,1433", "EAST\\A"}}).verdict, Verdict::blocked);
    EXPECT_EQ(check_groups({{"", {script}}, {"east,1500", {named}}}).verdict, Verdict::arrives);
    EXPECT_EQ(check({replica(), script}).verdict, Verdict::blocked);
    EXPECT_EQ(check({named, change("east\\B,1433")}).verdict, Verdict::arrives);
}

TEST(ClientPorts, MeanAnotherInstanceOnlyWithANewEndpointOnAnotherPort) {
    auto const verdict_after = [](std::string const& verb, int port) {
        return check({replica(),
                      change("east,1500",
                             fmt::format("{} ENDPOINT Gate AS TCP (LISTENER_PORT = {}) FOR SERVICE_BROKER",
                                         verb, port))})
            .verdict;
    };
    EXPECT_EQ(verdict_after("CREATE", 4023), Verdict::arrives);
    EXPECT_EQ(verdict_after("CREATE", 4022), Verdict::cannot_tell);
    EXPECT_EQ(verdict_after("ALTER", 4023), Verdict::cannot_tell);
    EXPECT_EQ(verdicts_after(change("depot,1500").text), "+++");
}

TEST(ClientPorts, AreNotRouteAddressesIfAScriptConnectsToThem) {
    auto const verdict_with = [](std::vector<Source> const& files) {
        return check_groups({{"", files}}, {{"east,1500", "EAST"}}, "east:1500").verdict;
    };
    EXPECT_EQ(verdict_with({replica(), change("tcp:EAST,1500", "CREATE QUEUE Spare")}), Verdict::blocked);
    EXPECT_EQ(verdict_with({replica()}), Verdict::arrives);
}

TEST(AliasAdvice, IsOmittedIfTheCallerAcceptsNoAliases) {
    for (auto const& script :
         {change("east,1500"), change("east.a.test", "GO\n:connect east.b.test\nUSE Yard CREATE QUEUE R")})
        EXPECT_THAT(test::said(import_of({replica(), script})),
                    AllOf(Contains(HasSubstr("could be EAST")), Not(Contains(HasSubstr("alias")))));
}

TEST(LaterExports, WarnAboutTheChangesThatTheyOverwrite) {
    for (auto const* text :
         {"DROP ROUTE Back", "ALTER ROUTE Back WITH ADDRESS = 'TCP://other:4022'", "DROP SERVICE Depot",
          "IF EXISTS (SELECT * FROM sys.routes WHERE name = 'Back') DROP ROUTE Back",
          "IF EXISTS (SELECT * FROM sys.routes WHERE name = 'Back') EXEC('DROP ROUTE Back')",
          "ALTER QUEUE Q WITH STATUS = OFF", "ALTER DATABASE Yard SET DISABLE_BROKER",
          "ALTER DATABASE Yard SET OFFLINE", "ALTER ENDPOINT Gate STATE = STOPPED", "DROP ENDPOINT Gate",
          "DROP REMOTE SERVICE BINDING B", "USE master DROP DATABASE Yard"}) {
        auto const result = check({change("east", text), replica()});
        EXPECT_EQ(result.verdict, Verdict::arrives) << text;
        EXPECT_THAT(result.warnings, AllOf(HasSubstr("change.sql: changes"), HasSubstr("EAST2025.json"),
                                           HasSubstr("list the export first")))
            << text;
    }
}

TEST(LaterExports, AreSilentAboutChangesThatSurvive) {
    for (auto const* text :
         {"CREATE QUEUE Spare", "ALTER DATABASE Yard SET ENABLE_BROKER", "USE Other DROP ROUTE Back",
          "CREATE ROUTE Back WITH SERVICE_NAME = 'Till', ADDRESS = 'TCP://store:4022'"})
        EXPECT_THAT(check({change("east", text), replica()}).warnings, IsEmpty()) << text;
}

TEST(LaterExports, FailNoCheckAndNameTheServerOfTheRemedy) {
    auto const result = check_groups({{"", {change("east")}}, {"east", {replica()}}});
    EXPECT_THAT(result.warnings, HasSubstr("name its server 'east' with --instance"));
    EXPECT_FALSE(result.fails_check);
    EXPECT_FALSE(check({saved({change("east"), replica()})}).fails_check);
    EXPECT_EQ(check_groups({{"east", {replica(), change("east")}}}).verdict, Verdict::blocked);
}

TEST(LaterExports, AreSkippedIfTheyAreOlder) {
    auto const old = replica("EAST", "PRIMARY", 2024);
    for (auto const& newer : {replica(), saved({replica(), replica("WEST", "SECONDARY")})}) {
        auto const result = check({newer, change("east"), old});
        EXPECT_EQ(result.verdict, Verdict::blocked);
        EXPECT_THAT(result.warnings, HasSubstr("EAST2024.json: this export is skipped"));
    }
    EXPECT_EQ(check({old, change("east"), replica()}).verdict, Verdict::arrives);
}

TEST(LaterExports, DisplaceNothingIfTheyHaveOnlyTheQueue) {
    Source const queue = {"queue.json", R"({
        "server_properties": [{"server_name": "EAST", "utc_time": "2025-12-31T00:05:00"}],
        "sys": {"transmission_queue": []}})"};
    for (auto const& files : {std::vector{queue, replica()}, std::vector{replica(), queue},
                              std::vector{saved({queue, replica("WEST", "SECONDARY")}), replica()}}) {
        auto const result = check(files);
        EXPECT_EQ(result.verdict, Verdict::arrives);
        EXPECT_THAT(result.warnings, IsEmpty());
    }
}

TEST(BindingGuards, SeeTheBindingsOfScripts) {
    std::string const create = "CREATE REMOTE SERVICE BINDING B TO SERVICE 'Far' WITH USER = U\n";
    for (std::string const filter : {"name = 'b'", "remote_service_name = 'Far'"}) {
        auto const guarded = fmt::format(
            "IF EXISTS (SELECT 1 FROM sys.remote_service_bindings WHERE {}) DROP ROUTE Out", filter);
        EXPECT_EQ(verdicts_after(guarded), "+++");
        EXPECT_EQ(verdicts_after(create + guarded), "++-");
        EXPECT_EQ(verdicts_after(fmt::format("{} DROP REMOTE SERVICE BINDING B {}", create, guarded)), "+++");
        EXPECT_EQ(verdicts_after(fmt::format("IF RAND() > 0 {}{}", create, guarded)), "++?");
    }
}

TEST(BindingGuards, SeeOnlyTheServicesOfExportedBindings) {
    auto const verdict_with = [](std::string const& filter) {
        return check(
                   {replica(), change("east", "IF EXISTS (SELECT 1 FROM sys.remote_service_bindings WHERE " +
                                                  filter + ") DROP ROUTE Back")})
            .verdict;
    };
    EXPECT_EQ(verdict_with("remote_service_name = 'Far'"), Verdict::blocked);
    EXPECT_EQ(verdict_with("remote_service_name = 'Near'"), Verdict::arrives);
    EXPECT_EQ(verdict_with("name = 'B'"), Verdict::cannot_tell);
}

TEST(UnnamedScripts, ShareAServerIfOneConnectionCreatesBothServices) {
    std::string const target = "USE B CREATE QUEUE Q CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])\nGO\n";
    auto const verdicts_with = [](std::string const& second, std::string const& third) {
        return verdicts_of(
            {{"1.sql", "CREATE DATABASE A WITH TRUSTWORTHY ON"},
             {"2.sql", "CREATE DATABASE B\n" + second},
             {"3.sql", third +
                           "USE A CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q\n"
                           "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF"}});
    };
    EXPECT_EQ(verdicts_with("", target), "+");
    EXPECT_EQ(verdicts_with("", target + ":connect localhost\n"), "?");
    EXPECT_EQ(verdicts_with(target, "USE B ALTER DATABASE B SET TRUSTWORTHY ON\n"), "?");
}

}  // namespace
}  // namespace ssbroute::scripts::changes
