// The checks that follow known conversations and probes from server to server.
#pragma once

#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/fixes/planner.hpp"

namespace ssbroute::diagnosis {

/// Adds one finding for each new fault. A fault that a table check has found gets its fix and its effects
/// attached to that finding.
Plan check_paths(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings);

}  // namespace ssbroute::diagnosis
