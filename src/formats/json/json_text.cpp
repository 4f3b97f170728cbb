#include "formats/json/json_text.hpp"

#include "formats/json/document_builder.hpp"
#include "formats/json/outline.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

bool looks_like_utf_16(std::string_view text) {
    if (text.size() < 2) return false;
    bool const has_mark = text.substr(0, 2) == "\xFF\xFE" || text.substr(0, 2) == "\xFE\xFF";
    return has_mark || text[0] == '\0' || text[1] == '\0';
}

}  // namespace

Expected<Json> parse_json(std::string_view text) {
    constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
    auto const begins_with_mark = [&] { return text.substr(0, byte_order_mark.size()) == byte_order_mark; };
    if (begins_with_mark()) text.remove_prefix(byte_order_mark.size());
    // The parser would take another one away.
    if (begins_with_mark()) return tl::unexpected(Error{"", "expected JSON, found a second byte order mark"});
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
        return tl::unexpected(Error{"", "expected JSON, found nothing"});
    if (looks_like_utf_16(text)) return tl::unexpected(Error{"", "expected UTF-8, found UTF-16"});
    // The parser would take it for the end.
    if (auto const zero = text.find('\0'); zero != std::string_view::npos)
        return tl::unexpected(
            Error{"", end_of(text.substr(0, zero + 1)) + ": expected JSON, found a zero byte"});
    // A parsed value takes many times the memory of its text, so limiting the file size is not enough.
    if (has_more_values_than(10'000'000, text))
        return tl::unexpected(
            Error{"", "the JSON has more than the limit of 10,000,000 values; split it into smaller parts"});

    DocumentBuilder builder(text);
    if (!Json::sax_parse(text, &builder)) return tl::unexpected(*builder.error());
    return builder.take();
}

std::string to_line(OrderedJson const& value) {
    return value.dump(-1, ' ', false, OrderedJson::error_handler_t::replace);
}

std::string pointer_token(std::string_view name) {
    std::string token = "/";
    for (char const c : name) {
        if (c == '~')
            token += "~0";
        else if (c == '/')
            token += "~1";
        else
            token += c;
    }
    return token;
}

std::string place_and_message(Error const& error) {
    constexpr std::size_t longest = 1000;
    auto const separator = error.where.empty() ? "" : ": ";
    return shortened(error.where, longest) + separator + shortened(error.message, longest);
}

}  // namespace ssbroute::formats
