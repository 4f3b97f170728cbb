// Applies a list of known failures to a report. The rules are in verdicts/ratchet.hpp.
#pragma once

#include <string>

#include "conformance/results/report.hpp"
#include "conformance/verdicts/ratchet.hpp"

namespace ssbroute::conformance {

/// The result refers to `report`.
RunStatus status_of(Report const& report);

/// Marks the report's known failures, and adds the lines to change and the notes. `existing` has every id of
/// the corpus and of the other suites, whether it is run or not.
void apply(KnownFailures const& known, CaseIds const& existing, EditionOf const& edition, Report& report);

/// The text of the file with the lines that the report asks for: comments and lines that still hold stay.
std::string updated(KnownFailures const& known, CaseIds const& existing, Report const& report);

}  // namespace ssbroute::conformance
