// Prints the verdicts of the C and C++ interfaces on the decision log on standard input, for
// bindings/js/tests/verdicts.test.mjs:
//   native-verdicts '{"readings": {...}, "optional": false}'
#include <iostream>
#include <nlohmann/json.hpp>
#include <ssbroute/testing/core.hpp>
#include <string>

#include "formats/json/answer_json.hpp"
#include "ssbroute.h"

using namespace ssbroute;
using nlohmann::json;

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape): an exception fails the test.
    if (argc != 2) return 2;
    std::string const options_text = argv[1];
    auto const options = json::parse(options_text);
    auto const profile = profile_from_json(json{{"readings", options.at("readings")}}.dump()).value();
    auto const optional =
        options.at("optional").get<bool>() ? OptionalCases::included : OptionalCases::left_out;
    ssbroute_oracle* oracle = nullptr;
    ssbroute_result_free(ssbroute_oracle_new(options_text.data(), options_text.size(), &oracle));
    if (oracle == nullptr) return 2;

    for (std::string line; std::getline(std::cin, line);) {
        auto const record = json::parse(line);
        auto const scenario_text = record.at("scenario").dump();
        auto const outcome_text = record.at("outcome").dump();
        auto* result = ssbroute_check_decision(oracle, scenario_text.data(), scenario_text.size(),
                                               outcome_text.data(), outcome_text.size());
        auto const scenario = scenario_from_json(scenario_text).value();
        auto const outcome = formats::read_outcome(record.at("outcome")).value();
        bool const passed = is_permitted(scenario, outcome, profile, optional);
        json both = {{"c", json::parse(ssbroute_result_text(result))}, {"is_permitted", passed}};
        if (!passed) both["explain_verdict"] = explain_verdict(scenario, outcome, profile, optional);
        std::cout << both << '\n';
        ssbroute_result_free(result);
    }
    ssbroute_oracle_free(oracle);
}
