// Times as people, tools and spreadsheets write them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>

#include "model/utc_time.hpp"

namespace ssbroute::formats {

/// Parses a time, in UTC unless it has an offset. Besides RFC 3339, it accepts missing seconds, seven
/// fractional digits, a space before the offset, `31.12.2026 13:00`, `31 Dec 2026`, and unambiguous dates
/// such as `12/31/2026 1:00 PM`. The error for an ambiguous date gives both meanings.
tl::expected<UtcTime, std::string> read_time(std::string_view text);

/// Both meanings of a time whose day and month can be swapped, the earlier one first.
std::optional<std::pair<UtcTime, UtcTime>> read_ambiguous_time(std::string_view text);

/// Windows PowerShell takes a database's time for local time when it writes `/Date(...)/` without an offset,
/// so the value can be off by its computer's time zone.
bool may_be_shifted(std::string_view text);
inline constexpr std::int64_t widest_zone_seconds = std::int64_t{14} * 60 * 60;

}  // namespace ssbroute::formats
