#include "conformance/verdicts/outcome_verdict.hpp"

#include <gtest/gtest.h>
#include <set>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/verdicts/decision_verdict.hpp"
#include "conformance/verdicts/generated_case.hpp"

namespace ssbroute::conformance {
namespace {

OutcomeVerdict::Kind expect_verdict_of_a_run(OutcomeJudge const& checker, Scenario const& scenario,
                                             Outcome const& outcome) {
    auto const profile = fully_declared(checker.profile);
    auto const in_a_run =
        assess(scenario, profile, Response(OneOutcome{outcome}), checker.conventions).judgement.verdict;
    auto const found = checker.verdict(scenario, outcome).value();
    EXPECT_EQ(found.passed(), !is_failure(in_a_run));
    EXPECT_EQ(found.kind == OutcomeVerdict::Kind::tolerated, in_a_run == Verdict::differs);
    if (found.kind == OutcomeVerdict::Kind::contested) {
        auto const& change = found.permitted_under;
        OutcomeJudge const changed{profile_of((profile.answers & ~change.fixed) | change.answers)};
        EXPECT_EQ(changed.verdict(scenario, outcome)->kind, OutcomeVerdict::Kind::permitted);
    }
    return found.kind;
}

TEST(OutcomeJudge, AgreesWithARunThatDeclaresEveryReading) {
    std::set<OutcomeVerdict::Kind> seen;
    for (auto const& golden : golden_decisions()) {
        // The verdicts differ most where a reading applies or the instance can forward to itself.
        if (!golden.id.starts_with("readings/") && !has_tolerated_drop(golden.scenario)) continue;
        SCOPED_TRACE(golden.id);
        for (auto const& checker :
             {OutcomeJudge{}, OutcomeJudge{profile_of(~Answers{0})}, OutcomeJudge{{}, Conventions::required}})
            for (auto const& outcome : {golden.permitted.front(), Outcome(Drop{})})
                seen.insert(expect_verdict_of_a_run(checker, golden.scenario, outcome));
    }
    EXPECT_EQ(seen.size(), 4U);
}

}  // namespace
}  // namespace ssbroute::conformance
