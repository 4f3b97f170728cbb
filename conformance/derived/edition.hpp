// Editions of the built-in cases. A release that adds cases starts a new edition.
//
// golden/editions/edition-N.txt lists what was released. Anything that no such file lists is in the current
// edition.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ssbroute::embedded {

std::string edition_1();
std::string edition_2();
std::string edition_3();
std::string edition_4();
std::string edition_5();
std::string edition_6();

}  // namespace ssbroute::embedded

namespace ssbroute::conformance {

/// The edition that added a built-in case. A derived case is as new as the newest of its golden case and its
/// transformations.
std::size_t edition_of(std::string_view case_id);

/// The edition that `--update-known` records. Increase it with the first case that is added after a release.
inline constexpr std::size_t current_edition = 6;

/// The first edition that had derived cases.
inline constexpr std::size_t first_derived_edition = 2;

}  // namespace ssbroute::conformance
