// ssbroute conform --deduplication.
#include "cli/commands/conform.hpp"
#include "cli/interrupts.hpp"
#include "cli/text/exit_warnings.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "conformance/runner/distribution.hpp"
#include "text/escape.hpp"

namespace ssbroute::cli {

ExitStatus Conform::run_deduplication() const {
    auto const options = this->options();
    if (!options) return complain(options.error());
    auto status = ExitStatus::done;
    Output output;
    for (auto const& command : implementations_) {
        conformance::Implementation implementation(command, options->limits, stop_on_interrupt());
        if (auto const started = implementation.start(); !started)
            return complain_of(command, started.error());
        if (implementations_.size() > 1) output.line(printable(command) + ":");
        auto const results = conformance::probe_deduplication(implementation);
        output.write(results ? results_text(*results, strict_, exit_caveat_line(*exits_, command))
                             : "failed: the run was interrupted\n");
        output.flush();
        if (!results || !passes(*results, strict_)) status = ExitStatus::failure;
    }
    auto const written = output.finish();
    return written == ExitStatus::done ? status : written;
}

}  // namespace ssbroute::cli
