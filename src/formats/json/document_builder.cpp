#include "formats/json/document_builder.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// nlohmann's error message, without its prefix and the input that it quotes, which can be a password.
std::string syntax_error_text(std::string_view what, std::string const& token) {
    std::string text(what.substr(std::min(what.find("line "), what.size())));
    auto const quote = "; last read: '" + token + "'";
    if (auto const at = text.find(quote); at != std::string::npos) text.erase(at, quote.size());
    return text;
}

// The offset of the comma, if `read` ends with a comma and a closing bracket.
std::optional<std::size_t> trailing_comma(std::string_view read) {
    if (!read.ends_with('}') && !read.ends_with(']')) return std::nullopt;
    auto const before = read.substr(0, read.size() - 1).find_last_not_of(" \t\r\n");
    return before != std::string_view::npos && read[before] == ',' ? std::optional(before) : std::nullopt;
}

}  // namespace

std::string end_of(std::string_view text) {
    auto const line = 1 + std::count(text.begin(), text.end(), '\n');
    auto const before = text.rfind('\n');
    auto const column = before == std::string_view::npos ? text.size() : text.size() - before - 1;
    return fmt::format("line {}, column {}", line, column);
}

bool DocumentBuilder::parse_error(std::size_t position, std::string const& token,
                                  Json::exception const& error) {
    // The parser reports a string that is cut off at a position beyond the text.
    if (auto const comma = trailing_comma(text_.substr(0, position)); comma && position <= text_.size())
        return fail({"", fmt::format("{}: {}", end_of(text_.substr(0, *comma + 1)), trailing_comma_message)});
    if (auto const rest = text_.substr(std::min(position - 1, text_.size()));
        rest.starts_with("//") || rest.starts_with("/*"))
        return fail({"", end_of(text_.substr(0, position)) + ": JSON does not allow a comment; remove it"});
    // The parser would report this on the next line.
    if (token.ends_with("<U+000A>") && position <= text_.size())
        return fail({"", end_of(text_.substr(0, position - 1)) +
                             ": syntax error: the line ends inside a value; check for a missing quote"});
    // Number overflow is the only error for which the parser gives no position.
    constexpr int number_overflow = 406;
    if (error.id != number_overflow) return fail({"", syntax_error_text(error.what(), token)});
    return fail({"", fmt::format("{}: expected a number within the range of a double, found {}",
                                 end_of(text_.substr(0, position)), shortened(token))});
}

bool DocumentBuilder::start(Json::value_t container) {
    if (open_.size() == deepest_nesting)
        return fail(
            {pointer(), fmt::format("expected at most {} nested arrays and objects", deepest_nesting)});
    open_.push_back({place(container)});
    return true;
}

std::string DocumentBuilder::pointer() const {
    std::string result;
    for (auto const& open : open_) {
        auto const number = open.value->size() - (&open == &open_.back() ? 0 : 1);
        result += open.value->is_array() ? "/" + std::to_string(number) : pointer_token(*open.name);
    }
    return result;
}

}  // namespace ssbroute::formats
