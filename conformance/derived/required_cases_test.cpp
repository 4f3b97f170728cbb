// A router must not be able to avoid a rule or reading by failing optional cases or giving tolerated replies.
#include <gtest/gtest.h>
#include <set>
#include <string_view>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/verdicts/decision_verdict.hpp"
#include "routing/reading.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::conformance::required_cases_test {
namespace {

// The ids of the rules that such a case applies, and of the readings that can change its outcome.
std::set<std::string_view> const& strictly_tested() {
    static auto const all = [] {
        std::set<std::string_view> ids;
        for (auto const& golden : golden_decisions()) {
            if (!convention_of(golden).empty() || !tolerated_replies(golden).empty()) continue;
            for (auto const rule : golden.rules) ids.insert(id(rule));
            for (auto const& contested : golden.contested)
                for (auto const& reading : readings)
                    if (contested.readings.contains(reading.reading)) ids.insert(reading.id);
        }
        return ids;
    }();
    return all;
}

TEST(RequiredDecisions, CoverEveryRuleWithoutAToleratedReply) {
    for (auto const& rule : rules) EXPECT_TRUE(strictly_tested().contains(rule.id)) << rule.id;
}

TEST(RequiredDecisions, CoverEveryReadingThatValidRoutesReachWithoutAToleratedReply) {
    // The one exception needs a route that CREATE ROUTE rejects.
    ASSERT_FALSE(
        refusals({.broker_instance = "b1000000-0000-4000-8000-000000000001", .address = "LOCAL"}).empty());
    for (auto const& reading : readings)
        EXPECT_EQ(strictly_tested().contains(reading.id), reading.reading != Reading::identifier_only_route)
            << reading.id;
}

}  // namespace
}  // namespace ssbroute::conformance::required_cases_test
