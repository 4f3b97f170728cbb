// Names and strings as T-SQL takes them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ssbroute {

/// The text with every `quote` in it written twice.
std::string doubled(std::string_view text, char quote);

/// The length of the line continuation (a backslash, then LF or CRLF) that starts the text, or 0. SQL Server
/// removes these from string literals.
std::size_t line_continuation_length(std::string_view text);

/// A name: `Sales`, and `[my sales]` where it needs brackets.
std::string tsql_name(std::string_view name);

/// A string: `'it''s'`, and `N'größer'` where it has more than ASCII.
std::string tsql_string(std::string_view text);

}  // namespace ssbroute
