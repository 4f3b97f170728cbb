#include "delivery/simulation/histories.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <set>
#include <string>
#include <vector>

#include "test_support/timelines.hpp"

namespace {

using namespace ssbroute;
using namespace ssbroute::delivery;
using namespace ssbroute::test;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

Route to(std::string name, std::string identifier, std::string address) {
    return route(std::move(name)).to("OrderParts").with(std::move(identifier)).at(std::move(address));
}

// So many messages of a conversation that these routes serve. Nothing is acknowledged.
Timeline messages_by(std::vector<Route> routes, std::uint64_t messages) {
    TimelineParts parts{UtcTime::from_unix_seconds(0)};
    parts.parameters.acknowledgements = Acknowledgements::by_event;
    parts.parameters.resend_after.clear();
    parts.instances = {instance("here", {database("Shop").routing_by(std::move(routes))}),
                       instance("one", {target(guid_1)}), instance("two", {target(guid_2)})};
    parts.conversations.push_back({"c", {0, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")});
    SendMessage send{"m", 0};
    send.count = messages;
    parts.events.push_back({parts.start, send});
    return Timeline::create(std::move(parts)).value();
}

// Each message may go to either of two targets.
Timeline two_targets(std::uint64_t messages) {
    return messages_by(
        {to("One", guid_1, "TCP://one.example:4022"), to("Two", guid_2, "TCP://two.example:4022")}, messages);
}

// Two identifiers to pick from, one address to send to.
Timeline two_identifiers_of_one_address(std::uint64_t messages) {
    return messages_by(
        {to("One", guid_1, "TCP://one.example:4022"), to("Two", guid_2, "TCP://one.example:4022")}, messages);
}

ProfileOverTime keeping_what_was_picked() {
    ProfileOverTime profile;
    profile.prefer(ReadingOverTime::picked_identifier, static_cast<AnswerNumber>(PickedIdentifier::kept));
    return profile;
}

std::vector<std::string> first_addresses(Histories const& found) {
    std::vector<std::string> addresses;
    addresses.reserve(found.histories.size());
    for (auto const& history : found.histories) addresses.push_back(history.front().object);
    return addresses;
}

TEST(HistoriesTest, EveryChoiceIsExplored) {
    auto const found = explore(two_targets(3), {});
    EXPECT_EQ(found.end, Histories::End::complete);
    EXPECT_THAT(found.histories, SizeIs(8));
}

TEST(HistoriesTest, StatesThatNothingTellsApartAreOne) {
    auto const ten = explore(two_targets(10), {}, {.histories = 2000});
    EXPECT_THAT(ten.histories, SizeIs(1024));
    // What a message did is forgotten, apart from the targets that the conversation has.
    auto const twenty = explore(two_targets(20), {}, {.histories = 1});
    EXPECT_LT(twenty.states, 3 * ten.states);
}

TEST(HistoriesTest, WithoutEventsNothingHappens) {
    EXPECT_THAT(explore(Timeline::create({UtcTime::from_unix_seconds(0)}).value(), {}).histories,
                ElementsAre(IsEmpty()));
}

TEST(HistoriesTest, ComeInTheOrderOfTheirChoices) {
    auto const timeline = messages_by(
        {
            to("A", guid_1, "TCP://a.example:4022"),
            to("B", guid_1, "TCP://b.example:4022"),
            to("C", guid_2, "TCP://c.example:4022"),
            to("D", guid_2, "TCP://d.example:4022"),
        },
        1);
    EXPECT_THAT(first_addresses(explore(timeline, {})),
                ElementsAre("tcp://a.example:4022", "tcp://b.example:4022", "tcp://c.example:4022",
                            "tcp://d.example:4022"));
}

// Of so many messages each way would be one of 2^26 otherwise.
TEST(HistoriesTest, WaysThatNothingTellsApartAreOne) {
    ProfileOverTime profile;
    profile.decision.prefer(Reading::route_identifier,
                            static_cast<AnswerNumber>(RouteIdentifier::not_carried));
    auto const found = explore(two_identifiers_of_one_address(26), profile);
    EXPECT_EQ(found.end, Histories::End::complete);
    EXPECT_THAT(found.histories, SizeIs(1));
}

TEST(HistoriesTest, WaysThatOnlyTheirFutureTellsApartAreTwo) {
    // Nothing is seen of what was kept until the next message carries it.
    auto profile = keeping_what_was_picked();
    profile.decision.prefer(Reading::route_identifier,
                            static_cast<AnswerNumber>(RouteIdentifier::not_carried));
    auto const one_message = explore(two_identifiers_of_one_address(1), profile);
    EXPECT_EQ(one_message.end, Histories::End::complete);
    EXPECT_THAT(one_message.histories, SizeIs(1));
    EXPECT_THAT(explore(two_identifiers_of_one_address(2), profile).histories, SizeIs(2));
}

TEST(HistoriesTest, WaysThatOnlyTheirPastTellsApartAreTwo) {
    auto const timeline = messages_by(
        {to("A", guid_1, "TCP://nobody.example:1"), to("B", guid_2, "TCP://nobody.example:2")}, 1);
    EXPECT_THAT(first_addresses(explore(timeline, {})),
                ElementsAre("tcp://nobody.example:1", "tcp://nobody.example:2"));
}

TEST(HistoriesTest, ListingEndsAtItsBound) {
    auto const found = explore(two_targets(26), {}, {.histories = 1});
    EXPECT_EQ(found.end, Histories::End::too_many_histories);
    EXPECT_THAT(found.histories, SizeIs(1));
}

TEST(HistoriesTest, AsManyStatesAsTheBoundAreNotTooMany) {
    auto const states = explore(two_targets(3), {}).states;
    EXPECT_EQ(explore(two_targets(3), {}, {.states = states}).end, Histories::End::complete);
    EXPECT_EQ(explore(two_targets(3), {}, {.states = states - 1}).end, Histories::End::too_many_states);
}

TEST(HistoriesTest, TooManyChoicesCountAsTooManyStates) {
    EXPECT_EQ(explore(two_targets(3), {}, {.choices = 0}).end, Histories::End::too_many_states);
    EXPECT_EQ(explore(two_targets(3), {}, {.choices = 8}).end, Histories::End::complete);
}

// The last step of a message that passes three forwarders with a forward limit of 1, and then goes to `last`.
ObservationKind end_of_chain(std::string const& last, ForwardLimit reading) {
    auto const toward = [](std::string const& name) -> std::vector<Route> {
        return {route("Next").to("OrderParts").at("TCP://" + name + ".example:4022")};
    };
    auto parts = messages_by(toward("a"), 1).parts();
    parts.parameters.forward_limit = 1;
    parts.instances.insert(parts.instances.end(), {forwarder("a", toward("b")), forwarder("b", toward("c")),
                                                   forwarder("c", toward(last))});
    ProfileOverTime profile;
    profile.prefer(ReadingOverTime::forward_limit, static_cast<AnswerNumber>(reading));
    return explore(Timeline::create(std::move(parts)).value(), profile).histories.at(0).back().kind;
}

TEST(HistoriesTest, OnlyALoopGoesRoundPastTheForwardLimit) {
    EXPECT_EQ(end_of_chain("one", ForwardLimit::only_lifetime), ObservationKind::deliver);
    EXPECT_EQ(end_of_chain("a", ForwardLimit::only_lifetime), ObservationKind::go_round);
    EXPECT_EQ(end_of_chain("one", ForwardLimit::discards), ObservationKind::discard);
}

TEST(HistoriesTest, EndsWhenItIsCanceled) {
    for (auto const end : {Histories::End::canceled, Histories::End::complete}) {
        Bounds const bounds{.is_canceled = [end] { return end == Histories::End::canceled; }};
        EXPECT_EQ(explore(two_targets(3), {}, bounds).end, end);
    }
}

TEST(HistoriesTest, BoundsAreTold) {
    EXPECT_EQ(explore(two_targets(3), {}, {.states = 5}).end, Histories::End::too_many_states);
    auto const few = explore(two_targets(3), {}, {.histories = 7});
    EXPECT_EQ(few.end, Histories::End::too_many_histories);
    EXPECT_THAT(few.histories, SizeIs(7));
    EXPECT_EQ(explore(two_targets(3), {}, {.histories = 8}).end, Histories::End::complete);
}

TEST(HistoriesTest, ASeedDrawsTheSameHistoryAndAllAreDrawn) {
    auto const timeline = two_targets(2);
    auto const drawn = [&](std::uint64_t seed) {
        std::string text;
        sample(timeline, seed, {},
               [&](Observation const& observation) { text += observation.instance + " "; });
        return text;
    };
    std::set<std::string> all;
    for (std::uint64_t seed = 0; seed < 64; ++seed) {
        EXPECT_EQ(drawn(seed), drawn(seed));
        all.insert(drawn(seed));
    }
    EXPECT_THAT(all, SizeIs(4));
}

TEST(HistoriesTest, MessagesThatAreSentTogetherLeaveBeforeAnyIsAcknowledged) {
    auto parts = two_targets(1).parts();
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.instances[0] = instance("here", {database("Shop")
                                               .identified_by(guid_3)
                                               .offering({"Orders"})
                                               .routing_by({to("One", guid_1, "TCP://one.example:4022"),
                                                            to("Two", guid_2, "TCP://two.example:4022")})});
    auto const back = route("Back").to("Orders").at("TCP://here.example:4022");
    parts.instances[1] = instance("one", {target(guid_1).routing_by({back})});
    parts.instances[2] = instance("two", {target(guid_2).routing_by({back})});
    parts.events = {{parts.start, SendMessage{"m", 0}}, {parts.start, SendMessage{"n", 0}}};
    EXPECT_THAT(explore(Timeline::create(parts).value(), {}).histories, SizeIs(4));
    parts.events[1].at = parts.start.after_seconds(1);
    EXPECT_THAT(explore(Timeline::create(parts).value(), {}).histories, SizeIs(2));
}

}  // namespace
