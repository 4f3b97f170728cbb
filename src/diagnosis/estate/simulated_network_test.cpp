#include "diagnosis/estate/simulated_network.hpp"

#include <gtest/gtest.h>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {
namespace {

using SimulatedEstate = EstateTest;

TEST_F(SimulatedEstate, APrincipalIsAssumedOnlyIfNeitherPartnerHasARole) {
    hosts["west"].databases["Mirrored"] = {guid_3, {"Stock"}};
    sales.routes = {route_via("Stock", "depot").with("former").mirrored_at("TCP://west:4022")};
    auto const role_of_depot = [&] {
        auto const made = estate();
        return diagnosis::simulated_network(made).parts.instances.at(made.index().servers.at("depot")).role;
    };
    EXPECT_EQ(role_of_depot(), delivery::MirrorRole::principal);
    facts("west", "Mirrored").role = {{ReplicaRole::principal}};
    EXPECT_EQ(role_of_depot(), delivery::MirrorRole::none);
}

}  // namespace
}  // namespace ssbroute::test
