// Rows in XML: FOR XML of the server, and what grids and DBeaver save.
#pragma once

#include <optional>

#include "import/exports/nested_rows.hpp"
#include "import/exports/table.hpp"
#include "import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Whether an element, a declaration or a comment begins here.
bool begins_xml(TextLines const& lines);

/// Reads the elements from here on, which need none around them, into `rows`, and goes on behind them. A
/// value is an attribute, or an element that has nothing but a text.
std::optional<Fault> read_xml(TextLines& lines, NestedRows& rows);

}  // namespace ssbroute::formats
