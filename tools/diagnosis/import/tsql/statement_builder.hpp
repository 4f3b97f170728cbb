// What the grammar recognised, as statements.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/tsql/batch.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "diagnosis/import/tsql/syntax_tree.hpp"

namespace ssbroute::formats::tsql {

/// A remark on a part of the batch.
struct Finding {
    std::uint32_t offset;
    Severity severity;
    std::string message;
    /// A syntax error that SQL Server is known to raise, so none of the batch runs.
    bool rejects_batch = false;
    Certainty certainty = Certainty::certain;
    RemarkKind kind = RemarkKind::other;
    bool is_omission = false;
};

Finding omitted_dialog(std::uint32_t offset, std::string_view reason);

/// A part of the batch, from `begin` up to `end`.
struct Span {
    std::uint32_t begin = 0;
    std::uint32_t end = 0;
};

struct Built {
    /// A statement with an error is left out.
    std::vector<Statement> statements = {};
    std::vector<Finding> findings = {};
    /// In order: the statements that concern routing, but are malformed or contain something that was
    /// refused.
    std::vector<Span> damaged = {};
    std::size_t elements = 0;
    /// As in Parsed.
    std::vector<Assignment> parameters = {};
};

/// Throws TooLarge if the batch has more than `most` elements.
Built build_statements(Batch const& batch, SyntaxTree const& tree, std::size_t most);

}  // namespace ssbroute::formats::tsql
