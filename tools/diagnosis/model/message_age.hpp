// What the age of a waiting message means.
#pragma once

#include <cstdint>
#include <optional>

#include "model/utc_time.hpp"

namespace ssbroute {

/// SQL Server retries a message about once a minute, so a younger message may simply be on its way.
inline constexpr std::int64_t in_flight_seconds = 120;
/// A message of this age has outlasted a restart, a failover and many retries.
inline constexpr std::int64_t backlog_seconds = 900;
/// A conversation that got an error says nothing about new dialogs once its messages have this age.
inline constexpr std::int64_t leftover_seconds = 86400;

enum class MessageAge : std::uint8_t { in_flight, delayed, backlog };

/// Empty if the message was sent clearly after `end`, which shows that the clocks or time zones differ.
inline std::optional<MessageAge> message_age(UtcTime sent, UtcTime end) {
    auto const seconds = end.unix_seconds() - sent.unix_seconds();
    if (seconds <= -in_flight_seconds) return std::nullopt;
    if (seconds < in_flight_seconds) return MessageAge::in_flight;
    return seconds < backlog_seconds ? MessageAge::delayed : MessageAge::backlog;
}

}  // namespace ssbroute
