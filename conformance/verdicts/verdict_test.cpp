#include "conformance/verdicts/verdict.hpp"

#include <gmock/gmock.h>

#include "formats/json/scenario_json.hpp"
#include "test_support/builders.hpp"

namespace ssbroute::conformance {
namespace {

using test::database;
using test::incoming;
using test::route;
using ::testing::EndsWith;
using ::testing::HasSubstr;

formats::GoldenCase golden_case(Scenario scenario, std::vector<Outcome> permitted) {
    auto json = formats::write_scenario(scenario);
    return {
        "group/case",         "", "", std::move(scenario), std::move(json), {Rule::scope_2, Rule::choose_5},
        std::move(permitted), {}};
}

formats::GoldenCase absent() {
    return golden_case(incoming("S").in({database("msdb").routing_by({route("R")})}), {Drop{}});
}

formats::GoldenCase two_databases() {
    return golden_case(incoming("S").in({database("A").offering({"S"}), database("B").offering({"S"}),
                                         database("msdb").routing_by({route("R")})}),
                       {Deliver{"A"}, Deliver{"B"}});
}

Judgement judged(formats::GoldenCase const& golden, Response const& response,
                 PartialProfile const& declared = {}) {
    return judge(golden, Expectation(golden.scenario), declared, response);
}

TEST(Verdict, OneOfThePermittedOutcomesConforms) {
    EXPECT_EQ(judged(two_databases(), OneOutcome{Deliver{"B"}}).verdict, Verdict::conforms);
}

TEST(Verdict, TheWholeSetConformsInAnyOrder) {
    EXPECT_EQ(judged(two_databases(), WholeSet{{Deliver{"B"}, Deliver{"A"}}}).verdict, Verdict::conforms);
}

TEST(Verdict, APartOfTheSetIsIncomplete) {
    auto const judgement = judged(two_databases(), WholeSet{{Deliver{"B"}}});
    EXPECT_EQ(judgement.verdict, Verdict::incomplete);
    EXPECT_THAT(
        judgement.explanation,
        HasSubstr(
            "expected one of deliver to A, deliver to B, got permitted: deliver to B (SCOPE-2, CHOOSE-5)"));
}

TEST(Verdict, AnOutcomeTooManyViolates) {
    EXPECT_EQ(judged(two_databases(), WholeSet{{Deliver{"B"}, Deliver{"A"}, Drop{}}}).verdict,
              Verdict::violates);
}

TEST(Verdict, WhatAnotherReadingPermitsIsContestedWithItsName) {
    auto const judgement = judged(absent(), OneOutcome{Delay{}});
    EXPECT_EQ(judgement.verdict, Verdict::contested);
    EXPECT_THAT(judgement.explanation, EndsWith("permitted only under absent-service-incoming=delay"));
    EXPECT_EQ(judged(absent(), WholeSet{{Delay{}}}).verdict, Verdict::contested);
}

TEST(Verdict, ADelayWithARequestIsAnotherOutcome) {
    EXPECT_EQ(judged(absent(), OneOutcome{Delay{RouteRequest::made}}).verdict, Verdict::violates);
}

TEST(Verdict, WhatADeclaredProfileExcludesViolates) {
    auto const reading = bit(Reading::absent_service_incoming);
    EXPECT_EQ(judged(absent(), OneOutcome{Delay{}}, {reading, reading}).verdict, Verdict::conforms);
    auto const judgement = judged(absent(), OneOutcome{Drop{}}, {reading, reading});
    EXPECT_EQ(judgement.verdict, Verdict::violates);
    EXPECT_THAT(judgement.explanation, HasSubstr("permitted only under absent-service-incoming=drop"));
    EXPECT_EQ(judged(absent(), OneOutcome{Delay{}}, {reading, 0}).verdict, Verdict::violates);
}

TEST(Verdict, WhatIsMissingIsNamed) {
    Address const principal("TCP://a:1");
    Address const partner("TCP://b:1");
    auto const mirrored = golden_case(absent().scenario, {Forward{principal, partner}});
    EXPECT_THAT(judged(mirrored, OneOutcome{Forward{principal}}).explanation,
                HasSubstr("expected forward to TCP://a:1 with mirror_address TCP://b:1, "
                          "got forward to TCP://a:1 without mirror_address"));
    EXPECT_THAT(judged(mirrored, OneOutcome{Forward{partner}}).explanation,
                HasSubstr("got forward to TCP://b:1 ("));
    auto const asking = golden_case(absent().scenario, {Delay{RouteRequest::made}});
    EXPECT_THAT(judged(asking, OneOutcome{Delay{}}).explanation,
                HasSubstr("expected delay with route_requested, got delay without route_requested"));
}

// The rules beside the outcome are those that lead to it.
TEST(Verdict, ADeclaredProfileHasItsOwnRules) {
    auto const reading = bit(Reading::forwarding_inactive);
    auto const golden = golden_case(
        incoming("S").in({database("msdb").routing_by({route("R").to("S").at("TCP://a:1")})}), {Drop{}});
    auto const declared = under({reading, reading}, golden);
    EXPECT_THAT(declared.permitted, ::testing::ElementsAre(Outcome(Delay{})));
    RoutingProcess process(golden.scenario);
    Profile profile;
    profile.prefer(Reading::forwarding_inactive, 1);
    for (auto const rule : declared.rules)
        EXPECT_TRUE(rules_passed(process, profile).contains(rule)) << id(rule);
}

// The case is the measure, not the oracle: a canary lives from that.
TEST(Verdict, WhatTheCaseDoesNotListViolatesEvenIfTheOraclePermitsIt) {
    auto golden = absent();
    golden.permitted = {Deliver{"nowhere"}};
    EXPECT_EQ(judged(golden, OneOutcome{Drop{}}).verdict, Verdict::violates);
}

TEST(Verdict, UnsupportedAndErrorAreWhatTheImplementationSaid) {
    EXPECT_EQ(judged(absent(), Unsupported{"replies"}).verdict, Verdict::unsupported);
    EXPECT_EQ(judged(absent(), Refused{"no"}).verdict, Verdict::error);
}

TEST(Verdict, FaultsKeepTheirKind) {
    EXPECT_EQ(judge(absent(), {}, Fault{Lost::crash, "crashed", ""}).verdict, Verdict::crash);
    EXPECT_EQ(judge(absent(), {}, Fault{Lost::timeout, "slept", ""}).verdict, Verdict::timeout);
    auto const judgement = judge(absent(), {}, Fault{Lost::garbage, "babbled", ""});
    EXPECT_EQ(judgement.verdict, Verdict::garbage);
    EXPECT_THAT(judgement.explanation, EndsWith("but it babbled"));
}

TEST(Verdict, IdsGoThereAndBack) {
    for (auto const name : verdicts) EXPECT_EQ(id(*verdict_with_id(name)), name);
    EXPECT_EQ(verdict_with_id("good"), std::nullopt);
}

TEST(Verdict, NamesEveryMinimalChangeThatPermitsAReply) {
    auto const alone = bit(Reading::forwarding_inactive);
    auto const pair = bit(Reading::absent_service_incoming) | bit(Reading::no_match_incoming);
    ReadingFit const fit(alone | pair, [&](Answers answers) {
        return (answers & alone) != 0 || answers == pair ? Fit::right : Fit::wrong;
    });
    auto const explanation = [&](PartialProfile const& declared) {
        auto const judgement = judge_by_readings(fit, declared, "");
        return judgement ? judgement->explanation : "";
    };
    std::string const either =
        "only under forwarding-inactive=delay or under absent-service-incoming=delay, no-match-incoming=drop";
    EXPECT_THAT(explanation({}), EndsWith(either));
    EXPECT_THAT(explanation({alone | pair, 0}), HasSubstr(either + ", but Microsoft's"));
    EXPECT_THAT(explanation({alone | pair, 0}), EndsWith(R"({"readings":{"forwarding-inactive":"delay"}})"));
    EXPECT_THAT(explanation({pair, 0}), EndsWith("only under forwarding-inactive=delay"));
}

}  // namespace
}  // namespace ssbroute::conformance
