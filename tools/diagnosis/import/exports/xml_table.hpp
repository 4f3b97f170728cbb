// Rows in XML, from FOR XML, DBeaver, or a grid's Save as XML.
#pragma once

#include <optional>

#include "diagnosis/import/exports/nested_rows.hpp"
#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Whether an element, a declaration or a comment begins here.
bool begins_xml(TextLines const& lines);

/// Reads consecutive elements into `rows`, and advances past them. They need no root element. A value is an
/// attribute, or an element that contains only text.
std::optional<Fault> read_xml(TextLines& lines, NestedRows& rows);

}  // namespace ssbroute::formats
