#include "conformance/verdicts/evidence.hpp"

#include <gmock/gmock.h>
#include <optional>

#include "test_support/builders.hpp"

namespace ssbroute::conformance {
namespace {

using test::database;
using test::incoming;
using test::outgoing;
using test::route;

constexpr auto absent_incoming = bit(Reading::absent_service_incoming);
constexpr auto absent_outgoing = bit(Reading::absent_service_outgoing);
constexpr auto self_address = bit(Reading::self_address);

Scenario absent_service() { return incoming("S").in({database("msdb").routing_by({route("R")})}); }

Response says(Outcome outcome) { return OneOutcome{std::move(outcome)}; }

// The answer to absent-service-incoming in all combinations that the evidence allows; nothing where they
// differ.
std::optional<Answers> shown_of_absent_incoming(std::optional<Evidence> const& evidence) {
    if (!evidence) return std::nullopt;
    auto const answer = static_cast<Answers>(evidence->allowed.front() & absent_incoming);
    for (auto const answers : evidence->allowed)
        if ((answers & absent_incoming) != answer) return std::nullopt;
    return answer;
}

TEST(Evidence, IsTheAnswerUnderWhichAnOutcomeIsRight) {
    Expectation const expectation(absent_service());
    EXPECT_NE(expectation.met() & absent_incoming, 0U);
    EXPECT_EQ(shown_of_absent_incoming(expectation.evidence(says(Drop{}))), 0);
    EXPECT_EQ(shown_of_absent_incoming(expectation.evidence(says(Delay{}))), absent_incoming);
}

TEST(Evidence, IsNoneWhereTheOutcomeIsNeverRight) {
    EXPECT_EQ(Expectation(absent_service()).evidence(says(Deliver{"X"})), std::nullopt);
}

TEST(Evidence, IsNoneWhereNoReadingIsMet) {
    Scenario const scenario =
        outgoing("A", "S").in({database("A").offering({"S"}).routing_by({route("R").to("S")})});
    Expectation const expectation(scenario);
    EXPECT_EQ(expectation.met(), 0U);
    EXPECT_EQ(expectation.evidence(says(Deliver{"A"})), std::nullopt);
}

// Two routes: whatever the reading, chance may take the other one. Only the outcome that chance cannot give
// tells.
TEST(Evidence, IsNoneWhereChanceGivesTheSameOutcomeUnderBothAnswers) {
    Scenario const scenario = outgoing("A", "S")
                                  .own_address("TCP://own:1")
                                  .in({database("A").offering({"S"}).routing_by(
                                      {route("R").to("S").at("TCP://a:1").mirrored_at("TCP://own:1"),
                                       route("Q").to("S").at("TCP://b:1").mirrored_at("TCP://c:1")})});
    Expectation const expectation(scenario);
    EXPECT_NE(expectation.met() & self_address, 0U);
    EXPECT_EQ(expectation.evidence(says(Send{Address("TCP://b:1"), Address("TCP://c:1")})), std::nullopt);
    auto const shown = expectation.evidence(says(Send{Address("TCP://a:1"), Address("TCP://own:1")}));
    ASSERT_TRUE(shown);
    // The message is sent unless the mirror address counts and a mirrored route loops.
    auto const both = self_address | bit(Reading::mirrored_self_address);
    for (auto const answers : shown->allowed) EXPECT_NE(answers & both, self_address);
}

TEST(Evidence, OfAWholeSetAsksForTheWholeSet) {
    Expectation const expectation(absent_service());
    EXPECT_EQ(shown_of_absent_incoming(expectation.evidence(WholeSet{{Drop{}}})), 0);
    EXPECT_EQ(expectation.evidence(WholeSet{{Drop{}, Delay{}}}), std::nullopt);
}

TEST(Evidence, OfNoAnswerIsNone) {
    EXPECT_EQ(Expectation(absent_service()).evidence(Unsupported{"x"}), std::nullopt);
    EXPECT_EQ(Expectation(absent_service()).evidence(Refused{"x"}), std::nullopt);
}

TEST(Expectation, NamesTheNearestReadings) {
    Expectation const expectation(absent_service());
    auto const needed = expectation.fit(says(Delay{})).nearest(Fit::right, {}, 0);
    ASSERT_TRUE(needed);
    EXPECT_EQ(text(*needed), "absent-service-incoming=delay");
    // What is preferred need not be named.
    EXPECT_EQ(expectation.fit(says(Delay{})).nearest(Fit::right, {}, absent_incoming),
              (PartialProfile{0, 0}));
    // Nor can what is declared otherwise help.
    EXPECT_EQ(expectation.fit(says(Delay{})).nearest(Fit::right, {absent_incoming, 0}, 0), std::nullopt);
    EXPECT_EQ(expectation.fit(says(Deliver{"X"})).nearest(Fit::right, {}, 0), std::nullopt);
    // A declared reading that the case does not meet does not matter.
    EXPECT_EQ(expectation.fit(says(Drop{}))
                  .nearest(Fit::right, {absent_outgoing, absent_outgoing}, absent_outgoing),
              (PartialProfile{0, 0}));
}

}  // namespace
}  // namespace ssbroute::conformance
