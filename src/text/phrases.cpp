#include "text/phrases.hpp"

#include "text/utf_8.hpp"

namespace ssbroute {

std::string in_quotes(std::string_view text) { return "'" + shortened(text) + "'"; }

std::string quoted_if_empty(std::string_view text) { return std::string(text.empty() ? "''" : text); }

std::string inflected(std::uint64_t count, std::string_view singular, std::string_view plural) {
    if (count == 1) return std::string(singular);
    return plural.empty() ? std::string(singular) + "s" : std::string(plural);
}

std::string counted(std::uint64_t count, std::string_view singular, std::string_view plural) {
    return std::to_string(count) + " " + inflected(count, singular, plural);
}

}  // namespace ssbroute
