// Holds the reader of imports to the texts in ../inputs/import.json; the program of the tests of this folder.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <optional>
#include <set>
#include <string>

#include "diagnosis/import/import.hpp"
#include "test_support/builders.hpp"
#include "test_support/inputs.hpp"

namespace ssbroute::formats {
namespace {

using testing::ElementsAre;
using testing::Key;

Import read(std::string const& text) { return read_import(parse_json(text).value()).value(); }

constexpr auto everything = R"({
  "instances": [
    {"name": "A", "instance": {"databases": [{"name": "msdb"}, {"name": "Sales"}]}},
    {"name": "B", "instance": {"databases": [{"name": "msdb"}]}}],
  "messages": [
    {"instance": "a", "origin_database": "Sales", "sent_by": "target", "to_service_name": "OrderParts",
     "to_broker_instance": "x", "conversation_begun_at": "2026-01-01T00:00:00Z", "transmission_status": "text"},
    {"to_service_name": "Bills"}],
  "reported": [{"file": "a.sql", "line": 2, "column": 3, "severity": "warning", "message": "text"}]})";

TEST(ReadImport, GivesEachMember) {
    auto const import = read(everything);
    ASSERT_EQ(import.instances.size(), 2U);
    EXPECT_EQ(import.instances[0].name, "A");
    EXPECT_NE(import.instances[0].instance.database("Sales"), nullptr);
    EXPECT_EQ(import.instances[1].name, "B");

    ASSERT_EQ(import.messages.size(), 2U);
    auto const& first = import.messages[0];
    EXPECT_EQ(first.instance, "A");
    EXPECT_EQ(first.message.origin_database, "Sales");
    EXPECT_EQ(first.message.sent_by, SentBy::target);
    EXPECT_EQ(first.message.to_service_name.text(), "OrderParts");
    EXPECT_EQ(first.message.to_broker_instance->text(), "x");
    EXPECT_EQ(first.message.conversation_begun_at, test::time("2026-01-01T00:00:00Z"));
    EXPECT_EQ(first.transmission_status, "text");
    EXPECT_EQ(import.messages[1].instance, "A");
    EXPECT_EQ(import.messages[1].transmission_status, std::nullopt);

    ASSERT_EQ(import.reported.size(), 1U);
    EXPECT_EQ(import.reported[0], (Reported{{"a.sql", 2, 3}, Severity::warning, "text"}));
}

TEST(WriteImport, ReadsAsTheSame) {
    auto const once = write_import(read(everything));
    EXPECT_EQ(once.dump(), write_import(read(once.dump())).dump());
    EXPECT_EQ(once["messages"][0]["instance"], "A");
    EXPECT_EQ(once["messages"][0]["transmission_status"], "text");
    EXPECT_FALSE(once["messages"][1].contains("transmission_status"));
    EXPECT_EQ(once["reported"][0]["severity"], "warning");
}

TEST(WriteImport, HasItsListsEvenWhereTheyAreEmpty) {
    auto const written = write_import(
        read(R"({"instances": [{"name": "A", "instance": {"databases": [{"name": "msdb"}]}}]})"));
    EXPECT_EQ(to_line(written),
              R"({"ssbroute_import":1,)"
              R"("instances":[{"name":"A","instance":{"databases":[{"name":"msdb","routes":[]}]}}],)"
              R"("messages":[],"reported":[]})");
}

// An import of server A, which has the databases Sales and Parts.
Import saved_with(std::string const& members) {
    return read(
        R"({"instances": [{"name": "A", "instance": {"databases": [{"name": "msdb"}, {"name": "Sales"},
        {"name": "Parts"}]}, )" +
        members + "}]}");
}

TEST(Migration, TurnsAnUnevaluatedStatementIntoDoubtsUnlessTheImportHasSome) {
    auto const doubted = [](std::string const& database, std::string const& facts = "{}") {
        auto const import = saved_with(R"("assumptions": [{"id": "statement-not-evaluated", "message": "x",
            "database": )" + database + R"(}], "facts": )" +
                                       facts);
        std::set<std::string> databases;
        for (auto const& one : doubts_in(import.instances[0].background.facts))
            databases.emplace(one.database);
        return databases;
    };
    EXPECT_THAT(doubted(R"("sales")"), ElementsAre("Sales"));
    EXPECT_THAT(doubted("null"), ElementsAre("Parts", "Sales", "msdb"));
    EXPECT_THAT(doubted("null", R"({"databases": {"Parts": {"doubted_identifier": {"statement": "x"}}}})"),
                ElementsAre("Parts"));
}

TEST(Migration, TakesAQualifiedHostForAMergedNameUnlessTheImportHasSome) {
    auto const merged = [](std::string const& facts) {
        return saved_with(R"("facts": )" + facts).instances[0].background.facts.merged_names;
    };
    EXPECT_THAT(merged(R"({"hosts": ["A", "a.live.test", "b.live.test"]})"), ElementsAre(Key("a.live.test")));
    EXPECT_THAT(merged(R"({"hosts": ["A", "a.live.test"], "merged_names": {"a.lab.test": []}})"),
                ElementsAre(Key("a.lab.test")));
}

TEST(Migration, MarksAnUnevaluatedDialogAsOmittedInput) {
    auto saved = parse_json(everything).value();
    EXPECT_FALSE(read(saved.dump()).reported.at(0).is_omission);
    saved["reported"][0]["message"] = "dialog not evaluated: @to is only known at run time";
    EXPECT_TRUE(read(saved.dump()).reported.at(0).is_omission);
}

TEST(Migration, LeavesAnImportWithAFormatNumberAlone) {
    auto saved = parse_json(everything).value();
    saved["ssbroute_import"] = 1;
    saved["reported"][0]["message"] = "dialog not evaluated: @to is only known at run time";
    saved["instances"][0]["facts"]["hosts"] = {"A", "a.live.test"};
    auto const import = read(saved.dump());
    EXPECT_FALSE(import.reported.at(0).is_omission);
    EXPECT_THAT(import.instances.at(0).background.facts.merged_names, testing::IsEmpty());
}

TEST(ReadImport, ReportsALaterFormatBeforeItsUnknownMembers) {
    auto const result = read_import(parse_json(R"({"ssbroute_import": 2, "clusters": []})").value());
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().where, "/ssbroute_import");
    EXPECT_THAT(result.error().message, testing::HasSubstr("upgrade ssbroute"));
}

std::optional<Error> fault_of_import(std::string const& text) {
    return test::fault_in(parse_json(text).and_then([](Json const& value) { return read_import(value); }));
}

}  // namespace
}  // namespace ssbroute::formats

int main(int argc, char** argv) {
    return ssbroute::test::run_with_inputs(argc, argv, [](std::string const& directory) {
        for (auto const& input : ssbroute::test::read_inputs(directory + "/import.json"))
            ssbroute::test::register_input("import_inputs", input, ssbroute::formats::fault_of_import);
    });
}
