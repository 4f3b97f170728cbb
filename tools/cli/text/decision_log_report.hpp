// The output of check-decisions. Records are printed as they arrive, and only counts are kept.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "cli/exit_status.hpp"
#include "cli/text/output.hpp"
#include "cli/text/progress.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
#include "conformance/verdicts/reading_advice.hpp"
#include "formats/json/decision_log.hpp"

namespace ssbroute::cli {

struct JudgedRecord {
    std::string const& path;
    std::uint64_t line = 0;
    formats::DecisionRecord const& record;
    /// An Error if the record is invalid or exceeds a limit.
    Expected<conformance::OutcomeVerdict> const& verdict;
    /// Whether an error about the whole file already explains why this line is invalid.
    bool is_fragment = false;
    bool can_be_read_again = false;
};

class DecisionLogReport {
public:
    DecisionLogReport(conformance::OutcomeJudge const& checker, bool as_json)
        : judge_(checker), advice_(checker), as_json_(as_json) {}

    void add(JudgedRecord const& judged);
    /// Reports a file that is unreadable or has no decisions. The run ends with at least this status.
    void add_file_error(Error const& error, ExitStatus status);
    [[nodiscard]] bool is_writable() const { return output_.works(); }
    /// Prints the counts, and returns the status of the run.
    ExitStatus finish();

private:
    void count(JudgedRecord const& judged);
    void add_postponed_records(std::string const& path, std::uint64_t last_line);
    void print_advice();
    void print_diagnostic(Error const& diagnostic);
    void note_zero_values(JudgedRecord const& judged);
    [[nodiscard]] std::uint64_t total() const { return passed_ + not_permitted_ + contested_ + invalid_; }
    [[nodiscard]] std::string json_line(JudgedRecord const& judged) const;
    /// Empty for a record that is only counted.
    [[nodiscard]] std::string text_lines(JudgedRecord const& judged) const;

    conformance::OutcomeJudge judge_;
    conformance::ReadingAdvice advice_;
    /// For each file, the last line that passed before any record was contested. Only a contested record
    /// needs advice, so a log that passes is not examined under other readings.
    std::map<std::string, std::uint64_t> postponed_;
    bool as_json_;
    bool is_on_terminal_ = is_interactive(stdout);
    Output output_;
    std::optional<Progress> progress_;
    ExitStatus status_ = ExitStatus::done;
    std::uint64_t passed_ = 0;
    std::uint64_t tolerated_ = 0;
    std::uint64_t not_permitted_ = 0;
    std::uint64_t contested_ = 0;
    std::uint64_t invalid_ = 0;
    /// Failures in scenarios that fall under a convention.
    std::uint64_t optional_failures_ = 0;
    /// Lines that are not counted as records, because an error about the file covers them.
    std::uint64_t fragments_ = 0;
    std::set<std::string_view> noted_zero_values_;
};

}  // namespace ssbroute::cli
