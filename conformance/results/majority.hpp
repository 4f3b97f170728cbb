// Resolves answers that contradict each other about a reading.
#pragma once

#include <functional>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// If no single profile permits all answers, finds the profile that most of them support. The other cases
/// become violations, and their answers no longer count as evidence. Ties go to the preferred answers, and
/// declared readings are never overruled.
///
/// Optional cases only break ties among required ones. Known failures count least, because they could
/// otherwise form the majority of a shard.
void overrule_minority(Report& report, std::function<bool(CaseReport const&)> const& is_known);

}  // namespace ssbroute::conformance
