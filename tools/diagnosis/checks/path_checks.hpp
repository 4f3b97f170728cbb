// The checks that follow known conversations and probes from server to server.
#pragma once

#include <vector>

#include "diagnosis/checks/faults.hpp"
#include "diagnosis/checks/lint.hpp"
#include "diagnosis/planner/planner.hpp"
#include "diagnosis/status/waiting.hpp"

namespace ssbroute::diagnosis {

struct PathResult {
    Plan plan;
    /// Several of them can have the same fault. Ignored kinds are left out.
    std::vector<PathFinding> findings;
    /// The waiting messages that no finding describes.
    Waiting other_waiting = {};
};

/// Also gives the table findings their fixes.
PathResult check_paths(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings);

}  // namespace ssbroute::diagnosis
