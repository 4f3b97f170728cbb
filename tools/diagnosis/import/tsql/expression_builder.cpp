#include "diagnosis/import/tsql/expression_builder.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "diagnosis/import/tsql/condition_builder.hpp"
#include "diagnosis/import/tsql/excerpt.hpp"
#include "diagnosis/import/tsql/text_length.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats::tsql {
namespace {

bool has_identifier_column(std::vector<Operand> const& operands) {
    return std::any_of(operands.begin(), operands.end(), [](Operand const& one) {
        bool const has_own_rows = one.is_database_query() || one.kind == Operand::Kind::rows;
        return one.kind == Operand::Kind::identifier_column ||
               (!has_own_rows && has_identifier_column(one.arguments));
    });
}

}  // namespace

Expression ExpressionBuilder::expression(Node const& node) const {
    Expression result{{}, source_.place(node)};
    for (auto const& child : children(node)) result.operands.push_back(operand(child));
    return result;
}

Operand ExpressionBuilder::operand(Node const& node) const {
    using enum Operand::Kind;
    auto const text = source_.text(node);
    auto place = source_.place(node);
    switch (node.kind) {
        case Kind::name: return {constant, source_.name(node).text, std::move(place)};
        case Kind::string: return {constant, source_.string(node), std::move(place)};
        case Kind::number: return {number, excerpt(text), std::move(place)};
        case Kind::null: return {null, excerpt(text), std::move(place)};
        case Kind::current_database: return {current_database, excerpt(text), std::move(place)};
        case Kind::endpoint_name: return {endpoint_name, excerpt(text), std::move(place)};
        case Kind::server_name: return {server_name, excerpt(text), std::move(place)};
        case Kind::character: return character(node, std::move(place));
        case Kind::identifier_column: return {identifier_column, excerpt(text), std::move(place)};
        case Kind::identifier_of: return identifier_query(node, std::move(place));
        case Kind::transaction_state: return {transaction_state, excerpt(text), std::move(place)};
        case Kind::text_function: return text_function(node, std::move(place));
        case Kind::case_expression: return case_expression(node, std::move(place));
        case Kind::variable:
            if (ascii::equal_without_case(text, "@@ERROR"))
                return {last_error, std::string(text), std::move(place)};
            if (ascii::equal_without_case(text, "@@TRANCOUNT"))
                return {transaction_count, std::string(text), std::move(place)};
            // @@VERSION and its like are functions.
            return {text.substr(0, 2) == "@@" ? other : variable, std::string(text), std::move(place)};
        default: return {other, excerpt(text), std::move(place)};
    }
}

std::optional<TextType> ExpressionBuilder::text_type(Node const& type, std::size_t default_length) const {
    constexpr std::size_t longest = 8000;
    auto const parts = children(type);
    if (parts.find(Kind::sysname_type) != nullptr) return TextType{sysname_length};
    bool const is_padded = parts.find(Kind::padded_type) != nullptr;
    if (!is_padded && parts.find(Kind::varying_type) == nullptr) return std::nullopt;
    if (parts.find(Kind::unlimited) != nullptr) return TextType();
    auto const* const number = parts.find(Kind::number);
    auto const length =
        number != nullptr ? parse_whole_number<std::size_t>(source_.text(*number)) : default_length;
    return length && *length <= longest ? std::optional(TextType{*length, is_padded}) : std::nullopt;
}

Operand ExpressionBuilder::database_query(Operand::Kind kind, Node const& select, Expression const& selected,
                                          Node const& row) const {
    auto const place = source_.place(select);
    auto name = children(row).empty() ? std::vector<Operand>{{Operand::Kind::current_database, "", place}}
                                      : expression(children(row).front()).operands;
    return {kind,
            excerpt(source_.text(select)),
            place,
            {{Operand::Kind::sum, "", place, selected.operands},
             {Operand::Kind::sum, "", place, std::move(name)}}};
}

std::optional<Operand> ExpressionBuilder::known_database_query(Node const& select, Expression const& selected,
                                                               Node const& row) const {
    if (children(select).find(Kind::row_limit) != nullptr || !has_identifier_column(selected.operands))
        return std::nullopt;
    return database_query(Operand::Kind::known_database_query, select, selected, row);
}

// Only a plain query for the identifier implies that its database exists.
Operand ExpressionBuilder::identifier_query(Node const& node, Place place) const {
    auto const selected = expression(*children(node).find(Kind::expression));
    auto const& row = *children(node).find(Kind::database_row);
    if (children(node).front().kind == Kind::expression)  // no TOP
        return database_query(Operand::Kind::assumed_database_query, node, selected, row);
    return known_database_query(node, selected, row)
        .value_or(Operand{Operand::Kind::other, excerpt(source_.text(node)), std::move(place)});
}

Operand ExpressionBuilder::text_function(Node const& node, Place place) const {
    constexpr std::size_t default_length = 30;
    auto const* const name = children(node).find(Kind::function);
    auto const function = name != nullptr ? ascii::lower(source_.text(*name)) : "";
    Operand call{Operand::Kind::rows, excerpt(source_.text(node)), std::move(place)};
    if (children(node).find(Kind::type) != nullptr) call.kind = Operand::Kind::conversion;
    if (function == "coalesce") call.kind = Operand::Kind::first_not_null;
    if (function == "isnull") call.kind = Operand::Kind::null_replacement;
    if (function == "concat") call.kind = Operand::Kind::concatenation;
    if (function == "replace") call.kind = Operand::Kind::replacement;
    if (function == "quotename") call.kind = Operand::Kind::quoted_name;
    if (function == "upper" || function == "lower") call.kind = Operand::Kind::changed_case;
    if (function == "space") call.kind = Operand::Kind::spaces;
    for (auto const& child : children(node)) {
        if (child.kind == Kind::type) call.type = text_type(child, default_length);
        if (child.kind == Kind::expression)
            call.arguments.push_back({Operand::Kind::sum, "", call.place, expression(child).operands});
    }
    if (auto const* const row = children(node).find(Kind::database_row))
        if (auto query = known_database_query(node, {call.arguments.front().arguments, call.place}, *row))
            return std::move(*query);
    return call;
}

Operand ExpressionBuilder::case_expression(Node const& node, Place place) const {
    Operand choice{Operand::Kind::choice, excerpt(source_.text(node)), std::move(place)};
    auto const* const input = children(node).find(Kind::expression);
    for (auto const& branch : children(node)) {
        if (&branch == input) continue;
        auto const& first = children(branch).front();
        bool const is_else = branch.kind == Kind::otherwise;
        auto const& result = is_else ? first : children(branch).behind_front().front();
        choice.arguments.push_back({Operand::Kind::sum, "", choice.place, expression(result).operands});
        if (is_else) break;
        auto condition = ConditionBuilder(source_).condition(first);
        if (input != nullptr && first.kind == Kind::expression)
            condition.what = ComparisonOfValues{.left = expression(*input), .right = expression(first)};
        choice.arguments.back().condition = std::make_shared<Condition const>(std::move(condition));
    }
    return choice;
}

// Beyond ASCII, CHAR depends on the code page, and NCHAR on the collation once surrogates are involved.
Operand ExpressionBuilder::character(Node const& node, Place place) const {
    auto const code = parse_whole_number<unsigned>(source_.text(children(node).front()));
    unsigned const limit = ascii::lower(source_.text(node).front()) == 'n' ? 0xD800U : 0x80U;
    if (code && *code < limit) {
        std::string text;
        append(text, *code);
        return {Operand::Kind::constant, std::move(text), std::move(place)};
    }
    return {Operand::Kind::other, excerpt(source_.text(node)), std::move(place)};
}

}  // namespace ssbroute::formats::tsql
