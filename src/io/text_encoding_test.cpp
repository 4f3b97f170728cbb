#include "io/text_encoding.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ssbroute::formats {
namespace {

using namespace std::string_literals;
using testing::HasSubstr;

std::string text_of(std::string const& bytes) { return decode(bytes).value().text; }

std::string fault_of(std::string const& bytes) {
    auto const text = decode(bytes);
    EXPECT_FALSE(text);
    return text ? "" : text.error().message;
}

TEST(Decode, LeavesUtf8) {
    EXPECT_EQ(text_of(""), "");
    EXPECT_EQ(text_of("USE a"), "USE a");
    EXPECT_EQ(text_of("\u00E9\u20AC\U0001F600"), "\u00E9\u20AC\U0001F600");
}

TEST(Decode, TakesTheByteOrderMarkAway) {
    EXPECT_EQ(text_of("\xEF\xBB\xBFUSE a"), "USE a");
    EXPECT_EQ(text_of("\xEF\xBB\xBF"), "");
    EXPECT_EQ(text_of("\xFF\xFEU\0S\0"s), "US");
    EXPECT_EQ(text_of("\xFE\xFF\0U\0S"s), "US");
    EXPECT_EQ(text_of("\xFF\xFE"), "");
}

TEST(Decode, TakesByteOrderMarksOutOfJoinedFiles) {
    EXPECT_EQ(text_of("\xEF\xBB\xBFUSE a\n\xEF\xBB\xBFUSE b\n\xEF\xBB\xBF"), "USE a\nUSE b\n");
    EXPECT_EQ(text_of("\xFF\xFEU\0\n\0\xFF\xFES\0"s), "U\nS");
    EXPECT_EQ(text_of("USE a\n\x1A"), "USE a\n");
}

TEST(Decode, RemovesByteOrderMarksFromAFileThatIsNotUtf8) {
    EXPECT_EQ(text_of("\xEF\xBB\xBFUSE a -- caf\xE9"), "USE a -- caf\u00E9");
    EXPECT_EQ(text_of("-- caf\xE9\n\xEF\xBB\xBFUSE a\n\xEF\xBB\xBF"), "-- caf\u00E9\nUSE a\n");
    EXPECT_TRUE(decode("\xEF\xBB\xBF\xE9").value().is_taken_for_windows_1252);
    // Part of a mark is text, and so are its three letters in UTF-8.
    EXPECT_EQ(text_of("\xEF\xBB \xBF"), "\u00EF\u00BB \u00BF");
    EXPECT_EQ(text_of("\u00EF\u00BB\u00BF"), "\u00EF\u00BB\u00BF");
}

TEST(Decode, EndsLinesOfOldMacintoshProgramsAsOthers) {
    EXPECT_EQ(text_of("USE a\rGO\r"), "USE a\nGO\n");
    EXPECT_EQ(text_of("USE a\r\nGO\r\n"), "USE a\r\nGO\r\n");
}

TEST(Decode, RefusesBytesOfNoText) {
    EXPECT_THAT(fault_of("USE a\nUSE b\n\0\1\2"s), HasSubstr("line 3: expected text, found a zero byte"));
}

TEST(Decode, AcceptsTheBytesOfAnyCodePage) {
    // Shift JIS, and the other bytes that have no character in Windows-1252.
    EXPECT_EQ(decode("-- \x81\x42\x8D\x8F\x90\x9D").value().text, "-- \u0081B\u008D\u008F\u0090\u009D");
}

TEST(Decode, KnowsUtf16WithoutAByteOrderMark) {
    EXPECT_EQ(text_of("U\0S\0E\0 \0\xE9\0\xAC\x20"s), "USE \u00E9\u20AC");
    EXPECT_EQ(text_of("\0U\0S\0E\0 \0\xE9\x20\xAC"s), "USE \u00E9\u20AC");
    EXPECT_EQ(text_of("G\0"s), "G");
}

TEST(Decode, ReadsSurrogatePairs) {
    EXPECT_EQ(text_of("\xFF\xFE\x3D\xD8\x00\xDE"s), "\U0001F600");
    EXPECT_EQ(text_of("\xFE\xFF\xD8\x3D\xDE\x00"s), "\U0001F600");
}

TEST(Decode, TakesWhatIsNoUtf8ForWindows1252) {
    EXPECT_EQ(text_of("caf\xE9"), "caf\u00E9");
    EXPECT_EQ(text_of("\x80\x93\x94\x9F\xFF"), "\u20AC\u201C\u201D\u0178\u00FF");
    EXPECT_TRUE(decode("caf\xE9").value().is_taken_for_windows_1252);
    EXPECT_FALSE(decode("caf\u00E9").value().is_taken_for_windows_1252);
    // One byte that is no UTF-8 makes all of it Windows-1252.
    EXPECT_EQ(text_of("\xC3\xA9 \xE9"), "\u00C3\u00A9 \u00E9");
    // Overlong, a surrogate, cut off.
    EXPECT_EQ(text_of("\xC0\x80"), "\u00C0\u20AC");
    EXPECT_EQ(text_of("\xED\xA0\x80"), "\u00ED\u00A0\u20AC");
    EXPECT_EQ(text_of("\xE2\x82"), "\u00E2\u201A");
}

TEST(Decode, RefusesUtf16ThatIsNone) {
    EXPECT_THAT(fault_of("\xFF\xFEU\0S"s), HasSubstr("odd number of bytes"));
    EXPECT_THAT(fault_of("\xFF\xFEU\0\x3D\xD8"s), HasSubstr("unpaired surrogate at byte 2"));
    EXPECT_THAT(fault_of("\xFF\xFE\x3D\xD8U\0"s), HasSubstr("unpaired surrogate at byte 0"));
    EXPECT_THAT(fault_of("\xFF\xFE\x00\xDE"s), HasSubstr("unpaired surrogate at byte 0"));
    EXPECT_THAT(fault_of("\xFF\xFE\x3D"s), HasSubstr("odd number of bytes"));
}

TEST(Decode, RefusesUtf32) {
    EXPECT_THAT(fault_of("\xFF\xFE\0\0U\0\0\0"s), HasSubstr("UTF-32"));
    EXPECT_THAT(fault_of("\0\0\xFE\xFF\0\0\0U"s), HasSubstr("UTF-32"));
}

}  // namespace
}  // namespace ssbroute::formats
