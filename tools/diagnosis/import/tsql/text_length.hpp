// The lengths of T-SQL's character types, and the truncation that they cause. Lengths are in UTF-16 units.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace ssbroute::formats::tsql {

inline constexpr std::size_t sysname_length = 128;

/// The length of `char`, `varchar`, `nchar`, `nvarchar` or `sysname`. Empty for `max` and for other types.
std::optional<std::size_t> length_in_declaration(std::string_view type);
/// The same for CAST and CONVERT, which have another default.
std::optional<std::size_t> length_in_conversion(std::string_view type);

/// The part of the text that fits, without splitting a character. Text with a stand-in is returned whole,
/// because its real length is unknown.
std::string_view truncated(std::string_view text, std::size_t length);

}  // namespace ssbroute::formats::tsql
