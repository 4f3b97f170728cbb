#include "text/wildcard.hpp"

#include <gtest/gtest.h>

namespace ssbroute {
namespace {

TEST(Glob, MatchesStarsAndQuestionMarks) {
    EXPECT_TRUE(matches_glob("examples/*", "examples/1/a"));
    EXPECT_TRUE(matches_glob("*a?c*", "abxabc"));
    EXPECT_TRUE(matches_glob("", ""));
    EXPECT_FALSE(matches_glob("a?", "a"));
    EXPECT_FALSE(matches_glob("a", "ab"));
    EXPECT_FALSE(matches_glob("A*", "a"));
}

TEST(Glob, MatchesSets) {
    EXPECT_TRUE(matches_glob("x[1-3z]", "x2"));
    EXPECT_TRUE(matches_glob("x[1-3z]", "xz"));
    EXPECT_FALSE(matches_glob("x[1-3z]", "x-"));
    EXPECT_TRUE(matches_glob("[!a]", "b"));
    EXPECT_FALSE(matches_glob("[^a]", "a"));
    EXPECT_TRUE(matches_glob("[]-]*", "]"));
    EXPECT_TRUE(matches_glob("[a-]", "-"));
    EXPECT_TRUE(matches_glob("[[:digit:]]", "7"));
    EXPECT_FALSE(matches_glob("[[:digit:]]", "d"));
}

TEST(Glob, TreatsQuotedCharactersAndUnclosedSetsAsLiteral) {
    EXPECT_TRUE(matches_glob(R"(a\*)", "a*"));
    EXPECT_FALSE(matches_glob(R"(a\*)", "ab"));
    EXPECT_FALSE(matches_glob(R"(\?)", "a"));
    EXPECT_TRUE(matches_glob("[a*", "[ab"));
    EXPECT_FALSE(matches_glob("[a", "a"));
}

}  // namespace
}  // namespace ssbroute
