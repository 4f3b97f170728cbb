#include "io/text_encoding.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <iterator>
#include <streambuf>
#include <string>
#include <utf8.h>
#include <utility>

namespace ssbroute::formats {
namespace {

enum class ByteOrder : std::uint8_t { little_endian, big_endian };

// ODBC sqlcmd writes no byte order mark with -u.
bool is_sqlcmd_unicode(std::string_view bytes) {
    auto const is_ascii = [&](std::size_t at) {
        auto const code = static_cast<std::uint8_t>(bytes[at]);
        return code > 0 && code < 0x80U && bytes[at + 1] == '\0';
    };
    return bytes.size() >= 4 && is_ascii(0) && is_ascii(2);
}

std::optional<ByteOrder> utf_16_order(std::string_view bytes) {
    if (bytes.starts_with("\xFF\xFE") || is_sqlcmd_unicode(bytes)) return ByteOrder::little_endian;
    if (bytes.starts_with("\xFE\xFF")) return ByteOrder::big_endian;
    return std::nullopt;
}

constexpr char16_t high_surrogate = 0xD800;
constexpr char16_t low_surrogate = 0xDC00;

bool is_surrogate(char16_t unit, char16_t kind) { return (unit & 0xFC00U) == kind; }

// Half a code unit counts as an unpaired surrogate.
char16_t first_code_unit(std::string_view bytes, ByteOrder order) {
    if (bytes.size() < 2) return low_surrogate;
    std::size_t const high = order == ByteOrder::little_endian ? 1 : 0;
    return static_cast<char16_t>(static_cast<std::uint8_t>(bytes[high]) * 256 +
                                 static_cast<std::uint8_t>(bytes[1 - high]));
}

// An unpaired surrogate becomes invalid UTF-8. The checked conversion would throw, which the WebAssembly
// build cannot catch here, and the unchecked one tolerates only low surrogates.
std::string from_utf_16(std::string_view bytes, ByteOrder order) {
    std::u16string units;
    for (std::size_t i = 0; i < bytes.size(); i += 2) units += first_code_unit(bytes.substr(i), order);
    for (std::size_t i = 0; i < units.size(); ++i)
        if (is_surrogate(units[i], high_surrogate) && !is_surrogate(units[i + 1], low_surrogate))
            units[i] = low_surrogate;
    std::string text;
    utf8::unchecked::utf16to8(units.begin(), units.end(), std::back_inserter(text));
    return text;
}

class Utf16Stream : public std::istream {
public:
    Utf16Stream(std::unique_ptr<std::istream> bytes, ByteOrder order)
        : std::istream(nullptr), buffer_(std::move(bytes), order) {
        rdbuf(&buffer_);
    }

private:
    class Buffer : public std::streambuf {
    public:
        Buffer(std::unique_ptr<std::istream> bytes, ByteOrder order)
            : bytes_(std::move(bytes)), order_(order) {}

    private:
        int_type underflow() override {
            constexpr std::size_t piece_bytes = 8192;
            std::string piece;
            for (std::string two(2, '\0'); two.size() == 2;) {
                two.resize(static_cast<std::size_t>(bytes_->rdbuf()->sgetn(two.data(), 2)));
                piece += two;
                auto const unit = first_code_unit(two, order_);
                if (unit == '\n' || (piece.size() >= piece_bytes && !is_surrogate(unit, high_surrogate)))
                    break;
            }
            text_ = from_utf_16(piece, order_);
            setg(text_.data(), text_.data(), text_.data() + text_.size());
            return text_.empty() ? traits_type::eof() : traits_type::to_int_type(text_.front());
        }

        std::unique_ptr<std::istream> bytes_;
        ByteOrder order_;
        std::string text_;
    };

    Buffer buffer_;
};

std::size_t line_at_end_of(std::string_view text) {
    return 1 + static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

}  // namespace

Source decoded(Source source) {
    auto& text = source.text;
    source.encoded_bytes = text.size();
    if (auto const order = utf_16_order(text)) {
        source.has_half_code_unit = text.size() % 2 != 0;
        text = from_utf_16(text, *order);
    }
    if (text.starts_with(byte_order_mark)) text.erase(0, byte_order_mark.size());
    auto const invalid = utf8::find_invalid(text.begin(), text.end());
    if (invalid == text.end()) return source;
    source.first_invalid_line =
        line_at_end_of({text.data(), static_cast<std::size_t>(invalid - text.begin())});
    std::string replaced;
    utf8::unchecked::replace_invalid(text.begin(), text.end(), std::back_inserter(replaced));
    text = std::move(replaced);
    return source;
}

std::unique_ptr<std::istream> decoded(std::unique_ptr<std::istream> bytes) {
    // Neither byte occurs in UTF-8.
    if (auto const first = bytes->peek(); first == 0xFE || first == 0xFF) {
        bytes->get();
        if (bytes->peek() == (first == 0xFF ? 0xFE : 0xFF)) {
            bytes->get();
            return std::make_unique<Utf16Stream>(
                std::move(bytes), first == 0xFF ? ByteOrder::little_endian : ByteOrder::big_endian);
        }
        bytes->unget();
    }
    // The reader meets a read error again, and reports it.
    bytes->clear();
    return bytes;
}

std::optional<Error> invalid_bytes_error(Source const& source) {
    if (source.first_invalid_line == 0) return std::nullopt;
    return Error{"", fmt::format("line {}: {}", source.first_invalid_line, not_utf_8)};
}

std::string_view lost_character_message(Source const& source) {
    if (source.first_invalid_line != 0) return not_utf_8;
    return "found the replacement character U+FFFD, left by an earlier conversion; restore the original "
           "character";
}

std::optional<Error> not_text_error(Source const& source) {
    if (!source.has_half_code_unit) return zero_byte_error(source.text);
    return Error{"", "the file is damaged: UTF-16 cannot have an odd number of bytes; restore the original"};
}

std::optional<Error> zero_byte_error(std::string_view text) {
    auto const zero = text.find('\0');
    if (zero == std::string_view::npos) return std::nullopt;
    return Error{"",
                 fmt::format("line {}: found a zero byte, so the file is binary, UTF-32, or UTF-16 that does "
                             "not begin with a byte order mark or is damaged; save the file as UTF-8",
                             line_at_end_of(text.substr(0, zero)))};
}

}  // namespace ssbroute::formats
