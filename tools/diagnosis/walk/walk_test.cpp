// The hops of a walk and of a round trip, before any cause or fix is derived from them.
#include "diagnosis/walk/walk.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/estate_testing.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::test {
namespace {

using diagnosis::Ending;
using diagnosis::Leg;
using testing::ElementsAre;
using testing::Pair;
using testing::UnorderedElementsAre;

class Walking : public EstateTest {
public:
    [[nodiscard]] diagnosis::RoundTrip trip() const { return round_trip(estate(), order); }

    /// The server and the ending of each hop.
    [[nodiscard]] std::vector<std::pair<std::string, Ending>> endings(diagnosis::Walk const& walk) const {
        auto const all = estate();
        std::vector<std::pair<std::string, Ending>> found;
        for (auto const& hop : walk.hops) found.emplace_back(all.server(hop.server).name, hop.ending);
        return found;
    }
    [[nodiscard]] auto outward() const { return endings(walk_from(estate(), 0, {order.message})); }
};

TEST_F(Walking, FollowsAMessageAndItsAcknowledgementThroughAForwarder) {
    add_hub();
    auto const walks = trip().walks;
    ASSERT_EQ(walks.size(), 2U);
    EXPECT_THAT(endings(walks[0]),
                ElementsAre(Pair("shop", Ending::passed_on), Pair("hub", Ending::passed_on),
                            Pair("depot", Ending::delivered)));
    EXPECT_THAT(endings(walks[1]),
                ElementsAre(Pair("depot", Ending::passed_on), Pair("hub", Ending::passed_on),
                            Pair("shop", Ending::delivered)));
    EXPECT_EQ(walks[0].hops.back().database, "Parts");
    EXPECT_EQ(walks[1].leg, Leg::acknowledgement);
    EXPECT_EQ(walks[1].answered_hop, 2U);
    EXPECT_EQ(walks[1].message.to_broker_instance, BrokerIdentifier(guid_1));
}

// SCOPE-1, SCOPE-2.
TEST_F(Walking, UsesTheSendersTableFirstAndThenMsdb) {
    auto const hops = trip().outward().hops;
    EXPECT_EQ(hops.at(0).decision.lookup.table, "Sales");
    EXPECT_EQ(hops.at(1).decision.lookup.table, "msdb");
    EXPECT_EQ(hops.at(1).previous, 0U);
}

// MATCH-3, SEND-1.
TEST_F(Walking, FollowsEachLoadBalancedRouteWithItsIdentifier) {
    hosts["west"].databases["Parts"] = {guid_3, {"Stock"}};
    sales.routes = {route_via("Stock", "depot").with(guid_2),
                    route("ToWest").to("Stock").with(guid_3).at("TCP://west:4022")};
    auto const found = trip();
    std::vector<std::string> delivered;
    for (auto const& hop : found.outward().hops)
        if (hop.ending == Ending::delivered) delivered.push_back(hop.decision.identifier.value().text());
    EXPECT_THAT(delivered, UnorderedElementsAre(guid_2, guid_3));
    ASSERT_EQ(found.walks.size(), 3U);
    EXPECT_NE(found.walks[1].is_blocked(), found.walks[2].is_blocked());
    EXPECT_TRUE(found.is_blocked());
}

TEST_F(Walking, VisitsAServerOnceIfTwoPathsMeetThere) {
    add_hub();
    sales.routes.push_back(route("Direct").to("Stock").at("TCP://depot:4022"));
    EXPECT_THAT(outward(),
                UnorderedElementsAre(Pair("shop", Ending::passed_on), Pair("shop", Ending::passed_on),
                                     Pair("hub", Ending::passed_on), Pair("depot", Ending::delivered)));
}

// LOOP-2.
TEST_F(Walking, StopsAtAForwardingLoop) {
    add_hub() = {route_via("Stock", "relay")};
    hosts["relay"].forwards = true;
    hosts["relay"].databases["msdb"].routes = {route_via("Stock", "hub")};
    EXPECT_THAT(outward(), ElementsAre(Pair("shop", Ending::passed_on), Pair("hub", Ending::passed_on),
                                       Pair("relay", Ending::loop)));
}

TEST_F(Walking, ChecksTheAddressOfEachConnection) {
    for (auto const& [address, ending] : {std::pair("TCP://depot:4023", Ending::wrong_port),
                                          {"TCP://absent:1433", Ending::wrong_port},
                                          {"depot:4022", Ending::bad_address},
                                          {"TCP://absent:4022", Ending::unknown_server}}) {
        sales.routes.front().address = Address(address);
        EXPECT_THAT(outward(), ElementsAre(Pair("shop", ending))) << address;
        EXPECT_EQ(trip().is_blocked(), ending != Ending::unknown_server) << address;
    }
}

TEST_F(Walking, LeavesAnAddressWithoutAPortUndecided) {
    for (auto const* address : {"TCP://depot", "TCP://shop", "TCP://absent/"}) {
        sales.routes.front().address = Address(address);
        EXPECT_THAT(outward(), ElementsAre(Pair("shop", Ending::undecided))) << address;
    }
}

TEST_F(Walking, ChecksTheSendersEndpointBeforeTheReceivers) {
    for (auto const& [host, ending] :
         {std::pair("depot", Ending::no_endpoint_there), {"shop", Ending::no_endpoint_here}}) {
        hosts[host].background.facts.endpoint.state = Known<EndpointState>{EndpointState::stopped};
        EXPECT_THAT(outward(), ElementsAre(Pair("shop", ending)));
    }
}

TEST_F(Walking, AnAliasConnectsAnAddressToAServer) {
    sales.routes = {route_via("Stock", "warehouse")};
    aliases = {{"warehouse", "depot"}};
    EXPECT_THAT(outward().back(), Pair("depot", Ending::delivered));
}

TEST_F(Walking, AMissingServiceBlocksOnlyIfTheServicesWereGiven) {
    parts.services.clear();
    EXPECT_THAT(outward().back(), Pair("depot", Ending::not_routed));
    EXPECT_EQ(trip().walks.size(), 1U);
    hosts["depot"].background.assumptions = {{.reason = DoubtReason::services_assumed}};
    EXPECT_THAT(outward().back(), Pair("depot", Ending::undecided));
    EXPECT_NE(trip().outward().hops.back().why_unknown(), nullptr);
}

TEST_F(Walking, AnAcknowledgementMustReachTheSenderAndNotItsCopy) {
    hosts["copy"].databases["Sales"] = sales;
    parts.routes = {route_via("Orders", "copy")};
    EXPECT_THAT(endings(trip().walks.at(1)).back(), Pair("copy", Ending::wrong_database));
}

// REPLY-1.
TEST_F(Walking, ALocalMessageGetsAReplyInsteadOfAnAcknowledgement) {
    hosts["shop"].databases["Local"] = {guid_3, {"Stock"}};
    sales.routes.clear();
    auto const back = trip().walks.at(1);
    EXPECT_EQ(back.leg, Leg::reply);
    EXPECT_THAT(endings(back), ElementsAre(Pair("shop", Ending::delivered)));
}

TEST_F(Walking, AnUnknownSenderIsAnyServiceThatCanBeAnswered) {
    order.from_service.reset();
    EXPECT_FALSE(trip().is_sender_unknown);
    sales.services = {"Audit", "Orders"};
    EXPECT_TRUE(trip().is_sender_unknown);
    EXPECT_EQ(trip().walks.at(1).message.to_service_name, ServiceName("Orders"));
}

// ACK-1, MATCH-1.
TEST_F(Walking, LaterMessagesTakeTheRouteForTheTargetsIdentifier) {
    sales.routes.push_back(route("Old").to("Stock").with(guid_2).at("TCP://former:4022"));
    EXPECT_THAT(outward().back(), Pair("depot", Ending::delivered));
    auto const all = estate();
    auto const later = walk_of_later_messages(all, order, {all.index().servers.at("depot"), "Parts"});
    EXPECT_THAT(endings(later.value()), ElementsAre(Pair("shop", Ending::unknown_server)));
}

TEST_F(Walking, ADoubtMakesABlockedHopUndecided) {
    sales.is_enabled = false;
    facts("shop", "Sales").broker.put_in_doubt({{"shop.sql", 3}, "IF RAND() > 0.5"});
    EXPECT_THAT(outward(), ElementsAre(Pair("shop", Ending::undecided)));
    EXPECT_TRUE(disregarding_doubts(trip()).is_blocked());
}

}  // namespace
}  // namespace ssbroute::test
