#include "diagnosis/import/exports/collection_results.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/import/exports/exports.hpp"

namespace ssbroute::formats::collection_results_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// Each route is 1,777 characters long with its comma: exactly what truncation to 256 removes from a row.
std::string result_of(std::string const& server, int routes = 2) {
    std::string text =
        server.empty() ? "{" : R"({"server_properties":[{"server_name":")" + server + R"("}],)";
    text += R"("sys":{"databases":[{"name":"D"}],"services":[{"database_name":"D"}],"routes":[)";
    for (int i = 0; i < routes; ++i)
        text += fmt::format(R"({{"database_name":"D","name":"R{:03}{:1721}","address":"LOCAL"}},)", i, "");
    return text + R"({"database_name":"D"}]}})";
}

std::vector<std::string> pieces(std::string const& text, std::size_t length = 2033) {
    std::vector<std::string> result;
    for (std::size_t at = 0; at < text.size(); at += length) result.push_back(text.substr(at, length));
    return result;
}

std::string printed(std::string const& json, std::string const& label = "", std::size_t width = 2033) {
    std::string text;
    for (auto const& row : pieces(json)) text += label + row.substr(0, width) + "\r\n";
    return text;
}

std::string as_csv(std::string const& json, std::string const& label) {
    std::string text;
    for (auto const& row : pieces(json)) {
        text += label + '"';
        for (char const c : row) text += c == '"' ? std::string(2, c) : std::string(1, c);
        text += "\"\r\n";
    }
    return text;
}

// `SERVER: ROUTES` for each whole server, or the first problem.
std::vector<std::string> servers_in(std::string const& text) {
    auto const tables = find_tables(text);
    if (tables.end) return {tables.end->message};
    auto read = read_export("f", tables, std::nullopt);
    if (!read.reported.empty()) return {read.reported.front().message};
    std::vector<std::string> found;
    for (auto& server : read.servers)
        if (server.is_whole)
            found.push_back(fmt::format("{}: {}", server.name(), server.routes.find("D")->elements.size()));
    return found;
}

TEST(SeveralResults, AreReadFromOneFile) {
    auto const a = result_of("A");
    auto const b = result_of("B", 3);
    std::string const column = "JSON_F52E2B61-18A1-11d1-B105-00805F49916B\n";
    std::string const rule = std::string(20, '-') + "\n";
    for (auto const& text :
         {a + b, printed(a) + printed(b),
          column + rule + printed(a) + "\n(2 rows affected)\n" + column + rule + printed(b),
          as_csv(a, "") + as_csv(b, ""), "Server Name," + column + as_csv(a, "A,") + as_csv(b, "B,"),
          as_csv(a, "\"A,1433\",sa,") + as_csv(b, "B,sa,"), as_csv(a, "A;") + as_csv(b, "B;"),
          "Server Name\t" + column + printed(a, "A\t") + printed(b, "B\t"),
          "Server Name " + column + "----------- " + rule + printed(a, "A           ") +
              printed(b, "B           ")})
        EXPECT_THAT(servers_in(text), ElementsAre("A: 2", "B: 3")) << text.substr(0, 100);
}

TEST(SeveralResults, NeedNamesOrLabels) {
    EXPECT_THAT(servers_in(printed(result_of(""), "X\t") + printed(result_of(""), "Y\t")),
                ElementsAre("X: 2", "Y: 2"));
    EXPECT_THAT(servers_in(result_of("A") + result_of("")),
                ElementsAre(HasSubstr("does not name its server")));
}

TEST(SeveralResults, DoNotNest) {
    std::string text;
    for (int i = 0; i < 20'000; ++i) text += R"(A {"sys":1} )";
    EXPECT_TRUE(find_tables(text).of_views.empty());
}

TEST(CutRows, AreRefusedAlthoughTheRemainderIsValid) {
    // Only whole routes are lost, so nothing in the JSON shows the damage.
    auto const whole = result_of("A", 24);
    auto rows = pieces(whole);
    std::string text;
    for (int i = 0; i < 21; ++i) text += rows.at(static_cast<std::size_t>(i)).substr(0, 256) + "\n";
    text += whole.substr(std::size_t{21} * 2033);
    for (auto const* footer : {"", "\n", "\r\n\r\n", "\n\n(22 rows affected)\n", "\n  \n"})
        EXPECT_THAT(servers_in(text + footer), ElementsAre(HasSubstr("is cut off after 256 characters")))
            << footer;
}

TEST(CutRows, AreDetectedAtAnyWidthFromMissingViews) {
    auto const spliced = std::string(R"({"sys":{"databases":[{"name":"D","is_broker_enabl)") + "\n\":1}]}}";
    EXPECT_THAT(servers_in(spliced), ElementsAre(HasSubstr("is cut off after 49 characters")));
}

TEST(CutRows, AreNotWrappedRows) {
    std::string text;
    for (auto const& row : pieces(result_of("A", 5)))
        for (auto const& line : pieces(row, 256)) text += line + "\n";
    EXPECT_FALSE(find_tables(text).end);
    EXPECT_FALSE(find_tables(text + "\n(5 rows affected)\n").end);
}

}  // namespace
}  // namespace ssbroute::formats::collection_results_test
