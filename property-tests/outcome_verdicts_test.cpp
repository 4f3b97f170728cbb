// `OutcomeJudge::verdict` is a fast path. It must agree with `judge`, which a conformance run uses.
#include <bit>
#include <vector>

#include "conformance/verdicts/generated_case.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// The outcomes that some reading permits, and others that a wrong router could give.
std::vector<Outcome> conceivable_outcomes(Dice& dice, ScenarioParts const& parts, Profile const& profile) {
    auto const answer = answer_of(parts, profile);
    auto all = answer.permitted;
    for (auto const& other : answer.contested) all.push_back(other.outcome);
    auto const address = draw_network_address(dice);
    all.insert(all.end(), {Drop{}, Delay{}, Delay{RouteRequest::made}, Send{address}, Forward{address},
                           Deliver{draw_from(dice, parts.databases).name}});
    return all;
}

void expect_same_verdicts(Interest& interest, ScenarioParts const& parts,
                          conformance::OutcomeVerdict::Kind interesting) {
    using namespace conformance;
    using Kind = OutcomeVerdict::Kind;
    auto dice = any_dice();
    OutcomeJudge const fast{dice.percent(75) ? any_profile(dice) : Profile(),
                            dice.percent(30) ? Conventions::required : Conventions::optional};
    auto const scenario = tested(parts, fast.profile);
    auto const golden = generated_case(scenario);
    auto const declared = fully_declared(fast.profile);
    Expectation const expectation(scenario, fast.conventions);
    current_run().add_event(fast.conventions == Conventions::required ? "conventions are required"
                                                                      : "conventions are optional");

    for (auto const& outcome : conceivable_outcomes(dice, parts, fast.profile)) {
        current_run().add_event("judge " + line(outcome));
        Response const reply = OneOutcome{outcome};
        auto const in_a_run = conformance::judge(golden, expectation, declared, reply).verdict;
        // A run that declares every reading fails a contested outcome, so ask for the other readings.
        auto const nearest = expectation.fit(reply).nearest(Fit::right, {}, declared.answers);
        auto expected = nearest ? Kind::contested : Kind::not_permitted;
        if (!is_failure(in_a_run))
            expected = in_a_run == Verdict::differs ? Kind::tolerated : Kind::permitted;

        auto const found = fast.verdict(scenario, outcome).value();
        interest.when(found.kind == interesting);
        REQUIRE_EQ(verdict_name(found.kind), verdict_name(expected));
        if (found.kind == Kind::tolerated) REQUIRE_EQ(found.reason, expectation.tolerance(reply, declared));
        if (found.kind != Kind::contested) continue;
        auto const& change = found.permitted_under;
        RC_ASSERT(expectation.is_right(reply, (declared.answers & ~change.fixed) | change.answers));
        REQUIRE_EQ(std::popcount(change.fixed), std::popcount(nearest.value().fixed));
    }
}

PROPERTY(OneOutcomeGetsTheVerdictOfAConformanceRun, "", at_least(20)) {
    expect_same_verdicts(interest, *scenario_parts(), conformance::OutcomeVerdict::Kind::contested);
}

PROPERTY(ADroppedLoopGetsTheVerdictOfAConformanceRun, "", at_least(10)) {
    auto const draw = [](Dice& dice) {
        auto parts = draw_scenario(dice, {.from = From::outside});
        let_routes_meet(dice, parts);
        point_to_itself(dice, parts);
        parts.message_forwarding = MessageForwarding::enabled;
        return parts;
    };
    expect_same_verdicts(interest, *scenarios_from(draw), conformance::OutcomeVerdict::Kind::tolerated);
}

}  // namespace
}  // namespace ssbroute::testing
