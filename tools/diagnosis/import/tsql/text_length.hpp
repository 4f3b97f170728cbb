// T-SQL's character types, and the truncation that they cause. Lengths are in UTF-16 units.
#pragma once

#include <cstddef>
#include <limits>
#include <string_view>

namespace ssbroute::formats::tsql {

inline constexpr std::size_t sysname_length = 128;
/// The length of `varchar(max)` and `nvarchar(max)`.
inline constexpr std::size_t max_length = std::numeric_limits<std::size_t>::max();

struct TextType {
    std::size_t length = max_length;
    /// `char` and `nchar` pad their text with spaces.
    bool is_padded = false;
};

/// The part of the text that fits, without splitting a character.
std::string_view truncated(std::string_view text, std::size_t length);

}  // namespace ssbroute::formats::tsql
