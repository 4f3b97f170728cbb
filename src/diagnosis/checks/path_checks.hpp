// The findings that come from following messages: the known ones, and probes.
#pragma once

#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/fixes/planner.hpp"

namespace ssbroute::diagnosis {

/// Adds findings, and attaches fixes to those that the table checks have made.
Plan check_paths(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings);

}  // namespace ssbroute::diagnosis
