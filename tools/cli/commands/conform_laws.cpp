#include "cli/commands/conform_laws.hpp"

#include <fmt/format.h>
#include <optional>
#include <span>
#include <utility>
#include <variant>

#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/laws/law_check.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "conformance/verdicts/settled_readings.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

using conformance::Verdict;

std::string scenario_line(generation::ScenarioParts const& parts) {
    return formats::to_line(conformance::request_json(parts));
}

std::string outcome_list(conformance::Outcomes const& outcomes) {
    std::vector<Outcome> const list(outcomes.begin(), outcomes.end());
    return visible(conformance::text(std::span<Outcome const>(list)));
}

void print_counterexample(conformance::Law const& law, conformance::Counterexample const& example,
                          Output& output) {
    constexpr std::size_t most_shown = 3;
    output.line(
        fmt::format("{}: {}. Counterexample:\n{}", law.name, law.sentence, scenario_line(example.scenario)));
    output.line("  answer: " + outcome_list(example.answer));
    output.line(fmt::format("  predicted from {}: {}", counted(example.related.size(), "related scenario"),
                            outcome_list(example.predicted)));
    if (example.related.size() <= most_shown)
        for (auto const& related : example.related) output.line("  " + scenario_line(related));
}

// Tests one implementation, and prints its failures. Each check of a law counts as a case.
class LawsRun {
public:
    LawsRun(conformance::Implementation& implementation, conformance::RunOptions const& options,
            Output& output)
        : implementation_(implementation), options_(options), output_(output), tally_(options.is_strict) {}

    /// Returns the summary, or an Error if the run is interrupted or the answers are not sets.
    Expected<std::string> run() {
        auto summary = test_controls_and_laws();
        if (auto fault = implementation_.end_and_check()) {
            last_reply_ = tl::unexpected(std::move(*fault));
            count_failed_request("the last request");
        }
        return summary;
    }

    [[nodiscard]] conformance::Tally const& tally() const { return tally_; }

private:
    [[nodiscard]] conformance::AskForReply asker() {
        return [this](generation::ScenarioParts const& parts) -> Expected<conformance::Response> {
            last_request_ = scenario_line(parts);
            last_reply_ = implementation_.ask(last_request_);
            if (last_reply_ && *last_reply_) return **last_reply_;
            return tl::unexpected(Error{"", last_reply_ ? "interrupted" : last_reply_.error().why});
        };
    }

    // Returns false if the last request got neither a fault nor `error`.
    bool count_failed_request(std::string_view subject) {
        conformance::CaseReport failure;
        failure.id = subject;
        if (!last_reply_) {
            failure.verdict = verdict_of(last_reply_.error());
            failure.explanation = "the implementation " + last_reply_.error().why;
            failure.error_tail = last_reply_.error().error_tail;
        } else if (auto const& reply = *last_reply_;
                   reply && std::holds_alternative<conformance::Refused>(*reply)) {
            failure.verdict = Verdict::error;
            failure.explanation = "got " + conformance::text(*reply);
        } else {
            return false;
        }
        tally_.add({failure.verdict});
        output_.line(fmt::format("{}    {}", case_text(failure), last_request_));
        return true;
    }

    Expected<std::string> test_controls_and_laws() {
        auto const stop_at = [&](Error const& error) -> Expected<std::string> {
            if (!count_failed_request("control case")) return tl::unexpected(error);
            return "failed a control case; the laws were not tested";
        };
        auto const failed = conformance::failed_controls(asker());
        if (!failed) return stop_at(failed.error());
        tally_.add({Verdict::violates}, failed->size());
        for (auto const& control : *failed)
            output_.line(fmt::format(
                "control case: expected {} for\n{}",
                conformance::text(conformance::Response(conformance::OneOutcome{control.outcome})),
                scenario_line(control.scenario)));
        if (!failed->empty())
            return fmt::format("failed {} of the control cases; the laws were not tested", failed->size());
        auto const followed = conformance::probe_readings(asker(), options_.conventions());
        if (!followed) return stop_at(followed.error());
        return test_each_law(*followed).map(
            [&](std::string const& summary) { return summary + check_answers(*followed); });
    }

    Expected<std::string> test_each_law(Profile const& followed) {
        std::size_t passed = 0;
        for (auto const& law : conformance::laws()) {
            auto const result = conformance::check_law(law, followed, asker(), options_.conventions());
            if (!result && !count_failed_request(law.name)) return tl::unexpected(result.error());
            if (result && count_checks(*result)) ++passed;
            output_.flush();
        }
        auto summary = fmt::format("{} laws passed, {} failed", passed, tally_.failures() - tally_.gaps());
        if (auto const count = tally_.count(Verdict::unsupported); count > 0)
            summary += fmt::format("; {} of {} checks skipped as unsupported", count, tally_.cases());
        if (auto const count = tally_.count(Verdict::differs); count > 0)
            summary += fmt::format("; {} of {} checks skipped for a tolerated reply", count, tally_.cases());
        return summary;
    }

    // Returns whether the law was tested, and held.
    bool count_checks(conformance::LawResult const& result) {
        tally_.add({Verdict::conforms}, result.held);
        tally_.add({Verdict::unsupported}, result.skipped);
        tally_.add({Verdict::differs}, result.tolerated);
        if (result.counterexample) {
            tally_.add({Verdict::violates});
            print_counterexample(result.law, *result.counterexample, output_);
            return false;
        }
        if (result.held == 0)
            output_.line(fmt::format("{}: not tested, because every check was skipped", result.law.name));
        return result.held > 0;
    }

    // The laws hold under any readings, so they would not notice an answer that the profile excludes.
    std::string check_answers(Profile const& followed) {
        auto const& declared = options_.declared;
        auto const excluded =
            conformance::fully_declared(followed).answers & declared.fixed & ~declared.answers;
        tally_.require(excluded == 0);
        if (excluded == 0) return "";
        conformance::PartialProfile const needed{excluded, excluded};
        auto const objection = objection_to(needed);
        return fmt::format("\nfailed: the implementation follows {}, but {}", text(needed),
                           objection.empty() ? "the profile declares otherwise" : objection);
    }

    conformance::Implementation& implementation_;
    conformance::RunOptions const& options_;
    Output& output_;
    conformance::Tally tally_;
    std::string last_request_;
    conformance::OrFault<std::optional<conformance::Response>> last_reply_;
};

}  // namespace

ExitStatus check_laws(std::vector<std::string> const& implementations, conformance::RunOptions const& options,
                      conformance::Stop const& stop) {
    auto status = ExitStatus::done;
    Output output;
    for (auto const& command : implementations) {
        conformance::Implementation implementation(command, options.limits, stop);
        if (auto const started = implementation.start(); !started)
            return complain_of(command, started.error());
        LawsRun laws(implementation, options, output);
        auto const summary = laws.run();
        if (!summary) return complain({command, summary.error().message});
        output.line(remarks_text(laws.tally(), *options.limits.exits, command) + *summary);
        if (!laws.tally().passes()) status = ExitStatus::failure;
    }
    auto const written = output.finish();
    return written == ExitStatus::done ? status : written;
}

}  // namespace ssbroute::cli
