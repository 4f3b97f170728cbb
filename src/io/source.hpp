// A text and where it comes from.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"

namespace ssbroute::formats {

/// A text in UTF-8 under the name of its file; `-` is standard input. A text that is of no file has no name.
struct Source {
    std::string name;
    std::string text;
    /// Of a file that another one names: what there is to say of how it was found and read.
    std::vector<std::string> remarks = {};
    /// The folder in which the file was found, if the user gave that folder and not the file.
    std::string folder = {};
    /// For a file in a folder: why it could not be read, or how much of it follows `text` and was not needed.
    std::string read_error = {};
    std::uintmax_t unread_bytes = 0;
    /// Set by decoding: the former size of `text`, and the first line that had invalid bytes, or 0.
    std::optional<std::size_t> encoded_bytes = std::nullopt;
    std::size_t first_invalid_line = 0;
    /// It is UTF-16 with an odd number of bytes.
    bool has_half_code_unit = false;

    [[nodiscard]] std::uintmax_t file_size() const {
        return encoded_bytes.value_or(text.size()) + unread_bytes;
    }
};

/// The most bytes that a script or an export may have.
inline constexpr std::size_t largest_source = 32U << 20U;

/// The most bytes that any other file, or a request to `serve`, may have.
inline constexpr std::size_t largest_document = 256U << 20U;

/// Says that a source has more, and what to do.
std::string too_large(std::size_t limit = largest_source);

/// An error in a text: its place is the source and, where there is one, the pointer.
Error in_source(Source const& source, Error error);

/// Gives the file that is meant by a path in the file `including`, in UTF-8.
using ReadIncluded = std::function<Expected<Source>(std::string const& path, std::string const& including)>;

/// What people know a path by: `standard input` for `-`.
std::string known_as(std::string const& path);

}  // namespace ssbroute::formats
