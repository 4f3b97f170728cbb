// `--report KIND=FILE`, and what `conform` and `report merge` say of a report.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "conformance/results/report.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// The reports that are asked for.
struct ReportOptions {
    std::vector<std::string> wanted;

    void add_to(CLI::App& command);
    /// Fails for an unknown kind, and for a file that is unwritable, a recorded input or used for two
    /// outputs.
    [[nodiscard]] Expected<void> check(std::string const& other_output = "") const;
    /// Replaces the files of an earlier run, so that none of them looks current if this run is killed.
    void replace_existing(conformance::Report const& unfinished) const;
    /// Writes the report of a run that has stopped early, and returns that run's exit status.
    [[nodiscard]] ExitStatus write_stopped(conformance::Report const& stopped) const;
    /// Whether one of them shows the way to each outcome.
    [[nodiscard]] bool show_traces() const;
    /// Whether standard output is a report, and not for people.
    [[nodiscard]] bool use_standard_output() const;
    /// Whether all of them are pages.
    [[nodiscard]] bool only_html() const;
    /// Writes a comparison of several implementations instead.
    [[nodiscard]] ExitStatus write_comparison(std::vector<conformance::Report> const& reports) const;
    /// Writes all reports, even if one of them cannot be written.
    [[nodiscard]] ExitStatus write(conformance::Report const& report,
                                   conformance::Summary const& summary) const;
};

/// Writes the reports and, for people, what failed, the profile and the counts. `failure` if the run does not
/// pass. `case_paths` are the values of --cases, which a merge does not have.
ExitStatus conclude(conformance::Report const& report, conformance::Summary summary,
                    ReportOptions const& options, std::vector<std::string> const& case_paths = {});

}  // namespace ssbroute::cli
