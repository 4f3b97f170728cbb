// Keeps a flood of similar remarks about the input from hiding the others.
#pragma once

#include <vector>

#include "diagnosis/import/catalog/reported.hpp"

namespace ssbroute::cli {

/// Replaces all but the first few remarks of each kind with a count. Remarks are of one kind if they have the
/// same severity and begin alike, apart from quoted names and numbers. Advisory remarks move to the end.
std::vector<formats::Reported> summarized(std::vector<formats::Reported> reported);

}  // namespace ssbroute::cli
