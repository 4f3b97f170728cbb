// The commands of the npm package: what needs neither other programs nor conversations over time.
#include "cli/commands/diff.hpp"
#include "cli/commands/import.hpp"
#include "cli/commands/lint.hpp"
#include "cli/commands/where.hpp"
#include "cli/program.hpp"

int main(int argc, char** argv) {
    using namespace ssbroute::cli;
    return run_program<Where, Lint, Diff, ImportCommand>(argc, argv);
}
