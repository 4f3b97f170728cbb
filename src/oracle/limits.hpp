// Limits on the work that the oracle does for one question.
#pragma once

#include <cstdint>
#include <limits>

namespace ssbroute {

/// Exceeding a limit returns an Error. The defaults allow a few seconds and a few hundred megabytes.
struct Limits {
    /// The number of execution paths explored, which is the product of the alternatives in one decision.
    /// A path with ten picks or more counts several times.
    std::uint64_t ways = 1'000'000;
    /// The number of routes explained, summed over all outcomes.
    std::uint64_t explanations = 250'000;
};

inline constexpr Limits no_limits{std::numeric_limits<std::uint64_t>::max(),
                                  std::numeric_limits<std::uint64_t>::max()};

}  // namespace ssbroute
