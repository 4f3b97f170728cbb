#include "diagnosis/import/tsql/text_length.hpp"

#include "diagnosis/import/tsql/source_text.hpp"

namespace ssbroute::formats::tsql {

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
