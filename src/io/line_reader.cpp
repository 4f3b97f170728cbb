#include "io/line_reader.hpp"

#include <array>
#include <cerrno>
#include <istream>
#include <string_view>
#include <system_error>
#include <utility>

#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

constexpr std::string_view little_endian_mark = "\xFF\xFE";
constexpr std::string_view big_endian_mark = "\xFE\xFF";

bool is_blank_line(std::string_view text) {
    if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
    return text.find_first_not_of(" \t\r") == std::string_view::npos;
}

}  // namespace

InputLine const* LineReader::next() {
    while (stream_.good() && !error_) {
        read_line();
        if (!error_ && (line_.error || !is_blank_line(line_.text))) return &line_;
    }
    return nullptr;
}

void LineReader::read_line() {
    ++line_.number;
    line_.text = utf_16_mark_;
    line_.error.reset();
    length_ = 0;
    read_through_line_feed();
    if (line_.number == 1 &&
        (line_.text.starts_with(little_endian_mark) || line_.text.starts_with(big_endian_mark)))
        utf_16_mark_ = line_.text.substr(0, 2);
    if (!utf_16_mark_.empty()) finish_utf_16_line();
}

// Consumes the next byte 0x0A without storing it.
void LineReader::read_through_line_feed() {
    std::array<char, 4096> piece{};
    while (!error_) {
        stream_.getline(piece.data(), piece.size());
        if (stream_.bad())
            error_ = Error{"", "could not be read completely: " + std::generic_category().message(errno)};
        append(piece.data(), static_cast<std::size_t>(stream_.gcount()) - (stream_.good() ? 1 : 0));
        bool const is_piece_full = stream_.rdstate() == std::ios::failbit;
        if (!is_piece_full) return;
        stream_.clear();
    }
}

// The byte 0x0A ends the line only if it is the low half of a code unit whose high half is zero.
void LineReader::finish_utf_16_line() {
    bool const is_little_endian = utf_16_mark_ == little_endian_mark;
    while (stream_.good() && !error_) {
        if (is_little_endian && length_ % 2 == 0 && stream_.peek() == 0) {
            stream_.get();
            break;
        }
        if (!is_little_endian && length_ % 2 == 1 && last_byte_ == 0) {
            line_.text.pop_back();
            break;
        }
        append("\n", 1);
        read_through_line_feed();
    }
    if (line_.error) return;
    auto decoded_line = decode(line_.text);
    if (!decoded_line) {
        line_.error = std::move(decoded_line.error());
        return;
    }
    line_.text = std::move(decoded_line->text);
    // `decode` has turned the carriage return of a CRLF into a line feed.
    if (line_.text.ends_with('\n')) line_.text.pop_back();
}

void LineReader::append(char const* bytes, std::size_t count) {
    // An overlong line is skipped up to this multiple of the limit.
    constexpr std::uint64_t max_skipped = 4;
    constexpr std::size_t kept_bytes = 4096;
    if (count == 0) return;
    length_ += count;
    last_byte_ = bytes[count - 1];
    if (length_ <= max_bytes_) {
        line_.text.append(bytes, count);
    } else if (!line_.error) {
        line_.error = Error{"", "a line is " + too_large(max_bytes_)};
        line_.text = line_.text.substr(0, kept_bytes);
    }
    if (length_ > max_skipped * max_bytes_) error_ = line_.error;
}

}  // namespace ssbroute::formats
