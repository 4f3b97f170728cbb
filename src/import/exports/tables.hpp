// The tables in a text, however they are drawn.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "import/exports/table.hpp"

namespace ssbroute::formats {

struct Tables {
    /// Those of catalog views, in their order.
    std::vector<Table> of_views = {};
    /// Others, without their rows.
    std::vector<Table> others = {};
    /// Rows that cannot be read.
    std::vector<Fault> faults = {};
    /// Where reading had to end, because what follows is cut off or torn apart.
    std::optional<Fault> end = std::nullopt;
    /// A line that broken JSON may have lost spaces from.
    std::optional<Fault> warning = std::nullopt;
    /// An error message that the client printed instead of rows.
    std::optional<Fault> server_error = std::nullopt;
    /// Where a statement outside the tables changes where messages go: CREATE ROUTE and the like.
    std::optional<Position> changed_at = std::nullopt;
    /// An object in JSON as this program writes it: an import, an instance, a scenario.
    bool has_own_json = false;
};

/// Finds tables in a text in UTF-8 by their headers, whatever stands around them:
///
/// - values with a separator between them, in quotes or not;
/// - a header over a rule, as sqlcmd, SSMS, PowerShell and Markdown have it;
/// - lists with a line for each value;
/// - JSON and XML, also broken into lines, and also in a cell of a grid that was saved.
///
/// What stands in comments and statements of T-SQL is no table.
Tables find_tables(std::string_view text);

}  // namespace ssbroute::formats
