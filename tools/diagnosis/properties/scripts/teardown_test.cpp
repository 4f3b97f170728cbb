// Scripts that end by removing things: a demo's teardown is skipped, and any other cleanup is applied.
#include <gtest/gtest.h>
#include <string>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::teardown {
namespace {

std::string const setup =
    "CREATE DATABASE Shop USE Shop CREATE QUEUE Q\n"
    "CREATE SERVICE Till ON QUEUE Q CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])\nGO\n";
std::string const dialog = "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF\nGO\n";
std::string const drop_services = "DROP SERVICE Till DROP SERVICE Stock DROP QUEUE Q";

std::string procedure(std::string const& name) { return "CREATE PROCEDURE " + name + " AS " + dialog; }

std::string demo(std::string const& script) { return verdicts_of({{"demo.sql", setup + script}}); }

TEST(Teardown, IsSkippedIfNoDialogCouldBeginAfterIt) {
    EXPECT_EQ(demo(dialog + "USE master DROP DATABASE Shop"), "+");
    EXPECT_EQ(demo(dialog + drop_services), "+");
    EXPECT_EQ(demo(procedure("A") + "DROP PROCEDURE A " + drop_services), "+");
}

TEST(Teardown, DoesNotHideAnEarlierFault) {
    EXPECT_EQ(demo("DROP ROUTE AutoCreatedLocal " + dialog + drop_services), "-");
}

TEST(Cleanup, IsAppliedIfADialogCouldBeginAfterIt) {
    EXPECT_EQ(demo(dialog + "DROP SERVICE Stock"), "-");
    EXPECT_EQ(demo(procedure("A") + drop_services), "-");
    EXPECT_EQ(demo(procedure("A") + procedure("B") + "DROP PROCEDURE A DROP ROUTE AutoCreatedLocal"), "-");
}

TEST(Teardown, MayTestForExistenceOrBeOptionalAsAWhole) {
    EXPECT_EQ(demo(procedure("A") + "IF OBJECT_ID('A') IS NOT NULL DROP PROCEDURE A " + drop_services), "+");
    EXPECT_EQ(demo(procedure("A") + "IF @done = 1 BEGIN DROP PROCEDURE A DROP SERVICE Stock END"), "+");
    EXPECT_EQ(demo(procedure("A") + "IF 1 = 0 DROP PROCEDURE A DROP SERVICE Stock"), "-");
    EXPECT_EQ(demo(procedure("A") + "DROP SERVICE Stock USE master IF @done = 1 DROP DATABASE Shop"), "?");
}

TEST(Cleanup, LeavesOutAnEarlierDialogWhoseSenderItDrops) {
    EXPECT_EQ(demo(dialog + "DROP SERVICE Till"), "");
    EXPECT_EQ(demo("DROP SERVICE Till " + dialog), "-");
}

TEST(Cleanup, KeepsADialogWhoseSendingServiceMayRemain) {
    EXPECT_EQ(demo(dialog + "BEGIN TRAN DROP SERVICE Till ROLLBACK"), "?");
    EXPECT_EQ(demo(dialog + "BEGIN TRAN DROP SERVICE Till COMMIT"), "");
}

TEST(Cleanup, PutsTheFaultOfAProcedureThatMayRemainInDoubt) {
    auto const migration = [](std::string const& script) {
        return verdicts_of({{"1.sql", setup + procedure("A")},
                            {"2.sql", "USE Shop ALTER DATABASE Shop SET DISABLE_BROKER\nGO\n" + script}});
    };
    for (auto const* script :
         {"BEGIN TRAN DROP PROCEDURE A ROLLBACK", "BEGIN TRAN DROP PROCEDURE A",
          "BEGIN TRAN\nGO\nALTER PROCEDURE A AS PRINT 1\nGO\nROLLBACK", "IF RAND() > 0.5 DROP PROCEDURE A",
          "IF RAND() > 0.5 RETURN IF OBJECT_ID('A') IS NOT NULL DROP PROCEDURE A"})
        EXPECT_EQ(migration(script), "?") << script;
    for (auto const* script :
         {"BEGIN TRAN DROP PROCEDURE A COMMIT BEGIN TRAN ROLLBACK",
          "IF OBJECT_ID('A') IS NOT NULL DROP PROCEDURE A",
          "IF OBJECT_ID('A') IS NULL PRINT 1 ELSE DROP PROCEDURE A",
          "IF RAND() > 0.5 DROP PROCEDURE A\nGO\nCREATE OR ALTER PROCEDURE A AS PRINT 1"})
        EXPECT_EQ(migration(script), "") << script;
}

TEST(Teardown, PutsInDoubtWhatItsScriptDidNotCreate) {
    auto const migration = [](std::string const& more) {
        return verdicts_of({{"1.sql", setup + procedure("A")},
                            {"2.sql", "USE Shop\nGO\n" + procedure("B") + "DROP PROCEDURE B " + more}});
    };
    EXPECT_EQ(migration(""), "+");
    EXPECT_EQ(migration("DROP SERVICE Stock"), "?");
}

TEST(Teardown, PutsInDoubtWhatALaterFileNeeds) {
    auto const followed_by = [](std::string const& later) {
        return verdicts_of({{"1.sql", setup + dialog + drop_services}, {"2.sql", later}});
    };
    EXPECT_EQ(followed_by("USE Shop\nGO\n" + procedure("A")), "?");
    EXPECT_EQ(
        followed_by("CREATE DATABASE Lab USE Lab CREATE QUEUE Q CREATE SERVICE Ping ON QUEUE Q ([DEFAULT])\n"
                    "BEGIN DIALOG @h FROM SERVICE Ping TO SERVICE 'Ping' WITH ENCRYPTION = OFF"),
        "++");
}

TEST(Teardown, OwnsEveryChangeToADatabaseThatItsScriptCreates) {
    auto const cleanup = dialog + drop_services + " ALTER DATABASE Shop SET DISABLE_BROKER";
    EXPECT_EQ(demo(cleanup), "+");
    EXPECT_EQ(verdicts_of({{"demo.sql", setup.substr(setup.find("USE")) + cleanup}}), "?");
}

TEST(Teardown, EndsWhereAQueueIsActivated) {
    auto const cleanup = procedure("A") + "DROP PROCEDURE A ALTER QUEUE Q WITH ACTIVATION ";
    EXPECT_EQ(demo(cleanup + "(STATUS = OFF)"), "+");
    EXPECT_EQ(demo(cleanup + "(PROCEDURE_NAME = Reader, STATUS = ON)"), "");
}

TEST(Teardown, MayBeFollowedByUnrelatedDynamicSql) {
    EXPECT_EQ(demo(procedure("A") + "DROP PROCEDURE A EXEC ('DROP TABLE Log')"), "+");
    EXPECT_EQ(demo(procedure("A") + "DROP PROCEDURE A EXEC ('CREATE QUEUE Spare')"), "");
}

TEST(Teardown, SparesAnEarlierSenderThatIsTornDownItself) {
    auto const followed_by_demo = [](std::string const& cleanup) {
        return verdicts_of({{"1.sql", setup + procedure("A") + cleanup},
                            {"2.sql", "USE Shop CREATE ROUTE R WITH ADDRESS = 'LOCAL'\nGO\n" +
                                          procedure("B") + "DROP PROCEDURE B DROP ROUTE R"}});
    };
    EXPECT_EQ(followed_by_demo("DROP PROCEDURE A"), "+");
    EXPECT_EQ(followed_by_demo(""), "?");
}

TEST(Teardown, DoesNotOutlastItsDatabase) {
    auto const twice = [](std::string const& cleanup, std::string const& start) {
        return verdicts_of({{"1.sql", setup + dialog + cleanup}, {"2.sql", start + dialog}});
    };
    EXPECT_EQ(twice(drop_services, "DROP DATABASE Shop " + setup), "+");
    EXPECT_EQ(twice("USE master DROP DATABASE Shop", setup), "+");
    EXPECT_NE(twice("USE master DROP DATABASE Shop",
                    "CREATE DATABASE Shop USE Shop CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q ")
                  .back(),
              '+');
}

TEST(Teardown, LeavesNoDefiniteFaultInADatabaseThatIsRecreatedWithOtherServices) {
    auto const recreated_with = [](std::string const& service) {
        return verdicts_of({{"1.sql", setup + dialog + "USE master DROP DATABASE Shop"},
                            {"2.sql", "CREATE DATABASE Shop USE Shop CREATE QUEUE Q CREATE SERVICE " +
                                          service + " ON QUEUE Q"}});
    };
    EXPECT_EQ(recreated_with("Till"), "?");
    EXPECT_EQ(recreated_with("Ping"), "");
}

TEST(Teardown, IsKeptInASavedImport) {
    Source const saved{"1.json",
                       formats::write_import(import_of({{"1.sql", setup + dialog + drop_services}})).dump()};
    EXPECT_EQ(verdicts_of({saved}), "+");
    EXPECT_EQ(verdicts_of({saved, {"2.sql", "USE Shop\nGO\n" + procedure("A")}}), "?");
}

TEST(Teardown, PutsAnEndpointInDoubtForALaterFile) {
    auto const followed_by = [](std::string const& cleanup) {
        return verdicts_of(
                   {{"1.sql", working_setup + cleanup},
                    {"2.sql",
                     ":connect store\nUSE Books CREATE ROUTE Out WITH SERVICE_NAME = 'Depot', ADDRESS = "
                     "'TCP://depot:4022'\n"
                     "BEGIN DIALOG @h FROM SERVICE Ledger TO SERVICE 'Depot' WITH ENCRYPTION = OFF\nGO\n"
                     ":connect depot\nUSE Yard CREATE ROUTE Books WITH SERVICE_NAME = 'Ledger', ADDRESS = "
                     "'TCP://store:4022'"}})
            .back();
    };
    EXPECT_EQ(followed_by("USE master DROP DATABASE Store"), '+');
    EXPECT_EQ(followed_by("USE master DROP DATABASE Store DROP ENDPOINT Gate"), '?');
}

}  // namespace
}  // namespace ssbroute::scripts::teardown
