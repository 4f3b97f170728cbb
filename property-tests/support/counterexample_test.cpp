// Runs false properties, and replays the counterexamples that they print.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <gtest/gtest.h>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "formats/json/scenario_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "support/runner.hpp"
#include "support/simulating.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

class FalseProperty : public ::testing::TestWithParam<std::uint64_t> {
protected:
    void falsify(void (*check)(Interest&)) {
        auto const seed = rc::detail::configuration().testParams.seed + GetParam();
        output_ = run_property(check, {.seed = seed, .maxSuccess = 1000}).failure;
    }

    void expect_printed(std::string const& text) const {
        EXPECT_NE(output_.find(text), std::string::npos) << output_;
    }

    std::vector<formats::Json> inputs() const {
        constexpr std::string_view opening = "<<'JSON'\n";
        std::vector<formats::Json> all;
        for (auto at = output_.find(opening); at != std::string::npos; at = output_.find(opening, at)) {
            at += opening.size();
            all.push_back(formats::parse_json(output_.substr(at, output_.find("\nJSON\n", at) - at)).value());
        }
        return all;
    }

    ScenarioParts scenario(std::size_t index) const {
        return ScenarioParts::of(formats::read_scenario(inputs().at(index)).value());
    }

private:
    std::string output_;
};

std::size_t route_count(ScenarioParts const& parts) {
    std::size_t count = 0;
    for (auto const& database : parts.databases) count += database.routes.size();
    return count;
}

TEST_P(FalseProperty, PrintsTheScenarioWithTheRoutesThatTheDiceAdded) {
    falsify([](Interest&) {
        auto parts = reaching_matching();
        auto dice = any_dice();
        for (int i = 0; i < 8; ++i)
            if (auto const route = draw_route(dice, parts.message); dice.keeps())
                add_route(parts.searched(), route);
        REQUIRE_LE(permitted(with_distinct_addresses(parts)).size(), 1U);
    });
    expect_printed("expected: at most 1\n  actual:   2\n");
    EXPECT_EQ(permitted(scenario(0)).size(), 2U);
    EXPECT_LE(route_count(scenario(0)), 4U);
}

TEST_P(FalseProperty, PrintsOnlyTheTwoScenariosOfAComparison) {
    falsify([](Interest& interest) {
        auto const parts = *scenario_parts();
        interest.when(permitted(parts, with_reading(ExpiryInstant::live)).size() > 1);
        auto emptied = parts;
        emptied.searched().routes.clear();
        REQUIRE_EQ(permitted(parts), permitted(emptied));
    });
    ASSERT_EQ(inputs().size(), 2U);
    EXPECT_EQ(route_count(scenario(0)), 1U);
    EXPECT_NE(permitted(scenario(0)), permitted(scenario(1)));
    expect_printed("actual:   [" + permitted(scenario(0)).front());
    expect_printed("expected: [" + permitted(scenario(1)).front());
}

TEST_P(FalseProperty, PrintsTheReadingsAndTheSpellingOfALifetime) {
    falsify([](Interest&) {
        ScenarioParts parts{.now = noon(), .time_spellings = {{noon(), "2026-01-01T13:00:00+01:00"}}};
        parts.searched().routes = {{.name = "R", .lifetime = noon(), .address = Address("LOCAL")}};
        REQUIRE_EQ(permitted(parts, with_reading(ExpiryInstant::live)), Lines{line(Delay{})});
    });
    expect_printed("expected: [delay]\n  actual:   [drop]");
    expect_printed("ssbroute decide --reading expiry-instant=live - ");
    expect_printed(R"("lifetime":"2026-01-01T13:00:00+01:00")");
}

bool meets_an_outage(Timeline const& timeline) {
    auto const history = drawn_from(timeline, 7);
    return std::any_of(history.begin(), history.end(),
                       [](Observation const& step) { return step.kind == ObservationKind::no_answer; });
}

TEST_P(FalseProperty, PrintsAShortTimelineAndItsHistory) {
    falsify([](Interest&) {
        auto dice = any_dice();
        RC_ASSERT(!meets_an_outage(built(any_network(dice, NetworkFocus::mirroring))));
    });
    auto const timeline = formats::read_timeline(inputs().at(0)).value();
    EXPECT_TRUE(meets_an_outage(timeline));
    // At least five are drawn.
    EXPECT_LE(timeline.events().size(), 3U);
    expect_printed("ssbroute simulate --sample 7 - ");
    expect_printed("History 1 of 1:\n  " + drawn_from(timeline, 7).front().at.text() + " a m");
}

TEST_P(FalseProperty, PrintsOnlyTheEventsOfTheSmallestRun) {
    falsify([](Interest&) {
        auto dice = any_dice();
        for (int i = 0; i < 20; ++i) {
            auto const number = dice.below(8);
            if (!dice.keeps()) continue;
            current_run().add_event("roll " + std::to_string(number));
            REQUIRE_LE(number, 4U);
        }
    });
    expect_printed("actual:   5\n\nEvents:\n  roll 5\n");
}

TEST_P(FalseProperty, DoesNotShrinkToAnotherFailure) {
    falsify([](Interest&) {
        auto const number = any_dice().below(1'000'000);
        if (number < 3) throw std::invalid_argument("too small");
        REQUIRE_EQ(number, 0U);
    });
    expect_printed("actual:   3\n");
}

TEST_P(FalseProperty, ShrinksAGeneratorThatRejectsZeros) {
    falsify([](Interest&) {
        auto dice = any_dice();
        std::size_t number = 0;
        while (number == 0) number = dice.below(100);
        REQUIRE_EQ(number, 0U);
    });
    expect_printed("actual:   1\n");
}

INSTANTIATE_TEST_SUITE_P(Seeds, FalseProperty, ::testing::Values(1U, 2U, 3U));

}  // namespace
}  // namespace ssbroute::testing
