#include "text/escape.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "text/utf_8.hpp"

namespace ssbroute {
namespace {

bool is_between(char32_t c, char32_t first, char32_t last) { return c >= first && c <= last; }

// C0 and C1 controls, line and paragraph separators, and bidirectional controls.
bool is_control(char32_t c) {
    return c < 0x20 || is_between(c, 0x7F, 0x9F) || c == 0x061C || is_between(c, 0x200E, 0x200F) ||
           is_between(c, 0x2028, 0x202E) || is_between(c, 0x2066, 0x2069);
}

// XML forbids U+FFFE and U+FFFF.
bool is_valid_character(char32_t c) { return c < stray_byte && !is_between(c, 0xFFFE, 0xFFFF); }

std::string escape_controls(std::string_view text, std::u32string_view kept) {
    if (std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; }))
        return std::string(text);
    constexpr char32_t replacement = 0xFFFD;
    std::string result;
    result.reserve(text.size());
    for (char32_t const letter : letters_of(text)) {
        if (is_control(letter) && kept.find(letter) == std::u32string_view::npos)
            result += fmt::format(R"(\u{:04x})", static_cast<unsigned>(letter));
        else
            append(result, is_valid_character(letter) ? letter : replacement);
    }
    return result;
}

}  // namespace

std::string visible(std::string_view text) { return escape_controls(text, U""); }

std::string printable(std::string_view text) { return escape_controls(text, U"\n\t"); }

std::string escape_markup(std::string_view text) {
    std::string result;
    for (char const c : text) {
        switch (c) {
            case '&': result += "&amp;"; break;
            case '<': result += "&lt;"; break;
            case '>': result += "&gt;"; break;
            case '"': result += "&quot;"; break;
            default: result += c;
        }
    }
    return result;
}

}  // namespace ssbroute
