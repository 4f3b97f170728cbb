// The result of `ssbroute diff` as text.
#pragma once

#include <string>

#include "diagnosis/diff/estate_comparison.hpp"

namespace ssbroute::cli {

/// `first` and `second` are the names of the compared files.
std::string diff_text(diagnosis::EstateComparison const& result, std::string const& first,
                      std::string const& second);

}  // namespace ssbroute::cli
