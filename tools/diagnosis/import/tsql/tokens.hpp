// T-SQL as a list of tokens, for text that the grammar does not cover.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::formats::tsql {

/// Every index is valid: outside the text, tokens are empty.
class Tokens {
public:
    /// Skips comments, and stops at an unterminated string or comment. The text must outlive the object.
    explicit Tokens(std::string_view text);

    [[nodiscard]] std::size_t size() const { return tokens_.size(); }
    std::string_view operator[](std::size_t at) const { return at < tokens_.size() ? tokens_[at] : ""; }

    /// Whether the token is one of these words, ignoring case.
    [[nodiscard]] bool is(std::size_t at, std::initializer_list<std::string_view> words) const;
    /// Whether the token is a string, a number or a variable.
    [[nodiscard]] bool is_value(std::size_t at) const;
    [[nodiscard]] bool begins_line(std::size_t at) const;
    /// The identifier without its delimiters. Empty for any other token.
    [[nodiscard]] std::string name(std::size_t at) const;
    /// The value of the string literal. Empty for any other token.
    [[nodiscard]] std::string string(std::size_t at) const;

private:
    std::vector<std::string_view> tokens_;
};

}  // namespace ssbroute::formats::tsql
