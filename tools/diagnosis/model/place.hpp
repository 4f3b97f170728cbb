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

}  // namespace ssbroute
