#include "delivery/timeline/configuration.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "delivery/timeline/timeline.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::configuration_test {
namespace {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

void apply_event(Configuration& network, EventKind const& event) {
    EXPECT_TRUE(network.apply(event).has_value());
}

Instance instance_after(EventKind const& event, std::vector<InstanceSetup> const& setups,
                        InstanceNumber number = 0) {
    auto const begin = UtcTime::from_unix_seconds(0);
    return Timeline::create({.start = begin, .instances = setups, .events = {{begin, event}}})
        .value()
        .instance_for({.to_service_name = ServiceName("OrderParts")}, number, 1);
}

std::vector<std::string> databases(Instance const& host) {
    std::vector<std::string> names;
    for (auto const& one : host.databases()) names.push_back(one.name);
    return names;
}

TEST(ConfigurationTest, AnInstanceIsReachedAtItsAddress) {
    Configuration const network({instance("a", {}), instance("b", {}), instance("c", {})});
    EXPECT_EQ(network.reached(0, Address("TCP://b.example:4022")), 1U);
    EXPECT_EQ(network.reached(0, Address("TCP://c.example:4022")), 2U);
    EXPECT_EQ(network.reached(0, Address("TCP://a.example:4022")), 0U);
    EXPECT_EQ(network.reached(0, Address("TCP://nobody.example:4022")), std::nullopt);
}

TEST(ConfigurationTest, AnOutageMakesAnAddressUnreachable) {
    Configuration network({instance("a", {}), instance("b", {}), instance("c", {})});
    Address const b("TCP://b.example:4022");
    apply_event(network, LinkReach{0, 1, Reach::down});
    EXPECT_EQ(network.reached(0, b), std::nullopt);
    EXPECT_EQ(network.reached(2, b), 1U);
    EXPECT_EQ(network.reached(1, Address("TCP://a.example:4022")), std::nullopt);
    apply_event(network, LinkReach{1, 0, Reach::up});
    EXPECT_EQ(network.reached(0, b), 1U);

    apply_event(network, InstanceReach{1, Reach::down});
    EXPECT_EQ(network.reached(2, b), std::nullopt);
    apply_event(network, InstanceReach{1, Reach::up});
    EXPECT_EQ(network.reached(2, b), 1U);
}

TEST(ConfigurationTest, AMirrorHasTheRoutesOfItsPrincipal) {
    auto mirror = instance("a", {target(guid_1).routing_by({route("Stale")})});
    mirror.mirrored_databases = {{"Parts", MirrorRole::mirror}};
    auto principal = instance("b", {target(guid_1).routing_by({route("Current")})});
    principal.mirrored_databases = {{"Parts", MirrorRole::principal}};
    auto const promoted = instance_after(RoleChanged{0, MirrorRole::principal}, {mirror, principal});
    auto const routes = promoted.database("Parts")->routes.as_given();
    ASSERT_EQ(routes.size(), 1U);
    EXPECT_EQ(routes.front()->name, "Current");
}

TEST(ConfigurationTest, AMirrorDisablesOnlyItsMirroredDatabases) {
    auto setup = instance("a", {target(guid_1), database("Stock").offering({"Counts"})});
    setup.role = MirrorRole::mirror;
    setup.mirrored_databases = {{"Parts"}};
    auto const mirror = instance_after(Advance{}, {setup});
    EXPECT_THAT(mirror.databases_with_service(ServiceName("OrderParts")), IsEmpty());
    EXPECT_THAT(mirror.databases_with_service(ServiceName("Counts")), SizeIs(1));

    auto const promoted = instance_after(RoleChanged{0, MirrorRole::principal}, {setup});
    EXPECT_THAT(promoted.databases_with_service(ServiceName("OrderParts")), SizeIs(1));
}

TEST(ConfigurationTest, MovingADatabaseDoesNotAffectTheOthers) {
    auto const host = [](std::string const& name) -> Database {
        return database(name).offering({"OrderParts"});
    };
    std::vector const setups = {instance("a", {host("First"), host("Second"), host("Third")}),
                                instance("b", {})};
    DatabaseMoved const moved{{0, "Second"}, 1};
    EXPECT_THAT(databases(instance_after(moved, setups, 0)), ElementsAre("First", "Third", "msdb"));
    EXPECT_THAT(databases(instance_after(moved, setups, 1)), ElementsAre("msdb", "Second"));
}

TEST(ConfigurationTest, OnlyConfigurationEventsChangeTheNetwork) {
    EXPECT_FALSE(changes_network(SendMessage{"m"}));
    EXPECT_FALSE(changes_network(Advance{}));
    EXPECT_FALSE(changes_network(Acknowledge{"m"}));
    EXPECT_FALSE(changes_network(RequestEnded{0, ServiceName("OrderParts")}));

    EXPECT_TRUE(changes_network(RouteCreated{{0, "Shop"}, route("R")}));
    EXPECT_TRUE(changes_network(RouteAltered{{0, "Shop"}, route("R")}));
    EXPECT_TRUE(changes_network(RouteDropped{{0, "Shop"}, "R"}));
    EXPECT_TRUE(changes_network(InstanceReach{}));
    EXPECT_TRUE(changes_network(LinkReach{}));
    EXPECT_TRUE(changes_network(RoleChanged{}));
    EXPECT_TRUE(changes_network(BrokerChanged{}));
    EXPECT_TRUE(changes_network(IdentifierChanged{{0, "Shop"}, BrokerIdentifier(guid_1)}));
    EXPECT_TRUE(changes_network(DatabaseMoved{}));
}

TEST(ConfigurationTest, ALoopbackAddressReachesOnlyTheCallingInstance) {
    auto const with_localhost = [](std::string name) {
        InstanceParts parts;
        parts.addresses.emplace_back("TCP://localhost:4022");
        parts.databases = {database("msdb")};
        return InstanceSetup{std::move(name), Instance::create(std::move(parts)).value()};
    };
    Configuration const network({with_localhost("a"), with_localhost("b"), instance("c", {})});
    EXPECT_EQ(network.reached(1, Address("TCP://localhost:4022")), 1U);
    EXPECT_EQ(network.reached(2, Address("TCP://localhost:4022")), std::nullopt);
}

// ---- mirrored databases

// Both instances have Parts and Stock. a is the principal of Parts, which has a listener, and b of Stock.
Configuration pair() {
    std::vector<InstanceSetup> setups;
    for (auto const* name : {"a", "b"}) {
        bool const is_first = name == std::string("a");
        auto setup =
            instance(name, {target(guid_1), database("Stock").identified_by(guid_2).offering({"Counts"})});
        setup.role = is_first ? MirrorRole::principal : MirrorRole::mirror;
        setup.mirrored_databases = {{"Parts", std::nullopt, Address("TCP://listener.example:4022")},
                                    {"Stock", is_first ? MirrorRole::mirror : MirrorRole::principal}};
        setups.push_back(std::move(setup));
    }
    return Configuration(setups);
}

bool claims(Configuration const& network, InstanceNumber number, std::string const& service) {
    return network.claims(number, std::nullopt, ServiceName(service));
}

TEST(ConfigurationTest, EachMirroredDatabaseHasItsPrincipal) {
    auto network = pair();
    EXPECT_TRUE(claims(network, 0, "OrderParts"));
    EXPECT_FALSE(claims(network, 0, "Counts"));
    EXPECT_TRUE(claims(network, 1, "Counts"));
    EXPECT_TRUE(network.claims(1, BrokerIdentifier(guid_2), ServiceName("OrderParts")));

    apply_event(network, RoleChanged{1, MirrorRole::principal, "Parts"});
    EXPECT_FALSE(claims(network, 0, "OrderParts"));
    EXPECT_TRUE(claims(network, 1, "OrderParts"));
    EXPECT_TRUE(claims(network, 1, "Counts"));
    EXPECT_EQ(network.apply(RoleChanged{0, MirrorRole::principal, "msdb"}).error().where, "/database");

    apply_event(network, RoleChanged{0, MirrorRole::principal});
    EXPECT_TRUE(claims(network, 0, "Counts"));
    EXPECT_FALSE(claims(network, 1, "Counts"));
}

TEST(ConfigurationTest, AMirroredDatabaseFollowsItsPrincipal) {
    auto network = pair();
    auto const parts = network.database({0, "Parts"});
    ASSERT_TRUE(parts);
    EXPECT_EQ(network.database({1, "Parts"}), parts);
    EXPECT_NE(network.database({0, "Stock"}), parts);
    EXPECT_NE(network.database({0, "msdb"}), network.database({1, "msdb"}));
    EXPECT_EQ(network.place(*parts, 0).instance, 0U);

    apply_event(network, RoleChanged{1, MirrorRole::principal, "Parts"});
    EXPECT_EQ(network.place(*parts, 0).instance, 1U);
}

TEST(ConfigurationTest, AListenerLeadsToThePrincipal) {
    auto network = pair();
    Address const listener("TCP://listener.example:4022");
    EXPECT_EQ(network.reached(0, listener), 0U);
    apply_event(network, RoleChanged{1, MirrorRole::principal, "Parts"});
    EXPECT_EQ(network.reached(0, listener), 1U);
    EXPECT_EQ(network.reached(1, Address("TCP://a.example:4022")), 0U);
    apply_event(network, RoleChanged{1, MirrorRole::mirror, "Parts"});
    EXPECT_EQ(network.reached(0, listener), std::nullopt);
}

TEST(ConfigurationTest, EveryPrincipalHostsAMirroredDatabase) {
    std::vector setups = {instance("a", {target(guid_1)}), instance("b", {target(guid_2)}),
                          instance("c", {target(guid_1)})};
    setups[0].mirrored_databases = setups[2].mirrored_databases = {{"Parts", MirrorRole::principal}};
    Configuration network(setups);
    auto const mirrored = network.database({0, "Parts"}).value();
    EXPECT_THAT(network.hosts(mirrored), ElementsAre(0U, 2U));
    EXPECT_THAT(network.hosts(network.database({1, "Parts"}).value()), ElementsAre(1U));
    apply_event(network, RoleChanged{0, MirrorRole::mirror});
    EXPECT_THAT(network.hosts(mirrored), ElementsAre(2U));
}

}  // namespace
}  // namespace ssbroute::configuration_test
