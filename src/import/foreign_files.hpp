// What a file looks like that is neither a script nor an export.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "import/exports/tables.hpp"

namespace ssbroute::formats {

/// What files that are no text begin with: `an Excel workbook; save it as CSV`.
std::optional<std::string> binary_format(std::string_view bytes);

/// Whether the lines are rows of a table, as far as the first two tell.
bool has_rows(std::vector<std::string_view> const& lines);

/// Whether a line begins a program in another language, which may have T-SQL in it.
bool begins_program(std::string_view line);

/// Describes a text that was evidently meant as an export: a server's error, or a view that lacks a column.
std::optional<std::string> damaged_export(std::string_view text, Tables const& tables);

/// What a text that is nothing known looks like, and how to get what was meant. `tables` are those in it.
std::string look_of(std::string_view text, Tables const& tables);

}  // namespace ssbroute::formats
