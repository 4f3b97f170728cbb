// How a generated T-SQL script is stored.
#pragma once

#include <string>
#include <string_view>

namespace ssbroute::formats {

/// Adds a byte order mark to a non-ASCII script, which SSMS and sqlcmd need to recognize UTF-8.
std::string with_encoding_mark(std::string_view script);

/// The same, and a generated script also gets a closing checksum comment.
std::string script_file_content(std::string_view script);

/// Whether the file ends with its own checksum. The header alone proves nothing, because users fill in
/// addresses and add statements below it.
bool is_unedited_script(std::string_view content);

}  // namespace ssbroute::formats
