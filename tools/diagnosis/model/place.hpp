// A location in an input file.
#pragma once

#include <cstdint>
#include <string>

namespace ssbroute {

/// Lines and columns count from 1, columns in characters. An empty `file` means no known location.
struct Place {
    std::string file;
    std::uint64_t line = 1;
    std::uint64_t column = 1;

    friend bool operator==(Place const&, Place const&) = default;
};

/// `setup.sql:12`
inline std::string file_and_line(Place const& place) {
    return (place.file.empty() ? "line " : place.file + ":") + std::to_string(place.line);
}

}  // namespace ssbroute
