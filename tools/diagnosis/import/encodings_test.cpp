// Scripts and exports in other code pages, and with byte order marks in the middle.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "diagnosis/test_support/imports.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// The services of the routes in the database Yard, or else the error.
std::vector<std::string> routed_in_yard(std::string const& name, std::string const& bytes) {
    auto const result = import({{"", {decoded(Source{name, bytes})}}}, test::import_options());
    if (!result) return {result.error().message};
    std::vector<std::string> services;
    for (auto const* route : result->instances.front().instance.database("Yard")->routes.as_given())
        if (route->remote_service_name) services.push_back(route->remote_service_name->text());
    return services;
}

std::vector<std::string> routed_after(std::string const& line) {
    return routed_in_yard(
        "a.sql",
        "USE Yard CREATE ROUTE R WITH SERVICE_NAME = N'Kr\u00E4ne', ADDRESS = 'TCP://a:1'\nGO\n" + line);
}

TEST(OtherCodePage, IsHarmlessInCommentsStringsAndQuotedNames) {
    for (auto const* line :
         {"-- \xCA\xF0", "/* \xCA */", "PRINT N'\xCA'", "CREATE TABLE [\xCA] (\"\xF0\" int)",
          "EXEC ('PRINT 1 -- \xCA')", "CREATE PROCEDURE [\xCA] AS SELECT 1",
          ":setvar Note \xCA\nPRINT '$(Note)'", "GO -- \xCA", "SELECT 1 AS [a]]\xCA]"})
        EXPECT_THAT(routed_after(line), ElementsAre("Kr\u00E4ne")) << testing::PrintToString(line);
}

TEST(OtherCodePage, IsRefusedInCodeAndInNamesThatMatter) {
    for (auto const* line :
         {"DROP\xA0ROUTE R", "EXEC('DROP\xA0ROUTE R')", "SELECT 1 AS [\x83]] DROP ROUTE R", "USE [\xCA]",
          "DROP ROUTE [\xCA]", "DROP SERVICE [\xCA]", "CREATE QUEUE [\xCA]",
          "ALTER ROUTE R WITH SERVICE_NAME = '\xCA'", "ALTER ROUTE R WITH ADDRESS = 'TCP://\xCA:1'",
          "EXEC ('DROP ROUTE [\xCA]')", ":r \xCA.sql", ":connect \xCA", ":setvar \xCA 1",
          "DECLARE @to sysname = '\xCA' BEGIN DIALOG @h FROM SERVICE A TO SERVICE @to",
          "CREATE PROCEDURE [\xCA] AS BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B'"})
        EXPECT_THAT(routed_after(line), ElementsAre("line 3: " + std::string(not_utf_8)))
            << testing::PrintToString(line);
}

TEST(OtherCodePage, IsRefusedInTheNamesOfAnExport) {
    std::string const header = "db,name,remote_service_name,broker_instance,address,remark\n";
    EXPECT_THAT(routed_in_yard("a.csv", header + "Yard,R,Crane,,LOCAL,\xCA\n"), ElementsAre("Crane"));
    EXPECT_THAT(routed_in_yard("a.csv", header + "Yard,R,Kr\xE4ne,,LOCAL,\n"),
                ElementsAre(HasSubstr("UTF-8")));
}

TEST(OtherCodePage, IsRefusedInOurJsonWhichMayHaveARealReplacementCharacter) {
    auto const instance = [](std::string const& service) {
        return R"({"databases": [{"name": "msdb"}, {"name": "Yard", "routes": [{"name": "R", "address": "LOCAL",)"
               R"("remote_service_name": ")" +
               service + R"("}]}]})";
    };
    EXPECT_THAT(routed_in_yard("a.json", instance("\xCA")), ElementsAre(HasSubstr("UTF-8")));
    EXPECT_THAT(routed_in_yard("a.json", instance("\uFFFD")), ElementsAre("\uFFFD"));
}

TEST(ReplacementCharacter, InValidUtf8GetsNoAdviceToSaveAsUtf8) {
    auto const is_explained =
        ElementsAre(testing::AllOf(HasSubstr("U+FFFD"), testing::Not(HasSubstr("UTF-8"))));
    EXPECT_THAT(routed_after("DROP ROUTE [\uFFFD]"), is_explained);
    EXPECT_THAT(routed_in_yard("a.csv", "db,name,service_id\nYard,Kr\uFFFDne,1\n"), is_explained);
    EXPECT_THAT(routed_in_yard("a.csv", "db,name\uFFFD,service_id\nYard,Crane,1\n"), is_explained);
    EXPECT_THAT(routed_in_yard("a.sqlproj",
                               "<Project><ItemGroup><Build Include='\uFFFD.sql'/></ItemGroup></Project>"),
                is_explained);
}

TEST(TrailingSpace, StaysInAServiceNameUnlessTheClientPadsValues) {
    auto const routed = [](std::string const& database_header, std::string const& row) {
        return routed_in_yard(
            "a.csv",
            database_header + ",name,broker_instance,address,remote_service_name\r\n" + row + "\r\n");
    };
    EXPECT_THAT(routed("db", "Yard,R,,LOCAL,Crane  "), ElementsAre("Crane  "));
    EXPECT_THAT(routed("db", "Yard,R,,LOCAL,Crane"), ElementsAre("Crane"));
    EXPECT_THAT(routed("db ", "Yard,R,,LOCAL,Crane "), ElementsAre("Crane"));
    EXPECT_THAT(routed("db", "Yard, R,,LOCAL,Crane "), ElementsAre("Crane"));
    EXPECT_THAT(routed("db", "Yard ,R,,LOCAL,Crane"), ElementsAre("Crane"));
    EXPECT_THAT(routed("db", "Yard,R,,LOCAL,NULL "), ElementsAre());
}

TEST(TrailingSpace, StaysInTheNameOfAServiceButNotOfARoute) {
    auto const result =
        import({{"",
                 {{"a.tsv",
                   "db\tname\tservice_id\nYard\tCrane \t1\n\n"
                   "db\tname\tremote_service_name\tbroker_instance\taddress\nYard\tR \t\t\tLOCAL\n"}}}},
               test::import_options())
            .value();
    auto const& yard = *result.instances.front().instance.database("Yard");
    EXPECT_THAT(yard.services, testing::Contains(ServiceName("Crane ")));
    EXPECT_EQ(yard.routes.as_given().front()->name, "R");
}

TEST(ByteOrderMark, IsACharacterInAStringAndWhiteSpaceBetweenTokens) {
    auto const both = ElementsAre("\uFEFFA", "B");
    EXPECT_THAT(
        routed_in_yard(
            "a.sql",
            "USE Yard\n\uFEFFGO\uFEFF-- next\n\uFEFF:setvar S B\nCREATE ROUTE A WITH SERVICE_NAME = "
            "'\uFEFFA', ADDRESS = 'LOCAL'\uFEFFCREATE ROUTE B WITH SERVICE_NAME = '$(S)', ADDRESS = 'LOCAL'"),
        both);
    std::string const header = "db\tname\tremote_service_name\tbroker_instance\taddress\n";
    EXPECT_THAT(routed_in_yard(
                    "a.tsv", header + "Yard\tA\t\uFEFFA\t\tLOCAL\n\uFEFF" + header + "Yard\tB\tB\t\tLOCAL\n"),
                both);
    std::string const a =
        "{\"db\":\"Yard\",\"name\":\"A\",\"remote_service_name\":\"\uFEFFA\",\"address\":\"LOCAL\"}";
    std::string const b = R"({"db":"Yard","name":"B","remote_service_name":"B","address":"LOCAL"})";
    EXPECT_THAT(routed_in_yard("a.json", "[" + a + "] \uFEFF[" + b + "]"), both);
    EXPECT_THAT(routed_in_yard("a.json", "[\n\uFEFF" + a + ",\n\uFEFF" + b + "]"), both);
    EXPECT_THAT(routed_in_yard("a.xml",
                               "<row db='Yard' name='A' remote_service_name='\uFEFFA' address='LOCAL'/>\uFEFF"
                               "<row db='Yard' name='B' remote_service_name='B' address='LOCAL'/>"),
                both);
}

TEST(ConsoleCodes, AreRemovedFromScripts) {
    EXPECT_THAT(routed_in_yard("a.sql",
                               "\x1B[1mUSE Yard\x1B[0m -- here\rGO\rCREATE ROUTE R WITH SERVICE_NAME = 'A', "
                               "ADDRESS = 'LOCAL'\r\x1A"),
                ElementsAre("A"));
}

}  // namespace
}  // namespace ssbroute::formats
