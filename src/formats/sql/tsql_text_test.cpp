#include "formats/sql/tsql_text.hpp"

#include <gtest/gtest.h>

namespace ssbroute {
namespace {

TEST(TsqlName, IsBracketedOnlyIfNecessary) {
    EXPECT_EQ(tsql_name("Sales_2"), "Sales_2");
    EXPECT_EQ(tsql_name("2Sales"), "[2Sales]");
    EXPECT_EQ(tsql_name("my sales"), "[my sales]");
    EXPECT_EQ(tsql_name("a]b"), "[a]]b]");
    EXPECT_EQ(tsql_name("Größe"), "[Größe]");
    EXPECT_EQ(tsql_name("Order"), "[Order]");
    EXPECT_EQ(tsql_name(""), "[]");
}

TEST(TsqlString, EscapesQuotesByDoubling) {
    EXPECT_EQ(tsql_string("OrderParts "), "'OrderParts '");
    EXPECT_EQ(tsql_string("it's"), "'it''s'");
    EXPECT_EQ(tsql_string("größer"), "N'größer'");
    EXPECT_EQ(tsql_string(""), "''");
    EXPECT_EQ(tsql_string("a\\b"), "'a\\b'");
    EXPECT_EQ(tsql_string("a\\\nb"), "'a\\\\\n\nb'");
}

}  // namespace
}  // namespace ssbroute
