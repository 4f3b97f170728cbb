// The times in the value catalog.
#include <cstddef>
#include <fmt/format.h>
#include <utility>

#include "conformance/generation/real_values.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::generation {
namespace {

// A time between its neighbors in UTC, so that an error in either direction changes the order.
CatalogEntry between_neighbors(std::string id, std::string const& text) {
    auto const time = UtcTime::parse(text).value();
    return {std::move(id), {time.after_seconds(-1).text(), text, time.after_seconds(1).text()}};
}

ValueCatalog calendar_times() {
    ValueCatalog catalog = {
        {"leap-day",
         {"2028-02-28T23:59:59Z", "2028-02-29T00:00:00Z", "2028-02-29T23:59:59Z", "2028-03-01T00:00:00Z"}},
        {"leap-year-end", {"2028-12-31T23:59:59Z", "2029-01-01T00:00:00Z"}},
        between_neighbors("leap-day-offset", "2028-03-01T01:00:00+02:00"),
        between_neighbors("leap-day-2000", "2000-02-29T23:00:00-02:00"),
        between_neighbors("no-leap-day-2100", "2100-03-01T01:00:00+02:00"),
        // The year of the ISO week is 2026 on these days.
        {"week-year", {"2025-12-29T00:00:00Z", "2026-01-05T00:00:00Z", "2027-01-02T00:00:00Z"}},
        {"day-and-month", {"2026-02-10T00:00:00Z", "2026-03-01T00:00:00Z"}},
        {"two-digit-day", {"2026-06-09T00:00:00Z", "2026-06-10T00:00:00Z"}},
        {"octal-digits", {"2026-07-07T07:07:07Z", "2026-08-08T08:08:08Z", "2026-09-09T09:09:09Z"}},
        {"midnight", {"2026-06-14T23:59:59Z", "2026-06-15T00:59:59Z", "2026-06-15T01:00:00Z"}},
        {"noon", {"2026-06-15T11:59:59Z", "2026-06-15T12:00:00Z", "2026-06-15T13:00:00Z"}},
        {"two-digit-hour", {"2026-06-15T09:59:59Z", "2026-06-15T10:00:00Z"}},
        {"daylight-saving-start", {"2026-03-08T01:59:59", "2026-03-08T02:30:00", "2026-03-08T03:00:00"}},
        {"daylight-saving-end", {"2026-11-01T01:30:00-04:00", "2026-11-01T01:15:00-05:00"}},
    };
    for (int month = 1; month <= 12; ++month) {
        auto const first = fmt::format("{}-{:02}-01T", 2026 + month / 12, month % 12 + 1);
        auto entry = between_neighbors(fmt::format("end-of-month-{}", month), first + "01:00:00+02:00");
        entry.values.push_back(first + "00:00:00Z");
        catalog.push_back(std::move(entry));
    }
    return catalog;
}

ValueCatalog times_at_limits() {
    return {
        {"year-1", {"0001-01-01T00:00:00Z", "2026-06-15T12:00:00Z"}},
        {"year-1753", {"1753-01-01T00:00:00Z", "1900-01-01T00:00:00Z", "2026-06-15T12:00:00Z"}},
        between_neighbors("year-1970", "1970-01-01T00:00:00Z"),
        {"year-1969", {"1969-12-31T23:59:59.25Z", "1969-12-31T23:59:59.75Z", "2026-06-15T12:00:00Z"}},
        {"year-2000", {"1999-12-31T23:59:59Z", "2000-01-01T00:00:00Z"}},
        {"year-2100", {"2026-06-15T12:00:00Z", "2099-12-31T23:59:59Z", "2100-01-01T00:00:00Z"}},
        {"year-9999", {"2026-06-15T12:00:00Z", "9999-12-31T23:59:59Z", "9999-12-31T23:59:59.997Z"}},
        // Unix time overflows these types, or gains a digit.
        {"int32-seconds", {"2038-01-19T03:14:07Z", "2038-01-19T03:14:08Z", "2038-01-19T03:14:09Z"}},
        {"uint32-seconds", {"2106-02-07T06:28:15Z", "2106-02-07T06:28:16Z"}},
        {"int64-nanoseconds", {"2262-04-11T23:47:16Z", "2262-04-11T23:47:17Z"}},
        {"ten-digit-seconds", {"2001-09-09T01:46:39Z", "2001-09-09T01:46:40Z"}},
        // The difference has no seconds part, or overflows 32 bits of milliseconds or seconds.
        {"a-day-apart", {"2026-06-15T12:00:00Z", "2026-06-16T12:00:00Z"}},
        {"a-month-apart", {"2026-06-15T12:00:00Z", "2026-07-15T12:00:00Z"}},
        {"a-year-apart", {"2026-06-15T12:00:00Z", "2027-06-15T12:00:00Z"}},
        {"70-years-apart", {"2026-06-15T12:00:00Z", "2096-06-15T12:00:00Z"}},
    };
}

ValueCatalog spelled_times() {
    ValueCatalog catalog = {
        between_neighbors("offset-east", "2026-06-15T14:30:30+02:00"),
        between_neighbors("offset-west", "2026-06-15T07:30:30-05:00"),
        between_neighbors("offset-half-hour-east", "2026-06-15T18:00:30+05:30"),
        between_neighbors("offset-half-hour-west", "2026-06-15T09:00:30-03:30"),
        between_neighbors("offset-quarter-hour", "2026-06-15T18:15:30+05:45"),
        between_neighbors("offset-minutes-west", "2026-06-15T12:00:30-00:30"),
        between_neighbors("offset-next-day", "2026-06-16T02:30:30+14:00"),
        between_neighbors("offset-previous-day", "2026-06-14T20:30:30-12:00"),
        between_neighbors("offset-zero", "2026-06-15T12:30:30+00:00"),
        between_neighbors("offset-minus-zero", "2026-06-15T12:30:30-00:00"),
        between_neighbors("no-offset", "2026-06-15T12:30:30"),
        between_neighbors("space", "2026-06-15 12:30:30Z"),
        between_neighbors("lower-case", "2026-06-15t12:30:30z"),
        {"offsets-reverse-the-text", {"2026-06-16T08:00:00+09:00", "2026-06-15T16:00:01-07:00"}},
        {"fraction-and-offset",
         {"2026-06-15T12:30:30.4Z", "2026-06-15 04:30:30.5000000-08:00", "2026-06-15T12:30:30.6Z"}},
        {"catalog-export", {"2026-06-15 12:30:30.993", "2026-06-15T12:30:30.997", "2026-06-15 12:30:31.000"}},
        {"fraction-or-none", {"2026-06-15T12:30:30Z", "2026-06-15T12:30:30.5Z", "2026-06-15T12:30:31Z"}},
        {"fraction-lengths",
         {"2026-06-15T12:30:30.099Z", "2026-06-15T12:30:30.25Z", "2026-06-15T12:30:30.3Z",
          "2026-06-15T12:30:30.3001Z"}},
        {"fraction-rounds-up", {"2026-12-31T23:59:59.9999999Z", "2027-01-01T00:00:00Z"}},
        {"fraction-trailing-zeros", {"2026-06-15T12:30:30.100000000000Z", "2026-06-15T12:30:30.2Z"}},
        {"fraction-lengths-datetime",
         {"2026-06-15T12:30:30.097Z", "2026-06-15T12:30:30.25Z", "2026-06-15T12:30:30.3Z"}},
    };
    for (std::size_t digits = 1; digits <= 9; ++digits) {
        auto const start = "2026-06-15T12:30:30." + std::string(digits - 1, '1');
        catalog.push_back({fmt::format("fraction-{}-digits", digits), {start + "2Z", start + "3Z"}});
    }
    return catalog;
}

}  // namespace

ValueCatalog const& ascending_times() {
    static auto const catalog = [] {
        ValueCatalog all;
        for (auto const& part : {calendar_times(), times_at_limits(), spelled_times()})
            all.insert(all.end(), part.begin(), part.end());
        return all;
    }();
    return catalog;
}

}  // namespace ssbroute::generation
