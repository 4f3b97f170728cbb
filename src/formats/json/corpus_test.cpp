#include "formats/json/corpus.hpp"

#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "test_support/corpus.hpp"
#include "test_support/temporary_directory.hpp"

namespace ssbroute::formats {
namespace {

using test::read_corpus;
using test::TemporaryDirectory;
using testing::ElementsAre;
using testing::StartsWith;

std::string group(std::string const& name, std::string const& id) {
    return R"({"group": ")" + name +
           R"(", "source": "", "instance": {"databases": [{"name": "msdb"}]}, "cases": [
        {"id": ")" +
           id + R"(", "title": "", "message": {"to_service_name": "Svc"}, "rules": ["SCOPE-2"],
         "permitted": [{"outcome": "delay"}], "contested": []}]})";
}

TEST(ReadCorpus, GivesTheCasesInTheOrderOfTheFiles) {
    TemporaryDirectory const directory;
    directory.write("rules/b.json", group("rules/b", "one"));
    directory.write("rules/a.json", group("rules/a", "two"));
    directory.write("examples/z.json", group("examples/z", "three"));
    auto const corpus = read_corpus({directory.path()}).value();
    std::vector<std::string> ids;
    ids.reserve(corpus.size());
    for (auto const& golden : corpus) ids.push_back(golden.id);
    EXPECT_THAT(ids, ElementsAre("examples/z/three", "rules/a/two", "rules/b/one"));
}

std::string case_line(std::string const& id) {
    return R"({"id": ")" + id +
           R"(", "scenario": {"instance": {"databases": [{"name": "msdb"}]}, )"
           R"("message": {"to_service_name": "Svc"}}, "permitted": [{"outcome": "delay"}]})";
}

TEST(CaseLines, AreReadAsEditorsAndShellsSaveThem) {
    auto const plain = case_line("a/one") + "\n" + case_line("derived/a/one/x+y.2");
    auto const edited =
        "\xEF\xBB\xBF\r\n" + case_line("a/one") + "\r\n\r\n" + case_line("derived/a/one/x+y.2") + "\r\n \r\n";
    for (auto const& text : {plain, edited}) {
        auto const cases = decisions_of({{"cases.jsonl", text}});
        ASSERT_TRUE(cases) << cases.error().message;
        ASSERT_EQ(cases->size(), 2U);
        EXPECT_EQ(cases->back().id, "derived/a/one/x+y.2");
    }
}

TEST(CaseLines, ReportAnErrorWithItsLine) {
    for (auto const& second : {std::string(R"({"id": "a/two"})"), case_line("a two")})
        EXPECT_EQ(decisions_of({{"f", case_line("a/one") + "\n" + second}}).error().where, "f: line 2");
    EXPECT_FALSE(decisions_of({{"f", case_line("a/one") + "\n" + case_line("a/one")}}));
}

std::string indented_case(std::string const& id, int indent = 2) {
    auto value = Json::parse(case_line(id));
    value["title"] = R"(brackets "{[" in a string\)";
    return value.dump(indent) + "\n";
}

TEST(IndentedCases, CanBeMixedWithCasesOnOneLine) {
    auto const text = indented_case("a/1") + case_line("a/2") + "\r\n\r\n" + indented_case("a/3", 0);
    auto const cases = decisions_of({{"f", text}}).value();
    ASSERT_EQ(cases.size(), 3U);
    EXPECT_EQ(cases.back().id, "a/3");
}

TEST(IndentedCases, ReportASyntaxErrorAtItsLineInTheFile) {
    auto const before = indented_case("a/1") + "\n";
    auto const first_line = std::count(before.begin(), before.end(), '\n') + 1;
    for (auto const& [broken, offset] : {std::pair{"{", 0},
                                         {R"({"id": "a/2", "scenario":)", 0},
                                         {"{\n \"id\" 2\n}", 1},
                                         {"{\n \"id\": \"a/2\n}", 1},
                                         {"{\n\n \"id\": 2,\n}", 2}}) {
        auto const error = decisions_of({{"f", before + broken + "\n" + case_line("a/3")}}).error();
        EXPECT_EQ(error.where, "f");
        EXPECT_THAT(error.message, StartsWith("line " + std::to_string(first_line + offset) + ", column"))
            << broken;
    }
}

TEST(IndentedCases, KeepTheLimitOnNesting) {
    auto text = indented_case("a/1");
    for (int depth = 0; depth < 1000; ++depth) text += "[\n";
    EXPECT_THAT(decisions_of({{"f", text}}).error().message, testing::HasSubstr("at most 64"));
}

TEST(ReadCorpus, TellsAFaultByFileAndPointer) {
    TemporaryDirectory const directory;
    directory.write("a.json", group("a", "one"));
    auto const file = directory.write("b.json", group("b", "TWO"));
    auto const fault = read_corpus({directory.path()}).error();
    EXPECT_EQ(fault.where, file + ": /cases/0/id");
    EXPECT_THAT(fault.message, StartsWith("expected a case id"));
}

TEST(ReadCorpus, TellsTextThatIsNoJsonByFileLineAndColumn) {
    TemporaryDirectory const directory;
    auto const file = directory.write("a.json", "{\n]");
    auto const fault = read_corpus({directory.path()}).error();
    EXPECT_EQ(fault.where, file);
    EXPECT_THAT(fault.message, StartsWith("line 2, column 1: "));
}

TEST(ReadCorpus, RefusesAnIdThatAnotherFileHas) {
    TemporaryDirectory const directory;
    directory.write("a.json", group("rules/a", "one"));
    auto const file = directory.write("b.json", group("rules/a", "one"));
    EXPECT_EQ(read_corpus({directory.path()}).error(),
              (Error{file + ": /group", "expected unique case ids, found rules/a/one again"}));
}

TEST(ReadCorpus, AllowsAGroupInTwoFilesWhoseCasesDiffer) {
    TemporaryDirectory const directory;
    directory.write("a.json", group("rules/a", "one"));
    directory.write("b.json", group("rules/a", "two"));
    EXPECT_EQ(read_corpus({directory.path()}).value().size(), 2U);
}

TEST(ReadCorpus, TakesNoScenarioForAGroup) {
    TemporaryDirectory const directory;
    auto const file = directory.write(
        "a.json", R"({"instance": {"databases": [{"name": "msdb"}]}, "message": {"to_service_name": "S"}})");
    auto const fault = read_corpus({directory.path()}).error();
    EXPECT_EQ(fault.where, file);
    EXPECT_THAT(fault.message, testing::HasSubstr("ssbroute decide"));
}

TEST(ReadCorpus, TellsOfADirectoryWithoutFiles) {
    TemporaryDirectory const directory;
    EXPECT_EQ(read_corpus({directory.path()}).error().where, directory.path());
}

}  // namespace
}  // namespace ssbroute::formats
