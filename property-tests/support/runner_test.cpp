// Tests the check of shares on generators with known odds.
#include "support/runner.hpp"

#include <cstddef>
#include <gtest/gtest.h>
#include <string>

#include "test_support/shares.hpp"

namespace ssbroute::testing {
namespace {

constexpr int sample_size = 200;

rc::detail::TestParams parameters_with_seed_offset(unsigned offset = 0) {
    return {.seed = rc::detail::configuration().testParams.seed + offset, .maxSuccess = sample_size};
}

template <std::size_t percent>
void occurs_with_odds(Interest& interest) {
    interest.when(any_dice().percent(percent));
}

TEST(Shares, AGeneratorWithExactlyItsSharePassesEvenIfTheFirstSampleFallsShort) {
    int continued = 0;
    for (unsigned offset = 0; offset < 50; ++offset) {
        auto const result =
            run_property(occurs_with_odds<20>, parameters_with_seed_offset(offset), at_least(20));
        EXPECT_EQ(result.failure, "");
        if (result.runs > sample_size) ++continued;
    }
    // Nearly half of the first samples fall short.
    EXPECT_GT(continued, 0);
}

TEST(Shares, AGeneratorWithHalfOfItsShareFails) {
    for (unsigned offset = 0; offset < 50; ++offset) {
        auto const result =
            run_property(occurs_with_odds<25>, parameters_with_seed_offset(offset), at_least(50));
        EXPECT_TRUE(result.failure.ends_with("but at least 50% is required")) << result.failure;
    }
}

TEST(Shares, AFirstSampleThatMeetsTheShareIsTheOnlyOne) {
    auto const every_fiftieth = [](Interest& interest) {
        static int runs = 0;
        interest.when(++runs % 50 == 0);
    };
    EXPECT_EQ(run_property(every_fiftieth, parameters_with_seed_offset(), at_least(2)).runs, sample_size);
}

// Each miss multiplies the odds against a share of 2% by 0.99 / 0.98, so a billion takes 2,042 misses.
TEST(Shares, ARareSituationFailsOnlyAfterEnoughRuns) {
    EXPECT_EQ(run_property(occurs_with_odds<0>, parameters_with_seed_offset(), at_least(2)).failure,
              "the property's situation occurred in 0 of 2200 runs (0.0%), but at least 2% is required");
}

TEST(Shares, ALaterSampleCanFalsifyTheProperty) {
    static int runs = 0;
    runs = 0;
    auto const fails_late = [](Interest&) { REQUIRE_LE(++runs, 250); };
    auto const result = run_property(fails_late, parameters_with_seed_offset(), at_least(2));
    EXPECT_TRUE(result.failure.starts_with("Falsified in run 251,")) << result.failure;
}

TEST(Shares, OneMetShareDoesNotExcuseAnother) {
    auto const property = rc::detail::toProperty([] { RC_TAG("heads"); });
    auto const result =
        test::check_with_shares(property, {{"heads", 50}, {"tails", 50}}, parameters_with_seed_offset());
    ASSERT_TRUE(result.is<rc::detail::Error>());
    EXPECT_TRUE(result.get<rc::detail::Error>().description.starts_with("tails occurred in 0 of 200 runs"));
}

}  // namespace
}  // namespace ssbroute::testing
