// The statements of a T-SQL batch that matter for routing.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/tsql/batch.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

struct Parsed {
    std::vector<Statement> statements;
    /// By place. A statement that an error is reported in, here or before, is not among the statements (but
    /// for USE, and assignments of what is then not constant), or only as Unsimulated. A syntax error in a
    /// statement that does not concern routing is not certain.
    std::vector<Reported> reported;
    /// The first syntax error for which SQL Server is known to reject the whole batch.
    std::optional<Place> rejected_at = std::nullopt;
    /// Template parameters, curly quotes and Markdown escapes in statements that do not concern routing.
    std::vector<Place> harmless_refusals = {};
    /// If this exceeds the limit that `parse` was given, nothing else is filled in.
    std::size_t elements = 0;
};

/// Statements that play no part in routing are left out, without a word. `times` is left to the caller.
Parsed parse(Batch const& batch, std::size_t most = most_elements);

/// See tsql::Tokens.
std::vector<std::string_view> split_into_tokens(std::string_view text);

}  // namespace ssbroute::formats
