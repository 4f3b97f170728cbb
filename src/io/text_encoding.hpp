// Turns bytes into text. Input is UTF-8, or UTF-16 if it begins with that byte order mark.
#pragma once

#include <istream>
#include <memory>
#include <optional>
#include <string_view>

#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// Joined files have it in the middle. Readers take it for white space, except inside a string or a cell.
inline constexpr std::string_view byte_order_mark = "\uFEFF";

inline constexpr std::string_view not_utf_8 = "found bytes that are not UTF-8; save the file as UTF-8";

/// Converts the source's bytes to UTF-8 without the leading mark. Invalid bytes become U+FFFD. Little-endian
/// UTF-16 needs no mark if its first two characters are ASCII, as in the output of `sqlcmd -u`.
Source decoded(Source source);

/// Converts a stream to UTF-8 without reading past the end of a line. Invalid input stays invalid, and the
/// leading mark of UTF-8 stays.
std::unique_ptr<std::istream> decoded(std::unique_ptr<std::istream> bytes);

/// Whether decoding lost characters of this text.
constexpr bool has_lost_characters(std::string_view text) {
    return text.find("\uFFFD") != std::string_view::npos;
}

/// For the JSON formats, in which a U+FFFD that the file really has is an ordinary character.
std::optional<Error> invalid_bytes_error(Source const& source);

/// The problem and the remedy for a U+FFFD in this source's text, which may be valid UTF-8.
std::string_view lost_character_message(Source const& source);

/// For a source with a zero byte or half a UTF-16 code unit. Any part of its text may be garbled.
std::optional<Error> not_text_error(Source const& source);

/// No format allows a zero byte.
std::optional<Error> zero_byte_error(std::string_view text);

constexpr std::string_view without_leading_marks(std::string_view text) {
    while (text.starts_with(byte_order_mark)) text.remove_prefix(byte_order_mark.size());
    return text;
}

}  // namespace ssbroute::formats
