// The statements of a T-SQL batch that matter for routing.
#pragma once

#include <optional>
#include <vector>

#include "import/catalog/reported.hpp"
#include "import/tsql/batch.hpp"
#include "import/tsql/statement.hpp"

namespace ssbroute::formats {

struct Parsed {
    std::vector<Statement> statements;
    /// By place. A statement that an error is reported in, here or before, is not among the statements (but
    /// for USE, and assignments of what is then not constant).
    std::vector<Reported> reported;
    /// The first syntax error for which SQL Server is known to reject the whole batch.
    std::optional<Place> rejected_at = std::nullopt;
    /// Statements about routing that could not be parsed. SQL Server may or may not accept them.
    std::vector<Place> unparsed = {};
};

/// Statements that play no part in routing are left out, without a word. `times` is left to the caller.
Parsed parse(Batch const& batch);

}  // namespace ssbroute::formats
