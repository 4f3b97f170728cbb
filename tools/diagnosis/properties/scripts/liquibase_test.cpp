// Liquibase changelogs that follow a working setup.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"
#include "diagnosis/test_support/imports.hpp"

namespace ssbroute::scripts::changelogs {
namespace {

void expect_verdicts(std::string const& verdicts, std::string const& changeset,
                     std::string const& remark = "") {
    SCOPED_TRACE(changeset);
    std::vector<Source> const files = {
        {"setup.sql", working_setup},
        {"log.sql", "--liquibase formatted sql\n:connect store\nUSE Store\n--changeset ann:1 " + changeset}};
    EXPECT_EQ(verdicts_of(files), verdicts);
    auto const imported = import_of(files);
    for (auto const& one : imported.reported) EXPECT_FALSE(one.can_fail_check()) << one.message;
    if (remark.empty()) return;
    EXPECT_THAT(test::said(imported), testing::Contains(testing::HasSubstr(remark)));
}

TEST(Liquibase, AConditionalChangesetIsInDoubt) {
    for (std::string const name : {"context", "contextFilter", "labels", "ignore"})
        expect_verdicts("++?", name + ":true\r\nDROP ROUTE Out", "changeset with " + name);
    expect_verdicts("++?", "\n--precondition-sql-check expectedResult:1 SELECT 1\nDROP ROUTE Out",
                    "precondition");
}

TEST(Liquibase, OtherAttributesRaiseNoDoubt) {
    for (std::string const attribute : {"ignore:false", "endDelimiter:go", "endDelimiter:\";\"",
                                        "rollbackEndDelimiter:/", "runOnChange:true"})
        expect_verdicts("++-", attribute + "\r\nDROP ROUTE Out");
}

TEST(Liquibase, TheDoubtCoversExactlyOneChangeset) {
    expect_verdicts("++?", "context:lab\nPRINT 1\nGO\nDROP ROUTE Out");
    expect_verdicts("++-", "context:lab\nPRINT 1\n--changeset ann:2\nDROP ROUTE Out");
}

TEST(Liquibase, IgnoredLinesCanHoldProseAndSpanChangesets) {
    expect_verdicts("++?", "\n--ignoreLines:start\n--changeset ann:2\nDROP ROUTE Out\n--ignoreLines:end",
                    "ignoreLines");
    expect_verdicts("++-", "\n--ignoreLines:1\nSELECT Ann's rows\n--changeset ann:2\nDROP ROUTE Out");
}

TEST(Liquibase, AProcedureDoesNotHideStatementsAfterACustomDelimiter) {
    for (std::string const delimiter : {"/", "^/$"})
        expect_verdicts("++?",
                        "endDelimiter:" + delimiter + "\nCREATE PROC P AS SELECT 1\n/\nDROP ROUTE Out\n/\n",
                        "endDelimiter");
}

TEST(Liquibase, AChangeAfterAProcedureOrViewIsInDoubt) {
    for (std::string const attribute : {"", "endDelimiter:;", "splitStatements:true"})
        for (std::string const module :
             {"CREATE PROC P AS BEGIN SELECT CASE WHEN 1 = 1 THEN 1 END; END;",
              "CREATE VIEW V AS SELECT 1 AS x;", "CREATE PROC P AS SELECT 1\r\n/\r",
              "CREATE VIEW V AS SELECT 1 x; CREATE PROC P AS BEGIN TRAN;"})
            expect_verdicts("++?", attribute + "\n" + module + "\nDROP ROUTE Out");
    expect_verdicts("++?", "\nCREATE PROC P AS BEGIN DROP ROUTE Out; END;\nEXEC P;");
    expect_verdicts("++?", "\nCREATE VIEW V AS SELECT 1 x;\nEXEC('DROP ROUTE Out');");
}

TEST(Liquibase, AStatementStaysInItsProcedureWithoutSplitting) {
    for (std::string const attribute : {"splitStatements:false", "endDelimiter:GO"})
        expect_verdicts("+++", attribute + "\nCREATE PROC P AS SELECT 1;\nDROP ROUTE Out;", "does not run");
    expect_verdicts("+++", "\nCREATE PROC P AS BEGIN END CONVERSATION @h; DROP ROUTE Out; END;");
    expect_verdicts("+++", "\nCREATE PROC P AS SELECT ';' -- ;\nDROP ROUTE Out");
}

TEST(Liquibase, OtherStatementsAfterAProcedureRaiseNoDoubt) {
    expect_verdicts("+++",
                    "\nCREATE PROC P AS SELECT 1;\nGRANT EXECUTE ON P TO Ann;\n"
                    "ALTER QUEUE TillQueue WITH ACTIVATION (PROCEDURE_NAME = P);");
    expect_verdicts("++-",
                    "\nCREATE PROC P AS SELECT 1; BEGIN TRAN; COMMIT;\n--changeset ann:2\nDROP ROUTE Out");
    expect_verdicts("+++-",
                    "\nCREATE PROC P AS DECLARE @h uniqueidentifier;\n"
                    "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Far' WITH ENCRYPTION = OFF;");
}

TEST(Liquibase, ASlashSeparatesOrdinaryStatements) {
    expect_verdicts("++-", "\nCREATE QUEUE Spare\n/\nDROP ROUTE Out\n/\n");
}

TEST(Liquibase, APropertyIsAnUnknownValue) {
    for (std::string const statement :
         {"ALTER ROUTE Out WITH ADDRESS = '${x}'", "ALTER ENDPOINT Gate AS TCP (LISTENER_PORT = ${x})",
          "IF '${x}' = 'lab' DROP ROUTE Out"})
        expect_verdicts("++?", "\n" + statement, "${x}");
    expect_verdicts("???", "\nDROP ROUTE ${x}");
    expect_verdicts("+++",
                    "\nCREATE ROUTE Far WITH SERVICE_NAME = 'Far', LIFETIME = ${x}, ADDRESS = 'LOCAL'");
    expect_verdicts("+++", "\nCREATE QUEUE Spare INSERT INTO ${x}.Log VALUES ('${y}')");
    EXPECT_EQ(verdicts_after("IF '${x}' = 'lab' DROP ROUTE Out"), "+++");
}

TEST(Liquibase, AChangesetForAnotherDbmsIsInDoubt) {
    for (std::string const list : {"oracle", "h2,postgresql", "!mssql", "none"})
        expect_verdicts("++?", "dbms:" + list + "\nDROP ROUTE Out", "dbms");
    for (std::string const list : {"mssql", "oracle,MSSQL", "!h2,!db2", "all"})
        expect_verdicts("++-", "dbms:" + list + "\nDROP ROUTE Out");
}

TEST(Liquibase, ACommentMayFollowASlash) {
    expect_verdicts("++?", "\nCREATE PROC P AS SELECT 1\n/ -- done\nDROP ROUTE Out");
    expect_verdicts("+++", "\nCREATE PROC P AS SELECT 1\n/ 2\nDROP ROUTE Out");
}

TEST(Liquibase, EachProcedureOfAChangesetCanBeCalled) {
    std::string const two = "\nCREATE PROC P AS SELECT 1;\nCREATE PROC Q AS BEGIN DROP ROUTE Out; END;\n";
    expect_verdicts("++?", two + "--changeset ann:2\nEXEC Q");
    expect_verdicts("+++", two + "--changeset ann:2\nEXEC P");
}

}  // namespace
}  // namespace ssbroute::scripts::changelogs
