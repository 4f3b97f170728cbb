#include "diagnosis/cli/all_commands.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <string>
#include <utility>
#include <vector>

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
#include "diagnosis/cli/commands/diff.hpp"
#include "diagnosis/cli/commands/import.hpp"
#include "diagnosis/cli/commands/lint.hpp"
#include "diagnosis/cli/commands/trace_route.hpp"
#include "diagnosis/cli/commands/where.hpp"
#include "diagnosis/cli/options/network_input.hpp"
#include "diagnosis/kinds.hpp"

namespace ssbroute::cli {
namespace {

std::vector<api::CatalogueEntry> kinds_of_findings() {
    std::vector<api::CatalogueEntry> entries;
    for (auto const& kind : diagnosis::kinds()) {
        auto details = fmt::format("Fix: {}", kind.remedy);
        if (auto const rules = diagnosis::rules_of(kind.kind); !rules.empty())
            details += fmt::format("\nRules: {}", fmt::join(rules, ", "));
        entries.push_back({std::string(kind.id), std::string(kind.sentence), std::move(details)});
    }
    return entries;
}

// The diagnosis extends two of the specification's commands.
struct RulesAndFindings : Rules {
    explicit RulesAndFindings(CLI::App& program) : Rules(program, kinds_of_findings) {}
};

struct SimulateNetwork : Simulate {
    explicit SimulateNetwork(CLI::App& program) : Simulate(program, std::make_unique<NetworkInput>()) {}
};

}  // namespace

int run_all_commands(int argc, char const* const* argv) {
    return run_program<Decide, Where, Lint, Diff, Serve, RulesAndFindings, Cases, Conform, Fuzz,
                       ReportCommand, ImportCommand, SimulateNetwork, TraceRoute, CheckHistory,
                       CheckDecisions>(argc, argv);
}

}  // namespace ssbroute::cli
