#include "io/text_encoding.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <iterator>
#include <sstream>
#include <string>

namespace ssbroute::formats {
namespace {

using namespace std::string_literals;
using testing::HasSubstr;

Source decoded_file(std::string const& bytes) { return decoded(Source{"file", bytes}); }

std::string decoded_stream(std::string const& bytes) {
    auto const stream = decoded(std::make_unique<std::istringstream>(bytes));
    return {std::istreambuf_iterator<char>(*stream), std::istreambuf_iterator<char>()};
}

std::string utf_16_bytes(std::u16string const& text, unsigned first_shift) {
    std::string bytes;
    for (unsigned const unit : u"\uFEFF" + text)
        bytes += {static_cast<char>(unit >> first_shift), static_cast<char>(unit >> (8 - first_shift))};
    return bytes;
}

TEST(Decoding, RemovesOnlyTheLeadingMark) {
    EXPECT_EQ(decoded_file("").text, "");
    EXPECT_EQ(decoded_file("\uFEFF'\uFEFFa'\r\x1B[0m\x1A").text, "'\uFEFFa'\r\x1B[0m\x1A");
    EXPECT_EQ(decoded_file(utf_16_bytes(u"'\uFEFFa'", 0)).text, "'\uFEFFa'");
}

TEST(Decoding, ReadsUtf16InEitherOrder) {
    // A stream is converted in pieces, which must not split a surrogate pair.
    for (std::size_t const length : {0U, 4094U, 4095U, 4096U})
        for (unsigned const shift : {0U, 8U}) {
            auto const bytes =
                utf_16_bytes(std::u16string(length, u'x') + u"\U0001F600\u010A\u0A0A\r\n\u0100", shift);
            auto const text = std::string(length, 'x') + "\U0001F600\u010A\u0A0A\r\n\u0100";
            EXPECT_EQ(decoded_file(bytes).text, text);
            EXPECT_EQ(decoded_file(bytes).file_size(), bytes.size());
            EXPECT_EQ(decoded_stream(bytes), text);
        }
}

TEST(Decoding, ReadsTheOutputOfSqlcmdWithoutAMark) {
    EXPECT_EQ(decoded_file(utf_16_bytes(u"{\"\u5009\":1}\r\n", 0).substr(2)).text, "{\"\u5009\":1}\r\n");
    EXPECT_EQ(decoded_file(utf_16_bytes(u"\r\nMsg", 0).substr(2)).text, "\r\nMsg");
}

TEST(Decoding, RejectsUtf16WithAnOddLength) {
    EXPECT_THAT(not_text_error(decoded_file("\xFF\xFE-\0-\0\n"s)).value().message, HasSubstr("odd number"));
    EXPECT_FALSE(not_text_error(decoded_file("odd")));
}

TEST(Decoding, AdvisesUtf8OnlyForInvalidBytes) {
    EXPECT_THAT(std::string(lost_character_message(decoded_file("\xE9"))), HasSubstr("as UTF-8"));
    EXPECT_THAT(std::string(lost_character_message(decoded_file("\uFFFD"))),
                testing::Not(HasSubstr("UTF-8")));
}

TEST(Decoding, DoesNotReadAStreamPastTheLine) {
    auto bytes = std::make_unique<std::istringstream>(utf_16_bytes(u"a\nb\n", 0));
    auto& original = *bytes;
    auto const stream = decoded(std::move(bytes));
    std::string line;
    std::getline(*stream, line);
    EXPECT_EQ(line, "a");
    EXPECT_EQ(original.tellg(), 6);
}

TEST(Decoding, LeavesOtherStreamsAsTheyAre) {
    for (std::string const bytes : {"", "\u00E9\n", "\xFF{}", "\xFE"})
        EXPECT_EQ(decoded_stream(bytes), bytes);
}

TEST(Decoding, ReplacesOnlyTheInvalidBytes) {
    auto const source = decoded_file("\u00E9\n'\xE9' \xE2\x82");
    EXPECT_EQ(source.text, "\u00E9\n'\uFFFD' \uFFFD");
    EXPECT_THAT(invalid_bytes_error(source).value().message, HasSubstr("line 2: "));
    EXPECT_FALSE(invalid_bytes_error(decoded_file("\uFFFD")));
}

TEST(Decoding, TreatsDamagedUtf16AsInvalidBytes) {
    for (auto const& bytes : {"\xFF\xFEU\0S"s, "\xFF\xFEU\0\x3D\xD8"s, "\xFF\xFEU\0\x00\xDE"s}) {
        EXPECT_EQ(decoded_file(bytes).text, "U\uFFFD");
        EXPECT_TRUE(invalid_bytes_error(decoded_file(bytes)));
    }
    EXPECT_EQ(decoded_file("\xFF\xFE\x3D\xD8'\0"s).text, "\uFFFD'");
}

TEST(Decoding, NamesTheCausesOfAZeroByte) {
    for (auto const& bytes : {"\xC4\0S\0"s, "U\0\0\0S\0\0\0"s, "\0U\0S"s, "\xFF\xFE\0\0U\0\0\0"s})
        EXPECT_THAT(zero_byte_error(decoded_file(bytes).text).value().message,
                    testing::AllOf(HasSubstr("UTF-16"), HasSubstr("UTF-32")));
    EXPECT_THAT(zero_byte_error("a\nb\n\0"s).value().message, HasSubstr("line 3: "));
    EXPECT_FALSE(zero_byte_error("USE a"));
}

}  // namespace
}  // namespace ssbroute::formats
