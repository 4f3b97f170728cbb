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

// A message from Home, whose own route leads to another address than any route in msdb.
Scenario sent_from_home(SentBy sender, std::vector<Route> in_msdb,
                        test::DatabaseBuilder home = test::database("Home")) {
    return test::outgoing("Home", "S")
        .sent_by(sender)
        .own_address(own)
        .forwarding()
        .in({home.routing_by({route("Back").at("TCP://shop:4022")}),
             test::database("msdb").routing_by(std::move(in_msdb))});
}

// Whether a failure is blamed on the inference in SCOPE-1. For one outcome, the oracle must agree.
bool names_scope_1(Scenario const& scenario, Response const& response, PartialProfile const& declared = {}) {
    auto const has_remark = [](std::string const& text) {
        return text.find("msdb would give that answer, and SCOPE-1 is inferred for replies (C-16)") !=
               std::string::npos;
    };
    auto const judgement =
        judge_decision(generated_case(scenario), response, declared, Conventions::optional);
    EXPECT_TRUE(is_failure(judgement.verdict));
    if (auto const* one = std::get_if<OneOutcome>(&response)) {
        OutcomeJudge const oracle{profile_of(declared.answers)};
        EXPECT_EQ(has_remark(oracle.explanation(scenario, one->outcome)), has_remark(judgement.explanation));
    }
    return has_remark(judgement.explanation);
}

TEST(DecisionVerdict, NamesTheInferenceOnlyForAReplyThatMsdbExplains) {
    std::vector<Route> const onward = {route("Onward").at(remote)};
    OneOutcome const through_msdb{Send{Address(remote)}};
    EXPECT_TRUE(names_scope_1(sent_from_home(SentBy::target, onward), through_msdb));
    EXPECT_TRUE(names_scope_1(sent_from_home(SentBy::target, {}), OneOutcome{Delay{}}));
    EXPECT_FALSE(names_scope_1(sent_from_home(SentBy::target, onward), OneOutcome{Delay{}}));
    EXPECT_FALSE(names_scope_1(sent_from_home(SentBy::target, onward), Refused{"no"}));
    EXPECT_FALSE(names_scope_1(sent_from_home(SentBy::initiator, onward), through_msdb));
    EXPECT_FALSE(names_scope_1(sent_from_home(SentBy::target, onward, test::database("Home").disabled()),
                               through_msdb))
        << "ENABLED-2 delays it with either table";
}

TEST(DecisionVerdict, ComparesAReplyWithMsdbUnderTheProfile) {
    auto const scenario = sent_from_home(SentBy::target, {route("Here").at("LOCAL")});
    constexpr auto drops = bit(Reading::absent_service_outgoing);
    EXPECT_TRUE(names_scope_1(scenario, OneOutcome{Drop{}}, {drops, drops}));
    EXPECT_FALSE(names_scope_1(scenario, OneOutcome{Drop{}}));
}

TEST(DecisionVerdict, ComparesASetOfRepliesWithAllThatMsdbPermits) {
    auto const scenario =
        sent_from_home(SentBy::target, {route("A").at(remote), route("B").at("TCP://b:4022")});
    EXPECT_TRUE(names_scope_1(scenario, WholeSet{{Send{Address("TCP://b:4022")}, Send{Address(remote)}}}));
    EXPECT_FALSE(names_scope_1(scenario, WholeSet{{Send{Address(remote)}}}));
}

TEST(DecisionVerdict, DoesNotCountMsdbAgainstTheLimitsForAReply) {
    std::vector<Route> many;
    for (int i = 0; i < 50; ++i)
        many.push_back(route("R" + std::to_string(i)).at("TCP://hub:" + std::to_string(4022 + i)));
    auto const scenario = sent_from_home(SentBy::target, many);
    Outcome const through_msdb = Send{Address("TCP://hub:4022")};
    OutcomeJudge const oracle{.limits = {.ways = 10}};
    EXPECT_EQ(oracle.verdict(scenario, through_msdb).value().kind, OutcomeVerdict::Kind::not_permitted);
    EXPECT_THAT(oracle.explanation(scenario, through_msdb), testing::HasSubstr("(C-16)"));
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
