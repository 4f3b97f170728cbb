// Nodes of expressions, as expressions.
#pragma once

#include <cstddef>
#include <optional>

#include "diagnosis/import/tsql/source_text.hpp"

namespace ssbroute::formats::tsql {

class ExpressionBuilder {
public:
    explicit ExpressionBuilder(SourceText source) : source_(source) {}

    [[nodiscard]] Expression expression(Node const& node) const;
    /// Of one operand; a name is a constant.
    [[nodiscard]] Operand operand(Node const& node) const;
    /// Empty unless it is a character type. A declaration and a conversion have different default lengths.
    [[nodiscard]] std::optional<TextType> text_type(Node const& type, std::size_t default_length) const;
    /// Binds the `service_broker_guid` in `selected` to the database of `row`. Empty if `selected` lacks that
    /// column, or if `select` has a TOP other than 1.
    [[nodiscard]] std::optional<Operand> known_database_query(Node const& select, Expression const& selected,
                                                              Node const& row) const;

private:
    [[nodiscard]] Operand database_query(Operand::Kind kind, Node const& select, Expression const& selected,
                                         Node const& row) const;
    [[nodiscard]] Operand identifier_query(Node const& node, Place place) const;
    [[nodiscard]] Operand text_function(Node const& node, Place place) const;
    [[nodiscard]] Operand case_expression(Node const& node, Place place) const;
    [[nodiscard]] Operand character(Node const& node, Place place) const;

    SourceText source_;
};

}  // namespace ssbroute::formats::tsql
