#include "cli/commands/conform_laws.hpp"

#include <fmt/format.h>
#include <span>
#include <utility>

#include "cli/text/exit_warnings.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/laws/law_check.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "conformance/verdicts/settled_readings.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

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

struct LawsResult {
    bool passes = false;
    std::string summary;
};

// The run fails if no law could be tested.
Expected<LawsResult> test_each_law(conformance::AskForReply const& ask, Profile const& profile,
                                   bool is_strict, conformance::Conventions conventions, Output& output) {
    std::size_t passed = 0;
    std::size_t failed = 0;
    std::size_t held = 0;
    std::size_t skipped = 0;
    std::size_t tolerated = 0;
    for (auto const& law : conformance::laws()) {
        auto const result = conformance::check_law(law, profile, ask, conventions);
        if (!result) return tl::unexpected(result.error());
        held += result->held;
        skipped += result->skipped;
        tolerated += result->tolerated;
        if (auto const& example = result->counterexample) {
            ++failed;
            print_counterexample(law, *example, output);
        } else if (result->held > 0) {
            ++passed;
        } else {
            output.line(fmt::format("{}: not tested, because every check was skipped", law.name));
        }
        output.flush();
    }
    auto summary = fmt::format("{} laws passed, {} failed", passed, failed);
    auto const checks = held + skipped + tolerated + failed;
    if (skipped > 0) summary += fmt::format("; {} of {} checks skipped as unsupported", skipped, checks);
    if (tolerated > 0)
        summary += fmt::format("; {} of {} checks skipped for a tolerated reply", tolerated, checks);
    if (is_strict && skipped > 0) output.line(std::string(no_strict_hint));
    return LawsResult{failed == 0 && passed > 0 && (!is_strict || skipped == 0), summary};
}

// The laws hold under any readings, so they would not notice an answer that the profile excludes.
LawsResult with_excluded_answers(LawsResult result, Profile const& followed,
                                 conformance::PartialProfile const& declared) {
    auto const excluded = conformance::fully_declared(followed).answers & declared.fixed & ~declared.answers;
    if (excluded == 0) return result;
    conformance::PartialProfile const needed{excluded, excluded};
    auto const objection = objection_to(needed);
    return {false,
            fmt::format("{}\nfailed: the implementation follows {}, but {}", result.summary, text(needed),
                        objection.empty() ? "the profile declares otherwise" : objection)};
}

Expected<LawsResult> test_controls_and_laws(conformance::Implementation& implementation, bool is_strict,
                                            conformance::RunOptions const& options, Output& output) {
    auto const conventions = options.conventions();
    auto const ask = conformance::asking(implementation);
    auto const failed = conformance::failed_controls(ask);
    if (!failed) return tl::unexpected(failed.error());
    if (failed->empty())
        return conformance::probe_readings(ask, conventions).and_then([&](Profile const& profile) {
            return test_each_law(ask, profile, is_strict, conventions, output).map([&](LawsResult result) {
                return with_excluded_answers(std::move(result), profile, options.declared);
            });
        });
    for (auto const& control : *failed)
        output.line(
            fmt::format("control case: expected {} for\n{}",
                        conformance::text(conformance::Response(conformance::OneOutcome{control.outcome})),
                        scenario_line(control.scenario)));
    return LawsResult{
        false, fmt::format("failed {} of the control cases; the laws were not tested", failed->size())};
}

}  // namespace

ExitStatus check_laws(std::vector<std::string> const& implementations, conformance::RunOptions const& options,
                      bool is_strict, conformance::Stop const& stop) {
    auto status = ExitStatus::done;
    Output output;
    for (auto const& command : implementations) {
        conformance::Implementation implementation(command, options.limits, stop);
        auto const result = test_controls_and_laws(implementation, is_strict, options, output);
        if (!result) return complain({command, result.error().message});
        implementation.end();
        if (result->passes) output.write(exit_caveat_line(*options.limits.exits, command));
        output.line(result->summary);
        if (!result->passes) status = ExitStatus::failure;
    }
    auto const written = output.finish();
    return written == ExitStatus::done ? status : written;
}

}  // namespace ssbroute::cli
