// ssbroute conform --exhaustive.
#include <cstddef>
#include <fmt/format.h>
#include <string>
#include <vector>

#include "cli/commands/conform.hpp"
#include "cli/interrupts.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "conformance/exhaustive/exhaustive_run.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::cli {
namespace {

// One bug can fail a large share of the scenarios.
constexpr std::size_t most_exhaustive_failures = 100;

ExitStatus list_scenarios(conformance::Scope const& scope, std::vector<std::size_t> const& numbers) {
    Output output;
    for (auto const number : numbers) {
        if (!output.works()) break;
        output.line(formats::to_line(
            formats::OrderedJson{{"id", scope.id(number)},
                                 {"scenario", formats::write_scenario(scope.scenario(number).built())}}));
    }
    return output.finish();
}

ExitStatus conclude_exhaustive(conformance::ExhaustiveResult const& result, std::size_t selected,
                               std::string const& remarks) {
    Output output;
    for (auto const& example : result.examples) {
        output.line(fmt::format("{}    {}", case_text(example), formats::to_line(example.question)));
        if (example.verdict == conformance::Verdict::garbage)
            break;  // further replies would fail the same way
    }
    output.write(readings_text(conformance::decision_readings, result.profile));
    output.write(counts_text(result.implementation, result.tally, selected) + remarks);
    output.line(result_line(result.tally, result.profile));
    if (auto const status = output.finish(); status != ExitStatus::done) return status;
    return result.tally.passes() ? ExitStatus::done : ExitStatus::failure;
}

}  // namespace

ExitStatus Conform::run_exhaustive() const {
    conformance::Scope const scope;
    auto const slice = scope.slice(every_);
    std::vector<conformance::CaseLabel> labels;
    labels.reserve(slice.size());
    for (auto const number : slice) labels.push_back({scope.id(number)});
    auto numbers = select(labels);
    if (!numbers) return complain(numbers.error());
    for (auto& selected : *numbers) selected = slice[selected];
    if (list_) return list_scenarios(scope, *numbers);

    auto options = this->options();
    if (!options) return complain(options.error());
    options->command = implementations_.front();
    if (!options->most_failures) options->most_failures = most_exhaustive_failures;
    auto const result = run_exhaustively(scope, *numbers, *options, stop_on_interrupt(), progress_line());
    return result ? conclude_exhaustive(*result, numbers->size(),
                                        remarks_text(result->tally, *exits_, options->command))
                  : complain_of(options->command, result.error());
}

}  // namespace ssbroute::cli
