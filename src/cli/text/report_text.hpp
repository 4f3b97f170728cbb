// What a run has found, for people.
#pragma once

#include <string>

#include "cli/exit_status.hpp"
#include "conformance/reports/report.hpp"
#include "conformance/runner/implementation.hpp"

namespace ssbroute::cli {

/// The likely cause first, then cases that do not conform, and whether the run passes last.
std::string report_text(conformance::Report const& report, conformance::Summary const& summary);

/// Tells once that an implementation did not start, with the end of its standard error.
ExitStatus complain_of(std::string const& implementation, conformance::Fault const& fault);

}  // namespace ssbroute::cli
