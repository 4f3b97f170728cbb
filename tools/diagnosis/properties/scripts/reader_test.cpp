// The grammar decides what a script means. Its comments, strings and unrelated names do not. The three
// characters of a verdict are for Stock, Ledger and Depot; see verdicts.hpp.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::scripts::reader {
namespace {

// Service names are case-sensitive, so this procedure has a fault.
constexpr auto faulty =
    "CREATE PROCEDURE Old AS BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'stock' WITH ENCRYPTION = "
    "OFF\nGO\n";

// --- The property ---

// `~` is a place for a comment, a PRINT or a table. `^` is the text of a string. `<a,b>` is a SET list.
constexpr auto fragments = std::to_array<std::string_view>({
    "~DROP SERVICE Gone ~DROP ROUTE Out",
    "~DROP ROUTE Out ~",
    "SET <XACT_ABORT,NOCOUNT> ON ~DROP QUEUE TillQueue ~ALTER QUEUE StockQueue WITH STATUS = OFF",
    "SET <XACT_ABORT,ANSI_PADDING,ANSI_NULLS> OFF ~",
    "SET <NOCOUNT,IMPLICIT_TRANSACTIONS> ON ~DROP SERVICE Stock ~",
    "SET <ANSI_DEFAULTS,NOCOUNT> ON ~SET <IMPLICIT_TRANSACTIONS,NOCOUNT> OFF",
    "IF 1 = 1 SET <NOEXEC,NOCOUNT> ON ~DROP SERVICE Stock SET <NOCOUNT,NOEXEC> OFF",
    "DECLARE @a int ~IF @a = NULL DROP SERVICE Stock",
    "~IF EXISTS (SELECT * FROM Flags WHERE note = '^') DROP PROCEDURE Old ~CREATE QUEUE Spare",
    "~IF OBJECT_ID('Old') IS NOT NULL DROP PROCEDURE Old ~CREATE QUEUE Extra",
    "IF SERVERPROPERTY('^') = 1 THROW 50000, '^', 1; ~DROP ROUTE Out",
    "IF EXISTS (SELECT * FROM Flags WHERE note = '^') THROW 50000, '^', 1; ~DROP ROUTE Out",
    "DROP PROCEDURE Old ~DROP SERVICE Stock USE master IF SERVERPROPERTY('^') = 1 DROP DATABASE Store",
    "BEGIN DIALOG @t FROM SERVICE Stock TO SERVICE 'Till' ~BEGIN CONVERSATION TIMER (@t) TIMEOUT = 9 ~",
    "CREATE PROCEDURE Shut @note varchar(99) = '^' AS ~DROP ROUTE Out ~\nGO\nEXEC Shut",
});

constexpr auto phrases = std::to_array<std::string_view>({
    "SET XACT_ABORT ON",
    "SET XACT_ABORT OFF",
    "SET IMPLICIT_TRANSACTIONS ON",
    "SET ANSI_NULLS OFF",
    "SET NOEXEC ON",
    "sys",
    "sys.objects",
    "sysobjects",
    "OBJECT_ID",
    "DB_ID",
    "information_schema",
    "FROM Flags",
    "@flag",
    "AS",
    "BEGIN",
    "END",
    "ROLLBACK",
    "COMMIT",
    "RETURN",
    "SEND ON CONVERSATION @t",
    "BEGIN CONVERSATION TIMER (@h)",
    "BEGIN DIALOG",
    "DROP ROUTE Out",
    "CREATE SERVICE stock",
    "USE master",
    "DROP DATABASE Store",
});

std::string any_phrase() { return std::string(*rc::gen::elementOf(phrases)); }

// `is_implicit` rules out a table, whose creation would begin an implicit transaction.
std::string any_filler(bool is_implicit) {
    switch (*rc::gen::resize(100, rc::gen::inRange(0, is_implicit ? 3 : 4))) {
        case 0: return "/* " + any_phrase() + " */ ";
        case 1: return "-- " + any_phrase() + "\n";
        case 2: return "PRINT '" + any_phrase() + "' ";
        default: return "CREATE TABLE [" + any_phrase() + "] (id int) ";
    }
}

std::string shuffled_list(std::string_view list) {
    std::vector<std::string_view> options;
    while (!list.empty()) {
        auto const end = std::min(list.find(','), list.size());
        auto const position =
            *rc::gen::resize(100, rc::gen::inRange<std::ptrdiff_t>(0, std::ssize(options) + 1));
        options.insert(options.begin() + position, list.substr(0, end));
        list.remove_prefix(std::min(end + 1, list.size()));
    }
    return fmt::format("{}", fmt::join(options, ", "));
}

struct Spellings {
    std::string plain;
    std::string varied;
};

// Only keywords are all in capitals.
void append_spellings(std::string_view fragment, Spellings& script) {
    bool const is_implicit = (script.plain + std::string(fragment)).find("IMPLICIT") != std::string::npos;
    while (!fragment.empty()) {
        auto const length = fragment.front() == '<'
                                ? fragment.find('>') + 1
                                : std::clamp<std::size_t>(fragment.find_first_of("~^< "), 1, fragment.size());
        auto const word = fragment.substr(0, length);
        fragment.remove_prefix(length);
        if (word == "~") {
            script.varied += any_filler(is_implicit);
        } else if (word == "^") {
            script.varied += any_phrase();
        } else if (word.front() == '<') {
            script.plain += word.substr(1, length - 2);
            script.varied += shuffled_list(word.substr(1, length - 2));
        } else {
            bool const is_keyword =
                std::none_of(word.begin(), word.end(), [](char c) { return c >= 'a' && c <= 'z'; });
            script.plain += word;
            script.varied +=
                is_keyword && *rc::gen::arbitrary<bool>() ? ascii::lower(word) : std::string(word);
        }
    }
    script.plain += "\nGO\n";
    script.varied += "\nGO\n";
}

RC_GTEST_PROP(Reader, IgnoresOrderOfOptionsCaseOfKeywordsAndKeywordsInText, ()) {
    Spellings script{faulty, faulty};
    for (int count = *rc::gen::element(1, 2); count > 0; --count)
        append_spellings(*rc::gen::elementOf(fragments), script);
    RC_LOG() << script.plain << "---\n" << script.varied;
    RC_ASSERT(verdicts_after(script.varied) == verdicts_after(script.plain));
}

// --- SET options ---

TEST(XactAbort, FollowsListsBranchesAndScopes) {
    auto const after_error = [](std::string const& options) {
        return verdicts_after(options + " DROP QUEUE TillQueue DROP ROUTE Out");
    };
    for (auto const* on :
         {"SET NOCOUNT, XACT_ABORT ON", "SET XACT_ABORT ON\nGO\n",
          "SET XACT_ABORT ON EXEC ('SET XACT_ABORT OFF')", "IF RAND() > 0.5 SET XACT_ABORT ON",
          "SET XACT_ABORT ON IF RAND() > 0.5 SET XACT_ABORT OFF"})
        EXPECT_EQ(after_error(on), "++?") << on;
    for (auto const* off : {"", "PRINT 'SET XACT_ABORT ON'", "SET XACT_ABORT ON SET NOCOUNT, XACT_ABORT OFF",
                            "EXEC ('SET XACT_ABORT ON')", "IF 1 = 0 SET XACT_ABORT ON",
                            "CREATE PROCEDURE P AS SET XACT_ABORT ON\nGO\nEXEC P;"})
        EXPECT_EQ(after_error(off), "++-") << off;
}

TEST(ImplicitTransactions, BeginWithTheFirstStatementThatUsesData) {
    for (auto const* open : {"SET ANSI_DEFAULTS ON", "SET IMPLICIT_TRANSACTIONS, NOCOUNT ON",
                             "SET IMPLICIT_TRANSACTIONS ON DELETE Log SET IMPLICIT_TRANSACTIONS OFF",
                             "SET ANSI_DEFAULTS ON\nGO\nDELETE Log\nGO\nSET ANSI_DEFAULTS OFF"})
        EXPECT_EQ(verdicts_after(std::string(open) + " DROP ROUTE Out"), "++?") << open;
    for (auto const* closed :
         {"SET ANSI_DEFAULTS ON SET IMPLICIT_TRANSACTIONS OFF", "EXEC ('SET IMPLICIT_TRANSACTIONS ON')",
          "SET ANSI_DEFAULTS ON\nGO\nSET ANSI_DEFAULTS OFF"})
        EXPECT_EQ(verdicts_after(std::string(closed) + " DROP ROUTE Out"), "++-") << closed;
}

// --- Conditions ---

std::string after_drop_if(std::string const& condition) {
    return verdicts_after(faulty + ("IF " + condition + " DROP PROCEDURE Old CREATE QUEUE Spare")).substr(3);
}

TEST(ConditionalDrop, IsCertainIfTheConditionTestsOnlyThatTheObjectExists) {
    for (auto const* condition :
         {"OBJECT_ID(N'[dbo].[Old]', 'P') IS NOT NULL", "OBJECT_ID('Store.dbo.old') > 0",
          "OBJECT_ID('Old') IS NULL PRINT 1 ELSE",
          "EXISTS (SELECT * FROM sys.procedures WHERE name = 'Old' AND schema_id = SCHEMA_ID('dbo'))",
          "EXISTS (SELECT * FROM sysobjects WHERE id = OBJECT_ID('Old') AND OBJECTPROPERTY(id, "
          "'IsProcedure') = 1)",
          "(SELECT COUNT(*) FROM INFORMATION_SCHEMA.ROUTINES WHERE ROUTINE_NAME = 'Old') > 0"})
        EXPECT_EQ(after_drop_if(condition), "") << condition;
}

TEST(ConditionalDrop, IsInDoubtUnderAnyOtherCondition) {
    for (auto const* condition :
         {"OBJECT_ID('New') IS NOT NULL", "OBJECT_ID('Old') IS NULL", "OBJECT_ID('Old', 'U') IS NOT NULL",
          "OBJECT_ID('app.Old') IS NOT NULL", "OBJECT_ID('Books..Old') IS NOT NULL",
          "OBJECT_ID('Old') IS NOT NULL AND RAND() > 0.5",
          "EXISTS (SELECT * FROM sys.triggers WHERE name = 'Old')",
          "EXISTS (SELECT * FROM Books.sys.procedures WHERE name = 'Old')",
          "EXISTS (SELECT * FROM sys.procedures WHERE name = 'Old' AND is_ms_shipped = 1)"})
        EXPECT_EQ(after_drop_if(condition), "?") << condition;
}

TEST(ConditionalDrop, IsCertainOnceAllPathsHaveMerged) {
    EXPECT_EQ(
        after_drop_if("RAND() > 0.5 SET NOEXEC ON ELSE BEGIN SET NOEXEC OFF DROP PROCEDURE Old END IF 1 = 0"),
        "");
}

std::string after_enabling(std::string const& branch) {
    return verdicts_after(
        "IF RAND() > 0.5 ALTER DATABASE Books SET DISABLE_BROKER\n"
        "IF (SELECT is_broker_enabled FROM sys.databases WHERE name = 'Books') = 0 BEGIN " +
        branch + " END");
}

TEST(TestedSetting, IsKnownAfterABranchThatChangesIt) {
    std::string const enable = " EXEC ('ALTER DATABASE Books SET ENABLE_BROKER') ";
    EXPECT_EQ(after_enabling(enable), "+++");
    EXPECT_EQ(after_enabling("ALTER DATABASE Books SET NEW_BROKER"), "+++");
    EXPECT_EQ(after_enabling("EXEC ('ALTER DATABASE Books SET SINGLE_USER')" + enable +
                             "ALTER DATABASE Books SET MULTI_USER"),
              "+++");
    EXPECT_EQ(after_enabling(enable + "DROP ROUTE Out"), "++?");
    EXPECT_EQ(after_enabling(enable + "ALTER DATABASE Books SET SINGLE_USER"), "+?+");
    EXPECT_EQ(after_enabling("IF RAND() > 0.5" + enable), "+?+");
    EXPECT_EQ(after_enabling("IF RAND() > 0.5 RETURN" + enable), "+?+");
    EXPECT_EQ(after_enabling(enable + "ALTER DATABASE Books SET DISABLE_BROKER"), "+?+");
}

TEST(TestedSetting, DoesNotDecideTheOtherBranch) {
    std::string const enable = "ALTER DATABASE Books SET ENABLE_BROKER END ELSE BEGIN ";
    EXPECT_EQ(after_enabling(enable + "DROP ROUTE Out"), "++?");
    EXPECT_EQ(after_enabling(enable + "ALTER DATABASE Books SET DISABLE_BROKER"), "+?+");
    EXPECT_EQ(after_enabling("IF RAND() > 0.5 " + enable + "ALTER DATABASE Books SET DISABLE_BROKER"), "+?+");
    EXPECT_EQ(after_enabling("PRINT 1 END ELSE BEGIN ALTER DATABASE Books SET DISABLE_BROKER"), "+-+");
}

TEST(ServerNameGuard, MustEvaluateAsPassingForTheExportedName) {
    auto const import = import_of({{"s.sql", working_setup}});
    auto const after_guard = [&](std::string const& exported, std::string const& condition) {
        auto named = import;
        if (!exported.empty()) named.instances.back().background.facts.server_name = {exported, {"e.json"}};
        return verdicts_of({{"1.json", formats::write_import(named).dump()},
                            {"2.sql", ":connect store\nIF " + condition +
                                          " THROW 50000, 'no', 1; USE Store DROP ROUTE Out"}});
    };
    EXPECT_EQ(after_guard("STORE", "@@SERVERNAME <> 'Test'"), "++?");
    EXPECT_EQ(after_guard("STORE", "UPPER(@@SERVERNAME) NOT IN ('A', 'B')"), "++?");
    EXPECT_EQ(after_guard("STORE", "@@SERVERNAME <> 'Store'"), "++-");
    for (auto const* stops :
         {"@@SERVERNAME LIKE 'st%' OR 1 = 0", "SERVERPROPERTY('ServerName') <> 'Test'",
          "CAST(@@SERVERNAME AS varchar(3)) <> 'Store'", "LOWER(@@SERVERNAME) IN (UPPER('Sto' + 're'))"})
        EXPECT_EQ(after_guard("STORE", stops), "++?") << stops;
    for (auto const* unknown : {"LEFT(@@SERVERNAME, 3) <> 'STO'", "LEN(SERVERPROPERTY(N'servername')) > 3",
                                "SERVERPROPERTY('MachineName') <> 'Test'", "@@SERVICENAME <> 'Test'"}) {
        EXPECT_EQ(after_guard("STORE", unknown), "++?") << unknown;
        EXPECT_EQ(after_guard("", unknown), "++-") << unknown;
    }
    for (auto const* passes :
         {"@@SERVERNAME NOT LIKE 'st%'", "@@SERVERNAME <> SERVERPROPERTY('ServerName')",
          "UPPER(CONVERT(nvarchar(128), SERVERPROPERTY('ServerName'))) NOT IN (UPPER(N'store'))",
          "SERVERPROPERTY('EngineEdition') = 5", "UPPER(SUSER_NAME()) <> '@@SERVERNAME'"})
        EXPECT_EQ(after_guard("STORE", passes), "++-") << passes;
    EXPECT_EQ(after_guard("", "@@SERVERNAME <> 'Test'"), "++-");
}

// --- Tokens ---

TEST(CarriageReturn, EndsACommentAndAGoLine) {
    EXPECT_EQ(verdicts_after("-- note\rDROP ROUTE Out\n"), "++-");
    EXPECT_EQ(verdicts_after("EXEC ('-- note\rDROP ROUTE Out')\n"), "++-");
    EXPECT_EQ(verdicts_after("CREATE VIEW V AS SELECT 1\rGO\rDROP ROUTE Out\n"), "++-");
}

TEST(Number, EndsAtAKeyword) {
    for (auto const* script : {"SELECT 1DROP ROUTE Out", "7drop ROUTE Out", "SELECT 2E3DROP ROUTE Out",
                               "PRINT 1.5EXEC('DROP ROUTE Out')"})
        EXPECT_EQ(verdicts_after(script), "++-") << script;
    for (auto const* script : {"SELECT 0xADD, 2E3, a1DROP ROUTE", "SELECT 1Dropped ROUTE"})
        EXPECT_EQ(verdicts_after(script), "+++") << script;
}

// The verdicts, or else the error.
std::string with_other_file(std::string const& bytes) {
    std::vector<Source> const sources{{"1.sql", working_setup},
                                      formats::decoded(Source{"2.sql", ":connect store\n" + bytes})};
    auto const import = formats::import({{"", sources}}, {.now = script_time()});
    return import ? verdicts_of(sources) : "refused";
}

TEST(LostCharacter, IsASpaceInAScriptThatNeverMentionsServiceBroker) {
    for (auto const* script : {"\xA0\xA0SELECT 1 AS Caf\xE9", "USE [B\xFCro] CREATE TABLE Stra\xDFz (id int)",
                               "EXEC ('PRINT\xA0 1')"})
        EXPECT_EQ(with_other_file(script), "+++") << testing::PrintToString(script);
    for (auto const* script : {"ALTER\xA0 DATABASE\xA0\x42ooks\xA0SET\xA0OFFLINE",
                               "CREATE VIEW V AS SELECT 1\n\xA0GO\xA0\nALTER DATABASE Books SET OFFLINE"})
        EXPECT_EQ(with_other_file(script), "+-+") << testing::PrintToString(script);
}

TEST(LostCharacter, IsRefusedInAMentionAndInTheNameOfAChangedDatabase) {
    for (auto const* script :
         {"DROP\xA0ROUTE Out", "ALTER DATABASE B\xFCro SET OFFLINE", "DROP DATABASE IF EXISTS \xD1\xEA",
          "USE [B\xFCro] ALTER DATABASE CURRENT SET READ_ONLY",
          "RESTORE DATABASE \xC9\x63ole FROM DISK = 'a'", "EXEC sp_detach_db 'B\xFCro'"})
        EXPECT_EQ(with_other_file(script), "refused") << testing::PrintToString(script);
}

TEST(UndefinedVariable, MakesTheNameThatItEndsUnknown) {
    EXPECT_EQ(verdicts_after("RESTORE DATABASE Bo$(rest) FROM DISK = 'a'")[1], '?');
}

TEST(Marker, CannotBeWrittenInAScript) {
    EXPECT_EQ(with_other_file("USE Store DROP ROUTE [\uFDD0]"), "refused");
    EXPECT_EQ(with_other_file("ALTER ENDPOINT [(the Service Broker endpoint)] STATE = STOPPED"), "+++");
}

// --- Missing objects ---

bool has_error_after(std::string const& script) {
    auto const reported = import_of({{"s.sql", working_setup + script}}).reported;
    return std::any_of(reported.begin(), reported.end(),
                       [](auto const& one) { return one.weight() == Severity::error; });
}

TEST(MissingObject, IsAnErrorInADatabaseThatTheScriptCreates) {
    for (auto const* script :
         {"ALTER QUEUE Gone WITH STATUS = ON", "ALTER QUEUE Gone WITH RETENTION = ON",
          "DROP QUEUE Books.dbo.TillQueue", "ALTER SERVICE Gone ON QUEUE TillQueue",

          "CREATE SERVICE S ON QUEUE TillQueue ([http://schemas.microsoft.com/SQL/Notifications/PostEvent])"})
        EXPECT_TRUE(has_error_after(script)) << script;
    for (auto const* script :
         {"ALTER QUEUE ServiceBrokerQueue WITH STATUS = ON", "USE Older DROP QUEUE Gone",
          "IF RAND() > 0.5 DROP QUEUE Gone",
          "IF RAND() > 0.5 CREATE SERVICE S ON QUEUE TillQueue ALTER SERVICE S ON QUEUE StockQueue",
          "CREATE SERVICE S ON QUEUE TillQueue "
          "([http://schemas.microsoft.com/SQL/ServiceBroker/ServiceEcho])"})
        EXPECT_FALSE(has_error_after(script)) << script;
}

TEST(MissingObject, MayLeadIntoACatchBlock) {
    for (auto const* statement :
         {"IF RAND() > 0.5 ALTER QUEUE Gone WITH RETENTION = ON", "IF RAND() > 0.5 DROP QUEUE Gone",
          "IF RAND() > 0.5 CREATE SERVICE S ON QUEUE TillQueue ALTER SERVICE S ON QUEUE StockQueue"})
        EXPECT_EQ(verdicts_after(
                      fmt::format("BEGIN TRY {} END TRY BEGIN CATCH DROP ROUTE Out END CATCH", statement)),
                  "++?")
            << statement;
}

}  // namespace
}  // namespace ssbroute::scripts::reader
