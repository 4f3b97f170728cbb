// Checks that the laws reduce random scenarios to scenarios of the scope.
#include <gtest/gtest.h>
#include <span>

#include "conformance/exhaustive/scope_index.hpp"
#include "conformance/laws/law_scenarios.hpp"
#include "conformance/laws/law_testing.hpp"
#include "formats/json/scenario_json.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance::reduction_test {
namespace {

using generation::ScenarioParts;

ScopeIndex& scope_index() {
    static ScopeIndex index;
    return index;
}

Outcomes permitted_for(ScenarioParts const& parts) {
    auto const scenario = parts.built();
    RoutingProcess process(scenario);
    return outcomes_of(answer(process, {}, OtherReadings::left_out).permitted);
}

// Applies the laws in order, and passes the resulting scenarios to `ask`.
Ask through(std::span<Law const> reductions, Ask ask) {
    for (auto one = reductions.rbegin(); one != reductions.rend(); ++one)
        ask = [predict = one->predict, next = ask](ScenarioParts const& parts) {
            return evaluate(predict(parts, {}), next);
        };
    return ask;
}

TEST(Reduction, TheIndexDoesNotFindAScenarioOutsideTheScope) {
    auto& index = scope_index();
    ServiceName const service("S");
    ScenarioParts parts{.databases = {{.name = "msdb"}, {.name = "A", .services = {service}}},
                        .message = {.to_service_name = service}};
    EXPECT_TRUE(index.contains(parts));
    for (auto const* name : {"B", "C"}) parts.database(name).services = {service};
    EXPECT_FALSE(index.contains(parts));
}

TEST(Reduction, TheScopeDeterminesTheOutcomesOfRandomScenarios) {
    auto& index = scope_index();
    auto const reduced = through(
        laws().first(laws().size() - 1),  // IDENTIFIER is not needed
        [&](ScenarioParts const& parts) -> Expected<Outcomes> {
            if (index.contains(parts)) return permitted_for(parts);
            return tl::unexpected(Error{"", formats::to_line(formats::write_scenario(parts.built()))});
        });
    for (std::size_t seed = 0; seed < 130; ++seed) {
        generation::SeededDice dice(seed);
        auto parts = draw_for_laws(dice);
        laws()[seed % laws().size()].provoke(dice, parts);
        auto const outcomes = reduced(parts);
        ASSERT_TRUE(outcomes) << "not in the scope: " << outcomes.error().message;
        ASSERT_TRUE(*outcomes == permitted_for(parts)) << "seed " << seed;
    }
}

}  // namespace
}  // namespace ssbroute::conformance::reduction_test
