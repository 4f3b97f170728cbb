// The ids of replays, and the timelines that they name.
#include "conformance/replay/replays.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "delivery/simulation/histories.hpp"

namespace ssbroute::conformance::replays::replays_test {
namespace {

using delivery::ObservationKind;
using testing::ElementsAre;
using testing::UnorderedElementsAre;
using Words = std::vector<std::string>;

// Route 1 is the LOCAL catch-all route, and route 2 sends OrderParts to host2. No other service is local.
constexpr auto example = "examples/2-network-route-to-a-specific-service/outgoing-order-parts";
constexpr auto host2 = "tcp://host2.adventure-works.com:4022";

// What the golden instance first does with each message, in the order of the messages.
Words first_steps(Words const& words) {
    auto const timeline = Replay{example, words}.timeline().value();
    auto const history = delivery::explore(timeline, {}).histories.at(0);
    Words steps;
    std::set<std::string> seen;
    for (auto const& one : history)
        if (one.instance == "here" && one.part == delivery::Part::message && seen.insert(one.message).second)
            steps.push_back(one.kind == ObservationKind::send ? one.object
                                                              : std::string(entry(one.kind).word));
    return steps;
}

TEST(Replay, TheFirstChangesArePartOfTheConfiguration) {
    auto const timeline = Replay{example, {"route2-dropped"}}.timeline().value();
    for (auto const& event : timeline.events())
        EXPECT_FALSE(std::holds_alternative<delivery::RouteDropped>(event.kind));
    // The last message joins the delay of its conversation.
    EXPECT_THAT(first_steps({"route2-dropped"}), ElementsAre("delay", "delay", host2, "delay"));
}

TEST(Replay, ALaterVariationCountsLifetimesFromItsOwnRound) {
    EXPECT_THAT(first_steps({"plain", "route2-expired"}),
                ElementsAre(host2, host2, host2, host2, "delay", "delay", host2, "delay"));
}

TEST(Replay, ConsecutiveTwinsPrecedeOneGoldenRound) {
    EXPECT_THAT(first_steps({"name-case", "name-space"}), ElementsAre("delay", "delay", host2, host2));
    EXPECT_THAT(first_steps({"plain", "name-case"}), ElementsAre(host2, host2, "delay", host2, host2));
}

TEST(Replay, OnlyThePinnedConversationTakesTheRouteForItsPin) {
    constexpr auto other = "tcp://replay-other.example:4022";
    EXPECT_THAT(first_steps({"route-for-pin"}),
                ElementsAre(host2, other, host2, other, host2, other, host2, host2));
}

TEST(Replay, NoConversationSendsForLongerThan45Seconds) {
    auto const timeline = Replay{example, Words(12, "plain")}.timeline().value();
    std::map<std::size_t, UtcTime> begun;
    for (auto const& event : timeline.events())
        if (auto const* send = std::get_if<delivery::SendMessage>(&event.kind)) {
            EXPECT_LE(event.at,
                      begun.try_emplace(send->conversation, event.at).first->second.after_seconds(45));
        }
    EXPECT_EQ(begun.size(), 12U);
}

TEST(Replay, ARouteCatchesAnotherServiceOnlyWhileItIsACatchAllRoute) {
    EXPECT_THAT(first_steps({"route2-other-services"}), ElementsAre("delay", host2, "delay"));
}

TEST(Replay, AnIdNamesTheGoldenDecisionAndTheWords) {
    auto const id = std::string("derived/timelines/replay/") + example + "/long-name+plain+route2-local";
    auto const replay = Replay::with_id(id).value();
    EXPECT_EQ(replay.golden_id, example);
    EXPECT_THAT(replay.words, ElementsAre("long-name", "plain", "route2-local"));
    EXPECT_EQ(replay.id(), id);
    EXPECT_EQ(replay.timeline().value().conversations().at(0).to_service_name.text().size(), 120U);
    EXPECT_FALSE(Replay::with_id("derived/timelines/idle/no-fault"));
    EXPECT_FALSE(Replay::with_id("derived/timelines/replay/plain"));
}

TEST(Replay, InvalidWordsGiveNoTimeline) {
    EXPECT_FALSE((Replay{"examples/none", {"plain"}}.timeline()));
    // A reply needs an identifier, and so does a mirrored route.
    for (Words const& words : std::vector<Words>{{},
                                                 {""},
                                                 {"long-name"},
                                                 {"plain", "long-name"},
                                                 {"route9-dropped"},
                                                 {"route02-dropped"},
                                                 {"as-reply", "plain"},
                                                 {"route2-mirror"}})
        EXPECT_FALSE((Replay{example, words}.timeline())) << testing::PrintToString(words);
}

TEST(Replay, ASimplerOneLacksAWordOrHasPlainInItsPlace) {
    std::vector<Words> all;
    for (auto const& one : Replay{example, {"plain", "crowd"}}.simpler()) all.push_back(one.words);
    EXPECT_THAT(all, UnorderedElementsAre(Words{"plain"}, Words{"crowd"}, Words{"plain", "plain"}));
}

TEST(Replay, ListedIdsAreUnique) {
    auto const ids = listed_ids();
    EXPECT_GT(ids.size(), 300U);
    EXPECT_EQ(std::set(ids.begin(), ids.end()).size(), ids.size());
}

}  // namespace
}  // namespace ssbroute::conformance::replays::replays_test
