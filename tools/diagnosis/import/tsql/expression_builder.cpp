#include "diagnosis/import/tsql/expression_builder.hpp"

#include <memory>
#include <utility>

#include "diagnosis/import/tsql/condition_builder.hpp"
#include "diagnosis/import/tsql/excerpt.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats::tsql {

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
        case Kind::character: return character(node, std::move(place));
        case Kind::quoted_name:
            return {quoted_name, excerpt(text), std::move(place),
                    expression(children(node).front()).operands};
        case Kind::identifier_of:
            return {identifier_of, excerpt(text), place,
                    children(node).empty() ? std::vector<Operand>{{current_database, "", place}}
                                           : expression(children(node).front()).operands};
        case Kind::transaction_state: return {transaction_state, excerpt(text), std::move(place)};
        case Kind::text_function: return text_function(node, std::move(place));
        case Kind::case_expression: return case_expression(node, std::move(place));
        case Kind::variable:
            if (ascii::equal_without_case(text, "@@ERROR"))
                return {last_error, std::string(text), std::move(place)};
            if (ascii::equal_without_case(text, "@@TRANCOUNT"))
                return {transaction_count, std::string(text), std::move(place)};
            // @@SERVERNAME and its like are functions.
            return {text.substr(0, 2) == "@@" ? other : variable, std::string(text), std::move(place)};
        default: return {other, excerpt(text), std::move(place)};
    }
}

Operand ExpressionBuilder::text_function(Node const& node, Place place) const {
    auto const function = ascii::lower(token_at(source_.text(), node.begin));
    Operand call{Operand::Kind::rows, excerpt(source_.text(node)), std::move(place)};
    if (function == "cast" || function == "convert") call.kind = Operand::Kind::conversion;
    if (function == "isnull" || function == "coalesce") call.kind = Operand::Kind::first_not_null;
    if (function == "concat") call.kind = Operand::Kind::concatenation;
    if (function == "replace") call.kind = Operand::Kind::replacement;
    for (auto const& argument : children(node))
        call.arguments.push_back({Operand::Kind::sum, "", call.place, expression(argument).operands});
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
