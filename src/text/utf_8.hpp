// Texts in UTF-8: their letters, their lengths, and their beginnings.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ssbroute {

using Letters = std::u32string;

/// Bytes that are no UTF-8 stand for themselves, from here on, behind the last code point.
inline constexpr char32_t stray_byte = 0x110000;

Letters letters_of(std::string_view utf_8);

/// Appends a letter, or a stray byte, to `text`.
void append(std::string& text, char32_t letter);

/// What nvarchar counts: a character beyond the basic plane is two.
std::size_t utf_16_length(std::string_view utf_8);

/// At most the first bytes of a text, cut between characters, marked if it was cut.
std::string shortened(std::string_view text, std::size_t longest = 160);

}  // namespace ssbroute
