// The values that scripts compute, as a dialog's target shows them.
#include <algorithm>
#include <cstddef>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::values {
namespace {

using testing::Not;

constexpr auto shop_guid = "6f9619ff-8b86-d011-b42d-00c04fc964ff";
constexpr auto in_shop = "CREATE DATABASE Books CREATE DATABASE Shop USE Shop\n";

// The final value of @v: its text, "NULL" or "unknown".
std::string value_in(std::vector<Source> sources) {
    sources.back().text += "\nBEGIN DIALOG @h FROM SERVICE Till TO SERVICE @v";
    auto const imported = import_of(std::move(sources));
    if (!imported.messages.empty()) return imported.messages.back().message.to_service_name.text();
    for (auto const& one : imported.reported) {
        if (one.message.find("service is NULL") != std::string::npos) return "NULL";
        if (one.message.find("@v is only known at run time") != std::string::npos) return "unknown";
    }
    return "no dialog";
}

std::string value_after(std::string const& script) { return value_in({{"s.sql", script}}); }

std::string value_of(std::string const& expression) {
    return value_after(in_shop + ("DECLARE @v nvarchar(max) = " + expression));
}

// An export gives the identifier of Shop, which is the current database.
std::string queried(std::string const& statements) {
    auto const row = std::string(R"({"name": "Shop", "is_broker_enabled": true, "service_broker_guid": ")") +
                     shop_guid + "\"}";
    return value_in({{"databases.json", R"({"sys.databases": [)" + row + "]}"},
                     {"s.sql", "USE Shop DECLARE @v nvarchar(max) = 'old'\n" + statements}});
}

std::string literal(std::size_t length) { return "'" + std::string(length, 'x') + "'"; }

TEST(UnaryPlus, IsIgnoredInEveryExpression) {
    EXPECT_EQ(value_of("+ 'Or' + + + 'ders'"), "Orders");
    EXPECT_EQ(value_of("CONCAT(+'a', +(+'b' + +'c')) + +QUOTENAME(+'d') + CHAR(+101)"), "abc[d]e");
    EXPECT_EQ(value_of("CASE WHEN +'a' = 'a' + +'' THEN +'yes' ELSE 'no' END"), "yes");
    EXPECT_EQ(value_after("DECLARE @v sysname SET @v = +'a' SELECT @v += +'b' + +'c'"), "abc");
    EXPECT_EQ(value_of("'a' + + dbo.Name()"), "unknown");
}

TEST(UnaryPlus, DoesNotHideTheRestOfDynamicSql) {
    EXPECT_EQ(verdicts_after("DECLARE @sql nvarchar(200) SET @sql = 'PRINT 1;' + CHAR(13) +\n"
                             "+ 'ALTER DATABASE Store SET DISABLE_BROKER' EXEC (+@sql)"),
              "---");
}

TEST(BuiltInVariable, IsAnUnknownValue) {
    EXPECT_EQ(value_of("'$(SQLCMDDBNAME)'"), "unknown");
    EXPECT_EQ(value_after(":setvar Copy $(SQLCMDDBNAME)\nDECLARE @v sysname = '$(Copy)'"), "unknown");
    EXPECT_EQ(verdicts_after("ALTER ROUTE Out WITH ADDRESS = 'TCP://$(SQLCMDSERVER):4022'"), "++?");
    EXPECT_EQ(verdicts_after("CREATE PROCEDURE Post AS PRINT '$(SQLCMDSERVER)'\n"
                             "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'stock'"),
              "+++-");
}

TEST(TextLength, TruncatesInEachKindOfAssignment) {
    EXPECT_EQ(value_after("DECLARE @v nvarchar(5) = N'Orders'"), "Order");
    EXPECT_EQ(value_after("DECLARE @a int, @V AS [VARCHAR] ( 3 ) /* short */ SET @v = 'Orders'"), "Ord");
    EXPECT_EQ(value_after("DECLARE @v char(4) SELECT @v = 'Orders'"), "Orde");
    EXPECT_EQ(value_after("DECLARE @v nvarchar(4) = 'Ord' SET @v += 'ers'"), "Orde");
    EXPECT_EQ(value_after("DECLARE @v char(2) = 'Or' SELECT @v = 'Orders' FROM T"), "Or");
    EXPECT_EQ(
        value_after("DECLARE @v char(2) = 'Or' DECLARE c CURSOR FOR SELECT 'Orders' FROM T FETCH c INTO @v"),
        "Or");
    EXPECT_EQ(value_after("IF 1 = 0 BEGIN DECLARE @v char(2) END SET @v = 'Orders'"), "Or");
    EXPECT_EQ(value_after("CREATE PROCEDURE P AS DECLARE @v char(2) SET @v = 'Orders'"), "Or");
}

TEST(TextLength, TruncatesInConversions) {
    EXPECT_EQ(value_of("CAST('OrdersOld' AS varchar(6))"), "Orders");
    EXPECT_EQ(value_of("CONVERT(nchar(2), 'Orders') + '!'"), "Or!");
}

TEST(Conversion, MayHaveItsTypeInBrackets) {
    EXPECT_EQ(value_of("CAST('OrdersOld' AS [varchar](6))"), "Orders");
    EXPECT_EQ(value_of("CONVERT([NVARCHAR] (4), N'Orders')"), "Orde");
    EXPECT_EQ(value_of("CAST(" + literal(31) + " AS [char])").size(), 30U);
    EXPECT_EQ(queried("SELECT @v = CAST([service_broker_guid] AS [VARCHAR](50)) FROM sys.databases WHERE "
                      "name = 'Shop'"),
              shop_guid);
}

TEST(Conversion, IsUnknownForAUserDefinedType) {
    for (std::string const type :
         {"[ShortName]", "[dbo].[varchar]", "[varchar].[Name]", "[varchar(6)]", "[varchar]]]"})
        EXPECT_EQ(value_of("CAST('Orders' AS " + type + ")"), "unknown") << type;
}

TEST(TextLength, HasDefaults) {
    EXPECT_EQ(value_after("DECLARE @v varchar = 'Orders'"), "O");
    EXPECT_EQ(value_of("CAST(" + literal(31) + " AS nvarchar)").size(), 30U);
    EXPECT_EQ(value_after("DECLARE @v sysname = " + literal(129)).size(), 128U);
    EXPECT_EQ(value_after("DECLARE @v sys.sysname = " + literal(129)).size(), 128U);
    EXPECT_EQ(value_of("CONVERT(sysname, " + literal(129) + ")").size(), 128U);
}

TEST(TextLength, CountsUtf16UnitsAndSplitsNoCharacter) {
    EXPECT_EQ(value_after("DECLARE @v nvarchar(2) = N'\u00e4\u20acx'"), "\u00e4\u20ac");
    EXPECT_EQ(value_after("DECLARE @v nvarchar(3) = N'a\U0001F600b'"), "a\U0001F600");
    EXPECT_EQ(value_after("DECLARE @v nvarchar(2) = N'a\U0001F600b'"), "a");
}

TEST(TextLength, PadsOnlyFixedLengthTypes) {
    EXPECT_EQ(value_after("DECLARE @a char(4) = 'ab' DECLARE @v sysname = @a + '!'"), "ab  !");
    EXPECT_EQ(value_of("CAST('ab' AS nchar(3)) + '!'"), "ab !");
    for (std::string const type : {"nvarchar(9)", "varchar(max)", "char varying(9)"})
        EXPECT_EQ(value_after("DECLARE @a " + type + " = 'ab' DECLARE @v sysname = @a + '!'"), "ab!") << type;
}

TEST(TextLength, MakesANumberThatDoesNotFitUnknown) {
    EXPECT_EQ(value_of("CAST(4022 AS varchar(4))"), "4022");
    EXPECT_EQ(value_of("CAST(4022 AS varchar(2))"), "unknown");
}

TEST(TextLength, AppliesToParametersButNotInAnotherBatch) {
    EXPECT_EQ(value_after("DECLARE @v char(2)\nGO\nDECLARE @v sysname = 'Orders'"), "Orders");
    auto const passed_as = [](std::string const& type) {
        return verdicts_after(
            "EXEC sp_executesql N'BEGIN DIALOG @h FROM SERVICE Stock TO SERVICE @v WITH ENCRYPTION = OFF', "
            "N'@v " +
            type + "', @v = 'Stock'");
    };
    EXPECT_EQ(passed_as("varchar(5)"), "++++");
    EXPECT_EQ(passed_as("varchar(4)"), "+++-");
    auto const called_with = [](std::string const& type) {
        return verdicts_after("CREATE PROC P @v " + type +
                              " AS IF @v = 'ab' DROP ROUTE Out\nGO\nEXEC P 'abc'");
    };
    EXPECT_EQ(called_with("varchar(3)"), "+++");
    EXPECT_EQ(called_with("varchar(2)"), "++?");
}

TEST(TextLength, OfIsNullIsThatOfItsFirstArgument) {
    EXPECT_EQ(value_after("DECLARE @a varchar(3) DECLARE @v sysname = ISNULL(@a, 'Orders')"), "Ord");
    EXPECT_EQ(value_after("DECLARE @a varchar(3) DECLARE @v sysname = COALESCE(@a, 'Orders')"), "Orders");
}

TEST(TextLength, OfALongSumIsKnownOnlyWithAMaxOperand) {
    auto const shortened = [](std::string const& first) {
        return value_of("REPLACE(" + first + " + " + literal(4000) + " + 'a', 'x', '')");
    };
    EXPECT_EQ(shortened(literal(4000)), "unknown");
    EXPECT_EQ(shortened("CAST(" + literal(4000) + " AS varchar(max))"), "a");
}

TEST(TextLength, MakesTextWithAStandInUnknownIfItMayBeCut) {
    EXPECT_EQ(value_after("DECLARE @v varchar(6) = 'In' + DB_NAME()"), "unknown");
    EXPECT_EQ(value_after("USE Shop DECLARE @v varchar(5) = 'In' + DB_NAME()"), "InSho");
    std::string const query = "CAST((SELECT service_broker_guid FROM sys.databases WHERE name = 'Shop') AS ";
    EXPECT_EQ(value_of(query + "varchar)"), "unknown");
    EXPECT_EQ(value_of(query + "varchar(36))").size(), 36U);
    EXPECT_EQ(
        queried("SELECT @v = CONVERT(char(8), service_broker_guid) FROM sys.databases WHERE name = 'Shop'"),
        "6f9619ff");
    EXPECT_EQ(value_of("CAST('00000000-0000-0000-0000-000000000000' AS varchar(9))"), "00000000-");
}

TEST(TextLength, LeavesPartlyKnownDynamicSqlItsDoubts) {
    EXPECT_EQ(verdicts_after("DECLARE @s varchar(5) = 'DROP ROUTE ' + @@SERVERNAME EXEC (@s)"), "???");
}

TEST(VariableInAProcedure, IsKnownOnlyIfNothingElseAssignsIt) {
    EXPECT_EQ(value_after("CREATE PROC P AS DECLARE @v sysname SET @v = 'Orders'"), "Orders");
    EXPECT_EQ(value_after("CREATE PROC P @v sysname AS IF @v IS NULL SET @v = 'Orders'"), "unknown");
    for (std::string const statement :
         {"RECEIVE TOP (1) @v = service_name FROM Q",
          "WAITFOR (RECEIVE @h = conversation_handle, @v = service_name FROM Q)",
          "UPDATE T SET a = 1, @v = b", "EXEC Q @v OUTPUT", "FETCH NEXT FROM c INTO @v"})
        EXPECT_EQ(value_after("CREATE PROC P AS DECLARE @v sysname = 'Orders' " + statement), "unknown")
            << statement;
}

TEST(SqlcmdVariable, IsUnknownWhereSqlcmdWouldSendAnotherValue) {
    std::string const first = ":setvar A Orders\n";
    EXPECT_EQ(value_after(first + ":setvar B $(A)\nDECLARE @v sysname = '$(B)'"), "unknown");
    EXPECT_EQ(value_after(first + "DECLARE @v sysname = '$(A)'\n:setvar A Bills"), "unknown");
    EXPECT_EQ(value_after(first + "PRINT '$(A)'\n:setvar A Bills\nDECLARE @v sysname = '$(A)'"), "Bills");
    EXPECT_EQ(value_after(first + "DECLARE @v sysname = '$(A)'\n:setvar A Orders"), "Orders");
}

// Shop has one route, whose service name is NULL.
std::string holds(std::string const& condition, std::string const& before = "") {
    return value_after(in_shop + before + " DECLARE @v sysname = 'no' IF " + condition + " SET @v = 'yes'");
}

TEST(Null, InAColumnMakesNotInAndCountUnknown) {
    EXPECT_EQ(holds("'A' NOT IN (SELECT remote_service_name FROM sys.routes)"), "unknown");
    EXPECT_EQ(holds("NOT ('A' IN (SELECT remote_service_name FROM sys.routes))"), "unknown");
    EXPECT_EQ(holds("(SELECT COUNT(remote_service_name) FROM sys.routes) > 0"), "unknown");
    EXPECT_EQ(holds("'A' IN (SELECT remote_service_name FROM sys.routes)"), "no");
    EXPECT_EQ(holds("'A' NOT IN (SELECT name FROM sys.routes)"), "yes");
    EXPECT_EQ(holds("(SELECT COUNT(name) FROM sys.routes) > 0"), "yes");
}

TEST(Null, IsUnknownInAComparisonOrSumAfterItsOptionIsTurnedOff) {
    EXPECT_EQ(holds("@a = NULL", "DECLARE @a int SET ANSI_NULLS ON"), "no");
    EXPECT_EQ(holds("@a = NULL", "DECLARE @a int SET ANSI_NULLS OFF"), "unknown");
    EXPECT_EQ(holds("@a = NULL", "DECLARE @a int SET ANSI_PADDING, ANSI_NULLS OFF"), "unknown");
    EXPECT_EQ(holds("@a = 1", "DECLARE @a int = 1 SET ANSI_NULLS OFF"), "yes");
    EXPECT_EQ(value_after("SET CONCAT_NULL_YIELDS_NULL OFF DECLARE @v sysname = 'a' + NULL"), "unknown");
}

// Shop has no route named Direct.
std::string has_row(std::string const& query) {
    return value_after(in_shop + ("DECLARE @v sysname = 'yes' IF NOT EXISTS (" + query + ") SET @v = 'no'"));
}

std::string has_row_with(std::string const& columns, std::string const& rest = "") {
    return has_row("SELECT " + columns + " FROM sys.routes WHERE name = 'Direct' " + rest);
}

TEST(Aggregate, ReturnsARowEvenIfNothingMatches) {
    for (auto const* columns :
         {"COUNT(*)", "count (1) AS n", "1, MAX(name)", "TOP (1) COUNT_BIG(*)",
          "DISTINCT ISNULL(MIN(route_id), 0)", "CASE WHEN COUNT(*) > 0 THEN 1 END", "SUM(COUNT(*)) OVER ()",
          "STRING_AGG(name, ',') WITHIN GROUP (ORDER BY name)", "(SELECT 1), COUNT(*)"})
        EXPECT_EQ(has_row_with(columns), "yes") << columns;
    EXPECT_EQ(has_row("SELECT COUNT(*) FROM dbo.Settings WHERE a = 1 OR b IN (SELECT b FROM T GROUP BY b)"),
              "yes");
}

TEST(Aggregate, AddsNoRowAsAWindowFunctionOrInASubquery) {
    for (auto const* columns : {"*", "COUNT(*) OVER ()", "MAX(name) /* all */ OVER (PARTITION BY address)",
                                "(SELECT COUNT(*) FROM T)", "ISNULL((SELECT MAX(a) FROM T), 0)",
                                "dbo.Count(name)", "name AS count", "'COUNT(*)'", "TOP 0 COUNT(*)"})
        EXPECT_EQ(has_row_with(columns), "no") << columns;
}

TEST(Aggregate, IsUnknownIfAClauseMayRemoveItsRow) {
    for (auto const* rest : {"GROUP BY name", "HAVING COUNT(*) > 0", "EXCEPT SELECT 0", "INTERSECT SELECT 1",
                             "ORDER BY 1 OFFSET 1 ROWS"})
        EXPECT_EQ(has_row_with("COUNT(*)", rest), "unknown") << rest;
}

TEST(Space, IsKnownUpTo8000) {
    EXPECT_EQ(value_of("'a' + SPACE(2) + 'b' + space(0)"), "a  b");
    EXPECT_EQ(value_after("DECLARE @n int = 3 DECLARE @v sysname = 'a' + SPACE(@n) + 'b'"), "a   b");
    EXPECT_EQ(value_of("REPLACE(SPACE(8000), ' ', '') + 'a'"), "a");
    EXPECT_EQ(value_of("SPACE(NULL)"), "NULL");
    for (std::string const count : {"8001", "99999999999999999999", "-1", "@n", "LEN('a')"})
        EXPECT_EQ(value_of("REPLACE(SPACE(" + count + "), ' ', '') + 'a'"), "unknown") << count;
}

TEST(QuoteName, DoublesTheClosingDelimiter) {
    EXPECT_EQ(value_of("QUOTENAME('a''b]', '''')"), "'a''b]'");
    EXPECT_EQ(value_of("QUOTENAME('a\"b', CHAR(34))"), "\"a\"\"b\"");
    EXPECT_EQ(value_of("QUOTENAME('[a]', ']')"), "[[a]]]");
    EXPECT_EQ(
        value_of("QUOTENAME('(a)', '(') + QUOTENAME('b', '>') + QUOTENAME('c', '{}') + QUOTENAME('d', '`')"),
        "((a)))<b>{c}`d`");
    EXPECT_EQ(value_of("QUOTENAME(ISNULL(NULL, 'a'), '''')"), "'a'");
}

TEST(QuoteName, IsNullForALongNameOrAnotherDelimiter) {
    EXPECT_EQ(value_of("QUOTENAME(" + literal(128) + ")").size(), 130U);
    EXPECT_EQ(value_of("QUOTENAME(" + literal(129) + ")"), "NULL");
    EXPECT_EQ(value_of("QUOTENAME(" + literal(129) + ", '''')"), "NULL");
    EXPECT_EQ(value_of("QUOTENAME('a', '*')"), "NULL");
    EXPECT_EQ(value_of("QUOTENAME(NULL, '''')"), "NULL");
}

TEST(QuoteName, IsNotNullIfItsArgumentsAreNotFullyKnown) {
    EXPECT_EQ(value_of("QUOTENAME('a', @quote)"), "unknown");
    EXPECT_EQ(value_of("QUOTENAME('a', '')"), "unknown");
    EXPECT_EQ(value_of("QUOTENAME(@name + " + literal(129) + ")"), "unknown");
    EXPECT_EQ(value_after("DECLARE @v nvarchar(max) = QUOTENAME(DB_NAME() + " + literal(125) + ")"),
              "unknown");
}

bool reaches_limit(std::string const& script) {
    auto const imported = import_of({{"s.sql", "CREATE QUEUE Q\n" + script}});
    return std::any_of(imported.reported.begin(), imported.reported.end(), [](auto const& one) {
        return one.message.find("exceeds the evaluation limit") != std::string::npos;
    });
}

// Each call doubles the closing brackets.
std::string quoting(std::string expression, int calls) {
    for (int call = 0; call < calls; ++call) expression.insert(0, "QUOTENAME(").append(")");
    return "DECLARE @v nvarchar(max) = " + expression;
}

TEST(EvaluationLimit, StopsNestedQuoteName) {
    EXPECT_TRUE(reaches_limit(quoting("']' + @unknown", 40)));
    EXPECT_FALSE(reaches_limit(quoting("']' + @unknown", 10)));
}

// Makes @long 2^doublings times as long.
std::string doubling(int doublings) {
    std::string script;
    for (int i = 0; i < doublings; ++i) script += " SET @long = @long + @long";
    return script;
}

TEST(EvaluationLimit, CountsEachCopyThatReplaceMakes) {
    std::string branches;
    for (int i = 0; i < 64; ++i)
        branches += " WHEN " + std::to_string(i) + " THEN 'x" + std::to_string(i) + "'";
    auto const replacing = [&](int doublings) {
        return "DECLARE @long varchar(max) = 'x'" + doubling(doublings) +
               " SET @long = REPLACE(@long, '', CASE @unknown" + branches + " END)";
    };
    EXPECT_TRUE(reaches_limit(replacing(21)));
    EXPECT_FALSE(reaches_limit(replacing(10)));
}

constexpr auto piece = "'<' + CONVERT(char(36), service_broker_guid) + '>'";

std::string from_row(std::string const& condition) { return " FROM sys.databases WHERE " + condition; }

TEST(IdentifierQuery, MayHaveTop1) {
    for (std::string const top : {"TOP 1", "top (1)"})
        EXPECT_EQ(queried("SET @v = (SELECT " + top + " service_broker_guid" + from_row("name = DB_NAME())")),
                  shop_guid);
    EXPECT_EQ(queried("SET @v = (SELECT TOP 0 service_broker_guid" + from_row("name = DB_NAME())")),
              "unknown");
}

TEST(IdentifierQuery, MayHaveTheColumnAsOnePieceOfTheText) {
    auto const expected = std::string("<") + shop_guid + ">";
    auto const shop = from_row("name = 'shop'");
    EXPECT_EQ(queried(std::string("SELECT @v = ") + piece + shop), expected);
    EXPECT_EQ(queried(std::string("USE master SELECT TOP 1 @v += ") + piece + shop), "old" + expected);
    EXPECT_EQ(queried(std::string("SET @v = (SELECT ") + piece + from_row("database_id = DB_ID())")),
              expected);
    EXPECT_EQ(queried("SELECT @v = CONCAT('<', d.[service_broker_guid], '>') FROM sys.databases d WHERE "
                      "d.name = 'Shop'"),
              expected);
    EXPECT_EQ(queried("SELECT @v = QUOTENAME(service_broker_guid, '<')" + shop), expected);
}

TEST(IdentifierQuery, UsesAPlaceholderForTheCurrentOrAKnownDatabase) {
    auto const select = std::string("DECLARE @v sysname SELECT @v = ") + piece;
    EXPECT_EQ(value_after(select + from_row("name = DB_NAME()")).size(), 38U);
    EXPECT_EQ(value_after(in_shop + select + from_row("name = 'Books'")).size(), 38U);
}

TEST(IdentifierQuery, IsUnknownUnlessItSelectsOneKnownRow) {
    auto const select = std::string("SELECT @v = ") + piece;
    auto const shop = from_row("name = 'Shop'");
    for (auto const& statement :
         {select + from_row("owner_sid = 0x01"), select + shop + " AND state = 0",
          select + " FROM T WHERE name = 'Shop'", std::string("SELECT TOP 0 @v = ") + piece + shop,
          "SELECT @v = 'new'" + shop, "SELECT @v = '<' + (SELECT service_broker_guid FROM T)" + shop,
          "SELECT @v = (SELECT service_broker_guid" + shop + ") FROM T",
          "CREATE DATABASE Maybe IF EXISTS (SELECT * FROM T) DROP DATABASE Maybe " + select +
              from_row("name = 'Maybe'")})
        EXPECT_EQ(queried(statement), "unknown") << statement;
}

TEST(IdentifierQuery, ImpliesADatabaseOnlyInItsPlainForm) {
    auto const implies_database = [](std::string const& query, std::string const& end = "") {
        auto const script = in_shop + ("DECLARE @v sysname " + query) + from_row("name = 'Elsewhere'") + end;
        EXPECT_THAT(value_after(script), Not("NULL"));
        return import_of({{"s.sql", script + " CREATE QUEUE Q"}})
                   .instances.at(0)
                   .instance.database("Elsewhere") != nullptr;
    };
    EXPECT_TRUE(implies_database("SELECT @v = service_broker_guid"));
    EXPECT_FALSE(implies_database(std::string("SELECT @v = ") + piece));
    EXPECT_FALSE(implies_database("SET @v = (SELECT TOP 1 service_broker_guid", ")"));
}

TEST(Padding, IsNoPartOfADatabaseName) {
    std::string const padded =
        "DECLARE @name char(10) = 'Books', @sql nvarchar(99), @guid uniqueidentifier\n";
    EXPECT_EQ(
        verdicts_after(padded +
                       "SET @sql = 'ALTER DATABASE ' + QUOTENAME(@name) + ' SET DISABLE_BROKER' EXEC(@sql)"),
        "+-+");
    EXPECT_EQ(
        verdicts_after(padded +
                       "SELECT @guid = service_broker_guid FROM sys.databases WHERE name = @name\n"
                       "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Ledger', @guid WITH ENCRYPTION = OFF"),
        "++++");
}

}  // namespace
}  // namespace ssbroute::scripts::values
