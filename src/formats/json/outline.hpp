// Scans the top level of a JSON object that may be invalid or too large to parse.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "formats/json/json_text.hpp"

namespace ssbroute::formats {

struct ObjectOutline {
    std::set<std::string, std::less<>> names;
    /// The member `id`, if it occurs once and is an integer or a string.
    std::optional<Json> id;
    /// Text after the first object counts as an error.
    bool has_syntax_error = false;
};

/// Builds no document. Stops at the first syntax error, or at nesting far beyond `deepest_nesting`.
ObjectOutline outline_of(std::string_view text);

/// Whether the first JSON value in the text consists of more than `limit` values, including itself. Allocates
/// nothing, and does not check the syntax.
bool has_more_values_than(std::size_t limit, std::string_view text);

/// How many more arrays and objects the line opens than it closes. Does not check the syntax.
std::ptrdiff_t nesting_change(std::string_view line);

/// The member `id` of a parsed object, if it is an integer or a string.
std::optional<Json> id_of(Json const& object);

/// The text with spaces for the byte order marks outside strings. Empty if it has none.
std::optional<std::string> with_marks_as_spaces(std::string_view text);

}  // namespace ssbroute::formats
