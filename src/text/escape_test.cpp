#include "text/escape.hpp"

#include <gtest/gtest.h>
#include <string>

namespace ssbroute {
namespace {

TEST(Visible, ShowsControlCharactersByTheirCode) {
    EXPECT_EQ(visible(std::string("a\0\x1b[31m\n\r\t\x1f\x7f", 12)),
              "a\\u0000\\u001b[31m\\u000a\\u000d\\u0009\\u001f\\u007f");
}

TEST(Visible, EscapesC1ControlsButNotTheirNeighbors) {
    EXPECT_EQ(visible("\xC2\x80\xC2\x9B[\xC2\x9F"), "\\u0080\\u009b[\\u009f");
    EXPECT_EQ(visible("\xC2\xA0\xC3\x9B"), "\xC2\xA0\xC3\x9B");
}

TEST(Visible, LeavesOtherCharactersAlone) {
    EXPECT_EQ(visible(" ~\\\"'\xC3\xA9\xE2\x82\xAC"), " ~\\\"'\xC3\xA9\xE2\x82\xAC");
    EXPECT_EQ(visible(""), "");
}

TEST(Visible, LeavesTextAsItIs) {
    EXPECT_EQ(visible(" ~\\\"'\xC3\xA9\xE2\x82\xAC\xF0\x9F\x98\x80"),
              " ~\\\"'\xC3\xA9\xE2\x82\xAC\xF0\x9F\x98\x80");
}

TEST(Visible, ShowsControlCharacters) {
    EXPECT_EQ(visible(std::string("a\0\n\x7f\xC2\x85", 6)), R"(a\u0000\u000a\u007f\u0085)");
    EXPECT_EQ(visible("\xE2\x80\xA8"), R"(\u2028)");
}

TEST(Visible, EscapesBidirectionalControls) {
    EXPECT_EQ(visible(std::string{'\xE2', '\x80', '\xAE'} + "abc"), R"(\u202eabc)");
    EXPECT_EQ(visible(std::string{'\xE2', '\x81', '\xA6'}), R"(\u2066)");
}

TEST(Visible, ReplacesInvalidCharacters) {
    EXPECT_EQ(visible("a\xFFz"), "a\xEF\xBF\xBDz");
    // A lone surrogate is three invalid bytes.
    EXPECT_EQ(visible("\xED\xA0\x80"), "\xEF\xBF\xBD\xEF\xBF\xBD\xEF\xBF\xBD");
    EXPECT_EQ(visible("\xEF\xBF\xBF"), "\xEF\xBF\xBD");  // U+FFFF
    EXPECT_EQ(visible("\xE2\x82"), "\xEF\xBF\xBD\xEF\xBF\xBD");
}

TEST(Printable, KeepsOnlyLineFeedsAndTabs) {
    EXPECT_EQ(printable("a\n\tb\r\x1b" + std::string{'\xE2', '\x80', '\xAE'}), "a\n\tb\\u000d\\u001b\\u202e");
}

}  // namespace
}  // namespace ssbroute
