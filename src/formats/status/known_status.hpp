// The meaning of each transmission_status text, and its number in sys.messages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "formats/status/inner_error.hpp"

namespace ssbroute {

/// The outcomes that are consistent with a status.
enum class GoesWith : std::uint8_t {
    /// A decision that ends for exactly the reason that the status gives.
    its_own_reason,
    /// Any decision that finds no route or no service.
    nothing_found,
    /// The message is sent over the network.
    network,
    /// The message is sent by a mirrored route.
    mirrored,
    /// The message is delivered within the instance.
    local,
    /// Any outcome. The status does not show where the message goes.
    any,
};

enum class StatusKind : std::uint8_t {
    blank,
    temporary,          ///< normally passes by itself, as while the server starts
    failed_connection,  ///< concerns the route's address, whatever the message's target is
    ended,              ///< the other side ended the conversation, so the message will never be sent
    ended_with_error,
    other,
};

struct KnownStatus {
    /// Empty if the wording does not belong to a single message in sys.messages.
    std::optional<int> number;
    /// A distinctive part of the English text, in lowercase.
    std::string_view part;
    GoesWith goes_with;
    std::string_view meaning;
    /// The next steps, in full sentences.
    std::string_view advice;
    StatusKind kind = StatusKind::other;
    SecurityFault security = SecurityFault::none;
};

/// The sender gets this status whatever keeps the destination from accepting the message.
inline constexpr int unreachable_broker_status = 9753;

/// Recognizes a status by its English text. Null if unknown.
KnownStatus const* known_status(std::string_view transmission_status);

/// SQL Server leaves the status blank until an attempt to send fails.
bool is_blank_status(std::string_view transmission_status);

StatusKind status_kind(std::string_view transmission_status);

SecurityFault security_fault(std::string_view transmission_status);

/// The most specific known meaning, as a clause with its error numbers. Empty if the status is unknown.
std::string summarize_status(std::string_view transmission_status);

/// Only the phrases and error numbers that are recognized, so that the status keeps its meaning but none of
/// the logins, certificates or other text that it quotes.
std::string redacted_status(std::string_view transmission_status);

struct StatusMeaning {
    /// Quotes the status in full, so different statuses never share a sentence.
    std::string sentence;
    std::string advice;
};

/// Explains any status: blank, known, unknown or localized. An error inside the status determines the advice.
StatusMeaning explain_status(std::string_view transmission_status);

}  // namespace ssbroute
