// The golden corpus: the cases of several groups.
#pragma once

#include <vector>

#include "files/source.hpp"
#include "json/golden_json.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// The cases of every golden group in `sources`, in order. An Error is located as `file:pointer`.
Expected<std::vector<GoldenCase>> decisions_of(std::vector<Source> const& sources);

}  // namespace ssbroute::formats
