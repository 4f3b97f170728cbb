// Ranks the rules in which a run's failures concentrate.
#pragma once

#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// Up to three rules, the most affected first.
std::vector<FailingRule> failing_rules(Report const& report);

}  // namespace ssbroute::conformance
