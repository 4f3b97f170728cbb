// Searches the tokens of a batch for relations between statements that the grammar does not record.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string_view>

#include "diagnosis/import/tsql/tokens.hpp"

namespace ssbroute::formats::tsql {

/// How the token changes the nesting of BEGIN ... END and CASE ... END: 1, -1 or 0.
int nesting_change(Tokens const& tokens, std::size_t at);

/// The index of the AS that ends the header of a procedure, trigger or function, or else the number of
/// tokens.
std::size_t end_of_header(Tokens const& tokens);

/// The offset of the END that closes the body of a module, if the body begins with a plain BEGIN.
std::optional<std::size_t> closing_end(std::string_view module);

/// Whether decoding lost a character outside the comments, strings and quoted names.
bool has_lost_code(std::string_view text);

/// The offsets of the BEGIN DIALOG statements whose handle gets a timer, but no SEND.
std::set<std::size_t> timer_only_dialogs(std::string_view batch);

}  // namespace ssbroute::formats::tsql
