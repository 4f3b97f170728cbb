#include "diagnosis/import/tsql/source_text.hpp"

#include "formats/sql/tsql_text.hpp"
#include "text/trim.hpp"

namespace ssbroute::formats::tsql {
namespace {

// What stands between delimiters, with the doubled ones single.
std::string undelimited(std::string_view text, char close) {
    text.remove_prefix(1);
    text.remove_suffix(1);
    std::string result;
    result.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        result += text[i];
        if (text[i] == close) ++i;
    }
    return result;
}

std::string without_line_continuations(std::string_view text) {
    std::string result;
    result.reserve(text.size());
    while (!text.empty()) {
        auto const skipped = line_continuation_length(text);
        if (skipped == 0) result += text.front();
        text.remove_prefix(skipped == 0 ? 1 : skipped);
    }
    return result;
}

}  // namespace

std::string_view SourceText::text(Node const& node) const {
    return trim_end(text_.substr(node.begin, node.end - node.begin));
}

Name SourceText::name(Node const& node) const {
    auto const written = text_.substr(node.begin, node.end - node.begin);
    auto const where = place(node);
    if (written.front() == '[') return {undelimited(written, ']'), where};
    if (written.front() == '"') return {undelimited(written, '"'), where};
    return {std::string(written), where};
}

std::vector<std::optional<Name>> SourceText::qualified_name(Node const& node) const {
    std::vector<std::optional<Name>> parts;
    for (auto const& child : children(node)) {
        if (child.kind == Kind::name)
            parts.emplace_back(name(child));
        else if (child.kind == Kind::omitted_name)
            parts.emplace_back(std::nullopt);
    }
    return parts;
}

std::string SourceText::string(Node const& node) const {
    auto const written = text_.substr(node.begin, node.end - node.begin);
    return without_line_continuations(
        undelimited(written.front() == '\'' ? written : written.substr(1), '\''));
}

std::size_t SourceText::length(std::string_view text) {
    std::size_t length = 0;
    for (char const c : text) {
        auto const byte = static_cast<unsigned char>(c);
        if ((byte & 0xC0U) != 0x80U) ++length;
        if (byte >= 0xF0U) ++length;  // a surrogate pair
    }
    return length;
}

}  // namespace ssbroute::formats::tsql
