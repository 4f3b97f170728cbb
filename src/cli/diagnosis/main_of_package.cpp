// The npm package's entry point. It omits the commands that start other programs or run simulations.
#include "cli/diagnosis/commands/diff.hpp"
#include "cli/diagnosis/commands/import.hpp"
#include "cli/diagnosis/commands/lint.hpp"
#include "cli/diagnosis/commands/where.hpp"
#include "cli/program.hpp"

int main(int argc, char** argv) {
    using namespace ssbroute::cli;
    return run_program<Where, Lint, Diff, ImportCommand>(argc, argv);
}
