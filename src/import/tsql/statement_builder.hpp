// What the grammar recognised, as statements.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "import/catalog/reported.hpp"
#include "import/tsql/batch.hpp"
#include "import/tsql/statement.hpp"
#include "import/tsql/syntax_tree.hpp"

namespace ssbroute::formats::tsql {

/// A remark on a part of the batch.
struct Finding {
    std::uint32_t offset;
    Severity severity;
    std::string message;
    /// A syntax error that SQL Server is known to raise, so none of the batch runs.
    bool rejects_batch = false;
};

/// Adds what it has to remark to `findings`; a statement with an error is left out.
std::vector<Statement> build_statements(Batch const& batch, SyntaxTree const& tree,
                                        std::vector<Finding>& findings);

}  // namespace ssbroute::formats::tsql
