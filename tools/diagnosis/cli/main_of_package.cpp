// The npm package's entry point. It omits the commands that start other programs or run simulations.
#include "cli/program.hpp"
#include "diagnosis/cli/commands/diff.hpp"
#include "diagnosis/cli/commands/import.hpp"
#include "diagnosis/cli/commands/lint.hpp"
#include "diagnosis/cli/commands/where.hpp"

int main(int argc, char** argv) {
    using namespace ssbroute::cli;
    return run_program<Where, Lint, Diff, ImportCommand>(argc, argv);
}
