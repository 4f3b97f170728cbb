// Statements that SQL Server rejects, and their effect on the rest of the batch. The three characters of a
// verdict are for Stock, Ledger and Depot; see verdicts.hpp.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::errors {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::string const perhaps = " IF EXISTS (SELECT * FROM dbo.Flags) ";
std::string const terms = " CREATE CONTRACT Terms ([DEFAULT] SENT BY ANY) ";

std::vector<std::string> remarks_after(std::string const& script, Severity severity = Severity::error) {
    std::vector<std::string> found;
    for (auto const& one : import_of({{"s.sql", working_setup + script}}).reported)
        if (one.weight() == severity) found.push_back(one.message);
    return found;
}

TEST(DropOfAMissingObject, PutsTheRestOfItsBatchInDoubt) {
    for (std::string const object :
         {"ROUTE", "SERVICE", "QUEUE", "CONTRACT", "MESSAGE TYPE", "REMOTE SERVICE BINDING"}) {
        SCOPED_TRACE(object);
        auto const drop = "DROP " + object + " Gone ";
        EXPECT_THAT(remarks_after(drop), ElementsAre(HasSubstr("'Gone' does not exist")));
        EXPECT_EQ(verdicts_after(drop + "DROP ROUTE Out"), "++?");
        EXPECT_EQ(verdicts_after(drop + "\nGO\nDROP ROUTE Out"), "++-");
        EXPECT_EQ(verdicts_after("BEGIN TRY " + drop + "END TRY BEGIN CATCH END CATCH DROP ROUTE Out"),
                  "++-");
        EXPECT_EQ(verdicts_after("USE Other " + drop + "USE Store DROP ROUTE Out"), "++-");
    }
}

TEST(DropOfAnObjectThatMayBeMissing, PutsTheRestOfItsBatchInDoubt) {
    for (std::string const object :
         {"ROUTE", "SERVICE", "QUEUE", "CONTRACT", "MESSAGE TYPE", "REMOTE SERVICE BINDING"}) {
        auto const drop = perhaps + "DROP " + object + " Gone ";
        EXPECT_EQ(verdicts_after(drop + "DROP ROUTE Out"), "++?") << object;
        EXPECT_EQ(verdicts_after(drop + "\nGO\nDROP ROUTE Out"), "++-") << object;
    }
    auto const after = [](std::string const& drop) {
        return verdicts_after("ALTER QUEUE StockQueue WITH STATUS = OFF" + perhaps + "DROP ROUTE Out " +
                              drop + " ALTER QUEUE StockQueue WITH STATUS = ON");
    };
    EXPECT_EQ(after("DROP ROUTE Out"), "?+-");
    std::string const exists = "EXISTS (SELECT * FROM sys.routes WHERE name = 'Out')";
    EXPECT_EQ(after("IF " + exists + " DROP ROUTE Out"), "++-");
    EXPECT_EQ(after("IF NOT " + exists + " PRINT 'gone' ELSE DROP ROUTE Out"), "++-");
    EXPECT_EQ(after("IF " + exists + " OR EXISTS (SELECT * FROM dbo.Flags) DROP ROUTE Out"), "?+-");
    EXPECT_EQ(after("BEGIN TRY DROP ROUTE Out END TRY BEGIN CATCH END CATCH"), "++-");
    EXPECT_EQ(after(""), "++?");
}

TEST(XactAbort, LetsAPossibleErrorEndTheBatch) {
    auto const duplicate = perhaps + "CREATE QUEUE StockQueue DROP ROUTE Out";
    EXPECT_EQ(verdicts_after("SET XACT_ABORT ON" + duplicate), "++?");
    EXPECT_EQ(verdicts_after(duplicate), "++-");
    EXPECT_EQ(verdicts_after("SET XACT_ABORT ON" + perhaps + "CREATE QUEUE Spare DROP ROUTE Out"), "++-");
}

TEST(OtherErrors, EndOnlyTheirStatement) {
    for (std::string const statement :
         {"DROP QUEUE StockQueue", "ALTER QUEUE Gone WITH STATUS = ON", "CREATE QUEUE StockQueue"})
        EXPECT_EQ(verdicts_after(statement + " DROP ROUTE Out"), "++-") << statement;
}

TEST(DropIfExists, FailsItsBatchForABrokerObject) {
    for (std::string const object :
         {"ROUTE", "SERVICE", "QUEUE", "CONTRACT", "MESSAGE TYPE", "REMOTE SERVICE BINDING"}) {
        auto const batch = "DROP ROUTE Out DROP " + object + " IF EXISTS Gone";
        EXPECT_THAT(remarks_after(batch), ElementsAre(HasSubstr("message 156: DROP " + object)));
        EXPECT_EQ(verdicts_after(batch), "+++") << object;
    }
    EXPECT_EQ(verdicts_after("DROP ROUTE Out DROP TABLE IF EXISTS Gone"), "++-");
}

TEST(Duplicate, OfAQueueOrContractIsAnError) {
    EXPECT_THAT(remarks_after("CREATE QUEUE dbo.stockqueue"), ElementsAre(HasSubstr("2714: queue")));
    EXPECT_THAT(remarks_after("USE Books CREATE QUEUE Store.dbo.StockQueue"),
                ElementsAre(HasSubstr("2714: queue")));
    EXPECT_THAT(remarks_after(terms + terms), ElementsAre(HasSubstr("2714: contract")));
}

TEST(Duplicate, IsNotReportedUnlessTheObjectCertainlyExists) {
    for (auto const& script : std::vector<std::string>{
             "CREATE QUEUE Other.StockQueue", "USE Books CREATE QUEUE StockQueue",
             "USE Other CREATE QUEUE Q CREATE QUEUE Q" + terms + terms,
             "CREATE QUEUE Q DROP QUEUE Q CREATE QUEUE Q",
             "CREATE QUEUE Q" + perhaps + "DROP QUEUE Q CREATE QUEUE Q",
             "CREATE QUEUE Q EXEC sp_rename 'Q', 'Old' CREATE QUEUE Q",
             "BEGIN TRAN CREATE QUEUE Q" + terms + "ROLLBACK CREATE QUEUE Q" + terms, terms + perhaps + terms,
             perhaps + terms + terms, terms + "DROP CONTRACT Terms" + terms,
             terms + perhaps + "DROP CONTRACT Terms" + terms, terms + "EXEC ('DROP CONTRACT ' + @x)" + terms,
             terms + "\nGO\nCREATE PROCEDURE Clean AS DROP CONTRACT Terms\nGO\nEXEC Clean" + terms,
             terms + "USE master DROP DATABASE Store CREATE DATABASE Store USE Store" + terms})
        EXPECT_THAT(remarks_after(script), IsEmpty()) << script;
}

TEST(Duplicate, ThatIsOnlyPossibleMayRunTheCatchBlock) {
    auto const tried = [](std::string const& statements) {
        return verdicts_after("BEGIN TRY " + statements + " END TRY BEGIN CATCH DROP ROUTE Out END CATCH");
    };
    EXPECT_EQ(tried(perhaps + "CREATE QUEUE StockQueue"), "++?");
    EXPECT_EQ(tried(perhaps + "CREATE QUEUE Q CREATE QUEUE Q"), "++?");
    EXPECT_EQ(tried("WHILE EXISTS (SELECT * FROM dbo.Flags) CREATE QUEUE Q"), "++?");
    EXPECT_EQ(tried(perhaps + "CREATE QUEUE Q"), "+++");
    EXPECT_EQ(tried("IF OBJECT_ID('StockQueue') IS NULL CREATE QUEUE StockQueue"), "+++");
    EXPECT_EQ(tried(perhaps + "USE msdb CREATE QUEUE TillQueue").back(), '?');
    EXPECT_EQ(tried("EXEC ('CREATE QUEUE [' + @name + ']')").back(), '?');
    EXPECT_EQ(tried(terms + perhaps + "USE msdb" + terms).back(), '?');
    EXPECT_EQ(tried(terms + perhaps + terms), "++?");
    EXPECT_EQ(tried(perhaps + terms + terms), "++?");
    EXPECT_EQ(tried(perhaps + terms), "+++");
    EXPECT_EQ(
        tried(" IF EXISTS (SELECT * FROM sys.service_contracts WHERE name = 'Terms') DROP CONTRACT Terms" +
              terms),
        "+++");
    EXPECT_EQ(tried(terms + "DROP CONTRACT Terms" + terms), "+++");
}

TEST(Duplicate, IsNotReportedAfterASkippedTeardown) {
    std::string const demo = "CREATE QUEUE Q" + terms +
                             "CREATE SERVICE S ON QUEUE Q BEGIN DIALOG @h FROM SERVICE S TO SERVICE 'S' "
                             "DROP SERVICE S DROP QUEUE Q DROP CONTRACT Terms";
    auto const import = import_of(
        {{"1.sql", "CREATE DATABASE Shop USE Shop " + demo}, {"2.sql", "USE Shop CREATE QUEUE Q" + terms}});
    EXPECT_THAT(import.reported,
                testing::Contains(testing::Field(&formats::Reported::message, HasSubstr("teardown"))));
    for (auto const& one : import.reported) EXPECT_NE(one.weight(), Severity::error) << one.message;
}

TEST(AddContract, NeedsTheContract) {
    std::string const add = " ALTER SERVICE Stock (ADD CONTRACT Terms)";
    auto const is_missing = ElementsAre(HasSubstr("contract 'Terms' does not exist"));
    EXPECT_THAT(remarks_after(add), is_missing);
    EXPECT_THAT(remarks_after(terms + "DROP CONTRACT Terms" + add), is_missing);
    EXPECT_THAT(remarks_after(terms + add), IsEmpty());
    EXPECT_THAT(remarks_after(perhaps + terms + add), IsEmpty());
    EXPECT_THAT(remarks_after(terms + "BEGIN TRAN DROP CONTRACT Terms ROLLBACK" + add), IsEmpty());
}

TEST(AlterService, NeedsItsNewQueue) {
    std::string const disable = "ALTER QUEUE StockQueue WITH STATUS = OFF ";
    std::string const move = " ALTER SERVICE Stock ON QUEUE Spare ";
    EXPECT_THAT(remarks_after(move), ElementsAre(HasSubstr("queue 'Spare' does not exist")));
    EXPECT_EQ(verdicts_after(disable + move), "-++");
    EXPECT_EQ(verdicts_after(disable + "CREATE QUEUE Spare" + move), "+++");
    EXPECT_EQ(verdicts_after(disable + perhaps + "CREATE QUEUE Spare" + move +
                             "ALTER QUEUE Spare WITH STATUS = ON"),
              "?++");
}

TEST(DropDatabase, DropsOnlyItsOwnContracts) {
    std::string const service = " CREATE QUEUE Q CREATE SERVICE S ON QUEUE Q (Terms)";
    EXPECT_THAT(
        remarks_after(terms + "USE master DROP DATABASE Store CREATE DATABASE Store USE Store" + service),
        ElementsAre(HasSubstr("contract 'Terms' does not exist")));
    EXPECT_THAT(remarks_after(terms + "CREATE DATABASE Shop DROP DATABASE Shop" + service), IsEmpty());
}

TEST(MessageType, MustExistForAContractAndCannotBeDroppedWhileOneUsesIt) {
    std::string const type = " CREATE MESSAGE TYPE Note ";
    std::string const contract = " CREATE CONTRACT Notes (Note SENT BY ANY) ";
    std::string const drop = " DROP MESSAGE TYPE Note ";
    EXPECT_THAT(remarks_after(contract), ElementsAre(HasSubstr("message type 'Note' does not exist")));
    EXPECT_THAT(remarks_after(type + type), ElementsAre(HasSubstr("2714: message type")));
    EXPECT_THAT(remarks_after(type + contract + drop), ElementsAre(HasSubstr("contract 'Notes' uses it")));
    for (auto const& script : std::vector<std::string>{
             "USE Other" + contract, type + contract + "DROP CONTRACT Notes" + drop,
             type + contract + "DROP CONTRACT Notes CREATE CONTRACT Notes ([DEFAULT] SENT BY ANY)" + drop,
             type + perhaps + contract + "CREATE CONTRACT Notes ([DEFAULT] SENT BY ANY)" + drop,
             type + contract + "BEGIN TRAN DROP CONTRACT Notes ROLLBACK" + drop + perhaps + type})
        EXPECT_THAT(remarks_after(script), IsEmpty()) << script;
}

TEST(Guard, ProtectsOnlyTheObjectThatItNames) {
    auto const guarded = [](std::string const& test) {
        return verdicts_after(terms + "IF " + test + " DROP CONTRACT Gone DROP ROUTE Out");
    };
    EXPECT_EQ(guarded("EXISTS (SELECT * FROM sys.service_contracts WHERE name = 'Gone')"), "++-");
    EXPECT_EQ(guarded("EXISTS (SELECT * FROM sys.service_contracts WHERE name = 'Terms')"), "++?");
    EXPECT_EQ(guarded("NOT EXISTS (SELECT * FROM sys.service_contracts WHERE name = 'Gone')"), "++?");
}

TEST(Guard, WithAJoinFindsNothingIfTheObjectIsMissing) {
    auto const joined = [](std::string const& queue) {
        return verdicts_after(
            "IF NOT EXISTS (SELECT 1 FROM sys.service_queues q JOIN sys.schemas s ON s.schema_id = "
            "q.schema_id "
            "WHERE q.name = '" +
            queue + "' AND s.name = 'dbo') DROP ROUTE Out");
    };
    EXPECT_EQ(joined("Spare"), "++-");
    EXPECT_EQ(joined("StockQueue"), "++?");
}

TEST(AbortedTransaction, PutsItsEarlierChangesInDoubt) {
    auto const caught = [](std::string const& option, std::string const& failing) {
        return verdicts_after(option + " BEGIN TRAN DROP ROUTE Out BEGIN TRY " + failing +
                              " END TRY BEGIN CATCH END CATCH COMMIT");
    };
    EXPECT_EQ(caught("", "CREATE QUEUE StockQueue"), "++-");
    EXPECT_EQ(caught("SET XACT_ABORT ON", "CREATE QUEUE StockQueue"), "++?");
    EXPECT_EQ(caught("", "DROP SERVICE Gone"), "++?");
}

TEST(Branches, ThatAllCreateAQueueLeaveNoDoubtAboutIt) {
    auto const moved = [](std::string const& choice) {
        return verdicts_after(choice + " ALTER SERVICE Stock ON QUEUE Spare");
    };
    std::string const create = " CREATE QUEUE Spare ";
    EXPECT_EQ(moved(perhaps + create + "ELSE" + create + "WITH RETENTION = ON"), "+++");
    EXPECT_EQ(moved(perhaps + create + "ELSE" + create + "WITH STATUS = OFF"), "?++");
    EXPECT_EQ(moved(perhaps + create + "ELSE CREATE QUEUE Other"), "?++");
    EXPECT_EQ(moved(perhaps + create + "ELSE" + perhaps + create), "?++");
    EXPECT_EQ(moved("BEGIN TRAN" + perhaps + create + "ELSE" + create + "ROLLBACK"), "?++");
}

std::string activated_by(std::string const& procedure) {
    return "\nGO\nCREATE QUEUE Next WITH ACTIVATION (PROCEDURE_NAME = " + procedure +
           ", MAX_QUEUE_READERS = 1, EXECUTE AS OWNER) DROP SERVICE Stock "
           "CREATE SERVICE Stock ON QUEUE Next ([DEFAULT])";
}

TEST(ActivationProcedure, MustPrecedeItsQueueInANewDatabase) {
    std::string const reader = "CREATE PROCEDURE Reader AS RETURN\nGO\n";
    for (auto const& script : std::vector<std::string>{
             activated_by("Reader"), activated_by("Store.dbo.Reader"), reader + activated_by("app.Reader"),
             reader + "DROP PROCEDURE Reader" + activated_by("Reader"),
             activated_by("Reader") + "\nGO\n" + reader,
             "EXEC sp_addrolemember 'db_owner', 'app'" + activated_by("Reader")}) {
        EXPECT_THAT(remarks_after(script), testing::Contains(HasSubstr("procedure 'Reader' does not exist")));
        EXPECT_EQ(verdicts_after(script), "-++") << script;
    }
    EXPECT_EQ(verdicts_after(perhaps + "EXEC ('CREATE PROCEDURE Reader AS RETURN')" + activated_by("Reader")),
              "?++");
}

TEST(ActivationProcedure, IsAssumedIfAnythingMayHaveCreatedIt) {
    for (std::string const before :
         {"CREATE PROCEDURE dbo.READER AS RETURN", "EXEC ('CREATE PROCEDURE Reader AS RETURN')",
          "IF OBJECT_ID('Reader', 'P') IS NULL EXEC ('CREATE PROCEDURE Reader AS RETURN')",
          "EXEC ('CREATE PROCEDURE ' + @name + ' AS RETURN')", "EXEC Tools.dbo.InstallReaders",
          "EXEC sp_rename 'Draft', 'Reader'", "ALTER SCHEMA dbo TRANSFER app.Reader"})
        EXPECT_EQ(verdicts_after(before + activated_by("Reader")), "+++") << before;
    EXPECT_EQ(verdicts_after(activated_by("Books.dbo.Reader")), "+++");
    EXPECT_EQ(verdicts_of({{"1.sql", working_setup},
                           {"2.sql", ":connect store\nUSE Store" + activated_by("Reader")}}),
              "+++");
}

TEST(SyntaxError, InADefinitionPutsItsBatchInDoubt) {
    for (std::string const statement :
         {"CREATE MESSAGE TYPE Note VALIDATION NONE", "CREATE MESSAGE TYPE Note VALIDATION = VALID_XML",
          "CREATE MESSAGE TYPE dbo.Note", "CREATE CONTRACT Notes",
          "CREATE CONTRACT Notes ([DEFAULT] SENT BY BOTH)", "CREATE CONTRACT Notes ([DEFAULT] SENT BY ANY,)",
          "CREATE QUEUE Spare STATUS = ON", "CREATE QUEUE Spare WITH RETENTION = ON STATUS = ON",
          "CREATE QUEUE Spare ON PRIMARY", "CREATE QUEUE Spare WITH ACTIVATION (EXECUTE AS app)",
          "CREATE SERVICE Spare ON QUEUE TillQueue (DEFAULT)"}) {
        EXPECT_THAT(remarks_after(statement + "; DROP ROUTE Out"), ElementsAre(HasSubstr("expected")))
            << statement;
        EXPECT_EQ(verdicts_after(statement + "; DROP ROUTE Out"), "++?") << statement;
    }
}

TEST(QueueOptions, SetTheStatusOnlyAtTheTopLevel) {
    auto const with = [](std::string const& options) {
        return verdicts_after("CREATE QUEUE Spare WITH " + options + " ALTER SERVICE Stock ON QUEUE Spare");
    };
    EXPECT_EQ(with("RETENTION = OFF, POISON_MESSAGE_HANDLING (STATUS = OFF), ACTIVATION (STATUS = OFF) ON "
                   "[PRIMARY]"),
              "+++");
    EXPECT_EQ(with("RETENTION = ON, STATUS = OFF"), "-++");
}

TEST(UnknownOption, PutsOnlyItsStatementInDoubt) {
    for (std::string const option : {"COMPRESSION = ON", "LIMITS (ROWS = 5)", "ACTIVATION (PRIORITY = 1)"}) {
        auto const script =
            "CREATE QUEUE Spare WITH " + option + " ALTER SERVICE Stock ON QUEUE Spare DROP ROUTE Out";
        EXPECT_THAT(remarks_after(script), IsEmpty()) << option;
        EXPECT_EQ(verdicts_after(script), "?+-") << option;
    }
    EXPECT_EQ(
        verdicts_after("CREATE MESSAGE TYPE Note VALIDATION = JSON CREATE CONTRACT Notes (Note SENT BY ANY) "
                       "DROP SERVICE Stock CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT], Notes)"),
        "?++");
}

TEST(LateDefinition, PutsItsBatchInDoubt) {
    for (std::string const definition :
         {"CREATE PROC P AS SELECT 1", "CREATE OR ALTER VIEW V AS SELECT 1",
          "ALTER FUNCTION F () RETURNS int", "CREATE TRIGGER T ON A AFTER INSERT AS PRINT 1",
          "IF 1 = 0 BEGIN CREATE PROC P AS SELECT 1 END"}) {
        SCOPED_TRACE(definition);
        EXPECT_EQ(verdicts_after("DROP ROUTE Out " + definition + "\nGO\nDROP SERVICE Stock"), "-+?");
        EXPECT_EQ(verdicts_after("EXEC ('DROP ROUTE Out " + definition + "') DROP SERVICE Stock"), "-+?");
        EXPECT_THAT(remarks_after("DROP ROUTE Out " + definition), ElementsAre(HasSubstr("add GO")));
    }
}

TEST(LateDefinition, IsNoErrorInTextThatMayNotBeSent) {
    std::string const batch = "DROP ROUTE Out CREATE VIEW V AS SELECT 1";
    EXPECT_THAT(remarks_after("EXEC ('" + batch + "')"), ElementsAre(HasSubstr("add GO")));
    EXPECT_THAT(remarks_after(perhaps + "EXEC ('" + batch + "')"), IsEmpty());
    auto const changelog =
        "--liquibase formatted sql\n--changeset a:1 context:test splitStatements:false\nUSE Store " + batch;
    for (auto const& one : import_of({{"s.sql", changelog}}).reported)
        EXPECT_FALSE(one.can_fail_check()) << one.message;
}

TEST(SyntaxError, PutsItsBatchInDoubtIfItsStatementConcernsRouting) {
    for (std::string const options :
         {"ADDRESS = @address", "ADDRESS = 'LOCAL' LIFETIME = 5", "ADDRESS = \u2018LOCAL\u2019",
          "ADDRESS = 'LOCAL', ADDRESS = 'LOCAL'", "ADDRESS = 'LOCAL', LIFETIME = 1.5"}) {
        SCOPED_TRACE(options);
        auto const statement = " CREATE ROUTE Spare WITH SERVICE_NAME = 'Unused', " + options + "; ";
        EXPECT_EQ(verdicts_after("DROP ROUTE Out" + statement), "++?");
        EXPECT_EQ(verdicts_after(statement + "DROP ROUTE Out"), "++?");
        EXPECT_EQ(verdicts_after(statement + "\nGO\nDROP ROUTE Out"), "++-");
    }
    EXPECT_EQ(verdicts_after("SELECT FROM WHERE; DROP ROUTE Out"), "++-");
}

TEST(LateDefinition, MayStopTheScriptAfterOnErrorExit) {
    std::string const script = "PRINT 1 CREATE PROC P AS SELECT 1\nGO\nDROP ROUTE Out";
    EXPECT_EQ(verdicts_after(script), "++-");
    EXPECT_THAT(remarks_after(script), IsEmpty());
    EXPECT_EQ(verdicts_after(":on error exit\n" + script), "++?");
}

TEST(LateDefinition, IsNeitherAPermissionNorTheStartOfABatch) {
    for (std::string const script : {"DROP ROUTE Out GRANT CREATE VIEW, CREATE PROCEDURE TO u",
                                     "DROP ROUTE Out EXEC ('CREATE VIEW V AS SELECT 1')",
                                     ":on error exit\n/* a */ CREATE PROC P AS SELECT 1\nGO\nDROP ROUTE Out"})
        EXPECT_EQ(verdicts_after(script), "++-") << script;
}

TEST(Reversal, CountsOnlyOutsideTransactionsAndTry) {
    auto const verdicts = [](std::string const& before, std::string const& after) {
        return verdicts_after(perhaps + "BEGIN ALTER QUEUE StockQueue WITH STATUS = OFF " + before +
                              " ALTER QUEUE StockQueue WITH STATUS = ON " + after + " END");
    };
    EXPECT_EQ(verdicts("", ""), "+++");
    EXPECT_EQ(verdicts("BEGIN TRAN DELETE T COMMIT", ""), "+++");
    EXPECT_EQ(verdicts("BEGIN TRAN", "ROLLBACK"), "?++");
    EXPECT_EQ(verdicts("SET IMPLICIT_TRANSACTIONS ON", ""), "?++");
    EXPECT_EQ(verdicts("BEGIN TRY DELETE T", "END TRY BEGIN CATCH END CATCH"), "?++");
}

}  // namespace
}  // namespace ssbroute::scripts::errors
