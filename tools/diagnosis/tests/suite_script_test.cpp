// No server is available, so the importer executes the scripts.
#include "conformance/sql_server/suite_script.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "conformance/sql_server/recorder.hpp"
#include "conformance/sql_server/tests/golden_cases.hpp"
#include "diagnosis/test_support/imports.hpp"
#include "model/ascii.hpp"
#include "model/outcome_words.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

using formats::GoldenCase;
using test::golden_case;
using test::golden_cases;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr auto empty_instance =
    R"({"databases": [{"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]}]})";
constexpr auto production = R"(
CREATE DATABASE Sales;
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED);
GO
USE Sales;
CREATE QUEUE Orders;
CREATE SERVICE OrderParts ON QUEUE Orders ([DEFAULT]);
CREATE ROUTE Stock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://stock.test:4022';
USE msdb;
DROP ROUTE AutoCreatedLocal;
CREATE ROUTE Inbound WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'LOCAL';)";
constexpr auto local_case = "rules/enabled/outgoing-sender-disabled";
constexpr auto incoming_case = "examples/1-default-configuration/incoming-service-in-one-database";

// The importer cannot know whether the script gets its lock, or what its dynamic SQL queries return. These
// tests describe a server on which the checks pass, and leave out the read-only recorder.
std::string without_dynamic_queries(std::string script) {
    for (auto const& [query, replacement] : std::vector<std::pair<std::string_view, std::string_view>>{
             {"IF 0 > @lock", "IF 0 = 1"},
             {"WHILE @database IS NOT NULL", "WHILE 0 = 1"},
             {"EXEC #ssbroute_read_database", "EXEC #ignored"}})
        for (auto at = script.find(query); at != std::string::npos; at = script.find(query, at))
            script.replace(at, query.size(), replacement);
    return script;
}

// The importer skips a script that has no Service Broker statement.
std::string create_database(std::string_view name) {
    return fmt::format("CREATE DATABASE {0}; ALTER DATABASE {0} SET ENABLE_BROKER;", name);
}

formats::Import after_running(std::vector<std::string> const& scripts) {
    std::vector<formats::Source> sources{{"instance.json", empty_instance}};
    for (auto const& script : scripts)
        sources.push_back({fmt::format("{}.sql", sources.size()), without_dynamic_queries(script)});
    return formats::import({{"TEST", sources}}, test::import_options()).value();
}

// A line for each object that routing depends on. The importer lists system databases once they are
// mentioned.
std::set<std::string> objects_of(formats::Import const& imported) {
    auto const& instance = imported.instances.front().instance;
    std::set<std::string> objects{
        fmt::format("forwarding {}", instance.message_forwarding() == MessageForwarding::enabled)};
    for (auto const& database : instance.databases()) {
        if (database.name == "master" || database.name == "model") continue;
        objects.insert(fmt::format("{} {}", database.name, database.broker == Broker::enabled));
        for (auto const& service : database.services) objects.insert(database.name + " " + service.text());
        for (auto const* route : database.routes.as_given())
            objects.insert(fmt::format("{} {} {}", database.name, route->name, route->address.text()));
    }
    return objects;
}

void expect_clean_run(formats::Import const& imported) {
    for (auto const& line : test::said(imported)) {
        // The importer warns when a dialog's objects are dropped, which is expected in a teardown.
        if (line.find("if it is cleanup code") != std::string::npos) continue;
        for (auto const* problem : {": error: ", ": warning: ", "CATCH", "NOEXEC"})
            ASSERT_THAT(line, Not(HasSubstr(problem)));
    }
}

std::string script_for(GoldenCase const& golden) {
    return suite_script({&golden, 1}, Reach::instance_wide).text;
}

std::string interrupted(GoldenCase const& golden) {
    auto const script = script_for(golden);
    return script.substr(0, script.find("-- Teardown"));
}

std::string without(std::string text, std::string_view part) {
    for (auto at = text.find(part); at != std::string::npos; at = text.find(part))
        text.erase(at, part.size());
    return text;
}

// Undoes the renaming of databases and hosts. Equal addresses get one spelling, because the script omits a
// final slash.
std::set<std::string> comparable(std::vector<Outcome> const& outcomes, Instance const& instance) {
    auto const renamed = [&](Address const& address) {
        return Address(instance.is_own_address(address) ? "self" : address.canonical());
    };
    auto const rename = [&](auto* hop) {
        if (hop == nullptr) return;
        hop->address = renamed(hop->address);
        if (hop->mirror_address) hop->mirror_address = renamed(*hop->mirror_address);
    };
    std::set<std::string> texts;
    for (auto outcome : outcomes) {
        rename(std::get_if<Send>(&outcome));
        rename(std::get_if<Forward>(&outcome));
        texts.insert(without(without(ascii::lower(by_members(outcome)), reserved_prefix), ".example"));
    }
    return texts;
}

template <typename Contested>
std::vector<Outcome> outcomes_in(std::vector<Contested> const& contested) {
    std::vector<Outcome> outcomes;
    outcomes.reserve(contested.size());
    for (auto const& one : contested) outcomes.push_back(one.outcome);
    return outcomes;
}

// The time at which the script reaches a statement, from the WAITFORs before it.
UtcTime time_at(std::string const& script, std::string_view statement) {
    constexpr std::string_view wait = "WAITFOR DELAY ''00:00:";
    auto now = test::import_options().now;
    for (auto at = script.find(wait); at < script.find(statement); at = script.find(wait, at + 1))
        now = now.after_seconds(std::stoi(script.substr(at + wait.size(), 2)));
    return now;
}

Scenario scenario_set_up_by(std::string const& script) {
    auto const imported = after_running({script});
    expect_clean_run(imported);
    auto parts = generation::ScenarioParts::of(Scenario::create(imported.instances.front().instance,
                                                                imported.messages.at(0).message,
                                                                time_at(script, "SEND ON CONVERSATION"))
                                                   .value());
    parts.message.conversation_begun_at = time_at(script, "BEGIN DIALOG");
    parts.addresses = {Address("TCP://127.0.0.1:14022")};
    return parts.built();
}

TEST(SuiteScript, EachSetupHasTheOutcomesOfItsCase) {
    for (auto const& golden : golden_cases()) {
        if (!stage(golden.scenario)) continue;
        SCOPED_TRACE(golden.id);
        auto const script = interrupted(golden);
        auto const scenario = scenario_set_up_by("USE master;\n" + script.substr(script.find("-- Case")));
        RoutingProcess process(scenario);
        auto const actual = answer(process);
        auto const& original = golden.scenario.instance();
        EXPECT_EQ(comparable(actual.permitted, scenario.instance()), comparable(golden.permitted, original));
        EXPECT_EQ(comparable(outcomes_in(actual.contested), scenario.instance()),
                  comparable(outcomes_in(golden.contested), original));
    }
}

TEST(SuiteScript, LeavesAProductionInstanceUnchanged) {
    auto const script = suite_script(golden_cases(), Reach::own_databases);
    EXPECT_GE(script.cases_run, 170U);
    for (auto const* statement : {"USE msdb", "DATABASE msdb", " ENDPOINT ", "GRANT ", "127.0.0.1"})
        EXPECT_EQ(script.text.find(statement), std::string::npos) << statement;
    auto const imported = after_running({production, script.text});
    expect_clean_run(imported);
    EXPECT_EQ(objects_of(imported), objects_of(after_running({production})));
}

TEST(SuiteScript, InstanceWideCasesRestoreAnEmptyInstance) {
    auto const imported = after_running({suite_script(golden_cases(), Reach::instance_wide).text});
    expect_clean_run(imported);
    EXPECT_EQ(objects_of(imported), objects_of(after_running({})));
}

TEST(SuiteScript, ARefusedRunExecutesNothingEvenIfTheClientContinues) {
    for (auto const& [case_id, existing] : std::vector<std::pair<std::string, std::string>>{
             {local_case, create_database("ssbroute_case_Sales")},
             {local_case, "USE model; CREATE ROUTE Hub WITH ADDRESS = 'TCP://hub.test:4022';"},
             {incoming_case, create_database("Sales")},
             {incoming_case, "USE msdb; DROP ROUTE AutoCreatedLocal;"},
             {incoming_case, "USE msdb; CREATE ROUTE Hub WITH ADDRESS = 'TCP://hub.test:4022';"},
             {incoming_case, "CREATE ENDPOINT Broker AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;"}}) {
        auto const script = interrupted(golden_case(case_id));
        auto const before = objects_of(after_running({existing}));
        EXPECT_EQ(objects_of(after_running({existing, script})), before) << existing;
        EXPECT_EQ(objects_of(after_running({existing, without(script, ":on error exit")})), before)
            << existing;
    }
}

// An error outside TRY, or a CATCH block that stops, would end the run.
TEST(SuiteScript, AnErrorInACaseIsRecordedAndDoesNotStopTheRun) {
    auto const script = interrupted(golden_case(local_case));
    auto const batch = script.substr(script.find("BEGIN TRY", script.find("-- Case")));
    EXPECT_EQ(batch.find("\nGO\n"), batch.size() - 4);
    EXPECT_LT(batch.find("EXEC (N'\n"), batch.find("USE ssbroute_case_Sales;\n"));
    EXPECT_THAT(batch.substr(batch.rfind("\nBEGIN CATCH")), HasSubstr("@error = @error;\nEND CATCH;"));
    EXPECT_THAT(batch, Not(::testing::ContainsRegex("NOEXEC|RAISERROR")));
}

TEST(SuiteScript, CleanupUndoesAnInterruptedRun) {
    auto const cleanup = cleanup_script(golden_cases());
    auto const before = objects_of(after_running({}));
    for (auto const* case_id : {local_case, incoming_case}) {
        auto const script = interrupted(golden_case(case_id));
        EXPECT_NE(objects_of(after_running({script})), before);
        auto const imported = after_running({script, cleanup, cleanup});
        expect_clean_run(imported);
        EXPECT_EQ(objects_of(imported), before);
    }
}

TEST(SuiteScript, CleanupKeepsOtherDatabases) {
    std::string const namesake = create_database("ssbroute_case_Sales");
    EXPECT_EQ(objects_of(after_running({production, namesake, cleanup_script(golden_cases())})),
              objects_of(after_running({production, namesake})));
}

TEST(SuiteScript, UsesOnlyReservedHosts) {
    std::regex const reserved(R"(tcp://([^:]+\.example|127\.0\.0\.1|\[2001:db8:.*\]):\d+)");
    std::istringstream lines(ascii::lower(suite_script(golden_cases(), Reach::instance_wide).text));
    std::set<std::string> addresses;
    for (std::string line; std::getline(lines, line);)
        for (auto at = line.find("tcp://"); at != std::string::npos && !line.starts_with("--");
             at = line.find("tcp://", at + 1))
            if (auto const address = Address::that_begins(line.substr(at, line.find('\'', at) - at)))
                addresses.insert(address->text());
    EXPECT_THAT(addresses, Contains("tcp://host2.adventure-works.com.example:4022"));
    for (auto const& address : addresses) EXPECT_TRUE(std::regex_match(address, reserved)) << address;
}

// sql::Script moves a line that a client could misread into dynamic SQL, where variables are out of scope.
TEST(SuiteScript, NoLineNeedsEscaping) {
    auto const script = suite_script(golden_cases(), Reach::instance_wide).text;
    EXPECT_EQ(script.find("@sql1"), std::string::npos);
    EXPECT_NE(script.find(embedded::sql_server_recorder()), std::string::npos);
}

// The importer does not track keys, so this checks the text. A run can be interrupted after any statement.
TEST(SuiteScript, DropsOnlyAMasterKeyThatItCreated) {
    auto const script = script_for(golden_case(incoming_case));
    std::size_t position = 0;
    for (auto const* statement : {"IF NOT EXISTS (SELECT * FROM sys.symmetric_keys", "CREATE ROLE",
                                  "EXEC (@create_key)", "CREATE CERTIFICATE", "AUTHENTICATION = CERTIFICATE",
                                  "DROP ENDPOINT", "DROP CERTIFICATE", "DROP MASTER KEY", "DROP ROLE"}) {
        position = script.find(statement, position);
        ASSERT_NE(position, std::string::npos) << statement;
    }
    EXPECT_THAT(cleanup_script(golden_cases()),
                ::testing::ContainsRegex("'ssbroute_case_master_key'\\) AND [^\n]*\n *DROP MASTER KEY"));
    EXPECT_THAT(script_for(golden_case(local_case)),
                Not(::testing::ContainsRegex("CERTIFICATE|DROP MASTER KEY")));
}

TEST(SuiteScript, ReusesAPortOnlyAfterItsSuppressionHasEnded) {
    auto const script = suite_script(golden_cases(), Reach::instance_wide).text;
    std::istringstream lines(script.substr(script.find("-- Case")));
    std::map<int, int> last_used;
    int port = 0;
    int now = 0;
    for (std::string line; std::getline(lines, line);) {
        auto const number_after = [&](std::string_view prefix) {
            auto const at = line.find(prefix);
            return at == std::string::npos ? 0 : std::stoi(line.substr(at + prefix.size()));
        };
        // The wait in the polling loop may never run.
        if (line.starts_with("    WAITFOR")) now += number_after("00:00:");
        if (line == "-- Teardown" && port != 0) last_used[std::exchange(port, 0)] = now;
        if (auto const opened = number_after("LISTENER_PORT = "); opened != 0) {
            port = opened;
            EXPECT_TRUE(!last_used.contains(port) || last_used[port] + 60 < now) << port;
        }
        EXPECT_THAT(number_after("TCP://127.0.0.1:"), ::testing::AnyOf(0, port)) << line;
    }
    EXPECT_GT(last_used.size(), 1U);
}

TEST(SuiteScript, PollsEveryDatabaseForADeliveryThroughTheEndpoint) {
    auto const& golden = golden_case(incoming_case);
    auto const script = script_for(golden);
    auto const sent = script.find("SEND ON CONVERSATION");
    auto const wait = script.substr(sent, script.find("EXEC #ssbroute_read_database", sent) - sent);
    EXPECT_THAT(wait, ::testing::ContainsRegex("SECOND, 90,.*WHILE @deadline >"));
    auto const staged = stage(golden.scenario).value();
    for (auto const& database : staged.databases)
        EXPECT_THAT(wait, HasSubstr(database.name + ".sys.conversation_endpoints"));
    EXPECT_THAT(script_for(golden_case("readings/no-match-incoming/incoming-no-route")),
                HasSubstr("SECOND, 15,"));
    EXPECT_THAT(script_for(golden_case(local_case)), Not(HasSubstr("@deadline")));
}

TEST(SuiteScript, TheInstructionsNameTheScriptsOfTheArchive) {
    EXPECT_THAT(script_for(golden_case(local_case)), HasSubstr("-i cases.sql"));
    auto const script = script_for(golden_case(incoming_case));
    EXPECT_THAT(script, HasSubstr("-i instance-wide.sql"));
    EXPECT_THAT(script, Not(HasSubstr("--instance-wide")));
}

TEST(SuiteScript, EveryDocumentedExampleHasACase) {
    auto const script = suite_script(golden_cases(), Reach::own_databases).text;
    for (int number = 1; number <= 7; ++number)
        EXPECT_NE(script.find(fmt::format("print_case 'examples/{}-", number)), std::string::npos) << number;
}

}  // namespace
}  // namespace ssbroute::conformance::sql_server
