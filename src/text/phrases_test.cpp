#include "text/phrases.hpp"

#include <gtest/gtest.h>

namespace {

using namespace ssbroute;

TEST(Phrases, OnlyOneIsSingular) {
    EXPECT_EQ(counted(0, "route"), "0 routes");
    EXPECT_EQ(counted(1, "route"), "1 route");
    EXPECT_EQ(counted(2, "route"), "2 routes");
}

TEST(Phrases, UsesAnIrregularPlural) {
    EXPECT_EQ(counted(1, "history", "histories"), "1 history");
    EXPECT_EQ(counted(3, "history", "histories"), "3 histories");
}

TEST(Phrases, QuotesTheLongestSysnameInFullAndShortensLongerText) {
    std::string const name(128, 'n');
    EXPECT_EQ(in_quotes(name), "'" + name + "'");
    EXPECT_LT(in_quotes(std::string(1000, 'n')).size(), 200U);
}

}  // namespace
