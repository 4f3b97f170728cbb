// Sends further requests to an implementation to find out what makes one case fail.
#pragma once

#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

/// Improves the summary's smallest failure, and changes no verdict.
///
/// The case first runs alone, in new processes. If it passes there, the notes say so, and the likely causes
/// are withdrawn if the preceding case brings the failure back. Otherwise the scenario is reduced for a few
/// seconds, and the notes name the values that the failure depends on.
void investigate(Summary& summary, Report const& report, RunOptions const& options, Stop const& stop);

}  // namespace ssbroute::conformance
