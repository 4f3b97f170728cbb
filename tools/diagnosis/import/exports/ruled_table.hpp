// Tables with a rule (a line of dashes) under the header, from sqlcmd, SSMS, mssql-cli, PowerShell or
// Markdown.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Whether a line is a rule: a run of dashes for each column, with separators.
bool is_rule(std::string_view line);

/// The column names in the current line, if a rule follows it.
std::optional<std::vector<std::string>> header_over_rule(TextLines const& lines);

/// Reads the table whose header is the current line, and advances past it.
Table read_ruled(TextLines& lines, std::vector<Fault>& faults);

}  // namespace ssbroute::formats
