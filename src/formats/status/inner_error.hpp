// Many statuses only wrap another error, which is the real cause.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace ssbroute {

/// A fault of a key, certificate, binding, login or permission. If a status has two, the later one here
/// counts.
enum class SecurityFault : std::uint8_t {
    none,
    handshake,   ///< between two particular endpoints
    credential,  ///< of a dialog, or of the sender's own endpoint
    master_key,
};

/// An error of SQL Server or the operating system that appears inside a transmission_status.
struct InnerError {
    /// Empty if statuses quote the error without its number.
    std::optional<int> number;
    /// A distinctive part of the English text, in lowercase.
    std::string_view part;
    std::string_view meaning;
    std::string_view advice;
    SecurityFault security = SecurityFault::none;
};

/// Recognizes the error by its number, which works in any language, or by its English text. Null if unknown.
InnerError const* inner_error(std::string_view transmission_status);

}  // namespace ssbroute
