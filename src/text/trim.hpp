// Removes characters from the ends of a text.
#pragma once

#include <algorithm>
#include <string_view>

namespace ssbroute {

inline constexpr std::string_view ascii_whitespace = " \t\r\n";

constexpr std::string_view trim_start(std::string_view text, std::string_view characters = ascii_whitespace) {
    return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

constexpr std::string_view trim_end(std::string_view text, std::string_view characters = ascii_whitespace) {
    return text.substr(0, text.find_last_not_of(characters) + 1);
}

constexpr std::string_view trim(std::string_view text, std::string_view characters = ascii_whitespace) {
    return trim_end(trim_start(text, characters), characters);
}

}  // namespace ssbroute
