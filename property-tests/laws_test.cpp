// The laws of spec/two-routes.md, on tables with many routes and instances with many databases.
#include "conformance/laws/laws.hpp"

#include "conformance/laws/law_scenarios.hpp"
#include "conformance/laws/law_testing.hpp"
#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

// Half of the runs use random readings, and avoid the laws' exceptions for them.
void expect_law(Interest& interest, conformance::Law const& law, From from = From::anywhere,
                decltype(conformance::Law::provoke) provoke = nullptr) {
    auto const draw = [=](Dice& dice) {
        auto large = draw_scenario(dice, {.from = from});
        conformance::enlarge(dice, large);
        if (!large.now) large.now = generation::noon();
        if (provoke != nullptr) provoke(dice, large);
        return large;
    };
    auto parts = *scenarios_from(draw, {.from = from});
    if (!parts.now) parts.now = generation::noon();  // Shrinking can remove it.
    auto dice = any_dice();
    Profile profile;
    if (dice.percent(50)) {
        profile = any_profile(dice);
        conformance::avoid_exceptions(parts, profile);
    }
    auto const ask = [&](ScenarioParts const& asked) -> Expected<conformance::Outcomes> {
        return conformance::outcomes_of(answer_of(asked, profile, OtherReadings::left_out).permitted);
    };
    interest.when(ask(parts)->size() > 1);
    auto const predicted = [&] {
        Lines lines;
        auto const concluded = conformance::evaluate(law.predict(parts, profile), ask);
        for (auto const& outcome : concluded.value()) lines = joined(lines, {line(outcome)});
        return lines;
    };
    REQUIRE_EQ(permitted(parts, profile), predicted());
}

PROPERTY(PairsOfRoutesDetermineTheOutcomes, "", at_least(30)) {
    expect_law(interest, conformance::law_named("PAIR"));
}

PROPERTY(APickedIdentifierActsLikeASpecifiedOne, "MATCH-3, MATCH-1, LOOP-1, route-identifier", at_least(15)) {
    expect_law(interest, conformance::law_named("CARRIED"), From::a_database,
               conformance::provoke::identified_loops);
}

PROPERTY(ALoopedMessageIsRoutedAsIncoming, "CHOOSE-5, ENABLED-3, FORWARD-2, LOOP-1, REPLY-1, SCOPE-2",
         at_least(30)) {
    expect_law(interest, conformance::law_named("ARRIVAL"), From::a_database);
}

PROPERTY(BystanderDatabasesContributeIndependently, "CHOOSE-2, ENABLED-1, LOCATE-3, MATCH-6", at_least(30)) {
    expect_law(interest, conformance::law_named("BYSTANDER"));
}

PROPERTY(RenamingValuesOnlyRenamesTheOutcomes, "EXPIRY-1, LOCATE-1, MATCH-1, NAME-1", at_least(30)) {
    expect_law(interest, conformance::law_named("RENAMING"));
}

PROPERTY(ASharedIdentifierDoesNotAffectTheChoice, "MATCH-1, MATCH-2, CHOOSE-1, CHOOSE-2, CHOOSE-3, CHOOSE-4",
         at_least(30)) {
    expect_law(interest, conformance::law_named("IDENTIFIER"));
}

}  // namespace
}  // namespace ssbroute::testing
