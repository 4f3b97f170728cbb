// Streams the lines of a JSON Lines input.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>

#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

struct InputLine {
    std::uint64_t number = 0;
    /// UTF-8. For a line that is too long, only its beginning.
    std::string text;
    /// Set if the line is too long.
    std::optional<Error> error;
};

/// Reads a stream from open_input. It never waits for input beyond the end of a line.
class LineReader {
public:
    explicit LineReader(std::istream& stream, std::size_t max_bytes = largest_document)
        : stream_(stream), max_bytes_(max_bytes) {}

    /// The next line that is not blank, valid until the next call. Null if there is none.
    InputLine const* next();
    /// Why reading stopped early: a read error, or a line so long that the input may have no end.
    [[nodiscard]] std::optional<Error> const& error() const { return error_; }

private:
    void read_line();
    void append(char const* bytes, std::size_t count);

    std::istream& stream_;
    std::size_t max_bytes_;
    InputLine line_;
    std::uint64_t length_ = 0;  // of the current line, including discarded bytes
    std::optional<Error> error_;
};

}  // namespace ssbroute::formats
