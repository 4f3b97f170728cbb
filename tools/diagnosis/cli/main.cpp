#include "diagnosis/cli/all_commands.hpp"

int main(int argc, char** argv) { return ssbroute::cli::run_all_commands(argc, argv); }
