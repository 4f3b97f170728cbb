// What a run has found, for people.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>

#include "cli/exit_status.hpp"
#include "conformance/reports/report.hpp"
#include "conformance/runner/implementation.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::cli {

/// The likely cause first, then cases that do not conform, and whether the run passes last.
std::string report_text(conformance::Report const& report, conformance::Summary const& summary);

// Parts of that text, for runs that have no Report.

std::string case_text(conformance::CaseReport const& one);
/// Empty if the answers show no reading.
std::string readings_text(std::span<conformance::AnyReading const> listed,
                          conformance::ReadingProfile const& profile);
std::string counts_text(conformance::Identity const& implementation, conformance::VerdictCounts const& counts,
                        std::size_t selected);
/// `passed` or `failed`, followed by inconsistent readings and the number of unsupported cases.
std::string result_line(bool passed, conformance::ReadingProfile const& profile, std::size_t unsupported,
                        std::size_t cases);

/// Shows the progress of a run on a terminal. The line is erased when the function is destroyed.
std::function<void(conformance::Progress const&)> progress_line();

/// Tells once that an implementation did not start, with the end of its standard error.
ExitStatus complain_of(std::string const& implementation, conformance::Fault const& fault);

}  // namespace ssbroute::cli
