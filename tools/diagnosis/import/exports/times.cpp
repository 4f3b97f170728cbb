#include "diagnosis/import/exports/times.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fmt/format.h>
#include <optional>
#include <utility>
#include <vector>

#include "diagnosis/import/exports/text_lines.hpp"
#include "model/ascii.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats {
namespace {

struct Date {
    int year;
    int month;
    int day;

    friend bool operator==(Date const&, Date const&) = default;
};

std::string text_of(Date date) { return fmt::format("{:04}-{:02}-{:02}", date.year, date.month, date.day); }

std::optional<int> number(std::string_view digits) { return parse_whole_number<int>(digits); }

// A shorter year has no century, and can be mistaken for a day.
std::optional<int> full_year(std::string_view digits) {
    return digits.size() == 4 ? number(digits) : std::nullopt;
}

std::optional<int> month_named(std::string_view word) {
    constexpr std::array<std::string_view, 12> months = {"jan", "feb", "mar", "apr", "may", "jun",
                                                         "jul", "aug", "sep", "oct", "nov", "dec"};
    auto const found = std::find(months.begin(), months.end(), ascii::lower(word.substr(0, 3)));
    return found == months.end() ? std::nullopt : std::optional(static_cast<int>(found - months.begin()) + 1);
}

// Consumes tokens from the front of a text.
class TimeScanner {
public:
    explicit TimeScanner(std::string_view text) : rest_(text) {}

    std::string_view digits() { return take(std::find_if_not(rest_.begin(), rest_.end(), is_digit)); }
    std::string_view word() {
        return take(std::find_if_not(rest_.begin(), rest_.end(), [](char c) {
            return ascii::lower(c) >= 'a' && ascii::lower(c) <= 'z';
        }));
    }
    bool sign(char wanted) {
        if (rest_.empty() || next() != wanted) return false;
        rest_.remove_prefix(1);
        return true;
    }
    // .NET writes a no-break space, U+202F or U+00A0, before AM and PM.
    void spaces() {
        for (std::string_view const space : {"\xE2\x80\xAF", "\xC2\xA0"})
            if (rest_.starts_with(space)) rest_.remove_prefix(space.size());
        rest_ = trimmed(rest_);
    }
    [[nodiscard]] char next() const { return rest_.empty() ? '\0' : rest_.front(); }
    [[nodiscard]] std::string_view rest() const { return rest_; }

private:
    std::string_view take(std::string_view::const_iterator end) {
        auto const piece = rest_.substr(0, static_cast<std::size_t>(end - rest_.begin()));
        rest_.remove_prefix(piece.size());
        return piece;
    }

    std::string_view rest_;
};

// Every date that the text can mean.
std::vector<Date> dates_in(TimeScanner& text) {
    // `Dec 31 2026`, as CONVERT writes it.
    if (auto const month = month_named(text.word())) {
        text.spaces();
        auto const day = number(text.digits());
        text.sign(',');
        text.spaces();
        auto const year = full_year(text.digits());
        return day && year ? std::vector<Date>{{*year, *month, *day}} : std::vector<Date>{};
    }
    auto const first = text.digits();
    char const separator = text.next();
    auto const second = text.sign(separator) ? text.digits() : "";
    // `31 Dec 2026`, `31-Dec-2026`
    auto const month = second.empty() ? month_named(text.word()) : std::nullopt;
    auto const third = text.sign(separator) ? text.digits() : "";
    auto const a = number(first);
    auto const b = month ? month : number(second);
    auto const c = number(third);
    if (!a || !b || !c) return {};
    if (!month && std::string_view("-./").find(separator) == std::string_view::npos) return {};
    if (full_year(first)) return {{*a, *b, *c}};
    if (!full_year(third)) return {};
    Date const day_first{*c, *b, *a};
    Date const month_first{*c, *a, *b};
    // In a date with dots or a month's name, the day always comes first.
    if (month || separator == '.' || day_first == month_first) return {day_first};
    return {month_first, day_first};
}

// Normalizes `13:00` or `1:00:00.5 PM` to the form `13:00:00.5`. A missing time is midnight.
std::optional<std::string> time_of_day_in(TimeScanner& text) {
    if (text.next() == '\0') return "00:00:00";
    auto hour = number(text.digits());
    auto const minute = text.sign(':') ? number(text.digits()) : std::nullopt;
    auto const second = text.sign(':') ? number(text.digits()) : std::optional(0);
    auto const fraction = text.sign('.') ? "." + std::string(text.digits()) : std::string();
    if (!hour || !minute || !second) return std::nullopt;
    text.spaces();
    auto const half = ascii::lower(text.rest().substr(0, 2));
    if (half == "am" || half == "pm") {
        constexpr int noon = 12;
        if (*hour < 1 || *hour > noon) return std::nullopt;
        text.word();
        hour = *hour % noon + (half == "pm" ? noon : 0);
    }
    return fmt::format("{:02}:{:02}:{:02}{}", *hour, *minute, *second, fraction);
}

// `/Date(1924952400000)/`, milliseconds since 1970, as Windows PowerShell writes a time into JSON.
std::optional<UtcTime> powershell_time(std::string_view text) {
    constexpr std::string_view begin = "/Date(";
    if (!text.starts_with(begin) || !text.ends_with(")/")) return std::nullopt;
    text = text.substr(begin.size(), text.size() - begin.size() - 2);
    // An offset, as in `+0100`, only names the writer's time zone.
    if (auto const sign = text.find_first_of("+-", 1); sign < text.size() && text.size() - sign == 5)
        text = text.substr(0, sign);
    constexpr std::int64_t year_10000 = 253402300800000;
    auto const milliseconds = parse_whole_number<std::int64_t>(text).value_or(year_10000);
    if (milliseconds <= -year_10000 || milliseconds >= year_10000) return std::nullopt;
    return UtcTime::from_unix_seconds(milliseconds / 1000);
}

// Every time that the text can mean.
std::vector<UtcTime> times_in(std::string_view text) {
    if (auto const time = UtcTime::parse(text)) return {*time};
    if (auto const time = powershell_time(text)) return {*time};
    TimeScanner pieces(text);
    auto const dates = dates_in(pieces);
    if (!pieces.sign('T')) pieces.spaces();
    auto const time_of_day = time_of_day_in(pieces);
    if (!time_of_day) return {};
    pieces.spaces();
    std::vector<UtcTime> times;
    for (auto const date : dates)
        if (auto const time =
                UtcTime::parse(fmt::format("{}T{}{}", text_of(date), *time_of_day, pieces.rest())))
            times.push_back(*time);
    return times;
}

}  // namespace

tl::expected<UtcTime, std::string> read_time(std::string_view text) {
    auto const times = times_in(text);
    if (times.empty())
        return tl::unexpected(
            std::string("is not a time such as 2026-01-01T00:00:00, with a four-digit year"));
    if (times.size() == 1) return times.front();
    return tl::unexpected(
        fmt::format("may be {} or {}; write it in that form", times[0].text(), times[1].text()));
}

bool may_be_shifted(std::string_view text) {
    return text.starts_with("/Date(") && text.find_first_of("+-") == std::string_view::npos;
}

std::optional<std::pair<UtcTime, UtcTime>> read_ambiguous_time(std::string_view text) {
    auto const times = times_in(trimmed(text));
    if (times.size() != 2) return std::nullopt;
    return std::pair(std::min(times[0], times[1]), std::max(times[0], times[1]));
}

}  // namespace ssbroute::formats
