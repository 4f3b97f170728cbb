#include "diagnosis/import/tsql/interpreter.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "test_support/builders.hpp"

namespace ssbroute::formats {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::StartsWith;
using testing::UnorderedElementsAre;

using Texts = std::vector<std::string>;

// A script that was run, and everything that came of it.
struct Ran {
    Servers servers;
    ScriptResult result;

    explicit Ran(std::string const& text, std::optional<std::string> database = std::nullopt,
                 Strictness strictness = Strictness::as_the_server)
        : servers(strictness) {
        run(text, std::move(database));
    }
    void run(std::string const& text, std::optional<std::string> database = std::nullopt) {
        ScriptVariables variables;
        ScriptStart const start{
            "S", std::move(database), test::time("2026-01-01T00:00:00Z"), [](auto const& path, auto const&) {
                return Expected<Source>(tl::unexpected(Error{path, "cannot open the file"}));
            }};
        result = run_script({"s.sql", text}, start, servers, variables);
    }

    Server& server(std::string_view name = "S") { return servers.named(name); }

    // `name service identifier lifetime address mirror`, with - for NULL, without AutoCreatedLocal as it is
    // made.
    Texts routes(std::string const& database, std::string_view of = "S") {
        Texts result_texts;
        server(of).any_route(database, [&](Route const& route) {
            auto const text = fmt::format("{} {} {} {} {} {}", route.name,
                                          route.remote_service_name ? route.remote_service_name->text() : "-",
                                          route.broker_instance ? route.broker_instance->text() : "-",
                                          route.lifetime ? route.lifetime->text() : "-", route.address.text(),
                                          route.mirror_address ? route.mirror_address->text() : "-");
            if (text != "AutoCreatedLocal - - - LOCAL -") result_texts.push_back(text);
            return false;
        });
        return result_texts;
    }
    bool has_auto_created_local(std::string const& database) {
        return server().has_route(database, "AutoCreatedLocal");
    }
    // `LINE:COLUMN severity: message`.
    Texts said() const {
        Texts result_texts;
        for (auto const& one : result.reported)
            result_texts.push_back(fmt::format("{}:{} {}: {}", one.place.line, one.place.column,
                                               name(one.severity), one.message));
        return result_texts;
    }
    Texts messages() const {
        Texts result_texts;
        for (auto const& one : result.messages)
            result_texts.push_back(
                fmt::format("{} {} {} {} {}", one.place.line, one.server,
                            one.message.origin_database.value_or("-"), one.message.to_service_name.text(),
                            one.message.to_broker_instance ? one.message.to_broker_instance->text() : "-"));
        return result_texts;
    }
};

auto errors_only(Texts const& said) {
    Texts result;
    std::copy_if(said.begin(), said.end(), std::back_inserter(result),
                 [](auto const& one) { return one.find(" error: ") != std::string::npos; });
    return result;
}

// --- the database that a script is in ---

TEST(RunScript, ADatabaseFirstMetIsAssumed) {
    Ran ran("USE Sales;\nCREATE ROUTE R WITH ADDRESS = 'TCP://a:1';\nUSE [SALES];");
    EXPECT_THAT(ran.said(), ElementsAre(AllOf(StartsWith("1:1 note: database 'Sales' is assumed to exist"))));
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - TCP://a:1 -"));
}

TEST(RunScript, UseHoldsBeyondTheBatch) {
    Ran ran(
        "USE Sales\nGO\nCREATE ROUTE R WITH ADDRESS = 'TCP://a:1'\nGO\nUSE msdb\nCREATE ROUTE Q WITH ADDRESS "
        "= "
        "'TCP://b:1'");
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - TCP://a:1 -"));
    EXPECT_THAT(ran.routes("msdb"), ElementsAre("Q - - - TCP://b:1 -"));
}

TEST(RunScript, WithoutUseItRunsInAnUnnamedDatabaseAndWarnsOnce) {
    Ran ran("CREATE ROUTE R WITH ADDRESS = 'TCP://a:1';\nCREATE ROUTE Q WITH ADDRESS = 'TCP://b:1';");
    EXPECT_THAT(ran.routes("(unnamed)"), SizeIs(2));
    EXPECT_THAT(ran.said(), ElementsAre(StartsWith("1:1 warning: no USE precedes this")));
}

TEST(RunScript, ADatabaseMayBeGivenToStartIn) {
    Ran ran("CREATE ROUTE R WITH ADDRESS = 'TCP://a:1';", "Sales");
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - TCP://a:1 -"));
    EXPECT_THAT(ran.said(), IsEmpty());
}

TEST(RunScript, ADroppedDatabaseCannotBeUsed) {
    Ran ran(
        "USE Sales\nGO\nUSE master\nGO\nDROP DATABASE Sales\nGO\nUSE Sales\nGO\nCREATE ROUTE R WITH ADDRESS "
        "= "
        "'LOCAL'");
    EXPECT_THAT(errors_only(ran.said()), ElementsAre(StartsWith("7:1 error: message 911:")));
    EXPECT_FALSE(ran.server().has_database("Sales"));
    EXPECT_THAT(ran.routes("master"), ElementsAre("R - - - LOCAL -"));
}

TEST(RunScript, ADatabaseInUseIsNotDropped) {
    Ran ran("USE Sales\nDROP DATABASE Sales");
    EXPECT_THAT(errors_only(ran.said()), ElementsAre(StartsWith("2:1 error: message 3702:")));
    EXPECT_TRUE(ran.server().has_database("Sales"));
}

TEST(RunScript, NothingIsMetByAScriptThatDoesNothing) {
    Ran const ran("PRINT 'nothing'\nGO\nSELECT 1");
    EXPECT_TRUE(ran.servers.all().empty());
    EXPECT_THAT(ran.said(), IsEmpty());
}

// --- routes ---

TEST(RunScript, RoutesAreMadeChangedAndDroppedInOrder) {
    Ran ran(
        "USE Sales\n"
        "CREATE ROUTE R WITH SERVICE_NAME = N'Orders', LIFETIME = 60, ADDRESS = N'TCP://a:1'\n"
        "ALTER ROUTE R WITH ADDRESS = 'TCP://b:1'\n"
        "CREATE ROUTE Q WITH ADDRESS = 'LOCAL'\n"
        "DROP ROUTE Q\n"
        "DROP ROUTE AutoCreatedLocal\n");
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R Orders - 2026-01-01T00:01:00Z TCP://b:1 -"));
    EXPECT_FALSE(ran.has_auto_created_local("Sales"));
}

TEST(RunScript, WhatTheServerRefusesIsAnErrorAtItsPlaceWithoutEffect) {
    Ran ran(
        "USE Sales\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n  CREATE ROUTE R WITH ADDRESS = 'TCP://a:1'\n"
        "ALTER ROUTE Q WITH ADDRESS = 'LOCAL'\nDROP ROUTE Q\n"
        "CREATE ROUTE T WITH SERVICE_NAME = 'Orders', ADDRESS = 'TRANSPORT'");
    EXPECT_THAT(errors_only(ran.said()),
                ElementsAre(StartsWith("3:3 error: message 2714: DEFINE-11:"),
                            StartsWith("4:1 error: message 15151:"), StartsWith("5:1 error: message 15151:"),
                            StartsWith("6:1 error: message 9745: DEFINE-7:")));
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - LOCAL -"));
}

TEST(RunScript, ALenientServerTakesADefinitionAndWarns) {
    Ran ran("USE Sales\nCREATE ROUTE T WITH SERVICE_NAME = 'Orders', ADDRESS = 'TRANSPORT'", std::nullopt,
            Strictness::lenient);
    EXPECT_THAT(ran.said().back(), StartsWith("2:1 warning: message 9745: DEFINE-7:"));
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("T Orders - - TRANSPORT -"));
}

// --- databases, brokers, services, endpoints ---

TEST(RunScript, DatabasesAreMadeAndDropped) {
    Ran ran(
        "CREATE DATABASE Sales\nGO\nCREATE DATABASE sales\nGO\nDROP DATABASE Stock\nGO\n"
        "DROP DATABASE IF EXISTS Stock\nGO\nCREATE DATABASE Billing\nGO\nDROP DATABASE IF EXISTS billing");
    EXPECT_THAT(ran.said(),
                ElementsAre(StartsWith("3:1 error: message 1801:"), StartsWith("5:1 error: message 3701:")));
    EXPECT_TRUE(ran.server().has_database("Sales"));
    EXPECT_FALSE(ran.server().has_database("Billing"));
}

TEST(RunScript, BrokersAreDisabledEnabledAndRenewed) {
    Ran ran("CREATE DATABASE Sales\nGO\nALTER DATABASE Sales SET DISABLE_BROKER");
    EXPECT_EQ(ran.server().broker("Sales"), Broker::disabled);
    ran.run("ALTER DATABASE Sales SET ENABLE_BROKER WITH ROLLBACK IMMEDIATE");
    EXPECT_EQ(ran.server().broker("Sales"), Broker::enabled);
    ran.server().set_database("Sales", BrokerIdentifier(test::guid_1), Broker::disabled);
    ran.run("ALTER DATABASE Sales SET ERROR_BROKER_CONVERSATIONS");
    EXPECT_EQ(ran.server().broker("Sales"), Broker::enabled);
    EXPECT_EQ(ran.server().identifier("Sales"), BrokerIdentifier(test::guid_1));
    ran.run("USE Sales\nALTER DATABASE CURRENT SET NEW_BROKER");
    EXPECT_EQ(ran.server().identifier("Sales"), std::nullopt);
    EXPECT_THAT(ran.said(), IsEmpty());
    ran.run("ALTER DATABASE Stock SET DISABLE_BROKER");
    EXPECT_THAT(ran.said(), ElementsAre(StartsWith("1:1 note: database 'Stock' is assumed to exist")));
    EXPECT_EQ(ran.server().broker("Stock"), Broker::disabled);
}

TEST(RunScript, AnAttachedDatabaseIsDisabledUnlessItSaysOtherwise) {
    Ran ran(
        "CREATE DATABASE A ON (FILENAME = 'a.mdf') FOR ATTACH\nGO\n"
        "CREATE DATABASE B ON (FILENAME = 'b.mdf') FOR ATTACH WITH ENABLE_BROKER");
    EXPECT_EQ(ran.server().broker("A"), Broker::disabled);
    EXPECT_EQ(ran.server().broker("B"), Broker::enabled);
    EXPECT_THAT(ran.said(), ElementsAre(StartsWith("1:1 note: the contents of attached database 'A'"),
                                        StartsWith("3:1 note: the contents of attached database 'B'")));
}

TEST(RunScript, ServicesAreMadeAndDropped) {
    Ran ran(
        "USE Sales\nCREATE SERVICE Orders ON QUEUE Q\nCREATE SERVICE [//x/Orders] AUTHORIZATION dbo ON QUEUE "
        "dbo.Q "
        "([DEFAULT])\nDROP SERVICE Orders\nDROP SERVICE Orders");
    EXPECT_FALSE(ran.server().has_service("Sales", "Orders"));
    EXPECT_TRUE(ran.server().has_service("Sales", "//x/Orders"));
    EXPECT_THAT(errors_only(ran.said()), ElementsAre(StartsWith("5:1 error: message 15151:")));
}

constexpr auto create_endpoint =
    "CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (AUTHENTICATION = "
    "WINDOWS)\n";

TEST(RunScript, AnEndpointGivesPortAndForwarding) {
    Ran ran(create_endpoint);
    EXPECT_EQ(ran.server().instance()->addresses().front().text(), "TCP://localhost:4022");
    EXPECT_EQ(ran.server().instance()->message_forwarding(), MessageForwarding::disabled);
    EXPECT_THAT(ran.said(), IsEmpty());
    ran.run("ALTER ENDPOINT e FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED)");
    EXPECT_EQ(ran.server().instance()->message_forwarding(), MessageForwarding::enabled);
    ran.run("ALTER ENDPOINT E AS TCP (LISTENER_PORT = 4023)");
    EXPECT_EQ(ran.server().instance()->addresses().front().text(), "TCP://localhost:4023");
    EXPECT_THAT(ran.said(), IsEmpty());
    ran.run("DROP ENDPOINT E");
    EXPECT_THAT(ran.server().instance()->addresses(), IsEmpty());
}

TEST(RunScript, ThereIsOneServiceBrokerEndpointAtMost) {
    Ran ran(create_endpoint);
    ran.run("CREATE ENDPOINT F STATE = STARTED AS TCP (LISTENER_PORT = 5000) FOR SERVICE_BROKER ()");
    EXPECT_THAT(ran.said(), ElementsAre(AllOf(StartsWith("1:1 error: message 7862:"), HasSubstr(":connect"),
                                              HasSubstr("--instance"))));
    EXPECT_EQ(ran.server().instance()->addresses().front().text(), "TCP://localhost:4022");
}

TEST(RunScript, AnEndpointThatIsNotStartedOrNotKnownIsNoted) {
    Ran ran("CREATE ENDPOINT E AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER ()");
    EXPECT_THAT(ran.said(), ElementsAre(HasSubstr("STATE = STARTED")));
    Ran altered("ALTER ENDPOINT E AS TCP (LISTENER_PORT = 5022)");
    EXPECT_THAT(altered.said(), ElementsAre(HasSubstr("statement skipped")));
    EXPECT_THAT(altered.server().instance()->addresses(), IsEmpty());
    Ran assumed("ALTER ENDPOINT E FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED)");
    EXPECT_THAT(assumed.said(), ElementsAre(HasSubstr("assumed to exist")));
    EXPECT_EQ(assumed.server().instance()->message_forwarding(), MessageForwarding::enabled);
    Ran dropped("DROP ENDPOINT Mirroring");
    EXPECT_THAT(dropped.said(), ElementsAre(HasSubstr("statement skipped")));
}

// --- connections ---

TEST(RunScript, ConnectGoesOnInAnotherInstance) {
    Ran ran(
        ":connect HostA\nUSE Sales\nCREATE ROUTE R WITH ADDRESS = 'TCP://a:1'\nGO\n:connect HostB\\SQL2\n"
        "USE Sales\nCREATE ROUTE Q WITH ADDRESS = 'TCP://b:1'\nGO\n:connect hosta\nUSE Sales\nDROP ROUTE "
        "R\nGO\n");
    ASSERT_EQ(ran.servers.all().size(), 2U);
    EXPECT_EQ(ran.servers.all()[0].name(), "HostA");
    EXPECT_EQ(ran.servers.all()[1].name(), "HostB\\SQL2");
    EXPECT_THAT(ran.routes("Sales", "HostA"), IsEmpty());
    EXPECT_THAT(ran.routes("Sales", "HostB\\SQL2"), ElementsAre("Q - - - TCP://b:1 -"));
}

TEST(RunScript, ConnectToThisComputerIsTheInstanceAtTheStart) {
    Ran ran(
        ":connect localhost\nUSE Sales\nGO\n:connect .\nUSE Billing\nGO\n:connect (local)\nUSE Stock\nGO\n"
        ":connect .\\SQL2\nUSE Other\n");
    EXPECT_EQ(ran.servers.all().size(), 2U);
    EXPECT_THAT(ran.server().databases(), ElementsAre("master", "msdb", "Sales", "Billing", "Stock"));
    EXPECT_TRUE(ran.server(".\\SQL2").has_database("Other"));
}

TEST(RunScript, ANewConnectionStartsWhereScriptsStart) {
    Ran ran("USE Sales\nGO\n:connect HostB\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'");
    EXPECT_THAT(ran.routes("(unnamed)", "HostB"), ElementsAre("R - - - LOCAL -"));
}

// --- messages ---

TEST(RunScript, ADialogIsAMessageOfTheCurrentDatabase) {
    Ran ran(
        "USE Sales\nDECLARE @h uniqueidentifier\n"
        "BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'OrderParts' WITH ENCRYPTION = OFF\n"
        "BEGIN DIALOG CONVERSATION @h FROM SERVICE [Orders] TO SERVICE N'OrderParts', "
        "N'11111111-1111-1111-1111-111111111111' ON CONTRACT C");
    EXPECT_THAT(ran.messages(), ElementsAre("3 S Sales OrderParts -",
                                            "4 S Sales OrderParts 11111111-1111-1111-1111-111111111111"));
}

TEST(RunScript, EqualMessagesAreOfferedOncePerSender) {
    Ran ran(
        "USE Sales\nDECLARE @h uniqueidentifier\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B'\nBEGIN DIALOG @h FROM SERVICE C TO SERVICE 'B'\nGO 5");
    EXPECT_THAT(ran.messages(), ElementsAre("3 S Sales B -", "4 S Sales B -"));
}

TEST(RunScript, CurrentDatabaseIsItsIdentifier) {
    Ran ran("USE Sales\n");
    ran.server().set_database("Sales", BrokerIdentifier(test::guid_1), Broker::enabled);
    ran.run(
        "USE Sales\nDECLARE @h uniqueidentifier\nBEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B', 'current "
        "Database'");
    EXPECT_THAT(ran.messages(), ElementsAre("3 S Sales B 11111111-1111-1111-1111-111111111111"));
    EXPECT_THAT(ran.said(), IsEmpty());
}

TEST(RunScript, AnIdentifierStandsForTheUnknownOneOfTheCurrentDatabase) {
    Ran ran(
        "USE Sales\nDECLARE @h uniqueidentifier\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B', 'CURRENT DATABASE'\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'C', 'CURRENT DATABASE'\n"
        "USE Billing\nBEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B', 'CURRENT DATABASE'");
    EXPECT_THAT(ran.messages(), ElementsAre("3 S Sales B 00000000-0000-0000-0000-000000000001",
                                            "4 S Sales C 00000000-0000-0000-0000-000000000001",
                                            "6 S Billing B 00000000-0000-0000-0000-000000000002"));
    EXPECT_EQ(ran.server().identifier("Sales")->text(), "00000000-0000-0000-0000-000000000001");
    EXPECT_THAT(ran.said(),
                Contains(AllOf(StartsWith("3:1 note: the broker GUID of database 'Sales' was not given"),
                               testing::Not(HasSubstr("00000000-")))));
}

TEST(RunScript, TheIdentifierOfADatabaseIsLookedUp) {
    Ran ran(
        "USE Sales\n"
        "DECLARE @id nvarchar(36) = (SELECT service_broker_guid FROM sys.databases WHERE name = "
        "N'Billing');\n"
        "EXEC ('CREATE ROUTE R WITH SERVICE_NAME = ''B'', BROKER_INSTANCE = ''' + @id + ''', ADDRESS = "
        "''LOCAL''')\n"
        "DECLARE @h uniqueidentifier\nBEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B', @id");
    EXPECT_THAT(ran.messages(), ElementsAre("5 S Sales B 00000000-0000-0000-0000-000000000001"));
    EXPECT_EQ(ran.server().identifier("Billing")->text(), "00000000-0000-0000-0000-000000000001");
    EXPECT_EQ(ran.server().route("Sales", "R")->broker_instance, ran.server().identifier("Billing"));
}

TEST(RunScript, ATargetMayBeAVariable) {
    Ran ran(
        "USE Sales\nDECLARE @h uniqueidentifier, @s nvarchar(256) = N'B', @id nvarchar(128)\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE @s, @id\n"
        "SET @id = '11111111-1111-1111-1111-111111111111'\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE @s, @id\n");
    EXPECT_THAT(ran.messages(),
                ElementsAre("3 S Sales B -", "5 S Sales B 11111111-1111-1111-1111-111111111111"));
}

TEST(RunScript, ATargetThatIsNotKnownIsNotOffered) {
    Ran ran(
        "USE Sales\nDECLARE @h uniqueidentifier, @s sysname\n"
        "SELECT @s = name FROM sys.services\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE @s\n"
        "BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B', @undeclared\n"
        "SET @s = NULL\nBEGIN DIALOG @h FROM SERVICE A TO SERVICE @s\n");
    EXPECT_THAT(ran.messages(), IsEmpty());
    EXPECT_THAT(ran.said(),
                ElementsAre(StartsWith("1:1 note: database"), HasSubstr("warning: dialog not evaluated: "),
                            HasSubstr("warning: dialog not evaluated: "), HasSubstr("NULL")));
}

TEST(RunScript, AnEventNotificationIsAMessage) {
    Ran ran(
        "USE Sales\nCREATE EVENT NOTIFICATION N ON DATABASE FOR CREATE_TABLE TO SERVICE 'Audit', "
        "'11111111-1111-1111-1111-111111111111'");
    EXPECT_THAT(ran.messages(), ElementsAre("2 S Sales Audit 11111111-1111-1111-1111-111111111111"));
}

TEST(RunScript, AMessageOfMasterShowsMaster) {
    Ran ran(
        "USE master\nCREATE EVENT NOTIFICATION N ON DATABASE FOR CREATE_TABLE TO SERVICE 'Audit', "
        "'11111111-1111-1111-1111-111111111111'");
    EXPECT_THAT(ran.messages(), SizeIs(1));
    EXPECT_NE(ran.server().instance()->database("master"), nullptr);
}

TEST(RunScript, ANotificationOfTheServerBeginsInMsdb) {
    Ran ran("USE Sales\n");
    ran.server().set_database("Sales", BrokerIdentifier(test::guid_1), Broker::enabled);
    ran.run(
        "USE Sales\nCREATE EVENT NOTIFICATION N ON SERVER FOR DEADLOCK_GRAPH TO SERVICE 'Audit', 'current "
        "database'");
    EXPECT_THAT(ran.messages(), ElementsAre("2 S msdb Audit 11111111-1111-1111-1111-111111111111"));
}

constexpr auto procedure =
    "CREATE PROCEDURE PlaceOrder @part int, @to sysname = N'Given' AS\n"
    "DECLARE @h uniqueidentifier, @service nvarchar(256) = N'Parts', @other nvarchar(256);\n"
    "IF @part > 1 SET @other = 'A' ELSE SET @other = 'B';\n"
    "BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'Stock';\n"
    "IF @part = 1 BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE @service ON CONTRACT C;\n"
    "BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE @other;\n"
    "BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE @to;\n"
    "BEGIN DIALOG nonsense; DROP ROUTE AutoCreatedLocal;";

TEST(RunScript, ADialogOfAProcedureIsAMessage) {
    Ran ran(std::string("USE Sales\nGO\n") + procedure);
    EXPECT_THAT(ran.messages(), ElementsAre("6 S Sales Stock -", "7 S Sales Parts -"));
    EXPECT_THAT(ran.said(), Contains(AllOf(StartsWith("8:"), HasSubstr("the target service @other"))));
    EXPECT_THAT(ran.said(), Contains(AllOf(StartsWith("9:"), HasSubstr("the target service @to"))));
    EXPECT_THAT(ran.said(), Contains(AllOf(StartsWith("10:"), HasSubstr("DROP ROUTE is in the body"))));
    EXPECT_THAT(errors_only(ran.said()), IsEmpty());
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
}

TEST(RunScript, AProcedureIsMadeWhateverTheConditionBeforeIt) {
    std::string text = procedure;
    for (auto at = text.find('\''); at != std::string::npos; at = text.find('\'', at + 2))
        text.insert(at, 1, '\'');
    Ran const ran(
        "USE Sales\nIF NOT EXISTS (SELECT * FROM sys.objects WHERE name = 'PlaceOrder')\n"
        "EXEC sp_executesql N'" +
        text + "'");
    EXPECT_THAT(ran.messages(), SizeIs(2));
    EXPECT_THAT(ran.said(), testing::Not(Contains(HasSubstr("condition not evaluated"))));
}

// --- strings that are executed ---

TEST(RunScript, AConstantStringIsExecuted) {
    Ran ran(
        "USE Sales\nDECLARE @cmd nvarchar(max) = N'CREATE ROUTE ' + QUOTENAME('R') + ' WITH ADDRESS = "
        "''LOCAL'''\n"
        "EXEC (@cmd)\nEXEC sp_executesql N'CREATE ROUTE Q WITH ADDRESS = ''TCP://a:1'''");
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - LOCAL -", "Q - - - TCP://a:1 -"));
}

TEST(RunScript, UseInAStringEndsWithTheString) {
    Ran ran(
        "USE Sales\nEXEC('USE msdb CREATE ROUTE R WITH ADDRESS = ''LOCAL''')\nCREATE ROUTE Q WITH ADDRESS = "
        "'TCP://a:1'");
    EXPECT_THAT(ran.routes("msdb"), ElementsAre("R - - - LOCAL -"));
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("Q - - - TCP://a:1 -"));
}

TEST(RunScript, AStringMayRunInAnotherDatabase) {
    Ran ran("USE Sales\nEXEC msdb.sys.sp_executesql N'CREATE ROUTE R WITH ADDRESS = ''LOCAL'''");
    EXPECT_THAT(ran.routes("msdb"), ElementsAre("R - - - LOCAL -"));
}

TEST(RunScript, AStringSeesItsParametersAndNoOtherVariables) {
    Ran ran(
        "USE Sales\nDECLARE @outer nvarchar(100) = 'B', @h uniqueidentifier\n"
        "EXEC sp_executesql N'DECLARE @h uniqueidentifier BEGIN DIALOG @h FROM SERVICE A TO SERVICE @inner', "
        "N'@inner nvarchar(100)', @inner = @outer\n"
        "EXEC('BEGIN DIALOG @h FROM SERVICE A TO SERVICE @outer')");
    EXPECT_THAT(ran.messages(), ElementsAre("3 S Sales B -"));
    EXPECT_THAT(ran.said(), Contains(AllOf(StartsWith("4:"), HasSubstr("dialog not evaluated"))));
}

TEST(RunScript, ADynamicStringIsToldWithItsPlace) {
    Ran ran(
        "USE Sales\nDECLARE @cmd nvarchar(max)\nSELECT @cmd = 'DROP ROUTE ' + name FROM sys.routes\nEXEC "
        "(@cmd)");
    EXPECT_THAT(ran.said().back(),
                AllOf(StartsWith("4:"), HasSubstr("note: not evaluated: dynamic SQL DROP ROUTE ...")));
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
}

TEST(RunScript, NullIsNothingToExecute) {
    Ran ran("USE Sales\nDECLARE @cmd nvarchar(max)\nEXEC (@cmd)");
    EXPECT_THAT(ran.said(), SizeIs(1));
}

TEST(RunScript, VariablesAreThoseOfABatch) {
    Ran ran("USE Sales\nDECLARE @cmd nvarchar(max) = 'DROP ROUTE AutoCreatedLocal'\nGO\nEXEC (@cmd)");
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(ran.said().back(), HasSubstr("not evaluated: dynamic SQL"));
}

TEST(RunScript, AStringForALinkedServerIsNotFollowed) {
    Ran ran("USE Sales\nEXEC ('DROP ROUTE AutoCreatedLocal') AT Remote");
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(ran.said().back(), AllOf(StartsWith("2:1 note:"), HasSubstr("'Remote'")));
}

TEST(RunScript, AStringMayBeExecutedInEachDatabase) {
    Ran ran("USE Sales\nEXEC sp_MSforeachdb N'USE [?]; CREATE ROUTE [R ?] WITH ADDRESS = ''LOCAL'''");
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R Sales - - - LOCAL -"));
    EXPECT_THAT(ran.routes("msdb"), ElementsAre("R msdb - - - LOCAL -"));
}

TEST(RunScript, ErrorsInAStringAreToldAtItsPlace) {
    Ran ran("USE Sales\n  EXEC ('DROP ROUTE R')");
    EXPECT_THAT(ran.said().back(), AllOf(StartsWith("2:"), HasSubstr("error: message 15151")));
}

TEST(RunScript, SaysWhetherAnythingConcernsRouting) {
    EXPECT_TRUE(Ran("USE Sales").result.concerns_routing);
    EXPECT_TRUE(Ran("CREATE ROUTE").result.concerns_routing);
    EXPECT_FALSE(Ran("SELECT 1\nGO\nCREATE SCHEMA Q").result.concerns_routing);
    EXPECT_FALSE(Ran("").result.concerns_routing);
}

TEST(RunScript, StringsThatExecuteThemselvesEnd) {
    Ran ran(
        "DECLARE @s nvarchar(max) = N'EXEC sp_executesql @s, N''@s nvarchar(max)'', @s = @s'\n"
        "EXEC sp_executesql @s, N'@s nvarchar(max)', @s = @s");
    EXPECT_THAT(errors_only(ran.said()), ElementsAre(HasSubstr("message 217")));
}

TEST(RunScript, AStringThatDoublesItselfIsNotKnownInTheEnd) {
    std::string script = "USE Sales\nDECLARE @s nvarchar(max) = 'CREATE ROUTE R WITH ADDRESS = ''LOCAL'' '\n";
    for (int i = 0; i < 60; ++i) script += "SET @s = @s + @s\n";
    Ran const ran(script + "EXEC (@s)");
    EXPECT_THAT(errors_only(ran.said()), Contains(HasSubstr("the script exceeds the evaluation limit")));
}

// --- conditions ---

TEST(RunScript, IfIsEvaluatedAgainstWhatIsKnown) {
    Ran ran(
        "USE Sales\n"
        "IF EXISTS (SELECT * FROM sys.routes WHERE name = 'AutoCreatedLocal') DROP ROUTE AutoCreatedLocal\n"
        "IF NOT EXISTS (SELECT 1 FROM sys.routes WHERE name = 'R') CREATE ROUTE R WITH ADDRESS = 'LOCAL'\n"
        "IF NOT EXISTS (SELECT 1 FROM sys.routes WHERE name = 'R') CREATE ROUTE R WITH ADDRESS = 'LOCAL'\n"
        "IF EXISTS (SELECT * FROM sys.services WHERE name = 'Orders') DROP SERVICE Orders\n"
        "ELSE CREATE SERVICE Orders ON QUEUE Q\n");
    EXPECT_THAT(errors_only(ran.said()), IsEmpty());
    EXPECT_FALSE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - LOCAL -"));
    EXPECT_TRUE(ran.server().has_service("Sales", "Orders"));
}

TEST(RunScript, ADatabaseThatIsNotKnownIsMadeWhereAScriptChecksForIt) {
    Ran ran(
        "IF DB_ID('Sales') IS NOT NULL DROP DATABASE Sales\nGO\nIF DB_ID(N'Sales') IS NULL CREATE DATABASE "
        "Sales\n"
        "GO\nIF NOT EXISTS (SELECT * FROM sys.databases WHERE name = 'Billing') CREATE DATABASE Billing\n");
    EXPECT_THAT(ran.said(), IsEmpty());
    EXPECT_TRUE(ran.server().has_database("Sales"));
    EXPECT_TRUE(ran.server().has_database("Billing"));
}

TEST(RunScript, AGuardThatLeavesTheBatchFindsItsDatabase) {
    Ran ran(
        "IF DB_ID('Sales') IS NULL\nBEGIN\n  RAISERROR('no', 16, 1)\n  RETURN\nEND\n"
        "EXEC('USE Sales CREATE ROUTE R WITH ADDRESS = ''LOCAL''')");
    EXPECT_THAT(ran.said(), ElementsAre(HasSubstr("database 'Sales' is assumed to exist")));
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - LOCAL -"));
}

TEST(RunScript, ADatabaseThatAConditionAsksForIsThere) {
    Ran ran(
        "IF EXISTS (SELECT 1 FROM [master].[dbo].[sysdatabases] WHERE [name] = N'Sales')\n"
        "  ALTER DATABASE [Sales] SET DISABLE_BROKER WITH ROLLBACK IMMEDIATE\n");
    EXPECT_EQ(ran.server().broker("Sales"), Broker::disabled);
    Ran known("USE master");
    known.server().set_database("Billing", std::nullopt, Broker::enabled);
    known.run("IF DB_ID('Sales') IS NOT NULL ALTER DATABASE Sales SET DISABLE_BROKER");
    EXPECT_FALSE(known.server().has_database("Sales"));
}

TEST(RunScript, ACheckOfWhatWasNotGivenIsPassed) {
    Ran ran(
        "USE Sales\nIF NOT EXISTS (SELECT * FROM sys.routes WHERE name = 'Back') RAISERROR('no', 20, 1) WITH "
        "LOG\nIF NOT EXISTS (SELECT * FROM sys.services WHERE name = 'Orders') RETURN\n"
        "CREATE ROUTE R WITH ADDRESS = 'LOCAL'");
    EXPECT_THAT(ran.routes("Sales"), SizeIs(1));
    Ran made(
        "CREATE DATABASE Sales\nGO\nUSE Sales\n"
        "IF NOT EXISTS (SELECT * FROM sys.routes WHERE name = 'Back') RETURN\n"
        "CREATE ROUTE R WITH ADDRESS = 'LOCAL'");
    EXPECT_THAT(made.routes("Sales"), IsEmpty());
}

TEST(RunScript, WhatDependsOnAnUnknownConditionIsNotExecuted) {
    Ran ran(
        "USE Sales\n"
        "IF @@SERVERNAME = 'A'\n  CREATE ROUTE R WITH ADDRESS = 'TCP://a:1'\n"
        "ELSE\n  CREATE ROUTE R WITH ADDRESS = 'TCP://b:1'\n");
    EXPECT_THAT(ran.routes("Sales"), IsEmpty());
    EXPECT_THAT(ran.said().back(),
                AllOf(StartsWith("2:"), HasSubstr("note: not evaluated: IF @@SERVERNAME = ...")));
}

TEST(RunScript, AnUnknownConditionThatDoesNotMatterIsNotTold) {
    Ran const ran("USE Sales\nIF @@SERVERNAME = 'A' PRINT 'a' ELSE PRINT 'b'\nIF @@ERROR <> 0 ROLLBACK\n");
    EXPECT_THAT(ran.said(), SizeIs(1));
}

TEST(RunScript, AssumesThatACheckOfTheServerPasses) {
    Ran ran(
        "USE Sales\nIF @@SERVERNAME <> 'A' THROW 50000, 'no', 1\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n");
    EXPECT_THAT(ran.routes("Sales"), SizeIs(1));
    EXPECT_THAT(ran.said().back(), HasSubstr("assuming that the script continues"));
}

TEST(RunScript, WhatAnUnknownConditionAssignsIsNotKnown) {
    Ran ran(
        "USE Sales\nDECLARE @cmd nvarchar(max) = 'DROP ROUTE AutoCreatedLocal'\n"
        "IF @@SERVERNAME = 'A' SET @cmd = 'PRINT 1'\nEXEC (@cmd)");
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(ran.said().back(), HasSubstr("not evaluated: dynamic SQL"));
}

TEST(RunScript, ReturnLeavesTheBatchOnly) {
    Ran ran(
        "USE Sales\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\nRETURN\nDROP ROUTE R\nGO\nCREATE ROUTE Q WITH "
        "ADDRESS = "
        "'LOCAL'");
    EXPECT_THAT(ran.routes("Sales"), SizeIs(2));
}

TEST(RunScript, NoexecPassesOverStatementsUntilItIsOff) {
    Ran ran(
        "USE Sales\nGO\nIF 1 = 1 SET NOEXEC ON\nGO\nDROP ROUTE AutoCreatedLocal\nGO\nSET NOEXEC OFF\nGO\n"
        "CREATE ROUTE R WITH ADDRESS = 'LOCAL'");
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(ran.routes("Sales"), SizeIs(1));
    EXPECT_THAT(ran.said(), Contains(StartsWith("3:10 note: statements are skipped")));
}

TEST(RunScript, ALoopRunsWhileItsConditionIsKnownToHold) {
    Ran ran(
        "USE Sales\nWHILE EXISTS (SELECT * FROM sys.routes WHERE name = 'AutoCreatedLocal') DROP ROUTE "
        "AutoCreatedLocal\nWHILE @@ROWCOUNT > 0 DROP ROUTE R\n"
        "WHILE 1 = 1 BEGIN CREATE SERVICE Orders ON QUEUE Q BREAK END\n");
    EXPECT_FALSE(ran.has_auto_created_local("Sales"));
    EXPECT_TRUE(ran.server().has_service("Sales", "Orders"));
    EXPECT_THAT(errors_only(ran.said()), IsEmpty());
    EXPECT_THAT(ran.said(), Contains(HasSubstr("not evaluated: WHILE")));
}

TEST(RunScript, AnEndlessLoopIsLeft) {
    Ran ran("USE Sales\nWHILE 1 = 1 CREATE SERVICE Orders ON QUEUE Q\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'");
    EXPECT_THAT(ran.routes("Sales"), SizeIs(1));
    EXPECT_THAT(errors_only(ran.said()), SizeIs(1));
    EXPECT_THAT(ran.said(), Contains(HasSubstr("stopped after 1000 iterations")));
}

TEST(RunScript, GoRepeatsABatch) {
    Ran ran("USE Sales\nGO\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\nGO 3\n");
    EXPECT_THAT(ran.routes("Sales"), SizeIs(1));
    EXPECT_THAT(errors_only(ran.said()), ElementsAre(StartsWith("3:1 error: message 2714: DEFINE-11")));
    Ran const often("USE Sales\nGO 1000000\n");
    EXPECT_THAT(often.said(), UnorderedElementsAre(HasSubstr("assumed to exist"),
                                                   HasSubstr("1000 times instead of 1000000")));
}

TEST(RunScript, FollowsGotoAndReportsRollback) {
    Ran ran(
        "USE Sales\nBEGIN TRANSACTION\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\nROLLBACK\nGOTO done\n"
        "CREATE ROUTE Q WITH ADDRESS = 'LOCAL'\ndone:\n");
    EXPECT_THAT(ran.routes("Sales"), SizeIs(1));
    EXPECT_THAT(ran.said(),
                ElementsAre(StartsWith("1:1"), AllOf(StartsWith("4:1 note:"), HasSubstr("ROLLBACK"))));
}

// --- errors ---

TEST(RunScript, AnErrorLeadsFromTryToCatch) {
    Ran ran(
        "USE Sales\nCREATE ROUTE R WITH ADDRESS = 'TCP://a:1'\n"
        "BEGIN TRY\n  CREATE ROUTE R WITH ADDRESS = 'TCP://b:1'\n  DROP ROUTE AutoCreatedLocal\nEND TRY\n"
        "BEGIN CATCH\n  ALTER ROUTE R WITH ADDRESS = 'TCP://c:1'\nEND CATCH\n"
        "BEGIN TRY\n  CREATE ROUTE Q WITH ADDRESS = 'LOCAL'\nEND TRY\n"
        "BEGIN CATCH\n  DROP ROUTE Q\nEND CATCH");
    EXPECT_THAT(ran.routes("Sales"), ElementsAre("R - - - TCP://c:1 -", "Q - - - LOCAL -"));
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    EXPECT_THAT(errors_only(ran.said()), IsEmpty());
    EXPECT_THAT(ran.said(), Contains(StartsWith("4:3 note: CATCH handles this: message 2714: DEFINE-11")));
}

TEST(RunScript, AnErrorMayEndTheScript) {
    constexpr auto text =
        "USE Sales\nGO\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n"
        "CREATE ROUTE Q WITH ADDRESS = 'LOCAL'\nGO\nDROP ROUTE Q\n";
    Ran on(std::string(":on error exit\n") + text);
    EXPECT_THAT(on.routes("Sales"), SizeIs(2));
    EXPECT_THAT(on.said(), Contains(StartsWith("5:1 warning: `:on error exit` stops the script")));
    Ran off(std::string(":on error exit\n:on error ignore\n") + text);
    EXPECT_THAT(off.routes("Sales"), SizeIs(1));
}

TEST(RunScript, WhatIsOnlyAnErrorIfNothingElseIsThereEndsNothing) {
    Ran ran(
        ":on error exit\nUSE Sales\nGO\nDROP ROUTE R\nGO\n"
        "BEGIN TRY\nDROP ROUTE R\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\nEND TRY\n"
        "BEGIN CATCH\nDROP ROUTE R\nEND CATCH\nGO\n"
        "DROP ROUTE R\nGO\nDROP ROUTE R\nGO\nDROP ROUTE AutoCreatedLocal\n");
    EXPECT_TRUE(ran.has_auto_created_local("Sales"));
    std::vector<Certainty> certain;
    for (auto const& one : ran.result.reported)
        if (one.severity == Severity::error) certain.push_back(one.certainty);
    EXPECT_THAT(certain, ElementsAre(Certainty::assumed, Certainty::assumed, Certainty::certain));
}

TEST(RunScript, RaiserrorEndsByItsSeverity) {
    auto const routes_after = [](std::string const& error) {
        Ran ran("USE Sales\nGO\n" + error + "\nGO\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'");
        return ran.routes("Sales").size();
    };
    EXPECT_EQ(routes_after("RAISERROR('Creating a route...', 0, 1) WITH NOWAIT"), 1U);
    EXPECT_EQ(routes_after("RAISERROR('wrong', 16, 1)"), 1U);
    EXPECT_EQ(routes_after("RAISERROR(@text, @severity, 127)"), 0U);
    EXPECT_EQ(routes_after("RAISERROR('wrong', 20, -1) WITH LOG"), 0U);
    EXPECT_EQ(routes_after(":on error exit\nRAISERROR('wrong', 16, 1)"), 0U);
    EXPECT_EQ(routes_after(":on error exit\nRAISERROR('a message', 10, 1)"), 1U);
    EXPECT_EQ(routes_after(":on error exit\nTHROW 50000, 'wrong', 1"), 0U);
    EXPECT_EQ(routes_after(":on error exit\nBEGIN TRY THROW 50000, 'wrong', 1 END TRY BEGIN CATCH END CATCH"),
              1U);
}

// --- what was not evaluated ---

Texts doubts(std::string const& script) {
    Ran ran("USE Sales\n" + script);
    Texts result;
    for (auto const& one : ran.server().background().assumptions)
        if (one.is_about_statement()) result.push_back(one.database + ": " + assumption_text(one));
    return result;
}

TEST(RunScript, WhatWasNotEvaluatedMakesAnswersDoubtful) {
    EXPECT_THAT(doubts("IF (SELECT Environment FROM Settings) = 'TEST' DROP ROUTE AutoCreatedLocal"),
                ElementsAre(AllOf(StartsWith("Sales: the effect of s.sql:2 is not known"),
                                  HasSubstr("IF (SELECT Environment FROM Settings) = ..."))));
    EXPECT_THAT(doubts("WHILE @@FETCH_STATUS = 0 BEGIN SET @s = 'DROP ROUTE ' + @name EXEC (@s) END"),
                ElementsAre(HasSubstr("WHILE @@FETCH_STATUS = 0")));
    EXPECT_THAT(doubts("SELECT @command = name FROM sys.routes EXEC (@command)"), SizeIs(1));
    EXPECT_THAT(doubts("BEGIN TRANSACTION DROP ROUTE AutoCreatedLocal ROLLBACK"), SizeIs(1));
    EXPECT_THAT(doubts("IF @x = 1 GOTO done DROP ROUTE AutoCreatedLocal done:"), SizeIs(1));
}

TEST(RunScript, WhatHasNothingToDoWithRoutesDoesNot) {
    EXPECT_THAT(doubts("IF @@SERVERNAME = 'A' CREATE TABLE T (a int)"), IsEmpty());
    EXPECT_THAT(doubts("IF @@SERVERNAME = 'A' EXEC ('CREATE TABLE T (a int)')"), IsEmpty());
    EXPECT_THAT(
        doubts("WHILE @@FETCH_STATUS = 0 BEGIN SET @s = 'ALTER INDEX ' + @name + ' REBUILD' EXEC (@s) END"),
        IsEmpty());
    EXPECT_THAT(doubts("IF @@ERROR <> 0 ROLLBACK"), IsEmpty());
    EXPECT_THAT(doubts("GOTO done PRINT 1 done:"), IsEmpty());
}

// --- remarks ---

TEST(RunScript, RemarksAreInTheOrderOfTheirPlaces) {
    Ran ran("USE Sales\nGO\nDROP ROUTE R\nGO\nCREATE ROUTE R WITH NONSENSE\nGO\nDROP ROUTE Q\n");
    std::vector<std::size_t> lines;
    for (auto const& one : ran.result.reported) lines.push_back(one.place.line);
    EXPECT_THAT(lines, ElementsAre(1, 3, 5, 5, 7));
    EXPECT_THAT(errors_only(ran.said()), SizeIs(3));
}

}  // namespace
}  // namespace ssbroute::formats
