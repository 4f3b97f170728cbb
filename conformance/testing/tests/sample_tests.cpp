// A user's test program with correct and incorrect routers. testing.bats checks what it reports.
#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>
#include <ssbroute/testing/gtest.hpp>
#include <ssbroute/testing/rapidcheck.hpp>
#include <stdexcept>

#include "conformance/generation/drawing.hpp"

using namespace ssbroute;

namespace {

Profile dropping_profile() {
    Profile profile;
    profile.prefer(Reading::absent_service_outgoing, static_cast<AnswerNumber>(AbsentServiceOutgoing::drop));
    return profile;
}

Outcome correct(Scenario const& scenario) { return answer(scenario).permitted.back(); }

Outcome dropping(Scenario const& scenario) { return answer(scenario, dropping_profile()).permitted.back(); }

Outcome ignoring_lifetimes(Scenario const& scenario) {
    auto parts = generation::ScenarioParts::of(scenario);
    generation::clear_lifetimes(parts);
    return correct(parts.built());
}

Outcome throwing(Scenario const& scenario) {
    if (scenario.message().to_service_name.text() == "OrderParts") throw std::runtime_error("out of parts");
    return correct(scenario);
}

std::optional<Outcome> declining(Scenario const&) { return std::nullopt; }

SSBROUTE_CONFORMANCE_SUITE(Correct, correct);
SSBROUTE_CONFORMANCE_SUITE(WithOptional, correct, Profile(), OptionalCases::included);
SSBROUTE_CONFORMANCE_SUITE(Declared, dropping, dropping_profile());
SSBROUTE_CONFORMANCE_SUITE(Undeclared, dropping);
SSBROUTE_CONFORMANCE_SUITE(Throwing, throwing);
SSBROUTE_CONFORMANCE_SUITE(Declining, declining);

RC_GTEST_PROP(Lifetimes, AreIgnored, (Scenario const& scenario)) {
    RC_ASSERT(is_permitted(scenario, ignoring_lifetimes(scenario)));
}

// An incoming message whose only route leads to this instance.
Scenario forwarding_loop() {
    return scenario_from_json(R"({"message": {"to_service_name": "S"}, "instance": {
        "addresses": ["TCP://own:4022"], "is_message_forwarding_enabled": true,
        "databases": [{"name": "msdb", "routes": [{"name": "R", "address": "TCP://own:4022"}]}]}})")
        .value();
}

TEST(Mismatch, IsExplained) { EXPECT_THAT(Outcome(Deliver{"Sales"}), IsPermittedFor(forwarding_loop())); }

TEST(Core, ToleratesADroppedLoopUnlessOptionalCasesAreIncluded) {
    EXPECT_THAT(Drop{}, IsPermittedFor(forwarding_loop()));
    EXPECT_THAT(Drop{}, testing::Not(IsPermittedFor(forwarding_loop(), {}, OptionalCases::included)));
}

TEST(Core, RejectsInvalidInput) {
    EXPECT_FALSE(scenario_from_json("{"));
    EXPECT_FALSE(scenario_from_json("{}"));
    EXPECT_THROW(run_golden_case("examples", correct), std::invalid_argument);
}

RC_GTEST_PROP(Core, RejectsAWrongOutcomeOfAnOptionalScenarioToo, ()) {
    auto const scenario = *arbitrary_scenarios(OptionalCases::included);
    RC_ASSERT(is_permitted(scenario, correct(scenario)));
    RC_ASSERT_FALSE(is_permitted(scenario, Deliver{"no such database"}));
}

RC_GTEST_PROP(Core, ReadsTheJsonThatItWrites, (Scenario const& scenario)) {
    RC_ASSERT(is_permitted(scenario, correct(scenario_from_json(scenario_to_json(scenario)).value())));
}

}  // namespace
