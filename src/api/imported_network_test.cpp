#include "api/imported_network.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "delivery/simulation/trace_route.hpp"

namespace ssbroute::api {
namespace {

using delivery::Arrival;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

auto const now = UtcTime::from_unix_seconds(0);

std::string script(std::string const& service, std::string const& to, std::string const& address) {
    return "CREATE DATABASE D;\nGO\nUSE D;\nGO\nCREATE SERVICE " + service +
           " ON QUEUE Q ([DEFAULT]);\nCREATE ROUTE R WITH SERVICE_NAME = '" + to + "', ADDRESS = '" +
           address + "';\nGO\n";
}
std::string const endpoint =
    "CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (AUTHENTICATION = "
    "WINDOWS);\nGO\n";

formats::Import import_of(std::string const& shop, std::string const& store) {
    return formats::import({{"shop", {{"shop.sql", shop}}}, {"store", {{"store.sql", store}}}}, {.now = now})
        .value();
}

// How far a message from the first server to Stock gets, and its reply.
std::pair<Arrival, Arrival> arrivals(ImportedNetwork const& network) {
    auto const timeline = delivery::Timeline::create({now, {}, network.instances}).value();
    auto const traced =
        trace_route(timeline, {"c", {0, "D"}, ServiceName("Orders"), ServiceName("Stock")}, now, {}).value();
    return {traced.traces.at(0).message.arrival, traced.traces.at(0).reply.arrival};
}

TEST(ImportedNetworkTest, ScriptsOfTwoServersAreANetwork) {
    auto const network = network_of(import_of(endpoint + script("Orders", "Stock", "TCP://store:4022"),
                                              endpoint + script("Stock", "Orders", "TCP://shop:4022")))
                             .value();
    EXPECT_THAT(network.assumed, IsEmpty());
    EXPECT_THAT(network.elsewhere, IsEmpty());
    EXPECT_EQ(arrivals(network), std::pair(Arrival::delivered, Arrival::delivered));
}

TEST(ImportedNetworkTest, APortThatIsNotGivenIsAssumedAndSaid) {
    auto const network = network_of(import_of(script("Orders", "Stock", "TCP://store:4022"),
                                              script("Stock", "Orders", "TCP://shop:4022")))
                             .value();
    EXPECT_THAT(network.assumed, Contains(HasSubstr("shop: the port")));
    EXPECT_EQ(arrivals(network), std::pair(Arrival::delivered, Arrival::delivered));
}

TEST(ImportedNetworkTest, AServerIsFoundByItsWholeNameAndByOtherNames) {
    auto const import = import_of(endpoint + script("Orders", "Stock", "TCP://store.example.com:4022"),
                                  endpoint + script("Stock", "Orders", "TCP://listener.example.com:4022"));
    auto const without = network_of(import).value();
    EXPECT_THAT(without.assumed, Contains("store.example.com is taken for the server store"));
    ASSERT_THAT(without.elsewhere, SizeIs(1));
    EXPECT_EQ(without.elsewhere[0].address.text(), "TCP://listener.example.com:4022");
    EXPECT_EQ(without.elsewhere[0].server, "store");
    EXPECT_EQ(arrivals(without), std::pair(Arrival::delivered, Arrival::waiting));

    auto const with = network_of(import, {{"listener.example.com", "SHOP"}}).value();
    EXPECT_THAT(with.elsewhere, IsEmpty());
    EXPECT_EQ(arrivals(with), std::pair(Arrival::delivered, Arrival::delivered));
    EXPECT_EQ(network_of(import, {{"listener", "nobody"}}).error().where, "listener=nobody");
}

TEST(ImportedNetworkTest, TwoInstancesOfOneComputerNeedTheirPorts) {
    auto const import =
        formats::import({{"host\\A", {{"a.sql", script("Orders", "Stock", "TCP://host:4022")}}},
                         {"host\\B", {{"b.sql", script("Stock", "Orders", "TCP://host:4022")}}}},
                        {.now = now})
            .value();
    auto const network = network_of(import).value();
    EXPECT_THAT(network.assumed, Contains(HasSubstr("host\\B: TCP://host:4022 is the address of another")));
    EXPECT_TRUE(delivery::Timeline::create({now, {}, network.instances}));
}

}  // namespace
}  // namespace ssbroute::api
