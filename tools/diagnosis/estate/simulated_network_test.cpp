#include "diagnosis/estate/simulated_network.hpp"

#include <gtest/gtest.h>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {
namespace {

class SimulatedEstate : public EstateTest {
public:
    bool claims(std::string const& server, std::string const& service) {
        auto const made = estate();
        delivery::Configuration const network(diagnosis::simulated_network(made).parts.instances);
        return network.claims(made.index().servers.at(server), std::nullopt, ServiceName(service));
    }
};

TEST_F(SimulatedEstate, APrincipalIsAssumedOnlyIfNeitherPartnerHasARole) {
    hosts["west"].databases["Mirrored"] = {guid_3, {"Stock"}};
    sales.routes = {route_via("Stock", "depot").mirrored_at("TCP://west:4022")};
    EXPECT_TRUE(claims("depot", "Stock"));
    EXPECT_FALSE(claims("depot", "Other"));
    facts("west", "Mirrored").role = Known<ReplicaRole>{ReplicaRole::principal};
    EXPECT_FALSE(claims("depot", "Stock"));
}

TEST_F(SimulatedEstate, AForwarderIsNotThePrincipalOfADatabaseThatItLacks) {
    add_hub();
    sales.routes = {route_via("Stock", "hub").with(guid_2).mirrored_at("TCP://west:4022")};
    EXPECT_FALSE(claims("hub", "Stock"));
}

}  // namespace
}  // namespace ssbroute::test
