// Editions of the built-in cases. A release that adds cases starts a new edition.
//
// golden/editions/edition-N.txt lists what was released. Anything that no such file lists is in the current
// edition.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ssbroute::embedded {

/// A line for each edition, with the ids of cases, and `+` and the id for transformations.
std::string released_ids();

}  // namespace ssbroute::embedded

namespace ssbroute::conformance {

/// The edition that added a built-in case. A derived case is as new as the newest of its golden case and its
/// transformations.
std::size_t edition_of(std::string_view case_id);

std::size_t last_released_edition();

/// The edition that `--update-known` records. `./dev refresh` increases it for the first new case after a
/// release.
inline constexpr std::size_t current_edition = 12;

/// The first edition that had derived cases.
inline constexpr std::size_t first_derived_edition = 2;

}  // namespace ssbroute::conformance
