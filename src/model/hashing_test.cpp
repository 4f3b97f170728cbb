#include "model/hashing.hpp"

#include <gtest/gtest.h>

namespace {

TEST(Hashing, Fnv1aMatchesThePublishedVectors) {
    EXPECT_EQ(ssbroute::fnv_1a<std::uint32_t>(""), 0x811C9DC5U);
    EXPECT_EQ(ssbroute::fnv_1a<std::uint32_t>("foobar"), 0xBF9CF968U);
    EXPECT_EQ(ssbroute::fnv_1a<std::uint64_t>(""), 0xCBF29CE484222325U);
    EXPECT_EQ(ssbroute::fnv_1a<std::uint64_t>("foobar"), 0x85944171F73967E8U);
}

}  // namespace
