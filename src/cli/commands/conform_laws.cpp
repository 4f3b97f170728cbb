#include "cli/commands/conform_laws.hpp"

#include <fmt/format.h>

#include "cli/text/output.hpp"
#include "conformance/fuzz/law_check.hpp"
#include "conformance/reports/outcome_text.hpp"
#include "json/scenario_json.hpp"

namespace ssbroute::cli {
namespace {

constexpr std::size_t scenarios_per_law = 25;

std::string scenario_line(generation::ScenarioParts const& parts) {
    return formats::to_line(formats::write_scenario(parts.built()));
}

// Returns whether the run passes. A run that could test no law does not.
bool print_laws(std::vector<conformance::LawResult> const& results, bool is_strict, Output& output) {
    std::size_t passed = 0;
    std::size_t failed = 0;
    std::size_t skipped = 0;
    for (auto const& result : results) {
        skipped += result.skipped;
        if (result.counterexample) {
            ++failed;
            output.line(fmt::format("{}: {}. Counterexample:\n{}", result.law.name, result.law.sentence,
                                    scenario_line(*result.counterexample)));
        } else if (result.held > 0) {
            ++passed;
        } else {
            output.line(fmt::format("{}: not tested, because every check had an unsupported scenario",
                                    result.law.name));
        }
    }
    output.write(fmt::format("{} laws passed, {} failed", passed, failed));
    if (skipped > 0)
        output.write(fmt::format("; {} of {} checks skipped as unsupported", skipped,
                                 scenarios_per_law * results.size()));
    output.write("\n");
    return failed == 0 && passed > 0 && (!is_strict || skipped == 0);
}

Expected<bool> passes_laws(conformance::Implementation& implementation, bool is_strict, Output& output) {
    auto const failed = conformance::failed_controls(implementation);
    if (!failed) return tl::unexpected(failed.error());
    if (failed->empty())
        return conformance::check_laws(implementation, scenarios_per_law).map([&](auto const& results) {
            return print_laws(results, is_strict, output);
        });
    for (auto const& control : *failed)
        output.line(
            fmt::format("control case: expected {} for\n{}",
                        conformance::text(conformance::Response(conformance::OneOutcome{control.outcome})),
                        scenario_line(control.scenario)));
    output.line(fmt::format("failed {} of the control cases; the laws were not tested", failed->size()));
    return false;
}

}  // namespace

ExitStatus check_laws(std::vector<std::string> const& implementations,
                      conformance::Implementation::Limits limits, bool is_strict,
                      conformance::Stop const& stop) {
    auto status = ExitStatus::done;
    Output output;
    for (auto const& command : implementations) {
        conformance::Implementation implementation(command, limits, stop);
        auto const passed = passes_laws(implementation, is_strict, output);
        if (!passed) return complain({command, passed.error().message});
        if (!*passed) status = ExitStatus::failure;
    }
    auto const written = output.finish();
    return written == ExitStatus::done ? status : written;
}

}  // namespace ssbroute::cli
