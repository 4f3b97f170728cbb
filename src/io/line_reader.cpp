#include "io/line_reader.hpp"

#include <array>
#include <cerrno>
#include <istream>
#include <system_error>

#include "io/text_encoding.hpp"
#include "text/trim.hpp"

namespace ssbroute::formats {

InputLine const* LineReader::next() {
    while (stream_.good() && !error_) {
        read_line();
        if (!error_ && (line_.error || !trim(without_leading_marks(line_.text)).empty())) return &line_;
    }
    return nullptr;
}

void LineReader::read_line() {
    ++line_.number;
    line_.text.clear();
    line_.error.reset();
    length_ = 0;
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

void LineReader::append(char const* bytes, std::size_t count) {
    // An overlong line is skipped up to this multiple of the limit.
    constexpr std::uint64_t max_skipped = 4;
    constexpr std::size_t kept_bytes = 4096;
    if (count == 0) return;
    length_ += count;
    if (length_ <= max_bytes_) {
        line_.text.append(bytes, count);
    } else if (!line_.error) {
        line_.error = Error{"", "a line is " + too_large(max_bytes_)};
        line_.text = line_.text.substr(0, kept_bytes);
    }
    if (length_ > max_skipped * max_bytes_) error_ = line_.error;
}

}  // namespace ssbroute::formats
