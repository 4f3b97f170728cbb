#include "formats/json/json_text.hpp"

#include "formats/json/document_builder.hpp"
#include "formats/json/outline.hpp"
#include "io/text_encoding.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {

Expected<Json> parse_json(std::string_view text) {
    text = without_leading_marks(text);
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
        return tl::unexpected(Error{"", "expected JSON, found nothing"});
    // The parser would take a zero byte for the end.
    if (auto error = zero_byte_error(text)) return tl::unexpected(std::move(*error));
    // A parsed value takes many times the memory of its text, so limiting the file size is not enough.
    if (has_more_values_than(10'000'000, text))
        return tl::unexpected(
            Error{"", "the JSON has more than the limit of 10,000,000 values; split it into smaller parts"});

    DocumentBuilder builder(text);
    if (Json::sax_parse(text, &builder)) return builder.take();
    if (auto const spaced = with_marks_as_spaces(text)) return parse_json(*spaced);
    return tl::unexpected(*builder.error());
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
