#include "conformance/results/majority.hpp"

#include <gmock/gmock.h>

namespace ssbroute::conformance {
namespace {

constexpr Answers first_reading = bit(Reading::absent_service_incoming);
constexpr Answers second_reading = bit(Reading::no_match_incoming);
constexpr Answers both_readings = first_reading | second_reading;

// The positions of the cases that are overruled. Each case has one piece of evidence.
std::vector<std::size_t> overruled(std::vector<Evidence> const& evidence, PartialProfile declared = {},
                                   std::size_t optional_cases = 0) {
    Report report;
    report.declared = declared;
    for (auto const& one : evidence) {
        auto& added = report.cases.emplace_back();
        added.verdict = Verdict::contested;
        added.evidence = {one};
        if (report.cases.size() <= optional_cases) added.convention = "invalid-route";
    }
    overrule_minority(report, [](CaseReport const&) { return false; });
    std::vector<std::size_t> positions;
    for (std::size_t i = 0; i < report.cases.size(); ++i)
        if (report.cases[i].verdict == Verdict::violates) positions.push_back(i);
    return positions;
}

Evidence needs(Answers met, Answers answers) { return {met, {answers}}; }

TEST(Majority, LeavesConsistentAnswersAlone) {
    EXPECT_THAT(overruled({needs(first_reading, first_reading), needs(second_reading, 0)}),
                testing::IsEmpty());
}

TEST(Majority, DecidesEachReadingByItsOwnCases) {
    auto const other = needs(first_reading, first_reading);
    auto const preferred = needs(second_reading, 0);
    EXPECT_THAT(overruled({needs(first_reading, 0), other, other, preferred, preferred,
                           needs(second_reading, second_reading)}),
                testing::ElementsAre(0, 5));
}

TEST(Majority, GivesATieToThePreferredAnswer) {
    EXPECT_THAT(overruled({needs(first_reading, first_reading), needs(first_reading, 0)}),
                testing::ElementsAre(0));
}

TEST(Majority, AdoptsReadingsThatOnlyWorkTogether) {
    auto const together = needs(both_readings, both_readings);
    EXPECT_THAT(overruled({needs(first_reading, 0), together, together}), testing::ElementsAre(0));
}

TEST(Majority, OptionalCasesCannotOverruleARequiredCase) {
    auto const preferred = needs(first_reading, 0);
    EXPECT_THAT(overruled({preferred, preferred, needs(first_reading, first_reading)}, {}, 2),
                testing::ElementsAre(0, 1));
}

TEST(Majority, CannotOverruleADeclaredReading) {
    auto const other = needs(first_reading, first_reading);
    EXPECT_THAT(overruled({needs(first_reading, 0), other, other}, {first_reading, 0}),
                testing::ElementsAre(1, 2));
}

}  // namespace
}  // namespace ssbroute::conformance
