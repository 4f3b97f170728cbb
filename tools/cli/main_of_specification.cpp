// The entry point of a build with -Ddiagnosis=disabled: the commands for implementers and reviewers.
#include "cli/commands/cases.hpp"
#include "cli/commands/check_decisions.hpp"
#include "cli/commands/check_history.hpp"
#include "cli/commands/conform.hpp"
#include "cli/commands/decide.hpp"
#include "cli/commands/fuzz.hpp"
#include "cli/commands/report.hpp"
#include "cli/commands/rules.hpp"
#include "cli/commands/serve.hpp"
#include "cli/commands/simulate.hpp"
#include "cli/program.hpp"

int main(int argc, char** argv) {
    using namespace ssbroute::cli;
    return run_program<Decide, Serve, Rules, Cases, Conform, Fuzz, ReportCommand, Simulate, CheckHistory,
                       CheckDecisions>(argc, argv);
}
