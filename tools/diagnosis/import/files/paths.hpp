// Paths as text, for input that may come from Windows or from no file system at all.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::formats::paths {

/// The names between slashes or backslashes.
std::vector<std::string_view> parts(std::string_view path);
/// With forward slashes, and without `.` and resolvable `..`. The current folder is empty.
std::string normalized(std::string_view path);
/// Normalized and in lower case: equal for paths that name the same file on Windows.
std::string key(std::string_view path);
/// `path` as seen from the folder that contains `file`.
std::string beside(std::string_view file, std::string_view path);
std::string_view file_name(std::string_view path);
/// In lower case, with its dot.
std::string extension(std::string_view path);
/// Both arguments must be normalized.
bool is_inside(std::string_view path, std::string_view folder);
/// The folders with which both normalized paths begin, including the last slash. A view of `a`.
std::string_view common_folder(std::string_view a, std::string_view b);

bool has_wildcard(std::string_view path);
/// The folder that contains every match of a pattern.
std::string wildcard_root(std::string_view pattern);
/// Ignores case. `*` and `?` match within a name, and `**` matches any number of folders.
bool matches(std::string_view pattern, std::string_view path);
/// The part of a pattern that is left to match inside a folder. Empty if nothing there can match.
std::string pattern_below(std::string_view pattern, std::string_view folder);

/// Orders paths name by name, ignoring case and comparing numbers by value: `V2.sql` precedes `v10.sql`.
bool precedes(std::string_view a, std::string_view b);

}  // namespace ssbroute::formats::paths
