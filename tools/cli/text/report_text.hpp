// Conformance results as text.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "cli/exit_status.hpp"
#include "cli/text/output.hpp"
#include "conformance/protocol/implementation.hpp"
#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::cli {

/// The smallest failing scenario, its likely cause, the nonconforming cases and the overall result.
std::string report_text(conformance::Report const& report, conformance::Summary const& summary);

/// The paragraphs that open `report_text`, JUnit and TAP. Empty if no case fails the run.
std::string opening_text(conformance::Report const& report, conformance::Summary const& summary,
                         Styler style);

// Sections of `report_text`, for runs that do not produce a Report.

std::string case_text(conformance::CaseReport const& one);
/// Empty if no reading could be inferred.
std::string readings_text(std::span<conformance::AnyReading const> listed,
                          conformance::ReadingProfile const& profile);
std::string counts_text(conformance::Identity const& implementation, conformance::Tally const& tally,
                        std::size_t selected);
/// The caveats of a pass, or the option that accepts the gaps of a failed run.
std::string remarks_text(conformance::Tally const& tally, conformance::ExitLog const& exits,
                         std::string const& command);
/// `passed` or `failed`, followed by inconsistent readings and the number of unsupported cases. If every case
/// was unsupported or differs, `nothing tested` replaces `passed`, or follows `failed`.
std::string result_line(conformance::Tally const& tally, conformance::ReadingProfile const& profile);

/// Shows the progress of a run on a terminal. The line is erased when the function is destroyed.
std::function<void(conformance::Progress const&)> progress_line(
    std::string const& activity = "running cases");

/// Reports that an implementation failed the handshake, with the tail of its standard error.
ExitStatus complain_of(std::string const& implementation, conformance::Fault const& fault);

}  // namespace ssbroute::cli
