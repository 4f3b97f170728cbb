#include <chrono>
#include <cstddef>
#include <fmt/format.h>
#include <ostream>
#include <ssbroute/testing/core.hpp>
#include <string>
#include <variant>

#include "conformance/deduplication/probe.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/generation/padded_scenario.hpp"
#include "conformance/testing/judging.hpp"
#include "conformance/verdicts/decision_verdict.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "conformance/verdicts/profile.hpp"
#include "conformance/verdicts/tally.hpp"
#include "formats/json/scenario_json.hpp"
#include "model/outcome_words.hpp"

namespace ssbroute {
namespace {

using namespace conformance;
using namespace in_process;

testing_detail::ShrinkableScenario shrinkable(generation::PaddedScenario const& drawn) {
    return {drawn.parts().built(), [drawn] {
                std::vector<testing_detail::ShrinkableScenario> shrinks;
                for (auto const& one : drawn.simpler()) shrinks.push_back(shrinkable(one));
                return shrinks;
            }};
}

OutcomeJudge outcome_judge(Profile const& profile, OptionalCases optional) {
    return {profile_of(declared(profile).answers), conventions(optional)};
}

}  // namespace

Expected<Scenario> scenario_from_json(std::string_view json) {
    return formats::parse_json(json).and_then(formats::read_scenario);
}

std::string scenario_to_json(Scenario const& scenario) {
    return formats::to_line(formats::write_scenario(scenario));
}

Expected<Profile> profile_from_json(std::string_view json) {
    return formats::parse_json(json).and_then(read_profile).map([](PartialProfile const& profile) {
        return profile_of(profile.answers);
    });
}

std::chrono::sys_time<std::chrono::microseconds> to_sys_time(UtcTime time) {
    // The text is UtcTime's only public view of the fraction.
    auto const text = time.text();
    auto const point = text.find('.');
    auto digits = point == std::string::npos ? "" : text.substr(point + 1, text.find('Z') - point - 1);
    digits.resize(6, '0');
    return std::chrono::sys_seconds(std::chrono::seconds(time.unix_seconds())) +
           std::chrono::microseconds(std::stoi(digits));
}

std::ostream& operator<<(std::ostream& out, Scenario const& scenario) {
    return out << scenario_to_json(scenario);
}

std::ostream& operator<<(std::ostream& out, Outcome const& outcome) { return out << by_members(outcome); }

Answer answer(Scenario const& scenario, Profile const& profile) {
    RoutingProcess process(scenario);
    return answer(process, profile_of(declared(profile).answers));
}

bool is_permitted(Scenario const& scenario, Outcome const& outcome, Profile const& profile,
                  OptionalCases optional) {
    return outcome_judge(profile, optional).verdict(scenario, outcome).value().passed();
}

std::string explain_verdict(Scenario const& scenario, Outcome const& outcome, Profile const& profile,
                            OptionalCases optional) {
    return outcome_judge(profile, optional).explanation(scenario, outcome);
}

std::vector<std::string> golden_case_ids(OptionalCases optional) {
    std::vector<std::string> ids;
    for (auto const& golden : golden_decisions())
        if (is_selected(golden, optional)) ids.push_back(golden.id);
    ids.insert(ids.end(), deduplication::case_ids().begin(), deduplication::case_ids().end());
    return ids;
}

testing_detail::ShrinkableScenario testing_detail::random_scenario(std::uint64_t seed,
                                                                   OptionalCases optional) {
    return shrinkable(generation::PaddedScenario::draw(seed, conventions(optional)));
}

CaseVerdict testing_detail::run_random_scenario(Scenario const& scenario, TestSubject const& subject) {
    auto const& options = subject.options;
    auto const profile = declared(options.profile);
    auto const response = response_of(subject.router, scenario, "");
    auto const passing = [](Verdict verdict) { return CaseVerdict{"", std::string(id(verdict))}; };
    if (auto const* one = std::get_if<OneOutcome>(&response);
        one != nullptr && oracle_permits(scenario, one->outcome, options.profile))
        return passing(Verdict::conforms);
    if (std::holds_alternative<Unsupported>(response) && !options.strict)
        return passing(Verdict::unsupported);
    auto const golden = generated_case(scenario);
    auto const judgement = judge_decision(golden, response, profile, conventions(options.optional));
    if (!TalliedCase{judgement.verdict}.fails(options.strict)) return passing(judgement.verdict);
    return {"", std::string(id(judgement.verdict)), true, explanation_of(golden, judgement, options.profile)};
}

testing_detail::TestResult testing_detail::random_test_result(std::vector<std::string> const& verdict_ids) {
    constexpr std::size_t max_scenarios_per_answer = 20;
    Tally tally(false);
    for (auto const& one : verdict_ids) tally.add({verdict_with_id(one).value()});
    tally.require(tally.count(Verdict::conforms) >= tally.cases() / max_scenarios_per_answer);
    auto result = counts_of(tally);
    if (!tally.passes())
        result.failure = fmt::format(
            "Too little was tested: of {} random scenarios, the router declined {} and gave a tolerated "
            "reply to "
            "{}. It must answer at least 1 in {}.",
            tally.cases(), result.declined, result.tolerated, max_scenarios_per_answer);
    if (result.tolerated > 0)
        result.notes.push_back(
            fmt::format("tolerated exceptions and drops: {} (OptionalCases::included makes them failures)",
                        result.tolerated));
    return result;
}

}  // namespace ssbroute
