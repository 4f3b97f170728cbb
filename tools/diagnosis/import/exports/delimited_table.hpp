// Delimited tables: CSV from spreadsheets and tools, and text copied from a grid.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Candidate separators, starting with those least likely to occur inside a value.
inline constexpr std::string_view separators = "\t;|,~^";

/// The values in a line.
std::vector<std::string> values_in(std::string_view line, char separator);

/// Like `values_in`, but values keep the spaces inside their quotes.
std::vector<std::string> raw_values_in(std::string_view line, char separator);

/// A new header ends the previous table.
using IsHeader = bool (*)(std::string_view line, char separator);

/// Reads the table whose header is the current line, and advances past it.
Table read_delimited(TextLines& lines, char separator, IsHeader is_header, std::vector<Fault>& faults);

/// Joins the quoted first cells of consecutive lines, and advances past them. A saved grid holds JSON or XML
/// in this form.
std::string read_quoted(TextLines& lines);

}  // namespace ssbroute::formats
