// Tables with a line for each value: PowerShell's Format-List, and mssql-cli's output for wide rows.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// The column names of the row that starts on the current line. Empty if that line is not `name : value`.
std::vector<std::string> names_in_list(TextLines lines);

/// Reads the rows that start on the current line, and advances past them.
Table read_listed(TextLines& lines);

}  // namespace ssbroute::formats
