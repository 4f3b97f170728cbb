// LIFETIME: seconds from the execution of a statement, where sys.routes has the time of expiry.
#pragma once

#include <cstdint>
#include <optional>

#include "model/utc_time.hpp"

namespace ssbroute::formats {

/// The time `seconds` after `start`; nothing if it lies outside the years 0000 to 9999.
std::optional<UtcTime> later(UtcTime start, std::int64_t seconds);

/// The last time that a catalog view can hold, to the second.
UtcTime last_time();

}  // namespace ssbroute::formats
