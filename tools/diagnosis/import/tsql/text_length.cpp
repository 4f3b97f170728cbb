#include "diagnosis/import/tsql/text_length.hpp"

#include "diagnosis/import/tsql/source_text.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "diagnosis/import/tsql/tokens.hpp"
#include "model/ascii.hpp"
#include "model/stand_in.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats::tsql {
namespace {

std::optional<std::size_t> length_of_type(std::string_view type, std::size_t if_omitted) {
    Tokens const tokens(type);
    std::size_t at = tokens.is(0, {"AS"}) ? 1 : 0;
    if (ascii::lower(tokens.name(at)) == "sys" && tokens[at + 1] == ".") at += 2;
    auto const name = ascii::lower(tokens.name(at));
    bool const is_omitted = tokens.size() == at + 1;
    if (name == "sysname" && is_omitted) return sysname_length;
    if (name != "char" && name != "varchar" && name != "nchar" && name != "nvarchar") return std::nullopt;
    if (is_omitted) return if_omitted;
    return tokens[at + 1] == "(" && tokens[at + 3] == ")" ? parse_whole_number<std::size_t>(tokens[at + 2])
                                                          : std::nullopt;
}

bool has_stand_in(std::string_view text) {
    return text.find(unnamed_database) != std::string_view::npos ||
           text.find(unnamed_endpoint) != std::string_view::npos || has_stand_in_identifier(text);
}

}  // namespace

std::optional<std::size_t> length_in_declaration(std::string_view type) { return length_of_type(type, 1); }

std::optional<std::size_t> length_in_conversion(std::string_view type) { return length_of_type(type, 30); }

std::string_view truncated(std::string_view text, std::size_t length) {
    // The first byte of a character counts for all of its units, so the cut falls between characters.
    std::size_t units = 0;
    for (std::size_t end = 0; end < text.size(); ++end) {
        units += SourceText::length(text.substr(end, 1));
        if (units > length) return has_stand_in(text) ? text : text.substr(0, end);
    }
    return text;
}

}  // namespace ssbroute::formats::tsql
