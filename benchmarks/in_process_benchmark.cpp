// The testing library on the built-in cases, for ratios.py.
//   in-process-benchmark suite          runs every case, like `conform --optional`
//   in-process-benchmark is-permitted   prints the CPU seconds that is_permitted takes for the scenarios on
//   stdin
#include <ctime>
#include <iostream>
#include <ssbroute/testing/core.hpp>

using namespace ssbroute;

namespace {

Outcome route(Scenario const& scenario) {
    RoutingProcess process(scenario);
    return sample(process, 0);
}

int run_suite() {
    for (auto const& case_id : golden_case_ids(OptionalCases::included))
        for (auto const& result : run_golden_case(case_id, route, {}, OptionalCases::included))
            if (result.failed) return 1;
    return 0;
}

int time_is_permitted() {
    std::vector<std::pair<Scenario, Outcome>> decisions;
    for (std::string line; std::getline(std::cin, line);) {
        auto const scenario = scenario_from_json(line).value();
        decisions.emplace_back(scenario, route(scenario));
    }
    auto const start = std::clock();
    for (auto const& [scenario, outcome] : decisions)
        if (!is_permitted(scenario, outcome)) return 1;
    std::cout << static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC << '\n';
    return 0;
}

}  // namespace

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape): an exception fails the benchmark.
    std::string_view const mode = argc == 2 ? argv[1] : "";
    if (mode == "suite") return run_suite();
    return mode == "is-permitted" ? time_is_permitted() : 2;
}
