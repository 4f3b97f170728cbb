// The text around tables: client messages, code fences and T-SQL statements.
#pragma once

#include <string_view>

#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Matches a line such as `(3 rows affected)`, in any language.
bool is_row_count(std::string_view line);

/// A name can begin with `# ` too, so such a line is a row if it fits its table.
inline bool is_hash_comment(std::string_view line) { return trimmed(line).starts_with("# "); }

/// A line that ends a table: a row count, a completion time, a code fence or a comment.
bool is_remark(std::string_view line);

/// Whether text that does not fit the columns of a table reads like a client's footer, in any language: a row
/// count, a time, a sentence or a prompt.
bool reads_like_footer(std::string_view text);

/// Matches a line such as `Msg 1222, Level 16, State 1`.
bool is_server_error(std::string_view line);

/// Whether the line that contains this byte is a remark.
bool is_remark_at(std::string_view text, std::size_t offset);

/// Whether a line starts a T-SQL statement or a sqlcmd command, as opposed to prose such as "Use this" or "If
/// you".
bool begins_statement(std::string_view line);

/// Whether the line starts a statement that changes routing, such as CREATE ROUTE or DROP SERVICE.
bool changes_routing(std::string_view line);

}  // namespace ssbroute::formats
