// Input files on disk. Not part of the browser build.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// The file that `:r` names: relative to the working directory, or else to the including file. Case is
/// ignored if there is no exact match.
Expected<Source> read_included_file(std::string const& path, std::string const& including);

/// The files that match a wildcard pattern, in path order. A folder that cannot be listed yields the pattern
/// of its possible matches, such as `old/**/*.sql`, which read_included_file refuses.
Expected<std::vector<std::string>> find_matching_files(std::string const& pattern);

/// Reads the paths of a command line. A file that is given by several paths keeps the first as its name.
class InputReader {
public:
    /// Reads a file, a folder, the matches of a wildcard, or `-`.
    Expected<std::vector<Source>> read(std::string const& path);

private:
    Expected<Source> read_one(std::string const& path);
    std::string first_name(std::string const& path);
    Source read_in_folder(std::string const& path, std::string const& folder);

    std::map<std::string, std::string> names_;  // by canonical path
};

}  // namespace ssbroute::formats
