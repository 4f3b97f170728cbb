// Describes files that are neither scripts nor exports.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/exports/tables.hpp"

namespace ssbroute::formats {

/// Identifies a binary format by its signature: `an Excel workbook; save it as CSV`.
std::optional<std::string> binary_format(std::string_view text);

/// Whether the first two lines look like rows of a table.
bool has_rows(std::vector<std::string_view> const& lines);

/// Whether a line begins a program in another language, which may have T-SQL in it.
bool begins_program(std::string_view line);

/// Describes a text that was evidently meant as an export: a server's error, or a view that lacks a column.
std::optional<std::string> damaged_export(std::string_view text, Tables const& tables);

/// Describes an unrecognized text, with advice on how to get usable input. `tables` are the tables found in
/// it.
std::string describe_text(std::string_view text, Tables const& tables);

}  // namespace ssbroute::formats
