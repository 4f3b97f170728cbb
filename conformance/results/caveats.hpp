// Caveats: the short lines that qualify a pass, printed next to the result.
#pragma once

#include <string>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

inline constexpr auto unclean_exit_caveat = "The implementation did not exit cleanly.";

/// Adds a caveat, unless the report already has it.
void add_caveat(Report& report, std::string caveat);

/// Adds a warning, and the caveat that summarizes it.
void add_warning(Report& report, std::string warning, std::string caveat);

/// The report's `caveats`, and the one for its `exit_warning`.
std::vector<std::string> run_caveats(Report const& report);

/// The caveats of the run and of its answers, as printable text. Empty if the run fails.
std::vector<std::string> pass_caveats(Report const& report, Summary const& summary);

/// The same for JUnit and TAP. They have no line for the result, so "nothing tested" is a caveat there.
std::vector<std::string> ci_caveats(Report const& report, Summary const& summary);

}  // namespace ssbroute::conformance
