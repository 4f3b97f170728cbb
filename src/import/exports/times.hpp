// Times as people, tools and spreadsheets write them.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "model/utc_time.hpp"

namespace ssbroute::formats {

/// Reads a time; one without an offset is in UTC, as the server keeps it. Besides RFC 3339: without seconds,
/// with seven digits behind them, with a space before the offset; days first with points (`31.12.2026
/// 13:00`) or with a month's name (`31 Dec 2026`), and with slashes or dashes where only one order is
/// possible (`12/31/2026 1:00 PM`). Otherwise says why it cannot be read, with both meanings where there are
/// two.
tl::expected<UtcTime, std::string> read_time(std::string_view text);

}  // namespace ssbroute::formats
