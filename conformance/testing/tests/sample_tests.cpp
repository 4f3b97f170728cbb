// A user's test program with correct and incorrect routers. testing.bats checks what it reports.
#include <chrono>
#include <cstdlib>
#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>
#include <ssbroute/testing/gtest.hpp>
#include <ssbroute/testing/rapidcheck.hpp>
#include <stdexcept>
#include <string>

#include "conformance/generation/drawing.hpp"

using namespace ssbroute;

namespace {

Profile dropping_profile() { return profile_with(AbsentServiceOutgoing::drop); }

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

// Throws where `error` is tolerated.
Outcome rejecting_example_3(Scenario const& scenario) {
    for (auto const& database : scenario.instance().databases())
        for (auto const* route : database.routes.as_given())
            if (route->mirror_address && !route->broker_instance)
                throw std::invalid_argument("no identifier");
    return correct(scenario);
}

// Like a router that picks at random, it is wrong in only some calls.
Outcome intermittent(Scenario const& scenario) {
    static int calls = 0;
    return ++calls % 97 == 0 ? Deliver{"no such database"} : correct(scenario);
}

std::optional<Outcome> rarely_answering(Scenario const& scenario) {
    static int calls = 0;
    return ++calls % 50 == 0 ? std::optional(correct(scenario)) : std::nullopt;
}

std::optional<Outcome> outgoing_only(Scenario const& scenario) {
    return scenario.origin() != nullptr ? std::optional(correct(scenario)) : std::nullopt;
}

Outcome crashing(Scenario const& scenario) {
    static int calls = 0;
    if (++calls == 3) std::_Exit(3);
    return correct(scenario);
}

// Takes turns among the rows of a table in which every route matches.
Outcome counting_copies(Scenario const& scenario) {
    static std::size_t calls = 0;
    auto parts = generation::ScenarioParts::of(scenario);
    auto& routes = parts.searched().routes;
    routes = {routes[++calls % routes.size()]};
    return correct(parts.built());
}

SuiteOptions listed() { return {.known_failures = "known.txt"}; }

SSBROUTE_CONFORMANCE_SUITE(Correct, correct);
SSBROUTE_CONFORMANCE_SUITE(WithOptional, correct, Profile(), OptionalCases::included);
SSBROUTE_CONFORMANCE_SUITE(Declared, dropping, dropping_profile());
SSBROUTE_CONFORMANCE_SUITE(Undeclared, dropping);
SSBROUTE_CONFORMANCE_SUITE(Throwing, throwing);
SSBROUTE_CONFORMANCE_SUITE(Rejecting, rejecting_example_3);
SSBROUTE_CONFORMANCE_SUITE(Declining, declining);

SSBROUTE_CONFORMANCE_SUITE(EmptyBraces, correct, {});
SSBROUTE_CONFORMANCE_SUITE(Crashing, crashing);
SSBROUTE_CONFORMANCE_SUITE(LenientDeclining, declining, {.strict = false});
SSBROUTE_CONFORMANCE_SUITE(LenientPartial, outgoing_only, {.strict = false});
SSBROUTE_CONFORMANCE_SUITE(Copies, counting_copies);
SSBROUTE_CONFORMANCE_SUITE(ListedCopies, counting_copies, listed());
SSBROUTE_CONFORMANCE_SUITE(ListedCorrect, correct, listed());
SSBROUTE_CONFORMANCE_SUITE(ListedDeclining, declining, listed());
SSBROUTE_CONFORMANCE_SUITE(ListedDropping, dropping, listed());
SSBROUTE_CONFORMANCE_SUITE(ListedRejecting, rejecting_example_3, listed());
SSBROUTE_CONFORMANCE_SUITE(ListedIntermittent, intermittent, listed());

SSBROUTE_RANDOM_TEST(RandomDeclared, dropping, SuiteOptions{.profile = dropping_profile()});
SSBROUTE_RANDOM_TEST(RandomRejecting, rejecting_example_3, listed());
SSBROUTE_RANDOM_TEST(RandomOptional, rejecting_example_3, SuiteOptions{.optional = OptionalCases::included});
SSBROUTE_RANDOM_TEST(RandomPartial, outgoing_only, SuiteOptions{.strict = false});
SSBROUTE_RANDOM_TEST(RandomStrict, outgoing_only);
SSBROUTE_RANDOM_TEST(RandomDeclining, rarely_answering, SuiteOptions{.strict = false});
SSBROUTE_RANDOM_TEST(RandomLifetimes, ignoring_lifetimes);
SSBROUTE_RANDOM_TEST(RandomIntermittent, intermittent);

SSBROUTE_DEDUPLICATION_TEST(SharesCorrect, correct);
SSBROUTE_DEDUPLICATION_TEST(SharesRaised, counting_copies);
SSBROUTE_DEDUPLICATION_TEST(SharesPartial, outgoing_only, {.strict = false});
SSBROUTE_DEDUPLICATION_TEST(SharesStrict, outgoing_only);
SSBROUTE_DEDUPLICATION_TEST(SharesDeclining, declining, {.strict = false});
SSBROUTE_DEDUPLICATION_TEST(SharesListed, outgoing_only, listed());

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

TEST(Core, FailsADeclinedCaseAndARaisedShare) {
    auto const ids = golden_case_ids();
    EXPECT_TRUE(run_golden_case(ids.front(), declining).front().failed);
    EXPECT_THAT(ids, testing::Contains("deduplication/catch-all"));
    EXPECT_TRUE(run_golden_case("deduplication/catch-all", counting_copies).front().failed);
    EXPECT_FALSE(run_golden_case("deduplication/catch-all", correct).front().failed);
}

TEST(Core, ReadsAProfile) {
    Profile expected;
    expected.prefer(Reading::absent_service_outgoing, 1);
    expected.prefer(Reading::expiry_instant, 1);
    EXPECT_EQ(profile_with(AbsentServiceOutgoing::drop, ExpiryInstant::live, OnlyRoute::chosen), expected);
    EXPECT_EQ(
        profile_from_json(R"({"readings": {"absent-service-outgoing": "drop", "expiry-instant": "live"}})")
            .value(),
        expected);
    EXPECT_EQ(profile_from_json(R"({"readings": {"expiry-instant": "drop"}})").error().where,
              "/readings/expiry-instant");
}

TEST(Core, RejectsAnInvalidAnswerNumber) {
    Profile profile;
    profile.prefer(Reading::absent_service_outgoing, 2);
    EXPECT_THROW(is_permitted(forwarding_loop(), correct(forwarding_loop()), profile), std::invalid_argument);
    EXPECT_THROW(answer(forwarding_loop(), profile), std::invalid_argument);
}

TEST(Core, ConvertsTimesOfAllYearsWithTheirFraction) {
    using namespace std::chrono;
    auto const converted = [](char const* text) { return to_sys_time(UtcTime::parse(text).value()); };
    EXPECT_TRUE(converted("0000-01-01T00:00:00Z") == sys_days(year(0) / 1 / 1));
    EXPECT_TRUE(converted("1969-12-31T23:59:59.25Z") == sys_days(year(1970) / 1 / 1) - 750ms);
    EXPECT_TRUE(converted("2026-06-15T02:00:00.003+02:00") == sys_days(year(2026) / 6 / 15) + 3ms);
    EXPECT_TRUE(converted("9999-12-31T23:59:59.999999999Z") == sys_days(year(10000) / 1 / 1) - 1us);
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
