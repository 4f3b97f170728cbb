#include "formats/json/own_formats.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ssbroute::formats {
namespace {

using testing::HasSubstr;

TEST(OwnFormat, DistinguishesFormatsThatShareMembers) {
    EXPECT_EQ(own_format(R"({"instance": {}, "message": {}})"), OwnFormat::scenario);
    EXPECT_EQ(own_format(R"({"instance": {}, "message": {}, "instances": []})"), OwnFormat::scenario);
    EXPECT_EQ(own_format(R"({"instance": {}, "cases": [], "group": "a"})"), OwnFormat::golden_group);
    EXPECT_EQ(own_format(R"({"timeline": {}, "cases": [], "group": "a"})"), OwnFormat::timeline_group);
    EXPECT_EQ(own_format(R"({"history": [], "timeline": {}})"), OwnFormat::recording);
    EXPECT_EQ(own_format(R"({"instances": [], "start": ""})"), OwnFormat::timeline);
    EXPECT_EQ(own_format(R"({"instances": [], "messages": []})"), OwnFormat::import);
}

TEST(OwnFormat, ReadsOnlyTheTopLevelOfTheFirstObject) {
    EXPECT_EQ(own_format("{\"id\": 1, \"scenario\": {\"instance\": {}}}\n{\"ssbroute_report\": 1}"),
              OwnFormat::decision_lines);
    EXPECT_EQ(own_format(R"({"other": {"instance": {}}})"), std::nullopt);
    EXPECT_EQ(own_format(R"([{"instance": {}}])"), std::nullopt);
}

TEST(OwnFormat, RecognizesATruncatedFile) {
    EXPECT_EQ(own_format(R"({"timeline": {}, "history": [{"at")"), OwnFormat::recording);
}

TEST(OwnFormat, RecognizesKnownFailuresAfterComments) {
    EXPECT_EQ(own_format("# Ours\ncomplete decisions edition 2\n"), OwnFormat::known_failures);
    EXPECT_EQ(own_format("# Only a comment"), std::nullopt);
}

TEST(OwnFormat, NamesTheCommandOnlyForAFormatThatIsNotAccepted) {
    constexpr std::string_view recording = R"({"timeline": {}, "history": []})";
    EXPECT_THAT(other_format(recording, {OwnFormat::scenario}).value_or(Error{}).message,
                HasSubstr("check-history"));
    EXPECT_FALSE(other_format(recording, {OwnFormat::scenario, OwnFormat::recording}));
    EXPECT_FALSE(other_format("USE Sales;", {OwnFormat::scenario}));
}

}  // namespace
}  // namespace ssbroute::formats
