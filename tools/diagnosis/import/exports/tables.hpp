// Finds the tables in a text, in any layout.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {

struct Tables {
    /// Tables of catalog views, in file order.
    std::vector<Table> of_views = {};
    /// Other tables, without their rows.
    std::vector<Table> others = {};
    /// Rows that cannot be read.
    std::vector<Fault> faults = {};
    /// The point at which reading stopped, because the rest is truncated or wrapped.
    std::optional<Fault> end = std::nullopt;
    /// Possible damage to JSON that a client broke into lines.
    std::optional<Fault> warning = std::nullopt;
    /// An error message that the client printed instead of rows.
    std::optional<Fault> server_error = std::nullopt;
    /// The first statement outside the tables that changes routing.
    std::optional<Position> changed_at = std::nullopt;
    /// The text has one of ssbroute's own JSON objects: an import, an instance or a scenario.
    bool has_own_json = false;
    /// The `lost_character_message` of the source.
    std::string_view lost_message = not_utf_8;
};

/// Finds tables in UTF-8 text by their headers, ignoring the text around them:
///
/// - delimited values, quoted or not;
/// - a header over a line of dashes, as in sqlcmd, SSMS, PowerShell and Markdown;
/// - lists with a line for each value;
/// - JSON and XML, even if broken into lines or saved in a cell of a grid.
///
/// T-SQL comments and statements are skipped. Reading ends at a known header that has lost characters.
Tables find_tables(std::string_view text, std::string_view lost_message = not_utf_8);

/// Replaces each U+FFFD. The result only shows whether the damage matters, and must not be applied.
std::string with_lost_characters_as(char filler, std::string_view text);

}  // namespace ssbroute::formats
