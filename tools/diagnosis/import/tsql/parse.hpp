// The statements of a T-SQL batch that matter for routing.
#pragma once

#include <optional>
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
    /// A procedure, function, view or trigger that is not first in a batch that the client sends whole.
    std::optional<Place> late_definition = std::nullopt;
    /// The first syntax error that concerns routing, in such a batch.
    std::optional<Place> syntax_error = std::nullopt;
    /// Template parameters, curly quotes and Markdown escapes in statements that do not concern routing.
    std::vector<Place> harmless_refusals = {};
    /// The first character that decoding lost in code, or in a name or option of a Service Broker statement.
    std::optional<Place> lost_character = std::nullopt;
    /// The first name or string that seems to have swallowed other statements, and perhaps their passwords.
    std::optional<Place> unclosed_name = std::nullopt;
    /// As in SetOptions, from the start of the batch.
    bool precedes_data = false;
    /// Those that `parse_procedure` found, with their defaults.
    std::vector<Assignment> parameters = {};
    /// If this exceeds the limit that `parse` was given, nothing else is filled in.
    std::size_t elements = 0;
};

/// Statements that play no part in routing are left out, without a word. `times` is left to the caller.
Parsed parse(Batch const& batch, std::size_t most = most_elements);

/// The same for the definition of a procedure after its name, or for the parameters of sp_executesql.
Parsed parse_procedure(Batch const& definition);

}  // namespace ssbroute::formats
