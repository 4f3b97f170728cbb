#include "router.hpp"

#include <ssbroute/testing/gtest.hpp>
#include <ssbroute/testing/rapidcheck.hpp>

SSBROUTE_CONFORMANCE_SUITE(Conformance, my_router);
SSBROUTE_RANDOM_TEST(Random, my_router);
