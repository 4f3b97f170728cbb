#include "diagnosis/import/tsql/text_length.hpp"

#include "diagnosis/import/tsql/source_text.hpp"
#include "diagnosis/import/tsql/tokens.hpp"
#include "model/ascii.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats::tsql {
namespace {

std::optional<TextType> text_type(std::string_view type, std::size_t if_omitted) {
    constexpr std::size_t longest = 8000;
    Tokens const tokens(type);
    std::size_t at = tokens.is(0, {"AS"}) ? 1 : 0;
    if (ascii::lower(tokens.name(at)) == "sys" && tokens[at + 1] == ".") at += 2;
    auto const name = ascii::lower(tokens.name(at));
    if (tokens[at + 1] == ".") return std::nullopt;
    if (name == "sysname") return TextType{sysname_length};
    bool is_padded = name == "char" || name == "nchar" || name == "character";
    if (!is_padded && name != "varchar" && name != "nvarchar") return std::nullopt;
    if (tokens.is(at + 1, {"VARYING"})) {
        is_padded = false;
        ++at;
    }
    if (tokens[at + 1] != "(") return TextType{if_omitted, is_padded};
    if (tokens.is(at + 2, {"MAX"})) return TextType();
    auto const length = parse_whole_number<std::size_t>(tokens[at + 2]);
    return length && *length <= longest ? std::optional(TextType{*length, is_padded}) : std::nullopt;
}

}  // namespace

std::optional<TextType> type_in_declaration(std::string_view type) { return text_type(type, 1); }

std::optional<TextType> type_in_conversion(std::string_view type) { return text_type(type, 30); }

std::string_view truncated(std::string_view text, std::size_t length) {
    // The first byte of a character counts for all of its units, so the cut falls between characters.
    std::size_t units = 0;
    for (std::size_t end = 0; end < text.size(); ++end) {
        units += SourceText::length(text.substr(end, 1));
        if (units > length) return text.substr(0, end);
    }
    return text;
}

}  // namespace ssbroute::formats::tsql
