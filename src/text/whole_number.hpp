// Checked parsing of decimal integers.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>
#include <system_error>

namespace ssbroute {

/// Empty unless the entire text is a number that fits the type.
template <typename Integer>
std::optional<Integer> parse_whole_number(std::string_view text) {
    Integer number = 0;
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

/// Accepts 1 to 65535.
inline std::optional<int> parse_port(std::string_view text) {
    int const port = parse_whole_number<std::uint16_t>(text).value_or(0);
    return port > 0 ? std::optional(port) : std::nullopt;
}

}  // namespace ssbroute
