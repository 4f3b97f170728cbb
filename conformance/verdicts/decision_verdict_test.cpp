#include "conformance/verdicts/decision_verdict.hpp"

#include <gmock/gmock.h>

#include "conformance/verdicts/generated_case.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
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

// Whether both the suite and the oracle blame a wrong delivery on the inference in ENABLED-1.
bool names_enabled_1(test::ScenarioBuilder message, std::vector<Database> databases) {
    databases.push_back(test::database("A").routing_by({route("Self").at(own)}));
    databases.push_back(test::database("msdb").routing_by({route("R").at(remote)}));
    Scenario const scenario = message.with(test::guid_1).forwarding().own_address(own).in(databases);
    Outcome const wrong = Deliver{"Elsewhere"};
    auto const has_remark = [](std::string const& text) {
        return text.find("(ENABLED-1) is not documented, but inferred") != std::string::npos;
    };
    auto const judgement =
        judge_decision(generated_case(scenario), OneOutcome{wrong}, {}, Conventions::optional);
    EXPECT_EQ(judgement.verdict, Verdict::violates);
    EXPECT_EQ(has_remark(OutcomeJudge().explanation(scenario, wrong)), has_remark(judgement.explanation));
    return has_remark(judgement.explanation);
}

TEST(DecisionVerdict, NamesTheInferenceOnlyForAnIncomingReplyToADisabledDatabase) {
    auto const reply = [](test::ScenarioBuilder message) { return message.sent_by(SentBy::target); };
    Database const disabled = test::database("Copy").identified_by(test::guid_1).disabled();
    Database const enabled = test::database("Home").identified_by(test::guid_1);
    Database const sender = test::database("B").routing_by({route("Out").at(remote)});
    EXPECT_TRUE(names_enabled_1(reply(test::incoming("S")), {disabled}));
    EXPECT_TRUE(names_enabled_1(reply(test::outgoing("A", "S")), {disabled})) << "incoming by LOOP-1";
    EXPECT_FALSE(names_enabled_1(reply(test::outgoing("B", "S")), {disabled, sender}));
    EXPECT_FALSE(names_enabled_1(reply(test::incoming("S")), {disabled, enabled}));
    EXPECT_FALSE(names_enabled_1(reply(test::incoming("S")), {}));
    EXPECT_FALSE(names_enabled_1(test::incoming("S"), {disabled}));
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
