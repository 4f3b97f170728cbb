// A scenario as compact, readable JSON.
#pragma once

#include <cstddef>
#include <string>

#include "formats/json/json_text.hpp"

namespace ssbroute::conformance {

/// Longer lists are abbreviated.
inline constexpr std::size_t max_listed_elements = 8;

/// Indented JSON with one route per line. It is a valid scenario unless a list had to be abbreviated.
std::string scenario_text(formats::OrderedJson const& scenario);

}  // namespace ssbroute::conformance
