// How a generated T-SQL script is stored.
#pragma once

#include <string>
#include <string_view>

namespace ssbroute::formats {

/// Adds a byte order mark to a non-ASCII script, which SSMS and sqlcmd need to recognize UTF-8.
std::string with_encoding_mark(std::string_view script);

}  // namespace ssbroute::formats
