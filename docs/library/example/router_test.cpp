#include "router.hpp"

#include <ssbroute/testing/gtest.hpp>
#include <ssbroute/testing/rapidcheck.hpp>
// This header needs GoogleTest's to be included first.
#include <rapidcheck/gtest.h>

SSBROUTE_CONFORMANCE_SUITE(Conformance, my_router);

RC_GTEST_PROP(Random, AgreesWithTheOracle, (ssbroute::Scenario const& scenario)) {
    if (auto const outcome = my_router(scenario)) RC_ASSERT(ssbroute::is_permitted(scenario, *outcome));
}
