// Which files of a folder are input.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>

#include "diagnosis/import/files/paths.hpp"

namespace ssbroute::formats {

/// Above this size, a file in a folder is parsed only if a quick search suggests that it matters.
inline constexpr std::size_t large_file = 1U << 20U;

/// Hidden files and folders, and installed packages.
inline bool is_ignored_name(std::string_view name) { return name.starts_with('.') || name == "node_modules"; }

/// A file that must be T-SQL.
inline bool has_script_extension(std::string_view path) {
    auto const extension = paths::extension(path);
    return extension == ".sql" || extension == ".tsql" || extension == ".ddl";
}

inline bool is_project_file(std::string_view path) { return paths::extension(path) == ".sqlproj"; }

/// Files with other extensions in a folder are not opened.
inline bool has_input_extension(std::string_view path) {
    constexpr std::array of_exports = {".csv", ".json", ".out", ".rpt", ".tsv", ".txt", ".xml"};
    return has_script_extension(path) || is_project_file(path) ||
           std::find(of_exports.begin(), of_exports.end(), paths::extension(path)) != of_exports.end();
}

}  // namespace ssbroute::formats
