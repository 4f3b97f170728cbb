#include "formats/picture/escape.hpp"

#include <cstddef>
#include <fmt/format.h>

#include "text/escape.hpp"

namespace ssbroute::picture {

std::string for_xml(std::string_view text) { return escape_markup(visible(text)); }

// Mermaid ends a statement at ; and a line, takes # for the beginning of an entity, %%
// for a comment, $$ for a formula, and reads the rest as HTML and, between backticks, as Markdown. Where a
// line has a colon behind one of two words of its own it eats the end of the last entity: these words are
// broken up.
std::string for_mermaid(std::string_view text) {
    constexpr std::string_view special = R"(;#<>"&`%$)";
    auto const rest = visible(text);
    std::string result;
    for (std::size_t i = 0; i < rest.size(); ++i) {
        auto const from_here = std::string_view(rest).substr(i);
        bool const begins_word = from_here.substr(0, 5) == "style" || from_here.substr(0, 8) == "classDef";
        // A line break, as in HOST\north, and an icon.
        bool const is_markup = from_here.starts_with("\\n") || from_here.starts_with(":fa-");
        bool const is_special = begins_word || is_markup || special.find(rest[i]) != std::string_view::npos;
        if (is_special)
            result += fmt::format("#{};", static_cast<int>(rest[i]));
        else
            result += rest[i];
    }
    return result;
}

// Graphviz reads entities of HTML in plain strings, too.
std::string for_dot(std::string_view text) {
    std::string result;
    for (char const c : visible(text)) {
        if (c == '&') {
            result += "&amp;";
            continue;
        }
        if (c == '"' || c == '\\') result += '\\';
        result += c;
    }
    return result;
}

}  // namespace ssbroute::picture
