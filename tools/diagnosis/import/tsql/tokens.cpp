#include "diagnosis/import/tsql/tokens.hpp"

#include <algorithm>

#include "diagnosis/import/tsql/parse.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats::tsql {
namespace {

std::string without_delimiters(std::string_view token) {
    std::string text;
    for (std::size_t i = 1; i + 1 < token.size(); ++i) {
        text += token[i];
        if (token[i] == token.back()) ++i;
    }
    return text;
}

}  // namespace

Tokens::Tokens(std::string_view text) : tokens_(split_into_tokens(text)) {}

bool Tokens::is(std::size_t at, std::initializer_list<std::string_view> words) const {
    auto const token = (*this)[at];
    return std::any_of(words.begin(), words.end(),
                       [&](std::string_view word) { return ascii::equal_without_case(word, token); });
}

bool Tokens::is_value(std::size_t at) const {
    auto const token = (*this)[at];
    return token.ends_with('\'') || token.find_first_of("@0123456789") == 0;
}

bool Tokens::begins_line(std::size_t at) const {
    if (at == 0 || at >= size()) return true;
    // All tokens are views of one text.
    auto const* const previous_end = tokens_[at - 1].data() + tokens_[at - 1].size();
    return std::string_view(previous_end, static_cast<std::size_t>(tokens_[at].data() - previous_end))
               .find('\n') != std::string_view::npos;
}

std::string Tokens::name(std::size_t at) const {
    auto const token = (*this)[at];
    if (token.starts_with('[') || token.starts_with('"')) return without_delimiters(token);
    // A name that ends in $ continues with a SQLCMD variable.
    if (token.empty() || is_value(at) || token.ends_with('$')) return "";
    auto const first = ascii::lower(token.front());
    bool const is_word = token.size() > 1 || (first >= 'a' && first <= 'z');
    return is_word ? std::string(token) : "";
}

std::string Tokens::string(std::size_t at) const {
    auto const token = (*this)[at];
    return token.ends_with('\'') ? without_delimiters(token.substr(token.find('\''))) : "";
}

}  // namespace ssbroute::formats::tsql
