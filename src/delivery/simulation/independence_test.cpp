#include "delivery/simulation/independence.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test_support/timelines.hpp"

namespace ssbroute::independence_test {
namespace {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using testing::ElementsAre;
using testing::SizeIs;

// Three conversations. The first two have the same target service.
TimelineParts conversations_with(std::vector<Route> routes) {
    TimelineParts parts{start};
    parts.instances = {instance("here", {database("Shop").routing_by(std::move(routes))})};
    parts.conversations = {{"a", {0, "Shop"}, ServiceName("Orders"), ServiceName("Parts")},
                           {"b", {0, "Shop"}, ServiceName("Returns"), ServiceName("Parts")},
                           {"c", {0, "Shop"}, ServiceName("Orders"), ServiceName("Bills")}};
    return parts;
}
auto groups(TimelineParts parts) {
    return independent_conversations(Timeline::create(std::move(parts)).value());
}

TEST(IndependenceTest, ConversationsOnPlainRoutesAreIndependent) {
    EXPECT_THAT(groups(conversations_with({route("R").to("Parts").at("TCP://b:1")})),
                ElementsAre(ElementsAre(0), ElementsAre(1), ElementsAre(2)));
}

TEST(IndependenceTest, AMirroredRouteGroupsItsConversations) {
    auto const mirrored = route("R").to("Parts").at("TCP://b:1").mirrored_at("TCP://c:1");
    EXPECT_THAT(groups(conversations_with({mirrored})), ElementsAre(ElementsAre(0, 1), ElementsAre(2)));
    auto parts = conversations_with({});
    parts.events = {{start, RouteCreated{{0, "Shop"}, mirrored}}};
    EXPECT_THAT(groups(parts), SizeIs(2));
}

TEST(IndependenceTest, DynamicRoutingGroupsConversationsWithTheSameService) {
    auto const asks = route("R").to("SQL/ServiceBroker/BrokerConfiguration").at("TCP://b:1");
    EXPECT_THAT(groups(conversations_with({asks})), ElementsAre(ElementsAre(0, 1, 2)));
}

TEST(IndependenceTest, SplitRemovesTheEventsOfOtherConversations) {
    auto parts = conversations_with({});
    SendMessage many{"n", 1};
    many.count = 3;
    parts.events = {{start, SendMessage{"m", 0}},
                    {start, many},
                    {start, Acknowledge{"m"}},
                    {start, Acknowledge{"n-2"}},
                    {start.after_seconds(9), SendMessage{"o", 2}}};
    auto const timeline = Timeline::create(std::move(parts)).value();
    auto const timelines = split(timeline, {{0}, {1}});
    auto const& only = timelines.at(0);
    EXPECT_THAT(only.events(), SizeIs(3));
    // cppcheck-suppress mismatchingContainerExpression; these are times
    EXPECT_EQ(only.end(), timeline.end());
    EXPECT_THAT(timelines.at(1).events(), SizeIs(3));
}

TEST(IndependenceTest, SplitKeepsEachRouteChangeAtItsEvent) {
    auto parts = conversations_with({});
    parts.events = {{start, SendMessage{"m", 1}},
                    {start, SendMessage{"n", 1}},
                    {start, SendMessage{"o", 0}},
                    {start, RouteCreated{{0, "Shop"}, route("R").to("Parts").at("TCP://b:1")}}};
    auto const timeline = Timeline::create(std::move(parts)).value();
    auto const only = split(timeline, {{0}}).at(0);
    auto const routes_after = [&](std::size_t events) {
        Message const message{.origin_database = "Shop", .to_service_name = ServiceName("Parts")};
        return only.instance_for(message, 0, events).database("Shop")->routes.size();
    };
    EXPECT_EQ(routes_after(1), 0U);
    EXPECT_EQ(routes_after(2), 1U);
}

}  // namespace
}  // namespace ssbroute::independence_test
