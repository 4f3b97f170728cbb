// Files that scripts name by `:r`.
#pragma once

#include <string>

#include "files/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// The file as it is named, from where the program was started; if there is none, from the folder of the file
/// that names it.
Expected<Source> read_included_file(std::string const& path, std::string const& including);

}  // namespace ssbroute::formats
