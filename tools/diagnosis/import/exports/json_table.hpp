// Rows in JSON, from FOR JSON, PowerShell's ConvertTo-Json, or a grid's Save as JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/exports/nested_rows.hpp"
#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Whether an object or an array of objects begins here.
bool begins_json(TextLines const& lines);

struct JsonValue {
    /// The names of the top-level members.
    std::vector<std::string> members = {};
    /// The output of FOR JSON or FOR XML, if a tool saved it as a JSON string.
    std::string document = {};
    std::optional<Fault> fault = std::nullopt;
    /// A line that may have lost the spaces at its end.
    std::optional<std::size_t> shortened_line = std::nullopt;
    /// Whether it is part of a larger value whose beginning is missing.
    bool is_fragment = false;
    /// In bytes, with line breaks.
    std::size_t length = 0;
};

/// Reads the value at the current position into `rows`, and advances past it and any comma.
JsonValue read_json(TextLines& lines, NestedRows& rows);

}  // namespace ssbroute::formats
