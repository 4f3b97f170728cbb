#include "conformance/verdicts/generated_case.hpp"

#include <utility>

#include "formats/json/scenario_json.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance {

formats::GoldenCase generated_case(Scenario const& scenario) {
    RoutingProcess process(scenario);
    auto all = answer(process);
    formats::GoldenCase golden{
        "", "", "", scenario, formats::write_scenario(scenario), {}, std::move(all.permitted), {}};
    for (auto& one : all.contested) golden.contested.push_back({std::move(one.outcome), one.readings});
    auto const passed = rules_passed(process);
    for (auto const& rule : rules)
        if (passed.contains(rule.rule)) golden.rules.push_back(rule.rule);
    return golden;
}

Assessment assess(Scenario const& scenario, PartialProfile const& declared, OrFault<Response> const& response,
                  Conventions conventions) {
    if (!response) return {judge(generated_case(scenario), declared, response.error()), std::nullopt};
    Expectation const expectation(scenario, conventions);
    return {expectation.is_right(*response, declared.answers)
                ? Judgement{Verdict::conforms, ""}
                : judge(generated_case(scenario), expectation, declared, *response),
            expectation.evidence(*response)};
}

}  // namespace ssbroute::conformance
