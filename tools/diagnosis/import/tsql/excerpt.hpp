// Parts of a batch as they are quoted in messages.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ssbroute::formats::tsql {

/// Code on one line. It ends before its first string or comment, where scripts keep passwords, and is cut if
/// it is long.
std::string excerpt(std::string_view text, std::size_t longest = 60);

/// The token that begins at `offset`; its length is at least 1 but for the end of the text.
std::string_view token_at(std::string_view text, std::size_t offset);

/// That token for a message. A string is described, not quoted.
std::string found_at(std::string_view text, std::size_t offset);

/// The first words of a statement: `CREATE ROUTE`; empty if it begins with no word.
std::string first_words(std::string_view text, std::size_t offset);

}  // namespace ssbroute::formats::tsql
