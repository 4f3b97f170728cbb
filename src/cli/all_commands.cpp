#include "cli/all_commands.hpp"

#include "cli/commands/cases.hpp"
#include "cli/commands/check_history.hpp"
#include "cli/commands/conform.hpp"
#include "cli/commands/decide.hpp"
#include "cli/commands/diff.hpp"
#include "cli/commands/fuzz.hpp"
#include "cli/commands/import.hpp"
#include "cli/commands/lint.hpp"
#include "cli/commands/report.hpp"
#include "cli/commands/rules.hpp"
#include "cli/commands/serve.hpp"
#include "cli/commands/simulate.hpp"
#include "cli/commands/trace_route.hpp"
#include "cli/commands/where.hpp"
#include "cli/program.hpp"

namespace ssbroute::cli {

int run_all_commands(int argc, char const* const* argv) {
    return run_program<Decide, Where, Lint, Diff, Serve, Rules, Cases, Conform, Fuzz, ReportCommand,
                       ImportCommand, Simulate, TraceRoute, CheckHistory>(argc, argv);
}

}  // namespace ssbroute::cli
