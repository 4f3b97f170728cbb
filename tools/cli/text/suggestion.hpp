// Corrections for mistyped commands, options and ids.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::cli {

/// "; did you mean `name`?" for the names that `typed` misspells or abbreviates, or an empty string.
std::string suggestion(std::string_view typed, std::vector<std::string> const& names);

}  // namespace ssbroute::cli
