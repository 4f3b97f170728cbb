// The cleanup section with which demo and repro scripts end.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "import/tsql/parse.hpp"

namespace ssbroute::formats {

struct Teardown {
    /// The first top-level statement from which on the script only removes things; null if there is none.
    Statement const* start = nullptr;
    /// The databases that it drops, in lowercase.
    std::set<std::string> databases = {};
};

/// The result points into `batches`.
Teardown closing_teardown(std::vector<Parsed> const& batches);

}  // namespace ssbroute::formats
