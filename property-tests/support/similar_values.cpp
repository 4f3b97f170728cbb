#include "support/similar_values.hpp"

#include <array>
#include <cstddef>
#include <cstdlib>
#include <fmt/format.h>
#include <string_view>
#include <vector>

#include "support/shrinking_dice.hpp"

namespace ssbroute::testing {
namespace {

using generation::Dice;
using Texts = std::vector<std::string>;

// Two of the texts, which all differ, or one of them twice.
SimilarValues draw_two(Dice& dice, Texts const& texts, bool are_equal) {
    auto const first = dice.below(texts.size());
    auto const distance = are_equal ? 0 : 1 + dice.below(texts.size() - 1);
    return {texts[first], texts[(first + distance) % texts.size()], are_equal};
}

std::string in_any_case(Dice& dice, std::string text) {
    for (char& c : text)
        if (c >= 'a' && c <= 'z' && dice.percent(30)) c = static_cast<char>(c - 'a' + 'A');
    return text;
}

}  // namespace

SimilarValues draw_similar_addresses(Dice& dice) {
    static std::vector<Texts> const families = {
        {"10.0.0.1", "10.0.0.2", "10.0.0.10"},
        {"10.1.11.1", "10.11.1.1", "110.1.11.1"},
        {"sql01", "sql02", "sql1", "sql-01", "sql_01"},
        {"sql01", "sql01.corp.example", "sql01.test.example", "sql01.corp.example."},
        {"warehouse-zone-a.internal.corp.example.com", "warehouse-zone-a.internal.corp.example.net"},
        {"[2001:db8::1]", "[2001:db8::a]", "[2001:db8:1::1]"},
        {"local", "localhost", "127.0.0.1", "transport"},
        {"münchen.example", "mÜnchen.example", "munchen.example"}};
    bool const are_equal = dice.percent(30);
    bool const ports_differ = !are_equal && dice.percent(25);
    auto const hosts = draw_two(dice, draw_from(dice, families), are_equal || ports_differ);
    // 4278 and 36790 differ from 4022 only in the high byte.
    auto const ports = draw_two(dice, {"4022", "4023", "40220", "4278", "36790"}, !ports_differ);
    auto const spell = [&](std::string const& host, std::string const& port) {
        auto const* separator = dice.percent(20) ? ":0" : ":";
        return in_any_case(dice, "tcp://" + host + separator + port);
    };
    return {spell(hosts.first, ports.first), spell(hosts.second, ports.second), are_equal};
}

SimilarValues draw_similar_guids(Dice& dice) {
    constexpr std::string_view hexadecimal = "0123456789abcdef";
    bool const are_equal = dice.percent(30);
    std::string first(32, '0');
    for (char& digit : first) digit = hexadecimal[dice.below(16)];
    auto second = first;
    if (!are_equal) {
        char& digit = second[dice.below(second.size())];
        digit = hexadecimal[(hexadecimal.find(digit) + 1 + dice.below(15)) % 16];
    }
    auto const spell = [&](std::string digits) {
        for (std::size_t const hyphen : {8U, 13U, 18U, 23U}) digits.insert(hyphen, 1, '-');
        return in_any_case(dice, dice.percent(25) ? '{' + digits + '}' : digits);
    };
    return {spell(first), spell(second), are_equal};
}

SimilarValues draw_similar_names(Dice& dice) {
    static std::vector<Texts> const families = {{"e", "E", "e "},
                                                {"é", "É", "è", "e", "e\u0301"},
                                                {"ß", "ss"},
                                                {"i", "ı", "İ"},
                                                {"заказ", "Заказ", "показ"},
                                                {"注文", "在庫"},
                                                {"A", "Ａ"},
                                                {"𠀀", "𠀁"}};
    auto const family = draw_from(dice, families);
    auto const middle = draw_two(dice, family, dice.percent(30));
    auto const prefix = draw_from<std::string>(dice, {"", "//example.com/Größe/", std::string(100, 'x')});
    auto const* suffix = dice.percent(50) ? "/Orders" : "";
    return {prefix + middle.first + suffix, prefix + middle.second + suffix, middle.are_equal};
}

std::string draw_time_text(Dice& dice, int milliseconds) {
    constexpr int minute = 60'000;
    constexpr int hour = 60 * minute;
    constexpr int day = 24 * hour;
    constexpr std::array dates = {"2025-12-31", "2026-01-01", "2026-01-02", "2026-01-03"};
    auto const offset = draw_from<int>(dice, {0, 0, 60, -300, 330, 345, -210, -30, 840, -720});  // minutes
    auto const local = day + 12 * hour + milliseconds + offset * minute;  // since the first date
    auto zone =
        fmt::format("{}{:02}:{:02}", offset < 0 ? '-' : '+', std::abs(offset) / 60, std::abs(offset) % 60);
    if (offset == 0) zone = draw_from<std::string>(dice, {"Z", "", zone});
    return fmt::format("{}{}{:02}:{:02}:{:02}.{:03}{}", dates.at(static_cast<std::size_t>(local / day)),
                       dice.percent(30) ? ' ' : 'T', local % day / hour, local % hour / minute,
                       local % minute / 1000, local % 1000, zone);
}

}  // namespace ssbroute::testing
