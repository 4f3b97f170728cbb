#include "diagnosis/import/tsql/statement.hpp"

#include <algorithm>

#include "model/match.hpp"

namespace ssbroute::formats {

bool any_statement(Statement const& statement, StatementTest const& test) {
    auto const in = [&](std::vector<Statement> const& statements) { return any_statement(statements, test); };
    return test(statement) ||
           std::visit(Match{[&](Block const& one) { return in(one.statements); },
                            [&](Unsimulated const& one) { return in(one.statements); },
                            [&](Try const& one) { return in(one.statements) || in(one.caught); },
                            [&](While const& one) { return in(one.body); },
                            [&](If const& one) {
                                return std::any_of(
                                           one.branches.begin(), one.branches.end(),
                                           [&](If::Branch const& branch) { return in(branch.statements); }) ||
                                       in(one.otherwise);
                            },
                            [](auto const&) { return false; }},
                      statement.what);
}

bool any_statement(std::vector<Statement> const& statements, StatementTest const& test) {
    return std::any_of(statements.begin(), statements.end(),
                       [&](Statement const& one) { return any_statement(one, test); });
}

std::string shown(std::string text) {
    for (auto at = text.find(unknown_text); at != std::string::npos; at = text.find(unknown_text, at))
        text.replace(at, unknown_text.size(), "...");
    auto const marker = unnamed_endpoint.substr(unnamed_endpoint.rfind(')') + 1);
    for (auto at = text.find(marker); at != std::string::npos; at = text.find(marker, at))
        text.erase(at, marker.size());
    return text;
}

std::string without_markers(std::string text) {
    constexpr std::string_view first_bytes = "\xEF\xB7";
    for (auto at = text.find(first_bytes); at != std::string::npos; at = text.find(first_bytes, at + 1))
        if (auto const character = text.substr(at, 3); character >= "\uFDD0" && character <= "\uFDEF")
            text.replace(at, 3, "\uFFFD");
    return text;
}

}  // namespace ssbroute::formats
