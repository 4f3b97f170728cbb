// The impact of readings, for `ssbroute rules`.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>

#include "conformance/review/reading_impact.hpp"

namespace ssbroute::cli {

/// The number of changed cases, and each changed example with its result under both answers.
std::string impact_text(conformance::ReadingImpact const& impact);

/// A header and three titled groups, with a row for each reading. Columns are separated by two or more
/// spaces.
std::string impact_table(std::span<conformance::ReadingImpact const> impacts,
                         std::set<std::string_view> const& reported_to_differ);

}  // namespace ssbroute::cli
