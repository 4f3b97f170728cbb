// The npm package's entry point. It omits the commands that start other programs or run simulations.
#include "cli/commands/diff.hpp"
#include "cli/commands/import.hpp"
#include "cli/commands/lint.hpp"
#include "cli/commands/where.hpp"
#include "cli/program.hpp"

int main(int argc, char** argv) {
    using namespace ssbroute::cli;
    return run_program<Where, Lint, Diff, ImportCommand>(argc, argv);
}
