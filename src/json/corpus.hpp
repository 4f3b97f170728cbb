// The golden corpus: groups from files and directories.
#pragma once

#include <string>
#include <vector>

#include "files/source.hpp"
#include "json/golden_json.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// The cases of every golden group below `paths`, in the order of the files. An Error's place is the file
/// and, behind a colon, the pointer.
Expected<std::vector<GoldenCase>> read_corpus(std::vector<std::string> const& paths);
/// The same of texts that are read already.
Expected<std::vector<GoldenCase>> decisions_of(std::vector<Source> const& sources);

}  // namespace ssbroute::formats
