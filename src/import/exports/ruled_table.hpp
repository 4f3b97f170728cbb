// Tables with a rule under their header: as sqlcmd, SSMS, mssql-cli and PowerShell print them, and in
// Markdown.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "import/exports/table.hpp"
#include "import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Whether a line is a rule: dashes for each column, and what divides them.
bool is_rule(std::string_view line);

/// The names in the line here if a rule stands under it.
std::optional<std::vector<std::string>> header_over_rule(TextLines const& lines);

/// Reads the table whose header is here, and goes on behind it.
Table read_ruled(TextLines& lines, std::vector<Fault>& faults);

}  // namespace ssbroute::formats
