#include "diagnosis/import/recognizer.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

using namespace std::string_literals;
using testing::HasSubstr;
using testing::SizeIs;

enum class Kind { script, tables, json, none };

Kind kind_of(std::string text, std::string name = "-") {
    auto const recognized = recognize({std::move(name), std::move(text)});
    if (!recognized) return Kind::none;
    if (std::holds_alternative<ScriptText>(recognized->content)) return Kind::script;
    return std::holds_alternative<Tables>(recognized->content) ? Kind::tables : Kind::json;
}

std::string refusal_of(std::string text) {
    auto const recognized = recognize(decoded(Source{"-", std::move(text)}));
    EXPECT_FALSE(recognized);
    return recognized ? "" : recognized.error().message;
}

std::string script_in(std::string text) {
    return std::get<ScriptText>(recognize({"-", std::move(text)}).value().content).text;
}

constexpr auto exported_routes = "name,remote_service_name,broker_instance,address\nR,Svc,NULL,LOCAL\n";

TEST(Recognize, DetectsScripts) {
    for (std::string const script :
         {"USE Sales", "use [Two words];\ngo\n",
          "-- Routes\n/* of\n Sales */\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'", ":setvar a b\n",
          "-- nothing but a comment\n", "SELECT name, address\nFROM sys.routes", "declare @x int\n",
          "if exists (select 1) print 'x'", ";WITH x AS (SELECT 1) SELECT * FROM x",
          "[dbo].[Procedure] 1\nGO\n", "sp_help 'a', 'b'\nGO\n",
          "Please run this:\n\nUSE Sales\nGO\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n",
          "select name, address into #r\nfrom sys.routes\n"})
        EXPECT_EQ(kind_of(script), Kind::script) << script;
    EXPECT_EQ(kind_of("something()", "a.sql"), Kind::script);
}

TEST(Recognize, DetectsExportsAndItsOwnJson) {
    EXPECT_EQ(kind_of(exported_routes), Kind::tables);
    EXPECT_EQ(kind_of(exported_routes, "routes.sql"), Kind::tables);
    EXPECT_EQ(kind_of("SELECT * FROM sys.routes\nGO\n"s + exported_routes), Kind::tables);
    EXPECT_EQ(kind_of(R"({"databases": [{"name": "msdb"}]})"), Kind::json);
    EXPECT_EQ(kind_of(R"({"instance": {"databases": [{"name": "msdb"}]}})"), Kind::json);
}

TEST(Recognize, RemovesEmailQuotingAndPrompts) {
    EXPECT_EQ(script_in("Hello,\n> USE Sales\n> > GO\n>\n"), "Hello,\nUSE Sales\nGO\n\n");
    EXPECT_EQ(script_in("1> USE Sales\n2> GO\n1> 2> GO"), "USE Sales\nGO\nGO");
    EXPECT_EQ(script_in("SELECT 1 WHERE 2\n> 1\n"), "SELECT 1 WHERE 2\n> 1\n");
    EXPECT_EQ(kind_of("> name,address,remote_service_name\n> A,LOCAL,NULL\n"), Kind::tables);
    auto const box = recognize({"-",
                                "┌──────┬─────────┐\n│ name │ address │\n├──────┼─────────┤\n│ A    │ LOCAL  "
                                " │\n└──────┴─────────┘\n"});
    EXPECT_THAT(std::get<Tables>(box.value().content).of_views.at(0).rows, SizeIs(1));
}

TEST(Recognize, ReadsTablesAlignedWithNoBreakSpaces) {
    auto const recognized =
        recognize({"-", "name\u00A0\u00A0 address\n---- \u00A0-------\nA\u00A0\u00A0\u00A0 \u00A0LOCAL\n"});
    EXPECT_THAT(std::get<Tables>(recognized.value().content).of_views.at(0).rows.at(0).cells, SizeIs(2));
}

TEST(Recognize, ClassifiesMarkdownByItsContent) {
    EXPECT_EQ(kind_of("# Routes\n\n| name | address |\n|---|---|\n| A | LOCAL |\n", "a.md"), Kind::tables);
    EXPECT_EQ(kind_of("# Routes\n\n```sql\nUSE Sales\n```\n", "a.md"), Kind::script);
    EXPECT_EQ(kind_of("```\nUSE Sales\n```\n"), Kind::script);
    EXPECT_EQ(kind_of("# Routes\n\nThere are none.\n", "a.md"), Kind::none);
}

TEST(Recognize, DescribesUnrecognizedText) {
    struct Example {
        std::string text;
        std::string look;
    };
    std::vector<Example> const examples = {
        {"PK\x03\x04\x14\0\0"s, "Excel workbook (.xlsx)"},
        {"\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1"s, "Excel workbook (.xls)"},
        {"<!DOCTYPE html>\n<html><pre>\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n</pre></html>",
         "a web page (HTML)"},
        {"<?xml version=\"1.0\"?><ShowPlanXML><x/></ShowPlanXML>", "an execution plan"},
        {"<deadlock><victim-list/></deadlock>", "XML without rows"},
        {"AutoCreatedLocal\t65536\t1\tNULL\tNULL\tNULL\tLOCAL\tNULL\n", "Copy with Headers"},
        {"AutoCreatedLocal,65536,1,NULL,NULL,NULL,LOCAL,NULL\nR,1,1,S,NULL,NULL,TCP://a:1,NULL\n",
         "Copy with Headers"},
        {"AutoCreatedLocal          NULL        LOCAL     \n", "Copy with Headers"},
        {"name,value,value_in_use\nremote access,1,1\n",
         "a table with the columns name, value, value_in_use"},
        {"name       object_id\n---------- ---------\nx                  1\n",
         "a table with the columns name, object_id"},
        {R"({"route": 1})", "the members instances, instance or databases"},
        {"[]", "JSON that has neither"},
        {R"([{"name":"R","addr)", "the JSON is cut off here"},
        {"2026-03-02 08:00:03.11 Server      Starting up.\n2026-03-02 08:00:09.42 spid30s     Ready.\n",
         "found other text"},
        {"Dear colleagues,\nIf you can, look at the routes.\n", "found other text"},
        {"$server = 'x'\nInvoke-Sqlcmd -Query @\"\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n\"@\n",
         "a program in another language"},
        {"", "the file is empty"},
        {" \r\n", "the file is empty"},
        {exported_routes + "\nGO\nDROP ROUTE R\nGO\n"s, "save them in two files"},
    };
    for (auto const& [text, look] : examples) EXPECT_THAT(refusal_of(text), HasSubstr(look)) << text;
}

TEST(Recognize, RejectsOversizedInput) {
    EXPECT_THAT(refusal_of(std::string(largest_source + 1, ' ')), HasSubstr("limit of 32 MB"));
}

}  // namespace
}  // namespace ssbroute::formats
