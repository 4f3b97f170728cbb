// What stands around tables in a text: the words of tools, code fences, statements in T-SQL.
#pragma once

#include <string_view>

#include "import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// `(3 rows affected)`, in the language of the server.
bool is_row_count(std::string_view line);

/// What ends a table without a blank line: a number of rows, the time of completion, a code
/// fence, a comment.
bool is_remark(std::string_view line);

/// Whether text that does not fit the columns of a table reads like a client's footer, in any language: a row
/// count, a time, a sentence or a prompt.
bool reads_like_footer(std::string_view text);

/// `Msg 1222, Level 16, State 1`.
bool is_server_error(std::string_view line);

/// Whether the line that contains this byte is a remark.
bool is_remark_at(std::string_view text, std::size_t offset);

/// Whether a line begins a statement in T-SQL, or is a command of sqlcmd. People's sentences may begin with
/// the same words: "Use this", "If you".
bool begins_statement(std::string_view line);

/// Whether a statement that begins like this changes where messages go: CREATE ROUTE, DROP SERVICE and the
/// like.
bool changes_routing(std::string_view line);

}  // namespace ssbroute::formats
