// The facts and dialogs that an import finds in scripts.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "diagnosis/import/import.hpp"
#include "test_support/builders.hpp"

namespace ssbroute::formats::script_facts {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

std::string const new_sales =
    "CREATE DATABASE Sales; USE Sales; CREATE CONTRACT C ([DEFAULT] SENT BY ANY); CREATE QUEUE q; "
    "CREATE SERVICE S ON QUEUE dbo.Q (C);\n";
std::string const gate = "CREATE ENDPOINT Gate AS TCP (LISTENER_PORT = 4023) FOR SERVICE_BROKER;\n";
std::string const dialog = "BEGIN DIALOG @h FROM SERVICE S TO SERVICE 'T' ";
std::string const perhaps = "IF EXISTS (SELECT * FROM dbo.Settings) ";

Import run(std::vector<Source> const& sources) {
    return import({{"tcp:db1\\X,1500", sources}}, {.now = test::time("2026-01-01T00:00:00Z")}).value();
}
Import run(std::string const& script) { return run({Source{"s.sql", script}}); }
ServerFacts facts(std::string const& script) { return run(script).instances.front().background.facts; }
DatabaseFacts sales(std::string const& script) { return facts(new_sales + script).databases.at("Sales"); }
auto says(std::string const& text) { return Contains(Field(&Reported::message, HasSubstr(text))); }

TEST(ScriptFacts, OnlyANewDatabaseHasDefaults) {
    EXPECT_TRUE(is_known_to_be(sales("").has_master_key, false));
    EXPECT_TRUE(is_known_to_be(sales("").is_trustworthy, false));
    EXPECT_THAT(sales("").bound_services.value().value, IsEmpty());
    EXPECT_EQ(facts("USE Sales").databases.at("Sales"), DatabaseFacts{});
    EXPECT_FALSE(
        facts("CREATE DATABASE Sales ON (FILENAME = 'f') FOR ATTACH").databases.at("Sales").has_master_key);
}

TEST(ScriptFacts, RecordTheLocationsOfSecuritySettings) {
    auto const found = sales(
        "IF NOT EXISTS (SELECT * FROM sys.symmetric_keys WHERE name = '##MS_DatabaseMasterKey##')\n"
        "CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'x' ALTER DATABASE CURRENT SET TRUSTWORTHY ON\n"
        "ALTER AUTHORIZATION ON DATABASE::sales TO sa\n"
        "CREATE REMOTE SERVICE BINDING A TO SERVICE 'a' WITH USER = u\n"
        "CREATE REMOTE SERVICE BINDING B TO SERVICE 'b' WITH USER = u DROP REMOTE SERVICE BINDING a");
    EXPECT_EQ(found.has_master_key, (Known<bool>{true, {"s.sql", 3, 1}}));
    EXPECT_TRUE(is_known_to_be(found.is_trustworthy, true));
    EXPECT_TRUE(is_known_to_be(found.has_valid_owner, true));
    EXPECT_THAT(found.bound_services.value().value, ElementsAre("b"));
    EXPECT_TRUE(is_known_to_be(sales("EXEC sp_changedbowner 'sa'").has_valid_owner, true));
}

TEST(ScriptFacts, ServicesFollowTheirQueuesAndContracts) {
    auto const service = [](std::string const& script) { return sales(script).services.at("S"); };
    EXPECT_TRUE(
        is_known_to_be(service("ALTER QUEUE Q WITH ACTIVATION (STATUS = OFF)").is_queue_enabled, true));
    EXPECT_TRUE(
        is_known_to_be(service("USE master ALTER QUEUE Sales..Q WITH STATUS = OFF").is_queue_enabled, false));
    EXPECT_TRUE(is_known_to_be(
        service("CREATE QUEUE other.Q WITH STATUS = OFF ALTER SERVICE S ON QUEUE other.Q").is_queue_enabled,
        false));
    EXPECT_THAT(
        service("CREATE CONTRACT D ([DEFAULT] SENT BY ANY) ALTER SERVICE S (ADD CONTRACT D, DROP CONTRACT C)")
            .contracts.value()
            .value,
        ElementsAre("D"));
}

TEST(ScriptFacts, ExplainsADuplicateInScriptsWithoutUse) {
    std::string const demo = "CREATE ROUTE R WITH ADDRESS = 'LOCAL'";
    EXPECT_THAT(run({{"a.sql", demo}, {"b.sql", demo}}).reported, says("independent scripts"));
    EXPECT_THAT(run({{"a.sql", "USE Sales " + demo}, {"b.sql", "USE Sales " + demo}}).reported,
                testing::Not(says("independent scripts")));
}

TEST(ScriptFacts, AreInDoubtAfterAConditionalStatement) {
    EXPECT_FALSE(sales(perhaps + "CREATE MASTER KEY").has_master_key);
    EXPECT_TRUE(sales(perhaps + "CREATE MASTER KEY").is_trustworthy);
    EXPECT_FALSE(sales("USE master " + perhaps + "EXEC ('USE Sales CREATE MASTER KEY')").has_master_key);
    EXPECT_FALSE(sales("EXEC ('CREATE MASTER KEY ENCRYPTION BY PASSWORD = ' + @p)").has_master_key);
    EXPECT_FALSE(is_known_to_be(
        sales("CREATE MASTER KEY ENCRYPTION BY PASSWORD = '$(undefined)'").has_master_key, false));
    EXPECT_FALSE(sales("EXEC ('ALTER DATABASE ' + @d + ' SET TRUSTWORTHY ON')").is_trustworthy);
    EXPECT_FALSE(sales("RESTORE DATABASE Sales FROM DISK = 'f'").broker);
    EXPECT_FALSE(sales(perhaps + "ALTER SERVICE S (ADD CONTRACT [DEFAULT])").services.at("S").contracts);
    EXPECT_FALSE(facts(gate + perhaps + "ALTER ENDPOINT Gate STATE = STARTED").endpoint.state);
}

TEST(ScriptFacts, TrackTheEndpoint) {
    EXPECT_THAT(facts(gate).hosts, ElementsAre("db1"));
    EXPECT_FALSE(facts(new_sales).endpoint.exists);
    EXPECT_TRUE(is_known_to_be(facts(gate).endpoint.state, EndpointState::stopped));
    EXPECT_TRUE(is_known_to_be(facts(gate + "ALTER ENDPOINT gate STATE = STARTED").endpoint.state,
                               EndpointState::started));
    EXPECT_EQ(facts(gate + "ALTER ENDPOINT Mirroring STATE = STARTED").endpoint, facts(gate).endpoint);
    EXPECT_TRUE(is_known_to_be(facts(gate + "DROP ENDPOINT Gate").endpoint.exists, false));
    EXPECT_THAT(run(gate + "ALTER ENDPOINT Other FOR SERVICE_BROKER ()").reported, says("message 15151"));
}

TEST(ScriptFacts, SurviveJsonAndLaterScriptsUpdateThem) {
    auto const first = run(gate + new_sales + "CREATE ROUTE R WITH ADDRESS = 'LOCAL' " + dialog);
    auto const json = to_line(write_import(first));
    auto const again = parse_json(json).and_then(read_import).value();
    EXPECT_EQ(again.instances.front().background.facts, first.instances.front().background.facts);
    EXPECT_EQ(to_line(write_import(again)), json);
    EXPECT_EQ(again.messages.at(0).dialog, first.messages.at(0).dialog);

    auto const later =
        run({Source{"i.json", json}, Source{"t.sql", "ALTER QUEUE Sales.dbo.Q WITH STATUS = OFF"}});
    auto const& database = later.instances.front().background.facts.databases.at("Sales");
    EXPECT_EQ(database.routes.at("R"), (Place{"s.sql", 3, 1}));
    EXPECT_EQ(database.services.at("S").is_queue_enabled, (Known<bool>{false, {"t.sql", 1, 1}}));
}

TEST(ScriptDialogs, AreEncryptedAndUseTheDefaultContractUnlessTheySayOtherwise) {
    auto const messages = run(new_sales + dialog + dialog + "ON CONTRACT C WITH ENCRYPTION = OFF").messages;
    ASSERT_THAT(messages, SizeIs(2));
    EXPECT_EQ(messages[0].dialog, (DialogFacts{MessageSource::dialog, 1, "DEFAULT", true}));
    EXPECT_EQ(messages[1].dialog, (DialogFacts{MessageSource::dialog, 1, "C", false}));
}

TEST(ScriptDialogs, AreFoundInLoopsAndUnderConditions) {
    EXPECT_THAT(run(new_sales + "WHILE @i < 3 " + dialog).messages, SizeIs(1));
    EXPECT_THAT(run(new_sales + perhaps + dialog).messages, SizeIs(1));
    EXPECT_THAT(run(new_sales + "IF 1 = 0 " + dialog).messages, IsEmpty());
}

TEST(ScriptDialogs, AreAnsweredBeforeAClosingTeardown) {
    std::string const teardown =
        "\nGO\nDROP SERVICE S USE master\nGO\nIF DB_ID('Sales') IS NOT NULL DROP DATABASE Sales";
    auto const result = run(new_sales + dialog + teardown);
    EXPECT_THAT(result.messages, SizeIs(1));
    EXPECT_THAT(result.instances.front().instance.databases_with_service(ServiceName("S")), SizeIs(1));
    EXPECT_THAT(result.reported, says("before this teardown"));
    EXPECT_FALSE(facts(new_sales + teardown).databases.contains("Sales"));
    EXPECT_THAT(sales("CREATE SERVICE T ON QUEUE Q " + dialog + "DROP SERVICE S").services,
                ElementsAre(testing::Key("T")));
}

TEST(ScriptText, ProseAndColorCodesHideNoStatement) {
    for (std::string before : {"It didn't use the route:\n", "The user's script: ", "Our DBAs' fix:\n",
                               "C'est ici :\n", "It didn\u2019t work.\n", "PRINT'a\nb' ", "\x1B[1;34m"}) {
        before += "CREATE ROUTE R WITH ADDRESS = 'LOCAL';\x1B[0m\nThat's all.";
        EXPECT_TRUE(sales(before).routes.contains("R")) << before;
    }
}

TEST(ScriptText, AKnownSyntaxErrorRejectsItsBatch) {
    for (std::string const wrong : {"DROP ROUTE IF EXISTS X", "CREATE ROUTE X WITH LIFETIME = 1"})
        EXPECT_THAT(sales("GO\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'; " + wrong).routes, IsEmpty());
}

}  // namespace
}  // namespace ssbroute::formats::script_facts
