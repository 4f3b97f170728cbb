#include "diagnosis/import/exports/tables.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <random>
#include <string>

namespace ssbroute::formats {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

// Formats rows as `name=A address=LOCAL`, omitting columns without a cell.
std::string text(Table const& table, Row const& row) {
    std::vector<std::string> cells;
    for (auto const& cell : row.cells) cells.push_back(table.columns.at(cell.column) + "=" + cell.text);
    return fmt::format("{}", fmt::join(cells, " "));
}

std::vector<std::string> texts(Table const& table) {
    std::vector<std::string> result;
    for (auto const& row : table.rows) result.push_back(text(table, row));
    return result;
}

// Expects exactly one table and no faults.
std::vector<std::string> only_rows(std::string const& input) {
    auto const tables = find_tables(input);
    EXPECT_THAT(tables.faults, IsEmpty()) << tables.faults.front().message << input;
    EXPECT_FALSE(tables.end) << tables.end->message << input;
    EXPECT_THAT(tables.of_views, SizeIs(1)) << input;
    return tables.of_views.size() == 1 ? texts(tables.of_views.front()) : std::vector<std::string>();
}

std::string placed(Fault const& fault) {
    return fmt::format("{}:{} {}", fault.position.line, fault.position.column, fault.message);
}

// Formats faults as `LINE:COLUMN MESSAGE`.
std::vector<std::string> faults(std::string const& input) {
    std::vector<std::string> result;
    for (auto const& one : find_tables(input).faults) result.push_back(placed(one));
    return result;
}

std::string end_of(std::string const& input) {
    auto const tables = find_tables(input);
    return tables.end ? placed(*tables.end) : "";
}

Position position(std::size_t line, std::size_t column) { return {line, column}; }

std::string repeated(std::string_view piece, std::size_t times) {
    std::string result;
    result.reserve(piece.size() * times);
    for (std::size_t i = 0; i < times; ++i) result += piece;
    return result;
}

// Wraps lines as sqlcmd and SSMS do.
std::string broken_every(std::size_t length, std::string_view text, std::string_view line_end = "\n") {
    std::string result;
    for (std::size_t at = 0; at < text.size(); at += length)
        result += std::string(text.substr(at, length)) + std::string(line_end);
    return result;
}

// The rows that each of the following layouts contains.
auto const two_routes = ElementsAre("name=AutoCreatedLocal address=LOCAL", "name=To Parts address=TCP://a:1");

// Delimited tables.

TEST(DelimitedTable, AcceptsAnySeparator) {
    for (std::string const separator : {",", ";", "\t", "|", "~", "^"})
        EXPECT_THAT(only_rows("name" + separator + "address\r\nAutoCreatedLocal" + separator +
                              "LOCAL\r\nTo Parts" + separator + "TCP://a:1\r\n"),
                    two_routes)
            << separator;
}

TEST(DelimitedTable, IgnoresTextAbove) {
    auto const table = std::string("name,address\nAutoCreatedLocal,LOCAL\nTo Parts,TCP://a:1\n");
    for (std::string const above :
         {"sep=,\n", "#TYPE System.Data.DataRow\n", "Routes of Sales, March\n\n", "# taken: today\n", "```\n",
          "Routes,\n", "SELECT name, address FROM sys.routes;\n",
          "SELECT name,\naddress\nFROM sys.routes\nGO\n", "/*\nname,address\nX,Y\n*/\n"})
        EXPECT_THAT(only_rows(above + table), two_routes) << above;
}

TEST(DelimitedTable, IgnoresTextBelow) {
    auto const table = std::string("name,address\nAutoCreatedLocal,LOCAL\nTo Parts,TCP://a:1\n");
    for (std::string const below :
         {"(2 rows affected)\n", "\n(2 rows affected)\n\nCompletion time: 2026-03-02T10:17:58+01:00\n",
          "```\nIs that right?\n", ",\n,\n\n", "\n\nRegards\n"})
        EXPECT_THAT(only_rows(table + below), two_routes) << below;
}

TEST(DelimitedTable, EndsWhereASentenceFollows) {
    EXPECT_THAT(only_rows("name,remote_service_name,broker_instance,address\nA,,,L\n\nRegards, Bob\n"),
                ElementsAre("name=A address=L"));
}

TEST(DelimitedTable, TrimsUnquotedValues) {
    EXPECT_THAT(only_rows(" name , address\n AutoCreatedLocal , LOCAL \n \"To Parts\" , TCP://a:1\xC2\xA0\n"),
                two_routes);
    EXPECT_THAT(only_rows("name,address\n\" A, \"\"b\"\"\nc\",\"\"\n"),
                ElementsAre("name= A, \"b\"\nc address="));
}

TEST(DelimitedTable, SkipsEmptyRows) {
    for (std::string const empty : {",", R"("","")"})
        EXPECT_THAT(only_rows("name,address\nAutoCreatedLocal,LOCAL\n" + empty + "\nTo Parts,TCP://a:1\n"),
                    two_routes)
            << empty;
}

TEST(DelimitedTable, StartsANewTableAtEachHeader) {
    auto const tables = find_tables(
        "name,address\nA,L\nname,address\nB,L\n\n(1 row affected)\n\nname,service_id\nC,1\n\nD,2\n");
    EXPECT_THAT(tables.faults, IsEmpty());
    ASSERT_THAT(tables.of_views, SizeIs(3));
    EXPECT_THAT(texts(tables.of_views[1]), ElementsAre("name=B address=L"));
    EXPECT_THAT(texts(tables.of_views[2]), ElementsAre("name=C service_id=1", "name=D service_id=2"));
}

TEST(DelimitedTable, RecordsThePositionsOfValues) {
    auto const tables = find_tables("\n\nname,address\n\u00e9,L\n\"a\nb\",\"M\"\nc,N\n");
    auto const& table = tables.of_views.at(0);
    EXPECT_EQ(table.position, position(3, 1));
    EXPECT_EQ(table.rows.at(0).cells.at(1).position, position(4, 3));
    EXPECT_EQ(table.rows.at(1).cells.at(1).position, position(6, 4));
    EXPECT_EQ(table.rows.at(2).position, position(7, 1));
}

TEST(DelimitedTable, ReportsMalformedRows) {
    EXPECT_THAT(faults("name,address\nA\nB,L\nC,L,x\nD,L,,\n"),
                ElementsAre("2:1 expected 2 values, as the header has, found 1",
                            "4:1 expected 2 values, as the header has, found 3"));
    EXPECT_THAT(faults("name,address\nA,\"L\nB,L\n"),
                ElementsAre(HasSubstr("2:3 this quoted value has no closing")));
    EXPECT_THAT(faults("name,address\nA,\"L\"x\nB,L\n"), ElementsAre(HasSubstr("2:6 expected a separator")));
}

// Ruled tables.

TEST(RuledTable, IsReadInEachClientsLayout) {
    // sqlcmd and SSMS; without padding; with a separator; PowerShell; mssql-cli; psql and DBeaver; Markdown;
    // a box.
    for (std::string const drawn : {
             "name             address   \n---------------- ----------\nAutoCreatedLocal LOCAL     \nTo "
             "Parts         TCP://a:1 \n",
             "name|address\r\n----|-------\r\nAutoCreatedLocal|LOCAL\r\nTo Parts|TCP://a:1\r\n",
             "name             ,address   \n----------------,----------\nAutoCreatedLocal,LOCAL     \nTo "
             "Parts        ,TCP://a:1 \n",
             "\nname             address\n----             -------\nAutoCreatedLocal LOCAL\nTo Parts         "
             "TCP://a:1\n\n",
             "+------------------+-----------+\n| name             | address   "
             "|\n|------------------+-----------|\n"
             "| AutoCreatedLocal | LOCAL     |\n| To Parts         | TCP://a:1 "
             "|\n+------------------+-----------+\n",
             " name             | address\n------------------+-----------\n AutoCreatedLocal | LOCAL\n To "
             "Parts         | TCP://a:1\n",
             "name            |address  |\n----------------+---------+\nAutoCreatedLocal|LOCAL    |\nTo "
             "Parts        |TCP://a:1|\n",
             "| name | address |\n|:---|---:|\n| AutoCreatedLocal | `LOCAL` |\n| To Parts | TCP://a:1 |\n",
         }) {
        EXPECT_THAT(only_rows(drawn), two_routes) << drawn;
        EXPECT_THAT(only_rows("Hello,\n\nthese are they:\n\n" + drawn + "\n(2 rows affected)\n\nRegards\n"),
                    two_routes)
            << drawn;
        EXPECT_THAT(only_rows("```text\n" + drawn + "```\n"), two_routes) << drawn;
    }
}

TEST(RuledTable, IsReadWithoutPadding) {
    EXPECT_THAT(only_rows("name address mirror\n---- ------- ------\nAutoCreatedLocal LOCAL NULL\nB  x\n"),
                ElementsAre("name=AutoCreatedLocal address=LOCAL mirror=NULL", "name=B mirror=x"));
}

TEST(RuledTable, AcceptsRightAlignedColumns) {
    EXPECT_THAT(only_rows("name             route_id address\n----             -------- -------\n"
                          "AutoCreatedLocal    65536 LOCAL\nA              1234567890 L\n"),
                ElementsAre("name=AutoCreatedLocal route_id=65536 address=LOCAL",
                            "name=A route_id=1234567890 address=L"));
}

TEST(RuledTable, AcceptsShortLines) {
    EXPECT_THAT(only_rows("name       address \n---------- --------\nA\n\nB          L       \n"),
                ElementsAre("name=A", "name=B address=L"));
}

TEST(RuledTable, MeasuresWidthLikeItsClient) {
    for (std::string const row : {"\u670d\u52a1\u8def\u7531     L", "\u670d\u52a1\u8def\u7531 L"})
        EXPECT_THAT(only_rows("name     address\n-------- --------\n" + row + "\n"),
                    ElementsAre("name=\u670d\u52a1\u8def\u7531 address=L"));
    for (std::string const padding : {"       ", "     "})
        EXPECT_THAT(only_rows("name     address\n-------- --------\n\U0001F600\U0001F600" + padding + "L\n"),
                    ElementsAre("name=\U0001F600\U0001F600 address=L"));
}

TEST(RuledTable, UnescapesMarkdown) {
    EXPECT_THAT(
        only_rows("| name | remote\\_service\\_name | address |\n|---|---|---|\n| a\\|b | x\\_y | L |\n"),
        ElementsAre("name=a|b remote_service_name=x_y address=L"));
}

TEST(RuledTable, IsReadAfterAnotherTable) {
    auto const tables = find_tables(
        "name       address \n---------- --------\nA          L       \n(1 row affected)\n"
        "name       object_id\n---------- ---------\nB                  1\n\n"
        "Changed database context to 'msdb'.\nname       service_id\n---------- ----------\n\n(0 rows "
        "affected)\n");
    EXPECT_THAT(tables.faults, IsEmpty());
    ASSERT_THAT(tables.of_views, SizeIs(2));
    EXPECT_THAT(texts(tables.of_views[0]), ElementsAre("name=A address=L"));
    EXPECT_THAT(tables.of_views[1].rows, IsEmpty());
    ASSERT_THAT(tables.others, SizeIs(1));
    EXPECT_THAT(tables.others[0].columns, ElementsAre("name", "object_id"));
}

TEST(RuledTable, RecordsThePositionsOfValues) {
    auto const tables =
        find_tables("Changed database context.\nname     address\n-------- --------\n\u00e9        L\n");
    EXPECT_EQ(tables.of_views.at(0).rows.at(0).cells.at(1).position, position(4, 10));
}

TEST(RuledTable, ReportsMalformedRows) {
    EXPECT_THAT(faults("name       address \n---------- --------\nA longer name L\nB          L       \n"),
                ElementsAre(HasSubstr("3:1 cannot tell the 2 columns apart in 'A longer name L'")));
    EXPECT_THAT(faults("name|address\n----|-------\nA|b|c\nA\n"),
                ElementsAre(HasSubstr("3:1 cannot"), HasSubstr("4:1 cannot")));
}

TEST(RuledTable, ReportsColumnsThatSqlcmdTruncated) {
    EXPECT_THAT(faults("name       broker_ins address   \n---------- ---------- ----------\nA          NULL  "
                       "     TCP://part\n"),
                ElementsAre(HasSubstr("3:23 'TCP://part' fills its column")));
}

TEST(RuledTable, IsRejectedIfItsLinesAreWrapped) {
    EXPECT_THAT(
        end_of(
            "name                \n      address       \n--------------------\n---------- ---------\nA\nB\n"),
        HasSubstr(
            "3:1 expected each row on one line, found lines broken after 20 characters; with -w 65535"));
}

// Listed tables.

TEST(ListedTable, IsReadInEachClientsLayout) {
    for (std::string const drawn : {
             "\nname    : AutoCreatedLocal\naddress : LOCAL\n\nname    : To Parts\naddress : TCP://a:1\n\n\n",
             "-[ RECORD 1 ]-------\nname    | AutoCreatedLocal\naddress | LOCAL\n-[ RECORD 2 ]-------\n"
             "name    | To Parts\naddress | TCP://a:1\n(2 rows affected)\n",
             "name    : AutoCreatedLocal\naddress : LOCAL\nname    : To Parts\naddress : TCP\n          "
             "://a:1\n",
         })
        EXPECT_THAT(only_rows(drawn), two_routes) << drawn;
}

// JSON.

TEST(JsonTable, IsReadAsToolsWriteIt) {
    auto const a = std::string(R"({"name":"AutoCreatedLocal","address":"LOCAL"})");
    auto const b = std::string(R"({"name":"To Parts","address":"TCP:\/\/a:1"})");
    auto const grid = std::string("JSON_F52E2B61-18A1-11d1-B105-00805F49916B\n");
    for (
        std::string const& written : {
            "[" + a + "," + b + "]",
            a + "," + b,
            a + "\n" + b + "\n",
            "{\"routes\": [" + a + "," + b + "], \"x\": 1}",
            "{\"value\":[" + a + "," + b + "],\"Count\":2}",
            "Changed database context.\n[" + a + "," + b + "]\n",
            grid + "------\n[" + a + "," + b + "]\n\n(2 rows affected)\n",
            grid + R"("[{""name"":""AutoCreatedLocal"",""address"":""LOCAL""},{""name"":""To Pa")" + "\n" +
                R"("rts"",""address"":""TCP://a:1""}]")" + "\n",
            std::string(
                R"([{"JSON_F52E2B61-18A1-11d1-B105-00805F49916B":"[{\"name\":\"AutoCreatedLocal\",\"address\":\"LOCAL\"},)") +
                R"({\"name\":\"To Parts\",\"address\":\"TCP://a:1\"}]"}])",
        })
        EXPECT_THAT(only_rows(written), two_routes) << written;
}

TEST(NestedTables, KeepAWrittenNullAsAnEmptyCell) {
    for (auto const* written : {R"([{"name":"A","address":"L","lifetime":null}])",
                                R"(<r name="A" address="L"><lifetime xsi:nil="true"/></r>)"})
        EXPECT_THAT(only_rows(written), ElementsAre("name=A address=L lifetime=")) << written;
}

TEST(JsonTable, SkipsValuesOutsideRows) {
    EXPECT_THAT(
        only_rows(R"([{"RowError":"","Table":{"Columns":"name address","Rows":[1]},"ItemArray":["A",{}],)"
                  R"("name":"A","remote_service_name":{},"address":"L"}])"),
        ElementsAre("RowError= name=A remote_service_name= address=L"));
}

TEST(JsonTable, UnescapesStrings) {
    EXPECT_THAT(only_rows(R"([{"na\u006de":"\"x\" \\ \u00e9\ud83d\ude00","address":"L"}])"),
                ElementsAre("name=\"x\" \\ \u00e9\U0001F600 address=L"));
}

TEST(JsonTable, RecordsThePositionsOfRows) {
    auto const tables = find_tables("[\n  {\"name\": \"\u00e9\", \"address\" : 1},\n\t{\"name\":\"B\"}]");
    EXPECT_EQ(tables.of_views.at(0).rows.at(0).position, position(2, 3));
    EXPECT_EQ(tables.of_views.at(0).rows.at(1).position, position(3, 2));
}

TEST(JsonTable, StartsANewTableForEachArray) {
    auto const tables = find_tables(
        "[{\"name\":\"A\",\"address\":1}]\n\n[{\"name\":\"B\",\"service_id\":1}] [] [{\"port\":1}]");
    EXPECT_THAT(tables.of_views, SizeIs(2));
    EXPECT_THAT(tables.others, SizeIs(1));
}

TEST(JsonTable, IsReadOverLineBreaksAnywhere) {
    std::string const whole =
        R"([{"name":"A  route with spaces","is_on":true,"port":4022},{"address":"TCP:\/\/a:1","x":null}])";
    auto const expected = only_rows(whole);
    ASSERT_THAT(expected, SizeIs(2));
    // A line with only a bracket is not enough to detect JSON.
    for (std::size_t length = 3; length < whole.size(); ++length) {
        EXPECT_EQ(only_rows(broken_every(length, whole)), expected) << length;
        EXPECT_EQ(only_rows(broken_every(length, whole, "\r\n")), expected) << length;
    }
}

TEST(JsonTable, WarnsWhereALineMayHaveLostSpaces) {
    auto const warned = [](std::string const& text) { return find_tables(text).warning.has_value(); };
    EXPECT_TRUE(warned("[{\"name\":\n\"aaaaaaaa\naaaaaa\naaaaaaaa\n\"}]"));
    EXPECT_FALSE(warned("[{\"name\":\n\"aaaaaaaa\naaaaaaaaa\naaaaaaaaa\n\"}]"));
}

TEST(JsonTable, ReportsWhereItIsInvalidOrTruncated) {
    EXPECT_THAT(end_of("[{\"name\":\"A\"},\n {\"name\" \"B\"}]"), HasSubstr("invalid JSON"));
    for (std::string const cut :
         {"[{\"name\":\"A\"", "{\"sys\":{\"databases\":[{\"na",
          "[{\"name\":\"A\",\"addr\n\n(1 row affected)\n", "[{\"name\":\"A\"\n\n(1 row affected)\n",
          "x\n-\n{\"sys\":{\"databases\":[{\"na"})
        EXPECT_THAT(end_of(cut), HasSubstr("the JSON is cut off here; run sqlcmd with -y 0")) << cut;
}

TEST(JsonTable, IsRejectedIfItsBeginningIsMissing) {
    std::string const route = R"({"name":"R","address":"LOCAL"})";
    for (auto const& cut : {route + "]", "\"LOCAL\"},\n  " + route + ",\n  " + route + "\n  ]\n}",
                            "[" + route + R"(],"services":[]})", R"({"routes":[)" + route + "]}}"})
        EXPECT_THAT(end_of(cut), HasSubstr("the beginning of the JSON is missing")) << cut;
    EXPECT_FALSE(find_tables(route + ",\n" + route + "\n\n[" + route + "]\n(1 row affected)\n").end);
    EXPECT_FALSE(find_tables("SET @json = N'[\n\n{\"order\":1}\n]';\n").end);
}

TEST(JsonTable, AFragmentIsNotAHeader) {
    EXPECT_THAT(find_tables(R"(ame":"Broker","is_message_forwarding_enabled":false,"port":4022}]})").of_views,
                IsEmpty());
}

TEST(JsonTable, ExcludesSsbroutesOwnJson) {
    for (std::string const own : {R"({"databases":[{"name":"A","routes":[{"name":"R","address":"LOCAL"}]}]})",
                                  R"({"instance":{"databases":[]},"message":{}})", R"({"instances":[]})"}) {
        auto const tables = find_tables(own);
        EXPECT_TRUE(tables.has_own_json) << own;
        EXPECT_THAT(tables.of_views, IsEmpty()) << own;
    }
    EXPECT_FALSE(
        find_tables(R"({"databases":[{"name":"A","is_broker_enabled":true}],"routes":[]})").has_own_json);
}

// XML.

TEST(XmlTable, IsReadAsToolsWriteIt) {
    for (std::string const written : {
             "<row name=\"AutoCreatedLocal\" address=\"LOCAL\"/><row name=\"To Parts\" "
             "address=\"TCP://a:1\"/>",
             "<routes><route><name>AutoCreatedLocal</name><address>LOCAL</address></route>"
             "<route><name>To Parts</name><address>TCP://a:1</address></route></routes>",
             "<?xml version=\"1.0\"?>\n<!DOCTYPE r [\n<!ELEMENT r (row*)>\n]>\n<!-- saved -->\n<r>\n  "
             "<row>\n    <name>AutoCreatedLocal</name>\n"
             "    <address>LOCAL</address>\n  </row>\n  <row><name><![CDATA[To "
             "Parts]]></name><address>TCP:&#47;&#x2F;a:1</address></row>\n</r>\n",
             "XML_F52E2B61-18A1-11d1-B105-00805F49916B\n----\n<r name=\"AutoCreatedLocal\" "
             "address=\"LOCAL\"/><r name=\"To\n"
             " Parts\" addr\ness=\"TCP://a:1\"/>\n\n(2 rows affected)\n",
             "XML_F52E2B61-18A1-11d1-B105-00805F49916B\n\"<r name=\"\"AutoCreatedLocal\"\" "
             "address=\"\"LOCAL\"\"/>"
             "<r name=\"\"To Parts\"\" address=\"\"TCP://a:1\"\"/>\"\n",
         })
        EXPECT_THAT(only_rows(written), two_routes) << written;
}

TEST(XmlTable, ReportsWhereItIsTruncated) {
    EXPECT_THAT(end_of("<row name=\"A\" address=\"L\"/><row name=\"B\" addr"), HasSubstr("cut off"));
}

// Text that is not a table.

TEST(Tables, AreNotInScripts) {
    for (std::string const script :
         {"SELECT name, address\nFROM sys.routes\n", "SELECT\n    name, address, lifetime\nFROM sys.routes\n",
          "SELECT conversation_handle,\n    to_service_name, to_broker_instance,\n    from_service_name, "
          "enqueue_time\nFROM sys.transmission_queue\n",
          "INSERT INTO #r (name, address)\nVALUES ('a', 'b')\n",
          "GO\n/*\nname       address \n---------- --------\n*/\n",
          "-- name       address \n-- ---------- --------\n-- A          LOCAL\nGO\n",
          "--------------------\n--------------------\n-- name address\n", "[dbo].[Procedure] N'{}'\nGO\n",
          "SET @json = N'\n[{\"name\":\"A\",\"address\":\"L\"}]'\n", "", "\n", " \r\n\t\n"})
        EXPECT_THAT(find_tables(script).of_views, IsEmpty()) << script;
}

TEST(Tables, ReportAdjacentRoutingStatements) {
    EXPECT_EQ(find_tables("name,address\nA,L\n\nUSE Sales;\nDROP ROUTE A;\n").changed_at, position(5, 1));
    EXPECT_EQ(find_tables("SELECT name, address FROM sys.routes;\n\nname,address\nA,L\n").changed_at,
              std::nullopt);
}

// Hostile input, which must be read in linear time.

TEST(HostileTables, HandleMegabytesOnOneLine) {
    auto const long_value = std::string(1'000'000, 'x');
    EXPECT_THAT(only_rows("name,address\n" + long_value + ",\"" + long_value + "\"\n"), SizeIs(1));
    EXPECT_THAT(only_rows("[{\"name\":\"" + long_value + "\",\"address\":1}]"), SizeIs(1));
    EXPECT_THAT(faults("name       address \n---------- --------\n" + long_value), SizeIs(1));
}

TEST(HostileTables, ReportExceededLimits) {
    EXPECT_THAT(end_of("name,address\n" + repeated("A,L\n", most_rows + 10)),
                HasSubstr("limit of 500,000 rows"));
    EXPECT_THAT(end_of("[" + repeated("{\"name\":1},", most_rows + 10)), HasSubstr("limit of 500,000 rows"));
    EXPECT_THAT(end_of(repeated("name,address\n", 10'000)), HasSubstr("limit of 4,096 tables"));
    EXPECT_THAT(find_tables("name,address" + repeated(",c", most_columns)).of_views, IsEmpty());
}

TEST(HostileTables, HandleUnterminatedInput) {
    EXPECT_THAT(find_tables(repeated("USE a ", 20'000)).of_views, IsEmpty());
    EXPECT_THAT(faults("name,address\n" + repeated("\"x,", 20'000)), SizeIs(1));
    EXPECT_THAT(end_of(repeated("[", 20'000)), IsEmpty());
    EXPECT_THAT(end_of("[{\"a\":" + repeated("[", 20'000)), HasSubstr("at most 64 nested"));
    EXPECT_THAT(find_tables(repeated("<a>", 20'000)).of_views, IsEmpty());
    EXPECT_THAT(find_tables(repeated("<a b=\"\n", 20'000)).of_views, IsEmpty());
    EXPECT_THAT(find_tables(repeated("-- x\n-------\n", 20'000)).of_views, IsEmpty());
    EXPECT_THAT(find_tables(repeated("----------\n", 20'000)).of_views, IsEmpty());
    EXPECT_THAT(find_tables(repeated("a : b\n", 20'000)).of_views, IsEmpty());
}

// The mutations are random, with a fixed seed.
TEST(HostileTables, SurviveRandomMutations) {
    std::vector<std::string> const seeds = {
        "name,address\r\nA,\"L, \"\"x\"\"\"\n(1 row affected)\n\nname,service_id\nB,1\n",
        "name       address \n---------- --------\nA          L       \n\n(1 row affected)\n",
        "| name | address |\n|:---|---|\n| \u00e9\U0001F600 | NULL |\n",
        "name : A\naddress : L\n\nname : B\n",
        "JSON_F52E2B61-18A1-11d1-B105-00805F49916B\n----------\n[{\"name\":\"A\\u00e9\\\\\",\n\"address\":1."
        "5e3}]\n",
        R"({"sys":{"routes":[{"name":null}]},"x":[true,[{}]]}{"name":"A"})",
        "<r><!-- x --><row name='A' address=\"&amp;\"><![CDATA[x]]></row><name>B</name></r>",
    };
    constexpr std::string_view pieces = "\"\\,;|\t\r\n -[]{}<>&!/:()0n\xC3\xA9\xF0\xFF";
    std::minstd_rand random(7);
    auto const below = [&](std::size_t end) { return static_cast<std::size_t>(random()) % end; };
    for (int round = 0; round < 20'000; ++round) {
        auto text = seeds[below(seeds.size())];
        for (auto changes = 1 + below(6); changes > 0; --changes) {
            auto const at = below(text.size() + 1);
            switch (below(3)) {
                case 0: text.insert(at, 1, pieces[below(pieces.size())]); break;
                case 1: text.erase(at, 1 + below(4)); break;
                default: text = text.substr(0, at) + text.substr(text.size() - below(text.size() + 1)); break;
            }
        }
        for (auto const& table : find_tables(text).of_views)
            for (auto const& row : table.rows)
                for (auto const& cell : row.cells) ASSERT_LT(cell.column, table.columns.size()) << text;
    }
}

}  // namespace
}  // namespace ssbroute::formats
