#include "conformance/strength/case_strength.hpp"

#include <iostream>
#include <iterator>
#include <string>
#include <vector>

#include "conformance/derived/derived_cases.hpp"
#include "conformance/derived/request_json.hpp"
#include "test_support/corpus.hpp"

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape): an exception fails the test.
    using namespace ssbroute;
    std::vector<std::string> arguments(argv + 1, argv + argc);
    bool const with_derived = std::erase(arguments, "--no-derived") == 0;
    auto const listing =
        std::erase(arguments, "--list") > 0 ? strength::Listing::all_missed : strength::Listing::failures;
    if (arguments.size() != 2 || (arguments[1] != "contexts" && arguments[1] != "faults")) {
        std::cerr << "usage: case-strength GOLDEN_DIRECTORY contexts|faults [--no-derived] [--list]\n";
        return 2;
    }
    auto cases = test::read_corpus({arguments[0]});
    if (!cases) {
        std::cerr << cases.error().where << ": " << cases.error().message << "\n";
        return 2;
    }
    if (with_derived)
        std::ranges::move(conformance::DerivedCases(*cases).build(), std::back_inserter(*cases));
    std::erase_if(*cases, [](auto const& one) { return !conformance::convention_of(one).empty(); });
    bool const passed = arguments[1] == "contexts" ? strength::report_rule_contexts(*cases)
                                                   : strength::report_conditional_faults(*cases, listing);
    return passed ? 0 : 1;
}
