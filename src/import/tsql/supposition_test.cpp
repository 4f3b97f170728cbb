#include "import/tsql/supposition.hpp"

#include <gtest/gtest.h>
#include <string>

#include "import/tsql/parse.hpp"

namespace ssbroute::formats {
namespace {

struct Supposed {
    Server server{"S"};
    Variables variables;
    std::size_t modules = 0;

    Effect of(std::string const& script) {
        Work work(1'000'000);
        auto const count = [this](Statement const& one, std::string const&) {
            if (std::holds_alternative<Module>(one.what)) ++modules;
        };
        return Supposition(server, "Sales", variables, work, count)
            .of(parse(Batch::of_file("s.sql", script)).statements);
    }
};

Effect effect(std::string const& script) { return Supposed().of(script); }

TEST(Supposition, TheGreatestEffectCounts) {
    EXPECT_EQ(effect("PRINT 1 RETURN"), Effect::none);
    EXPECT_EQ(effect("BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B'"), Effect::message);
    EXPECT_EQ(effect("IF @x = 1 BEGIN PRINT 1 DROP ROUTE R END"), Effect::routes);
    EXPECT_EQ(effect("BEGIN TRY PRINT 1 END TRY BEGIN CATCH DROP ROUTE R END CATCH"), Effect::routes);
    EXPECT_EQ(effect("DROP ROUTE R ALTER DATABASE Sales SET DISABLE_BROKER"), Effect::server);
    EXPECT_EQ(effect("USE Other"), Effect::server);
}

TEST(Supposition, NothingIsExecuted) {
    Supposed supposed;
    supposed.server.create_database("Sales");
    supposed.of("DROP ROUTE AutoCreatedLocal");
    EXPECT_TRUE(supposed.server.has_route("Sales", "AutoCreatedLocal"));
}

TEST(Supposition, StringsAreLookedInto) {
    EXPECT_EQ(effect("EXEC ('CREATE TABLE T (a int)')"), Effect::none);
    EXPECT_EQ(effect("EXEC ('USE Other DROP ROUTE R')"), Effect::routes);
    EXPECT_EQ(effect("SET @s = 'DROP ' + 'ROUTE R' EXEC (@s)"), Effect::routes);
    EXPECT_EQ(effect("SET @s = N'DROP ROUTE ' + QUOTENAME(@name) EXEC (@s)"), Effect::server);
    EXPECT_EQ(effect("SET @s = N'ALTER INDEX ' + QUOTENAME(@name) + ' REBUILD' EXEC (@s)"), Effect::none);
    EXPECT_EQ(effect("EXEC (@unknown)"), Effect::server);
    EXPECT_EQ(effect("EXEC ('DROP ROUTE R') AT Elsewhere"), Effect::none);
    // Which branch assigns the string is not known.
    EXPECT_EQ(effect("IF @x = 1 SET @s = 'DROP ROUTE R' ELSE SET @s = 'PRINT 1' EXEC (@s)"), Effect::server);
}

TEST(Supposition, ProceduresAreTold) {
    Supposed supposed;
    EXPECT_EQ(supposed.of("EXEC sp_executesql N'CREATE PROCEDURE P AS DECLARE @h uniqueidentifier "
                          "BEGIN DIALOG @h FROM SERVICE A TO SERVICE ''B'''"),
              Effect::none);
    EXPECT_EQ(supposed.modules, 1U);
}

TEST(Supposition, ABeginningSaysWhatTheRestMayDo) {
    for (auto const* beginning : {"", "  ", "CREATE ", "drop", "DROP ROUTE [", "USE [", "EXEC ",
                                  "SELECT 1; ALTER DATABASE [x] SET DISABLE_BROKER"})
        EXPECT_EQ(effect_of_beginning(beginning), Effect::server) << beginning;
    for (auto const* beginning : {"SELECT ", "ALTER INDEX [", "BACKUP DATABASE [", "INSERT t VALUES ('"})
        EXPECT_EQ(effect_of_beginning(beginning), Effect::none) << beginning;
}

TEST(Forget, EverythingThatIsAssignedSomewhere) {
    Variables variables{{"@a", {Value::Kind::text, "x"}}, {"@b", {Value::Kind::text, "x"}}};
    forget(parse(Batch::of_file("s.sql", "WHILE 1 = 1 BEGIN TRY SET @A = 'y' END TRY BEGIN CATCH END CATCH"))
               .statements,
           variables);
    EXPECT_EQ(variables["@a"], Value());
    EXPECT_EQ(variables["@b"].text, "x");
}

}  // namespace
}  // namespace ssbroute::formats
