// Quoting of T-SQL identifiers and string literals.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ssbroute {

/// Escapes `quote` by doubling it.
std::string doubled(std::string_view text, char quote);

/// The length of the line continuation (a backslash, then LF or CRLF) that starts the text, or 0. SQL Server
/// removes these from string literals.
std::size_t line_continuation_length(std::string_view text);

/// An identifier, in brackets if necessary: `Sales`, `[my sales]`.
std::string tsql_name(std::string_view name);

/// A string literal, with the N prefix unless it is ASCII: `'it''s'`, `N'größer'`.
std::string tsql_string(std::string_view text);

}  // namespace ssbroute
