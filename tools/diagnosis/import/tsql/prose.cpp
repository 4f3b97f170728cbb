#include "diagnosis/import/tsql/prose.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>

#include "formats/sql/reserved_words.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats::tsql {
namespace {

constexpr std::string_view curly_apostrophe = "\u2019";
constexpr std::string_view word_characters = "abcdefghijklmnopqrstuvwxyz0123456789_";

bool ends_contraction(std::string_view after) {
    constexpr std::array<std::string_view, 7> endings = {"s ", "t ", "d ", "m ", "re ", "ve ", "ll "};
    return std::any_of(endings.begin(), endings.end(),
                       [&](auto ending) { return after.starts_with(ending); });
}

// T-SQL also allows a string directly after a word: N'x', PRINT'x', TO SERVICE'x', EXEC p'x'.
bool is_apostrophe(std::string_view before, std::string_view after) {
    auto const gap = before.find_last_not_of(word_characters);
    auto const word = gap == std::string_view::npos ? before : before.substr(gap + 1);
    if (word.empty() || word == "n") return false;
    bool const takes_string = is_reserved(word) || word == "service" || word == "delay" ||
                              word.starts_with("sp_") || before.find("exec ") != std::string_view::npos ||
                              before.find("execute ") != std::string_view::npos;
    return !takes_string ||
           (ends_contraction(after) && word != "print" && word != "select" && word != "like");
}

bool has_code_punctuation(std::string_view text) {
    return text.find_first_of("=@[") != std::string_view::npos || text.find("--") != std::string_view::npos ||
           text.find("/*") != std::string_view::npos || std::count(text.begin(), text.end(), '"') % 2 != 0;
}

// Sentences mention statements too, so a statement needs an `=` or a `;` to count.
std::size_t find_statement(std::string_view line) {
    constexpr std::array<std::string_view, 12> beginnings = {
        "create route ",  "alter route ",     "drop route ",      "create service ",
        "alter service ", "drop service ",    "create database ", "alter database ",
        "drop database ", "create endpoint ", "alter endpoint ",  "begin dialog "};
    auto first = std::string_view::npos;
    for (auto const beginning : beginnings) first = std::min(first, line.find(beginning));
    return line.find_first_of("=;", first) == std::string_view::npos ? std::string_view::npos : first;
}

}  // namespace

std::string_view leading_prose(std::string_view line) {
    auto const quote = std::min(line.find('\''), line.find(curly_apostrophe));
    if (quote == std::string_view::npos || has_code_punctuation(line.substr(0, quote))) return {};
    auto const lowercase = ascii::lower(line);
    std::string_view const text = lowercase;
    auto const after = quote + (line[quote] == '\'' ? 1 : curly_apostrophe.size());
    if (!is_apostrophe(text.substr(0, quote), text.substr(after))) return {};
    auto const statement = find_statement(text);
    return statement < quote ? std::string_view() : line.substr(0, statement);
}

}  // namespace ssbroute::formats::tsql
