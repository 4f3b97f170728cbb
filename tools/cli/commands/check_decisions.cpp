#include "cli/commands/check_decisions.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "cli/options/question_options.hpp"
#include "cli/text/decision_log_report.hpp"
#include "cli/text/output.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
#include "formats/json/decision_log.hpp"
#include "formats/json/own_formats.hpp"
#include "io/files.hpp"
#include "io/line_reader.hpp"

namespace ssbroute::cli {
namespace {

// If the file has one of our other formats, that says more than `error`.
Error not_a_log(std::string const& path, Error const& error) {
    auto const beginning = formats::read_beginning(path, formats::log_sample_bytes);
    auto const other = formats::other_format(
        beginning.text, {formats::OwnFormat::decision_log, formats::OwnFormat::decision_lines});
    return formats::in_source({path, ""}, other.value_or(error));
}

void check_log(std::string const& path, conformance::OutcomeJudge const& checker, DecisionLogReport& report) {
    auto const stream = formats::open_input(path);
    if (!stream) return report.add_file_error(stream.error(), ExitStatus::unusable);
    formats::LineReader lines(**stream);
    std::error_code ignored;
    bool const is_regular_file = path != "-" && std::filesystem::is_regular_file(path, ignored);
    bool has_decision = false;
    bool has_layout_error = false;
    bool is_fragment = false;
    while (auto const* line = lines.next()) {
        auto const record = formats::read_decision_record(*line);
        has_decision = has_decision || record.decision.has_value();
        if (record.is_whole) {
            is_fragment = false;
        } else if (auto const error = formats::log_layout_error(*line)) {
            if (!has_layout_error) report.add_file_error(not_a_log(path, *error), ExitStatus::failure);
            has_layout_error = is_fragment = true;
        }
        auto const verdict = record.decision.and_then([&](formats::LoggedDecision const& decision) {
            return checker.verdict(decision.scenario, decision.outcome);
        });
        report.add({path, line->number, record, verdict, is_fragment, is_regular_file});
        if (!report.is_writable()) return;
    }
    if (lines.error())
        report.add_file_error(formats::in_source({path, ""}, *lines.error()), ExitStatus::unusable);
    else if (!has_decision && !has_layout_error)
        report.add_file_error(not_a_log(path, {"",
                                               "no decisions to judge; a log has one JSON object per line "
                                               "(LF or CRLF), with a valid `scenario` and `outcome`"}),
                              ExitStatus::failure);
}

}  // namespace

CheckDecisions::CheckDecisions(CLI::App& program)
    : command_(
          program.add_subcommand("check-decisions", "Check a log of routing decisions against the rules")) {
    command_->add_option("FILE", files_, "JSON Lines with a scenario and an outcome; - is standard input")
        ->required();
    command_->add_flag("--json", json_, "Print one line of JSON with the verdict for each record");
    command_->add_flag("--optional", optional_, "Fail outcomes that are only tolerated");
    options_.add_to(*command_);
    add_limit_of_ways(*command_, limits_);
}

ExitStatus CheckDecisions::run() const {
    if (std::count(files_.begin(), files_.end(), "-") > 1)
        return complain({"standard input", "can be read only once"});
    auto const profile = options_.profile();
    if (!profile) return complain(profile.error());
    conformance::OutcomeJudge const checker{profile->decision,
                                            conformance::conventions_required_if(optional_), limits_};
    DecisionLogReport report(checker, json_);
    for (auto const& path : files_)
        if (report.is_writable()) check_log(path, checker, report);
    return report.finish();
}

}  // namespace ssbroute::cli
