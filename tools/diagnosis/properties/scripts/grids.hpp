// Writes a table in each export layout.
#pragma once

#include <cstdint>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string>
#include <vector>

namespace ssbroute::scripts {

using Cells = std::vector<std::string>;
// The header, then the rows.
using Grid = std::vector<Cells>;

enum class Layout : std::uint8_t { csv, quoted, tabs, ruled, listed, json, xml };

inline std::string row_text(Cells const& header, Cells const& row, Layout layout) {
    Cells parts;
    for (std::size_t i = 0; i < row.size(); ++i) switch (layout) {
            case Layout::csv: parts.push_back((i == 0 ? "" : ",") + row[i]); break;
            case Layout::quoted: parts.push_back(fmt::format(R"({}"{}")", i == 0 ? "" : ";", row[i])); break;
            case Layout::tabs: parts.push_back((i == 0 ? "" : "\t") + row[i]); break;
            case Layout::xml: parts.push_back(fmt::format("<{0}>{1}</{0}>", header[i], row[i])); break;
            case Layout::ruled: parts.push_back(fmt::format("{:<{}} ", row[i], 40 + i)); break;
            case Layout::listed: parts.push_back(fmt::format("{} : {}\n", header[i], row[i])); break;
            case Layout::json:
                parts.push_back(fmt::format(R"({}"{}":"{}")", i == 0 ? "" : ",", header[i], row[i]));
        }
    return fmt::format("{}", fmt::join(parts, ""));
}

inline std::string table_text(Grid const& grid, Layout layout) {
    auto const& header = grid.front();
    Cells lines;
    if (layout <= Layout::ruled) lines.push_back(row_text(header, header, layout));
    if (layout == Layout::ruled) {
        Cells dashes;
        for (std::size_t i = 0; i < header.size(); ++i) dashes.emplace_back(40 + i, '-');
        lines.push_back(row_text(header, dashes, layout));
    }
    for (std::size_t i = 1; i < grid.size(); ++i) lines.push_back(row_text(header, grid[i], layout));
    if (layout == Layout::xml)
        return fmt::format("<data><row>{}</row></data>\n\n", fmt::join(lines, "</row><row>"));
    if (layout == Layout::json) return fmt::format("[{{{}}}]\n\n", fmt::join(lines, "},{"));
    return fmt::format("{}\n\n", fmt::join(lines, "\n"));
}

}  // namespace ssbroute::scripts
