#include <algorithm>
#include <fmt/format.h>
#include <ostream>
#include <ssbroute/testing/core.hpp>
#include <stdexcept>
#include <utility>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/generation/padded_scenario.hpp"
#include "conformance/verdicts/decision_verdict.hpp"
#include "conformance/verdicts/expected_steps.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "formats/json/scenario_json.hpp"
#include "model/outcome_words.hpp"

namespace ssbroute {
namespace {

using namespace conformance;
using formats::GoldenCase;

// Every reading is declared, so that none is inferred.
PartialProfile declared(Profile const& profile) {
    PartialProfile result{.answers = answers_in(delivery::ProfileOverTime{profile})};
    for (auto const& reading : decision_readings) result.fixed |= reading.mask;
    return result;
}

Conventions conventions(OptionalCases optional) {
    return conventions_required_if(optional == OptionalCases::included);
}

bool is_selected(GoldenCase const& golden, OptionalCases optional) {
    return optional == OptionalCases::included || convention_of(golden).empty();
}

Response response_of(RouterUnderTest const& router, Scenario const& scenario) {
    try {
        if (auto outcome = router(scenario)) return OneOutcome{std::move(*outcome)};
        return Unsupported{};
    } catch (std::exception const& error) {
        return Refused{error.what()};
    } catch (...) {
        return Refused{"an exception of unknown type"};
    }
}

std::string explanation_of(GoldenCase const& golden, Judgement const& judgement, Profile const& profile) {
    auto const steps = expected_steps(golden.scenario_json, declared(profile));
    auto text = fmt::format("{}\nExpected steps to {}:\n", judgement.explanation, steps.outcome);
    for (auto const& step : steps.applied) text += fmt::format("    {:<13}{}\n", step.rule, step.result);
    for (auto const& route : steps.not_taken) text += fmt::format("    {}\n", route);
    return text + "Scenario, for `ssbroute decide`:\n" + scenario_to_json(golden.scenario);
}

testing_detail::ShrinkableScenario shrinkable(generation::PaddedScenario const& drawn) {
    return {drawn.parts().built(), [drawn] {
                std::vector<testing_detail::ShrinkableScenario> shrinks;
                for (auto const& one : drawn.simpler()) shrinks.push_back(shrinkable(one));
                return shrinks;
            }};
}

}  // namespace

Expected<Scenario> scenario_from_json(std::string_view json) {
    return formats::parse_json(json).and_then(formats::read_scenario);
}

std::string scenario_to_json(Scenario const& scenario) {
    return formats::to_line(formats::write_scenario(scenario));
}

std::ostream& operator<<(std::ostream& out, Scenario const& scenario) {
    return out << scenario_to_json(scenario);
}

std::ostream& operator<<(std::ostream& out, Outcome const& outcome) { return out << by_members(outcome); }

Answer answer(Scenario const& scenario, Profile const& profile) {
    RoutingProcess process(scenario);
    return answer(process, profile);
}

bool is_permitted(Scenario const& scenario, Outcome const& outcome, Profile const& profile,
                  OptionalCases optional) {
    // The judge explores the other readings too, which is needed only if the oracle does not list the
    // outcome.
    RoutingProcess process(scenario);
    auto const permitted = answer(process, profile, OtherReadings::left_out).permitted;
    if (std::find(permitted.begin(), permitted.end(), outcome) != permitted.end()) return true;
    auto const assessment =
        assess(scenario, declared(profile), Response(OneOutcome{outcome}), conventions(optional));
    return !is_failure(assessment.judgement.verdict);
}

std::string explain_verdict(Scenario const& scenario, Outcome const& outcome, Profile const& profile,
                            OptionalCases optional) {
    auto const golden = generated_case(scenario);
    return explanation_of(
        golden, judge_decision(golden, OneOutcome{outcome}, declared(profile), conventions(optional)),
        profile);
}

std::vector<std::string> golden_case_ids(OptionalCases optional) {
    std::vector<std::string> ids;
    for (auto const& golden : golden_decisions())
        if (is_selected(golden, optional)) ids.push_back(golden.id);
    return ids;
}

std::vector<CaseVerdict> run_golden_case(std::string const& case_id, RouterUnderTest const& router,
                                         Profile const& profile, OptionalCases optional) {
    auto const family = built_in_family(case_id);
    if (family.empty()) throw std::invalid_argument("no golden decision has the id " + case_id);
    std::vector<CaseVerdict> results;
    for (auto const& one : family) {
        if (!is_selected(one, optional)) continue;
        auto const judgement =
            judge_decision(one, response_of(router, one.scenario), declared(profile), conventions(optional));
        bool const failed = is_failure(judgement.verdict);
        results.push_back({one.id, std::string(id(judgement.verdict)), failed,
                           failed ? one.id + ": " + explanation_of(one, judgement, profile) : ""});
    }
    return results;
}

testing_detail::ShrinkableScenario testing_detail::random_scenario(std::uint64_t seed,
                                                                   OptionalCases optional) {
    return shrinkable(generation::PaddedScenario::draw(seed, optional == OptionalCases::included));
}

}  // namespace ssbroute
