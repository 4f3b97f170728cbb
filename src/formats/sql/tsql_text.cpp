#include "formats/sql/tsql_text.hpp"

#include <algorithm>

#include "formats/sql/reserved_words.hpp"

namespace ssbroute {
namespace {

bool is_letter(char c) { return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '_'; }
bool is_name_character(char c) { return is_letter(c) || (c >= '0' && c <= '9'); }

// An extra continuation separates a backslash from the line break after it, so that both survive.
std::string with_continuations_escaped(std::string_view text) {
    std::string result;
    for (; !text.empty(); text.remove_prefix(1)) {
        result += text.front();
        if (line_continuation_length(text) > 0) result += "\\\n";
    }
    return result;
}

}  // namespace

std::string doubled(std::string_view text, char quote) {
    std::string result;
    for (char const c : text) {
        result += c;
        if (c == quote) result += c;
    }
    return result;
}

std::size_t line_continuation_length(std::string_view text) {
    for (std::string_view const continuation : {"\\\n", "\\\r\n"})
        if (text.starts_with(continuation)) return continuation.size();
    return 0;
}

std::string tsql_name(std::string_view name) {
    bool const is_plain = !name.empty() && is_letter(name.front()) &&
                          std::all_of(name.begin(), name.end(), is_name_character) && !is_reserved(name);
    return is_plain ? std::string(name) : "[" + doubled(name, ']') + "]";
}

std::string tsql_string(std::string_view text) {
    bool const is_ascii =
        std::all_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x80; });
    return (is_ascii ? "'" : "N'") + doubled(with_continuations_escaped(text), '\'') + "'";
}

}  // namespace ssbroute
