#include "io/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <iterator>
#include <optional>
#include <utf8.h>
#include <utility>

#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

using namespace std::string_view_literals;

enum class ByteOrder : std::uint8_t { little_endian, big_endian };

std::uint8_t byte(std::string_view bytes, std::size_t index) {
    return static_cast<std::uint8_t>(bytes[index]);
}

// The first two characters tell UTF-16 without a byte order mark: half of their bytes are zero.
std::optional<ByteOrder> order_without_mark(std::string_view bytes) {
    if (bytes.size() < 2 || bytes.size() % 2 != 0) return std::nullopt;
    auto const looked_at = bytes.substr(0, 4);
    auto order = std::optional<ByteOrder>();
    if (byte(bytes, 0) != 0 && byte(bytes, 1) == 0) order = ByteOrder::little_endian;
    if (byte(bytes, 0) == 0 && byte(bytes, 1) != 0) order = ByteOrder::big_endian;
    for (std::size_t i = 2; i < looked_at.size(); ++i)
        if ((byte(bytes, i) == 0) != (byte(bytes, i - 2) == 0)) return std::nullopt;
    return order;
}

// utfcpp reports invalid input by throwing, which the WebAssembly build cannot catch here.
std::optional<std::size_t> find_unpaired_surrogate(std::u16string const& units) {
    auto const is_low = [&](std::size_t i) { return i < units.size() && (units[i] & 0xFC00U) == 0xDC00U; };
    for (std::size_t i = 0; i < units.size(); ++i) {
        bool const is_high = (units[i] & 0xFC00U) == 0xD800U;
        if (is_low(i) || (is_high && !is_low(i + 1))) return i;
        if (is_high) ++i;
    }
    return std::nullopt;
}

Expected<std::string> from_utf16(std::string_view bytes, ByteOrder order) {
    if (bytes.size() % 2 != 0)
        return tl::unexpected(Error{"", "invalid UTF-16: the file has an odd number of bytes"});
    std::size_t const high = order == ByteOrder::little_endian ? 1 : 0;
    std::u16string units(bytes.size() / 2, u'\0');
    for (std::size_t i = 0; i < units.size(); ++i)
        units[i] = static_cast<char16_t>(byte(bytes, 2 * i + high) * 256 + byte(bytes, 2 * i + 1 - high));
    if (auto const unpaired = find_unpaired_surrogate(units))
        return tl::unexpected(
            Error{"", fmt::format("invalid UTF-16: unpaired surrogate at byte {}", 2 * *unpaired)});
    std::string text;
    text.reserve(units.size());
    utf8::unchecked::utf16to8(units.begin(), units.end(), std::back_inserter(text));
    return text;
}

std::size_t line_of(std::string_view text, std::size_t offset) {
    return 1 + static_cast<std::size_t>(
                   std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(offset), '\n'));
}

std::string from_windows_1252(std::string_view bytes) {
    // 0x80 to 0x9F, where it differs from Latin-1. Like Windows, keep the five bytes that have no character:
    // other code pages use them, and their text is harmless in a comment.
    constexpr std::array<std::uint16_t, 32> table{
        0x20AC, 0x0081, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160,
        0x2039, 0x0152, 0x008D, 0x017D, 0x008F, 0x0090, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
        0x2013, 0x2014, 0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0x009D, 0x017E, 0x0178};
    std::string text;
    text.reserve(bytes.size() + bytes.size() / 8);
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        auto const value = byte(bytes, i);
        append(text, value >= 0x80 && value < 0xA0 ? table[value - 0x80U] : std::uint32_t{value});
    }
    return text;
}

// Old Macintosh programs end lines with a carriage return alone.
void end_lines_with_line_feeds(std::string& text) {
    if (text.find('\n') == std::string::npos) std::replace(text.begin(), text.end(), '\r', '\n');
}

void take_out_byte_order_marks(std::string& text) {
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    auto to = text.find(mark);
    if (to == std::string::npos) return;
    for (auto from = to; from < text.size();) {
        if (std::string_view(text).substr(from, mark.size()) == mark)
            from += mark.size();
        else
            text[to++] = text[from++];
    }
    text.resize(to);
}

// The length of the terminal control sequence that begins the text (ECMA-48), or 0.
std::size_t control_sequence_length(std::string_view text) {
    if (text.starts_with("\x1B(B")) return 3;  // part of `tput sgr0`
    if (!text.starts_with("\x1B[")) return 0;
    auto const last = text.find_first_not_of("0123456789;:?", 2);
    return last != std::string_view::npos && text[last] >= '@' && text[last] <= '~' ? last + 1 : 0;
}

void remove_color_codes(std::string& text) {
    auto to = text.find('\x1B');
    if (to == std::string::npos) return;
    for (auto from = to; from < text.size();) {
        auto const length = control_sequence_length(std::string_view(text).substr(from));
        from += length;
        if (length == 0) text[to++] = text[from++];
    }
    text.resize(to);
}

Expected<DecodedText> decoded(std::string_view bytes) {
    auto const begins_with = [&](std::string_view mark) { return bytes.substr(0, mark.size()) == mark; };
    auto const plain = [](std::string text) { return DecodedText{std::move(text)}; };
    if (begins_with("\xFF\xFE\0\0"sv) || begins_with("\0\0\xFE\xFF"sv))
        return tl::unexpected(Error{"", "expected UTF-8, UTF-16 or Windows-1252, found UTF-32"});
    if (begins_with("\xFF\xFE"sv)) return from_utf16(bytes.substr(2), ByteOrder::little_endian).map(plain);
    if (begins_with("\xFE\xFF"sv)) return from_utf16(bytes.substr(2), ByteOrder::big_endian).map(plain);
    if (auto const order = order_without_mark(bytes)) return from_utf16(bytes, *order).map(plain);
    if (is_utf_8(bytes)) return plain(std::string(bytes));
    // Joined files can contain UTF-8 byte order marks, which Windows-1252 would turn into three letters.
    std::string unmarked(bytes);
    take_out_byte_order_marks(unmarked);
    return DecodedText{from_windows_1252(unmarked), true};
}

}  // namespace

Expected<DecodedText> decode(std::string_view bytes) {
    auto result = decoded(bytes);
    if (!result) return result;
    if (auto const zero = result->text.find('\0'); zero != std::string::npos)
        return tl::unexpected(Error{"", fmt::format("line {}: expected text, found a zero byte: the file is "
                                                    "binary, or UTF-8 and UTF-16 files were joined",
                                                    line_of(result->text, zero))});
    // `copy a.csv+b.csv c.csv` ends files as CP/M did.
    if (result->text.ends_with('\x1A')) result->text.pop_back();
    take_out_byte_order_marks(result->text);
    remove_color_codes(result->text);
    end_lines_with_line_feeds(result->text);
    return result;
}

}  // namespace ssbroute::formats
