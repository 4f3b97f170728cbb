// The impact of readings, for `ssbroute rules`.
#pragma once

#include <span>
#include <string>

#include "conformance/review/reading_impact.hpp"

namespace ssbroute::cli {

/// The number of changed cases, and each changed example with its result under both answers.
std::string impact_text(conformance::ReadingImpact const& impact);

/// A header and one row for each reading. Columns are separated by two or more spaces.
std::string impact_table(std::span<conformance::ReadingImpact const> impacts);

}  // namespace ssbroute::cli
