#include "conformance/verdicts/decision_verdict.hpp"

#include <gmock/gmock.h>

#include "conformance/verdicts/generated_case.hpp"
#include "test_support/builders.hpp"

namespace ssbroute::conformance::decision_verdict_test {
namespace {

using test::route;

constexpr auto own = "TCP://here:4022";
constexpr auto remote = "TCP://there:4022";

test::ScenarioBuilder forwarder(std::vector<Route> routes,
                                test::ScenarioBuilder message = test::incoming("S")) {
    return message.forwarding().own_address(own).in({test::database("A").routing_by({route("Self").at(own)}),
                                                     test::database("msdb").routing_by(std::move(routes))});
}

Verdict verdict(Scenario const& scenario, Response const& reply,
                Conventions conventions = Conventions::optional, PartialProfile const& declared = {}) {
    return judge_decision(generated_case(scenario), reply, declared, conventions).verdict;
}

TEST(DecisionVerdict, ToleratesOnlyAnErrorForAMirroredRouteWithoutIdentifier) {
    auto mirrored = route("R").to("S").at(remote).mirrored_at("TCP://mirror:4022");
    EXPECT_EQ(verdict(forwarder({mirrored}), Refused{"9661"}), Verdict::differs);
    EXPECT_EQ(verdict(forwarder({mirrored}), Refused{"9661"}, Conventions::required), Verdict::error);
    EXPECT_EQ(verdict(forwarder({mirrored}), OneOutcome{Drop{}}), Verdict::violates);
    EXPECT_EQ(verdict(forwarder({mirrored}), Unsupported{}), Verdict::unsupported);
    EXPECT_EQ(verdict(forwarder({mirrored.with(test::guid_1)}), Refused{"9661"}), Verdict::error);
}

TEST(DecisionVerdict, ToleratesADropInPlaceOfAForwardToSelf) {
    for (auto const& message : {test::incoming("S"), test::outgoing("A", "S")}) {
        auto const loop = forwarder({route("R").at(own)}, message);
        EXPECT_EQ(verdict(loop, OneOutcome{Forward{Address(own)}}), Verdict::conforms);
        EXPECT_EQ(verdict(loop, OneOutcome{Drop{}}), Verdict::differs);
        EXPECT_EQ(verdict(loop, OneOutcome{Drop{}}, Conventions::required), Verdict::violates);
        EXPECT_EQ(verdict(loop, OneOutcome{Delay{}}), Verdict::violates);
        EXPECT_EQ(verdict(forwarder({route("R").at(remote)}, message), OneOutcome{Drop{}}),
                  Verdict::violates);
    }
}

TEST(DecisionVerdict, AToleratedSetKeepsTheOtherOutcomes) {
    auto const scenario = forwarder({route("R").at(own), route("Q").at(remote)});
    EXPECT_EQ(verdict(scenario, WholeSet{{Drop{}, Forward{Address(remote)}}}), Verdict::differs);
    EXPECT_EQ(verdict(scenario, WholeSet{{Drop{}}}), Verdict::violates);
    EXPECT_EQ(verdict(scenario, WholeSet{{Drop{}, Forward{Address(own)}}}), Verdict::violates);
    EXPECT_THAT(tolerated_replies(generated_case(scenario)),
                testing::ElementsAre(Response(OneOutcome{Drop{}}),
                                     Response(WholeSet{{Forward{Address(remote)}, Drop{}}})));
}

TEST(DecisionVerdict, AMirrorAddressLoopsOnlyUnderItsReading) {
    auto const scenario = forwarder({route("R").to("S").with(test::guid_1).at(remote).mirrored_at(own)});
    auto const reading = bit(Reading::self_address);
    EXPECT_EQ(verdict(scenario, OneOutcome{Drop{}}, Conventions::optional, {reading, reading}),
              Verdict::differs);
    EXPECT_EQ(verdict(scenario, OneOutcome{Drop{}}, Conventions::optional, {reading, 0}), Verdict::violates);
    EXPECT_EQ(Expectation(scenario).evidence(OneOutcome{Drop{}}), (Evidence{reading, {reading}}));
}

TEST(DecisionVerdict, ADropThatMayEndALoopIsNoEvidenceOfAReading) {
    constexpr auto noon = "2026-01-01T12:00:00Z";
    Scenario const scenario = forwarder({route("R").to("S").at(own).until(noon), route("Local")}).now(noon);
    auto const allows_live_route = [&](Conventions conventions) {
        auto const allowed = Expectation(scenario, conventions).evidence(OneOutcome{Drop{}}).value().allowed;
        return std::find(allowed.begin(), allowed.end(), bit(Reading::expiry_instant)) != allowed.end();
    };
    EXPECT_TRUE(allows_live_route(Conventions::optional));
    EXPECT_FALSE(allows_live_route(Conventions::required));
    EXPECT_TRUE(tolerated_replies(generated_case(scenario)).empty());
}

TEST(DecisionVerdict, AFailureOfAnOptionalCaseDiffers) {
    auto const scenario = forwarder({route("R").at("TCP://there:04022")});
    EXPECT_EQ(verdict(scenario, OneOutcome{Delay{}}), Verdict::differs);
    EXPECT_EQ(verdict(scenario, OneOutcome{Delay{}}, Conventions::required), Verdict::violates);
}

}  // namespace
}  // namespace ssbroute::conformance::decision_verdict_test
