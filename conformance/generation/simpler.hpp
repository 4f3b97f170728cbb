// Shrinking: the single steps that simplify a scenario or a route.
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::generation {

template <typename Value>
void erase_at(std::vector<Value>& values, std::size_t place) {
    values.erase(values.begin() + static_cast<std::ptrdiff_t>(place));
}

/// Variants that are one step simpler and keep the shape, simplest first.
std::vector<ScenarioParts> simpler(ScenarioParts const& parts, Shape const& shape = {});
std::vector<Route> simpler(Route const& route);

}  // namespace ssbroute::generation
