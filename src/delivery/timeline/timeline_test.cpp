#include "delivery/timeline/timeline.hpp"

#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "test_support/timelines.hpp"

namespace {

using namespace ssbroute;
using namespace ssbroute::delivery;
using namespace ssbroute::test;
TimelineParts two_instances() {
    TimelineParts parts{start};
    parts.instances = {instance("a", {database("Shop")}), instance("b", {target(guid_1)})};
    parts.conversations.push_back({"c", {0, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")});
    return parts;
}

// Where the fault is; empty: there is none.
std::string fault(TimelineParts parts) {
    auto const made = Timeline::create(std::move(parts));
    return made ? "" : made.error().where;
}

std::string fault(std::vector<EventKind> const& events) {
    auto parts = two_instances();
    parts.events.reserve(events.size());
    for (auto const& event : events) parts.events.push_back({start, event});
    return fault(std::move(parts));
}

SendMessage many(std::string message, std::uint64_t count) {
    SendMessage send{std::move(message)};
    send.count = count;
    return send;
}

TEST(TimelineTest, NoTwoInstancesHaveOneName) {
    EXPECT_EQ(fault(two_instances()), "");
    auto parts = two_instances();
    parts.instances[1].name = "a";
    EXPECT_EQ(fault(parts), "/instances/1/name");
}

TEST(TimelineTest, NoTwoInstancesHaveOneAddress) {
    auto parts = two_instances();
    InstanceParts b;
    b.addresses = {Address("TCP://b.example:4022"), Address("tcp://A.example:4022")};
    b.databases = {database("msdb")};
    parts.instances[1].instance = Instance::create(std::move(b)).value();
    EXPECT_EQ(fault(parts), "/instances/1/instance/addresses/1");
}

TEST(TimelineTest, EveryInstanceMayBeLocalhostToItself) {
    auto parts = two_instances();
    for (auto& setup : parts.instances) {
        InstanceParts with;
        with.addresses = {Address("TCP://localhost:4022"), Address("TCP://127.0.0.1:4022"),
                          Address("TCP://[::1]:4022")};
        with.databases.assign(setup.instance.databases().begin(), setup.instance.databases().end());
        setup.instance = Instance::create(std::move(with)).value();
    }
    EXPECT_EQ(fault(parts), "");
}

TEST(TimelineTest, AListenerIsAtNoInstancesOwnAddress) {
    auto parts = two_instances();
    parts.instances[0].mirrored_databases = {{"Shop", std::nullopt, Address("TCP://b.example:4022")}};
    EXPECT_EQ(fault(parts), "/instances/0/mirrored_databases/0/listener");
}

TEST(TimelineTest, WhatIsMirroredIsThere) {
    auto parts = two_instances();
    parts.instances[0].mirrored_databases = {{"Parts"}};
    EXPECT_EQ(fault(parts), "/instances/0/mirrored_databases/0");
    parts.instances[0].mirrored_databases = {{"Shop"}, {"msdb"}, {"Parts"}};
    EXPECT_EQ(fault(parts), "/instances/0/mirrored_databases/2");
    parts.instances[0].mirrored_databases = {{"Shop"}};
    EXPECT_EQ(fault(parts), "");
}

TEST(TimelineTest, AConversationHasAnIdOfItsOwnAndADatabase) {
    auto parts = two_instances();
    parts.conversations.push_back(parts.conversations[0]);
    EXPECT_EQ(fault(parts), "/conversations/1/id");
    parts = two_instances();
    parts.conversations[0].initiator.database = "Parts";
    EXPECT_EQ(fault(parts), "/conversations/0/database");
}

TEST(TimelineTest, NoEventIsEarlierThanTheOneBefore) {
    auto parts = two_instances();
    parts.events = {{start.after_seconds(5), Advance{}}, {start.after_seconds(5), Advance{}}};
    EXPECT_EQ(fault(parts), "");
    parts.events.push_back({start.after_seconds(4), Advance{}});
    EXPECT_EQ(fault(parts), "/events/2/at");
    parts.events = {{start.after_seconds(-1), Advance{}}};
    EXPECT_EQ(fault(parts), "/events/0/at");
}

TEST(TimelineTest, WhatIsAcknowledgedWasSentBefore) {
    EXPECT_EQ(fault({SendMessage{"m"}, Acknowledge{"m"}}), "");
    EXPECT_EQ(fault({SendMessage{"m"}, Acknowledge{"n"}}), "/events/1/message");
    EXPECT_EQ(fault({Acknowledge{"m"}, SendMessage{"m"}}), "/events/0/message");
}

TEST(TimelineTest, WhatACountedEventSendsIsKnownHoweverMuchItIs) {
    for (auto const* const id : {"m-1", "m-7", "m-1000000000"})
        EXPECT_EQ(fault({many("m", 1'000'000'000), Acknowledge{id}}), "") << id;
    EXPECT_EQ(fault({many("m-1", 2), Acknowledge{"m-1-2"}}), "");
    for (auto const* const id : {"m", "m-", "m-0", "m-01", "m-4", "m-1x", "m--1", "m-x", "n-1", "mm-1", "1",
                                 "m-99999999999999999999"})
        EXPECT_EQ(fault({many("m", 3), Acknowledge{id}}), "/events/1/message") << id;
}

TEST(TimelineTest, NoTwoMessagesHaveOneId) {
    EXPECT_EQ(fault({SendMessage{"m"}, SendMessage{"m"}}), "/events/1/message");
    EXPECT_EQ(fault({many("m", 3), SendMessage{"m-3"}}), "/events/1/message");
    EXPECT_EQ(fault({SendMessage{"m-3"}, many("m", 3)}), "/events/1/message");
    EXPECT_EQ(fault({many("m", 3), many("m", 2)}), "/events/1/message");

    EXPECT_EQ(fault({many("m", 3), SendMessage{"m-4"}, SendMessage{"m"}}), "");
    EXPECT_EQ(fault({SendMessage{"m"}, SendMessage{"m-4"}, SendMessage{"n-1"}, many("m", 3)}), "");
    EXPECT_EQ(fault({many("m", 3), many("m-1", 3)}), "");
}

}  // namespace
