// The three suites of cases.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace ssbroute::conformance {

/// What a run asks: decisions, conversations over time, or inputs that are errors.
enum class Suite : std::uint8_t { decisions, timelines, errors };
/// As a report says what it is about.
constexpr std::string_view id(Suite suite) {
    constexpr std::array<std::string_view, 3> ids = {"scenario", "timeline", "error"};
    return ids[static_cast<std::size_t>(suite)];
}

}  // namespace ssbroute::conformance
