#include "conformance/verdicts/outcome_verdict.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "conformance/generation/conventions.hpp"
#include "conformance/verdicts/expected_steps.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "conformance/verdicts/profile.hpp"
#include "formats/json/scenario_json.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance {
namespace {

// A scenario counts even if no rule reads the value, so this must not claim that the verdict depends on it.
std::string convention_remark(std::string_view convention) {
    return fmt::format("; the scenario has {} (convention {})",
                       convention == "time-precision" ? "a time that datetime cannot hold"
                                                      : "a value that implementations can read differently",
                       convention);
}

}  // namespace

std::string_view convention_in(Scenario const& scenario) {
    return generation::convention_of(generation::ScenarioParts::of(scenario));
}

std::string as_reading_options(PartialProfile const& needed) {
    std::vector<std::string> options;
    for (auto const& reading : all_readings)
        if (needed.fixes(reading))
            options.push_back(fmt::format("--reading {}={}", reading.id, reading.answer_in(needed.answers)));
    return fmt::format("{}", fmt::join(options, " "));
}

std::string_view verdict_name(OutcomeVerdict::Kind kind) {
    constexpr std::array<std::string_view, 4> names = {"permitted", "tolerated", "contested",
                                                       "not permitted"};
    return names[static_cast<std::size_t>(kind)];
}

Expected<OutcomeVerdict> OutcomeJudge::verdict(Scenario const& scenario, Outcome const& outcome) const {
    using Kind = OutcomeVerdict::Kind;
    RoutingProcess process(scenario);
    auto const own = answer_within(limits, process, profile, OtherReadings::left_out);
    if (!own) return tl::unexpected(own.error());
    if (std::find(own->permitted.begin(), own->permitted.end(), outcome) != own->permitted.end())
        return OutcomeVerdict{Kind::permitted};

    auto const answers = fully_declared(profile).answers;
    if (conventions == Conventions::optional)
        for (auto const& reply : tolerated_replies(scenario.instance(), own->permitted, answers))
            if (reply.matches(OneOutcome{outcome})) return OutcomeVerdict{Kind::tolerated, reply.reason};

    // Only a failure pays for exploring the other answers.
    auto const all = answer_within(limits, process, profile);
    if (!all) return tl::unexpected(all.error());
    for (auto const& other : all->contested)
        if (other.outcome == outcome)
            return OutcomeVerdict{
                Kind::contested, {}, PartialProfile::reversing(answers_in(other.readings), answers)};
    return OutcomeVerdict{Kind::not_permitted};
}

std::string OutcomeJudge::explanation(Scenario const& scenario, Outcome const& outcome) const {
    auto const golden = generated_case(scenario);
    auto judgement =
        judge(golden, Expectation(scenario, conventions), fully_declared(profile), OneOutcome{outcome});
    if (auto const convention = convention_in(scenario); is_failure(judgement.verdict) && !convention.empty())
        judgement.explanation += convention_remark(convention);
    if (auto const found = verdict(scenario, outcome); found && found->permitted_under.fixed != 0)
        judgement.explanation +=
            "; to accept it, use a profile or " + as_reading_options(found->permitted_under);
    return explanation_of(golden, judgement, profile);
}

void OutcomeJudge::write(formats::OrderedJson& line, OutcomeVerdict const& found, Scenario const& scenario,
                         Outcome const& outcome) const {
    line["passed"] = found.passed();
    line["verdict"] = verdict_name(found.kind);
    if (!found.reason.empty()) line["reason"] = found.reason;
    if (found.passed()) return;
    if (found.permitted_under.fixed != 0) line["permitted_under"] = write_profile(found.permitted_under);
    if (auto const convention = convention_in(scenario); !convention.empty()) line["convention"] = convention;
    line["explanation"] = explanation(scenario, outcome);
}

std::string explanation_of(formats::GoldenCase const& golden, Judgement const& judgement,
                           Profile const& profile) {
    auto const steps = expected_steps(golden.scenario_json, fully_declared(profile), judgement.replied);
    auto lines = judgement.explanation + "\n";
    if (!steps.mistake.empty()) lines += steps.mistake + "\n";
    lines += fmt::format("Expected steps to {}:\n", steps.outcome);
    for (auto const& step : steps.applied) lines += fmt::format("    {:<13}{}\n", step.rule, step.result);
    for (auto const& route : steps.not_taken) lines += fmt::format("    {}\n", route);
    return lines + "Scenario, for `ssbroute decide`:\n" +
           formats::to_line(formats::write_scenario(golden.scenario));
}

}  // namespace ssbroute::conformance
