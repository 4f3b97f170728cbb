// Quoting and pluralization for messages.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ssbroute {

/// `'Sales'`. Overlong text is shortened.
std::string in_quotes(std::string_view text);

/// The text itself, or `''` if it is empty and would otherwise be invisible.
std::string quoted_if_empty(std::string_view text);

/// `route` or `routes`, to agree with `count`. Only an irregular noun needs `plural`.
std::string inflected(std::uint64_t count, std::string_view singular, std::string_view plural = {});

/// `1 route` or `2 routes`.
std::string counted(std::uint64_t count, std::string_view singular, std::string_view plural = {});

}  // namespace ssbroute
