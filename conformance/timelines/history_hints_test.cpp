#include "conformance/timelines/history_hints.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "delivery/judge/judge.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::conformance::history_hints_test {
namespace {

using delivery::ObservationKind;
using testing::ElementsAre;
using testing::IsEmpty;

// The only route is LOCAL, and the instance lacks the service. By default, the message is delayed.
class HistoryHintsTest : public testing::Test {
protected:
    HistoryHints hints(ObservationKind kind, delivery::Seconds second, std::size_t budget,
                       Answers answers = 0) {
        delivery::History const steps = {
            {test::start.after_seconds(second), "here", "m", delivery::Part::message, kind}};
        Answers consulted = 0;
        auto profile = profile_over_time(answers);
        profile.consulted = &consulted;
        auto const verdict = check(timeline_, profile, steps).verdict;
        return find_hints({timeline_, steps, false, answers, {}, verdict, consulted}, budget);
    }

private:
    delivery::Timeline timeline_ =
        delivery::Timeline::create(
            {test::start,
             {},
             {test::instance("here", {test::database("Shop").routing_by({test::route("Local")})})},
             {{"c", {0, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")}},
             {{test::start.after_seconds(5), delivery::SendMessage{"m"}}}})
            .value();
};

constexpr auto absent_service = bit(Reading::absent_service_outgoing);
constexpr delivery::Timing more_tolerance{10, 0};
constexpr delivery::Timing more_timeout{1, 60};

TEST_F(HistoryHintsTest, NamesTheOtherAnswerInEitherDirection) {
    EXPECT_EQ(hints(ObservationKind::drop, 5, hint_budget(0)).permitted_under,
              (PartialProfile{absent_service, absent_service}));
    EXPECT_EQ(hints(ObservationKind::delay, 5, hint_budget(0), absent_service).permitted_under,
              (PartialProfile{absent_service, 0}));
}

TEST_F(HistoryHintsTest, ACompleteSearchLeavesNothingUntried) {
    auto const found = hints(ObservationKind::expire, 5, hint_budget(0));
    EXPECT_EQ(found.permitted_under.fixed | found.untried_readings.fixed, 0U);
    EXPECT_THAT(found.permitted_with, IsEmpty());
    EXPECT_THAT(found.untried_timings, IsEmpty());
}

TEST_F(HistoryHintsTest, APermittedHistoryHasNothingToTry) {
    auto const found = hints(ObservationKind::delay, 5, 0);
    EXPECT_EQ(found.untried_readings.fixed, 0U);
    EXPECT_THAT(found.untried_timings, IsEmpty());
}

TEST_F(HistoryHintsTest, WithoutABudgetListsTheOptions) {
    auto const found = hints(ObservationKind::drop, 5, 0);
    EXPECT_EQ(found.permitted_under.fixed, 0U);
    EXPECT_NE(found.untried_readings.answers & absent_service, 0U);
    EXPECT_THAT(found.untried_timings, ElementsAre(more_tolerance, more_timeout));
}

TEST_F(HistoryHintsTest, AnyBudgetEitherFindsAHintOrListsItAsUntried) {
    std::size_t untried = 0;
    constexpr std::size_t budgets = 20;
    for (std::size_t i = 0; i < budgets; ++i) {
        auto const budget = std::size_t{1} << i;
        auto const dropped = hints(ObservationKind::drop, 5, budget);
        EXPECT_NE(dropped.permitted_under.answers & absent_service,
                  dropped.untried_readings.answers & absent_service);
        auto const early = hints(ObservationKind::delay, 0, budget);
        EXPECT_NE(testing::Value(early.permitted_with, testing::Contains(more_tolerance)),
                  testing::Value(early.untried_timings, testing::Contains(more_tolerance)));
        untried += early.permitted_with.empty() ? 1U : 0U;
    }
    EXPECT_GT(untried, 0U);
    EXPECT_LT(untried, budgets);
}

}  // namespace
}  // namespace ssbroute::conformance::history_hints_test
