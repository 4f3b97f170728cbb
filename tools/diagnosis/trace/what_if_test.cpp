#include "diagnosis/trace/what_if.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/trace/network_part.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::what_if_test {
namespace {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using testing::ElementsAre;
using testing::Pair;

// `here` reaches `there` through the forwarder `middle`, and reaches `bank` directly.
TimelineParts network() {
    TimelineParts parts{start};
    auto const by_middle = [](std::string name, std::string service) {
        return route(std::move(name)).to(std::move(service)).at("TCP://middle.example:4022");
    };
    auto const back = route("Back").to("Orders").at("TCP://here.example:4022");
    parts.instances = {
        instance("here", {database("Shop")
                              .identified_by(guid_3)
                              .offering({"Orders"})
                              .routing_by({by_middle("Parts", "OrderParts"),
                                           route("Pay").to("Pay").at("TCP://bank.example:4022")})}),
        forwarder("middle", {route("There").to("OrderParts").at("TCP://there.example:4022"), back}),
        instance("there", {target(guid_1).routing_by({by_middle("Back", "Orders")})}),
        instance("bank", {database("Bank").identified_by(guid_2).offering({"Pay"}).routing_by({back})})};
    for (auto const* service : {"OrderParts", "Pay"})
        parts.conversations.push_back({service, {0, "Shop"}, ServiceName("Orders"), ServiceName(service)});
    return parts;
}

std::vector<std::string> failures(TimelineParts parts) {
    auto const timeline = Timeline::create(std::move(parts)).value();
    std::vector<std::string> lines;
    for (auto const& failure : link_failures(timeline, timeline.end(), {}).links) {
        auto line = fmt::format("{}-{}:", failure.one, failure.other);
        for (auto const& one : failure.stopped)
            line +=
                fmt::format(" {}{}", one.conversation, one.held_by ? fmt::format("@{}", *one.held_by) : "");
        lines.push_back(line);
    }
    return lines;
}

TEST(WhatIfTest, ALinkFailureStopsTheConversationsThatUseTheLink) {
    // The forwarder holds the message that it cannot pass on.
    EXPECT_THAT(failures(network()), ElementsAre("0-1: 0", "0-3: 1", "1-2: 0@1"));
}

TEST(WhatIfTest, TracesAConversationInThePartOfTheNetworkThatItCanReach) {
    auto const timeline = Timeline::create(network()).value();
    EXPECT_THAT(reachable_part(timeline, timeline.conversations()[1]).value().numbers,
                ElementsAre(Pair(0, 0), Pair(3, 1)));

    // An event that changes nothing makes it use the whole network.
    auto parts = network();
    parts.events = {{start, LinkReach{0, 3, Reach::up}}};
    EXPECT_EQ(failures(parts), failures(network()));
}

TEST(WhatIfTest, OmitsLinksThatNoConversationUses) {
    auto parts = network();
    parts.conversations.pop_back();
    parts.events = {{start, LinkReach{0, 3, Reach::down}}};
    EXPECT_THAT(failures(parts), ElementsAre("0-1: 0", "1-2: 0@1"));
}

}  // namespace
}  // namespace ssbroute::what_if_test
