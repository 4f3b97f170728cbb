// Many statuses only wrap another error, which is the real cause.
#pragma once

#include <optional>
#include <string_view>

namespace ssbroute {

/// An error of SQL Server or the operating system that appears inside a transmission_status.
struct InnerError {
    /// Empty if statuses quote the error without its number.
    std::optional<int> number;
    /// A distinctive part of the English text, in lowercase.
    std::string_view part;
    std::string_view meaning;
    std::string_view advice;
};

/// Recognizes the error by its number, which works in any language, or by its English text. Null if unknown.
InnerError const* inner_error(std::string_view transmission_status);

}  // namespace ssbroute
