// ssbroute conform: runs the suite against implementations.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/options/report_options.hpp"
#include "conformance/results/known_failures.hpp"
#include "conformance/runner/runner.hpp"
#include "model/error.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::cli {

class Conform {
public:
    explicit Conform(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    [[nodiscard]] ExitStatus run_chosen_mode() const;
    [[nodiscard]] std::optional<Error> contradiction() const;
    [[nodiscard]] ExitStatus run_suite() const;
    /// Ends a run early. Prints the reason, and writes it to the requested reports.
    [[nodiscard]] ExitStatus stop(Error const& error) const;
    [[nodiscard]] ExitStatus stop(std::string const& implementation, conformance::Fault const& fault) const;
    [[nodiscard]] conformance::Report stopped_report(std::string check, std::string reason,
                                                     std::string const& implementation) const;
    [[nodiscard]] conformance::Report stopped_report(std::string reason) const;
    /// The positions of the cases that --filter and --shard select. The last `shape_count` are deduplication
    /// cases, which all belong to the first shard.
    [[nodiscard]] Expected<std::vector<std::size_t>> select(std::vector<conformance::CaseLabel> const& labels,
                                                            std::size_t shape_count = 0) const;
    /// The ids of the deduplication cases, if this kind of run has them.
    [[nodiscard]] std::vector<std::string> shape_ids() const;
    /// In recorded results, `unsupported` means that the script could not observe the case.
    [[nodiscard]] bool is_strict() const { return strict_.value_or(results_.empty()); }
    [[nodiscard]] bool is_filtered() const { return transcribed_ || deduplication_ || !globs_.empty(); }
    [[nodiscard]] ExitStatus run_exhaustive() const;
    template <typename Case>
    [[nodiscard]] ExitStatus run(std::vector<Case> const& corpus) const;
    /// The list of --known or --update-known; empty if there is none yet.
    [[nodiscard]] Expected<conformance::KnownFailures> known_failures() const;
    /// Updates the list of known failures if requested, and marks its cases in the report. To update it, hold
    /// its lock.
    [[nodiscard]] Expected<void> apply_known(conformance::Report& report,
                                             conformance::CaseIds existing) const;
    [[nodiscard]] conformance::Summary diagnose(conformance::Report const& report,
                                                conformance::RunOptions const& options) const;
    [[nodiscard]] ExitStatus compare(std::vector<conformance::Report> const& reports) const;
    [[nodiscard]] Expected<conformance::RunOptions> options() const;
    [[nodiscard]] conformance::Shard shard() const;
    [[nodiscard]] conformance::Suite suite() const;
    [[nodiscard]] std::string reproduce(std::string const& implementation) const;

    CLI::App* command_;
    std::vector<std::string> implementations_;
    std::vector<std::string> paths_;
    std::vector<std::string> globs_;
    bool list_ = false;
    std::optional<bool> derived_;
    bool transcribed_ = false;
    bool timelines_ = false;
    bool errors_ = false;
    bool deduplication_ = false;
    bool laws_ = false;
    bool exhaustive_ = false;
    std::size_t every_ = 1;
    std::size_t jobs_ = 1;
    double timeout_ = 10;
    Limits limits_;
    delivery::Timing timing_;
    std::size_t repeat_ = 1;
    std::size_t most_failures_ = 0;
    std::string shard_ = "1/1";
    std::string known_;
    std::string known_to_update_;
    std::optional<bool> strict_;
    bool optional_ = false;
    std::string profile_;
    std::string results_;
    ReportOptions reports_;
    std::shared_ptr<conformance::ExitLog> exits_ = std::make_shared<conformance::ExitLog>();
};

}  // namespace ssbroute::cli
