#include "diagnosis/import/quotation.hpp"

#include <algorithm>
#include <string_view>

#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {
namespace {

// sqlcmd's prompts, such as `1> 2> `. They also precede results.
std::size_t length_of_prompts(std::string_view line) {
    std::size_t length = 0;
    for (;;) {
        auto end = length;
        while (end < line.size() && is_digit(line[end])) ++end;
        if (end == length || line.substr(end, 2) != "> ") return length;
        length = end + 2;
    }
}

// The quote marks of an email, such as `> > ` or `>>`.
std::size_t length_of_mail_marks(std::string_view line) {
    std::size_t length = 0;
    while (length < line.size() && line[length] == '>') length += line.substr(length + 1, 1) == " " ? 2U : 1U;
    return length;
}

// Requires two quoted lines, because a line of T-SQL can start with the `>` operator.
bool is_quoted_mail(std::string_view text) {
    auto const second = text.find("\n>", text.substr(0, 1) == ">" ? 0 : text.find("\n>") + 1);
    return second != std::string_view::npos;
}

std::string with_plain_boxes(std::string_view text) {
    // U+2500 to U+257F: the first four are straight lines, then come corners and crossings, and at the end
    // double lines.
    constexpr std::string_view first_bytes = "\xE2\x94";
    constexpr std::string_view other_first_bytes = "\xE2\x95";
    std::string result;
    result.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        auto const first = text.substr(i, 2);
        if ((first != first_bytes && first != other_first_bytes) || i + 2 >= text.size()) {
            result += text[i];
            continue;
        }
        auto const third = static_cast<unsigned char>(text[i + 2]);
        bool const is_horizontal = first == first_bytes ? third <= 0x81 : third == 0x90;
        bool const is_vertical = first == first_bytes ? third == 0x82 || third == 0x83 : third == 0x91;
        result += is_horizontal ? '-' : is_vertical ? '|' : '+';
        i += 2;
    }
    return result;
}

// The length of the terminal control sequence that begins the text (ECMA-48), or 0.
std::size_t control_sequence_length(std::string_view text) {
    if (text.starts_with("\x1B(B")) return 3;  // part of `tput sgr0`
    if (!text.starts_with("\x1B[")) return 0;
    auto const last = text.find_first_not_of("0123456789;:?", 2);
    return last != std::string_view::npos && text[last] >= '@' && text[last] <= '~' ? last + 1 : 0;
}

void remove_color_codes(std::string& text) {
    auto to = text.find('\x1B');
    if (to == std::string::npos) return;
    for (auto from = to; from < text.size();) {
        auto const length = control_sequence_length(std::string_view(text).substr(from));
        from += length;
        if (length == 0) text[to++] = text[from++];
    }
    text.resize(to);
}

}  // namespace

std::string without_console_codes(std::string text) {
    // `copy a.csv+b.csv c.csv` ends a file with Ctrl-Z.
    if (text.ends_with('\x1A')) text.pop_back();
    remove_color_codes(text);
    // Excel's "CSV (Macintosh)" ends lines with a carriage return alone.
    if (text.find('\n') == std::string::npos) std::replace(text.begin(), text.end(), '\r', '\n');
    return text;
}

std::string without_quotation(std::string text) {
    if (text.find("\xE2\x94") != std::string::npos || text.find("\xE2\x95") != std::string::npos)
        text = with_plain_boxes(text);
    bool const is_mail = is_quoted_mail(text);
    bool const has_prompts = length_of_prompts(text) > 0 || text.find("\n1> ") != std::string::npos;
    if (!is_mail && !has_prompts) return text;
    std::string result;
    result.reserve(text.size());
    for (std::size_t at = 0; at < text.size();) {
        auto const end = std::min(text.find('\n', at), text.size() - 1) + 1;
        std::string_view line(text.data() + at, end - at);
        if (is_mail) line.remove_prefix(length_of_mail_marks(line));
        line.remove_prefix(length_of_prompts(line));
        result += line;
        at = end;
    }
    return result;
}

}  // namespace ssbroute::formats
