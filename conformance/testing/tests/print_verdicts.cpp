// Prints the testing library's verdicts on an adapter, to compare them with those of `conform`:
//   print-verdicts COMMAND [--optional]
#include <iostream>
#include <ssbroute/testing/core.hpp>
#include <stdexcept>

#include "conformance/protocol/implementation.hpp"

using namespace ssbroute;

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape): an exception fails the test.
    if (argc < 2) return 2;
    auto const optional = argc > 2 ? OptionalCases::included : OptionalCases::left_out;
    conformance::Stop const stop;
    conformance::Implementation adapter(argv[1], {}, stop);
    auto const router = [&](Scenario const& scenario) {
        auto const response = adapter.ask(scenario_to_json(scenario)).value().value();
        if (auto const* error = std::get_if<conformance::Refused>(&response))
            throw std::runtime_error(error->why);
        return std::get<conformance::OneOutcome>(response).outcome;
    };
    for (auto const& case_id : golden_case_ids(optional))
        for (auto const& result : run_golden_case(case_id, router, {}, optional))
            std::cout << result.case_id << ' ' << result.verdict << '\n';
}
