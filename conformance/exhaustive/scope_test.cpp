#include "conformance/exhaustive/scope.hpp"

#include <gtest/gtest.h>
#include <map>
#include <set>
#include <string>

#include "formats/json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

TEST(ExhaustiveScope, HasTheDocumentedSize) {
    Scope const all;
    EXPECT_EQ(all.size(), 830'568U + 49'152U + 98'301U + 19'344U);
    EXPECT_EQ(all.id(830'567), "pairs/830567");
    EXPECT_EQ(all.id(830'568), "front/830568");
    EXPECT_EQ(all.id(830'568 + 49'152), "sets/879720");
    EXPECT_EQ(all.slice(1).size(), all.size());
    EXPECT_EQ(all.scenario(978'020).searched().routes.size(), 15U);
}

TEST(ExhaustiveScope, ASliceHasDifferentScenariosInBothDirections) {
    Scope const all;
    auto const numbers = all.slice(1200);
    std::set<std::string> texts;
    std::size_t incoming = 0;
    for (auto const number : numbers) {
        auto const parts = all.scenario(number);
        texts.insert(formats::to_line(formats::write_scenario(parts.built())));
        if (!parts.is_outgoing()) ++incoming;
    }
    EXPECT_EQ(texts.size(), numbers.size());
    EXPECT_GT(incoming, numbers.size() / 4);
    EXPECT_LT(incoming, numbers.size() * 3 / 4);
}

// Which of the four addresses of two mirrored routes are equal: `0102` if the first and the third are.
std::string equality_pattern(Route const& first, Route const& second) {
    std::map<Address, std::size_t> seen;
    std::string pattern;
    for (auto const& address :
         {first.address, *first.mirror_address, second.address, *second.mirror_address}) {
        if (!address.text().starts_with("TCP://far")) return "";
        pattern += std::to_string(seen.emplace(address, seen.size()).first->second);
    }
    return pattern;
}

TEST(ExhaustiveScope, CoversEveryEqualityPatternOfFourAddresses) {
    Scope const all;
    std::set<std::string> patterns;
    for (auto const number : all.slice(200)) {
        auto const routes = all.scenario(number).searched().routes;
        if (routes.size() == 2 && routes[0].mirror_address && routes[1].mirror_address)
            patterns.insert(equality_pattern(routes[0], routes[1]));
    }
    patterns.erase("");
    EXPECT_EQ(patterns.size(), 15U);  // the partitions of four elements
}

}  // namespace
}  // namespace ssbroute::conformance
