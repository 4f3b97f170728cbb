// Test helper for the laws.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>

#include "conformance/laws/laws.hpp"

namespace ssbroute::conformance {

/// Throws std::invalid_argument if there is no such law.
inline Law const& law_named(std::string_view name) {
    for (auto const& one : laws())
        if (one.name == name) return one;
    throw std::invalid_argument("no law " + std::string(name));
}

}  // namespace ssbroute::conformance
