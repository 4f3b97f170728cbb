#include "router.hpp"

#include <ssbroute/testing/gtest.hpp>
#include <ssbroute/testing/rapidcheck.hpp>

SSBROUTE_CONFORMANCE_SUITE(Conformance, my_router, ssbroute::SuiteOptions{.strict = true});
SSBROUTE_RANDOM_TEST(Random, my_router, ssbroute::SuiteOptions{.strict = true});
SSBROUTE_DEDUPLICATION_TEST(Deduplication, my_router, ssbroute::SuiteOptions{.strict = true});
