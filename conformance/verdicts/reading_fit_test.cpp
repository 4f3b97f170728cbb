#include "conformance/verdicts/reading_fit.hpp"

#include <gtest/gtest.h>

namespace ssbroute::conformance {
namespace {

using delivery::ProfileOverTime;
using delivery::ReadingOverTime;

TEST(ReadingFit, FindsReadingsThatMatterOnlyTogether) {
    auto const fit = ReadingFit::explore([](ProfileOverTime const& profile) {
        bool const returns_error = profile.answer(Reading::no_match_incoming) == 1 &&
                                   profile.answer(ReadingOverTime::unroutable_forward) == 1;
        return returns_error ? Fit::right : Fit::wrong;
    });
    auto const both = bit(Reading::no_match_incoming) | bit(ReadingOverTime::unroutable_forward);
    EXPECT_EQ(fit.evidence(), (Evidence{both, {both}}));
    EXPECT_EQ(fit.nearest(Fit::right, {}, 0), (PartialProfile{both, both}));
    EXPECT_EQ(fit.nearest(Fit::right, {bit(Reading::no_match_incoming), 0}, 0), std::nullopt);
}

TEST(ReadingFit, AReadingThatChangesNothingIsNotEvidence) {
    auto const fit = ReadingFit::explore([](ProfileOverTime const& profile) {
        static_cast<void>(profile.answer(Reading::only_route));
        return profile.answer(ReadingOverTime::both_claim) == 1 ? Fit::part : Fit::wrong;
    });
    auto const claim = bit(ReadingOverTime::both_claim);
    EXPECT_EQ(fit.evidence(), (Evidence{claim, {claim}}));
    EXPECT_EQ(fit.nearest(Fit::right, {}, 0), std::nullopt);
    EXPECT_EQ(fit.nearest(Fit::part, {}, 0), (PartialProfile{claim, claim}));
}

TEST(ReadingFit, ASecondCheckRunsOnlyWhereTheFirstOnePasses) {
    auto const first = ReadingFit::explore([](ProfileOverTime const& profile) {
        static_cast<void>(profile.answer(Reading::only_route));
        return profile.answer(ReadingOverTime::both_claim) == 1 ? Fit::right : Fit::wrong;
    });
    int runs = 0;
    auto const fit = ReadingFit::explore([&](ProfileOverTime const& profile) {
        if (first.under(profile) == Fit::wrong) return Fit::wrong;
        ++runs;
        return profile.answer(Reading::no_match_incoming) == 0 ? Fit::right : Fit::wrong;
    });
    auto const claim = bit(ReadingOverTime::both_claim);
    EXPECT_EQ(fit.evidence(), (Evidence{claim | bit(Reading::no_match_incoming), {claim}}));
    EXPECT_EQ(runs, 2);
}

}  // namespace
}  // namespace ssbroute::conformance
