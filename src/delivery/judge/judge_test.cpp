#include "delivery/judge/judge.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "delivery/simulation/histories.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::judge_test {
namespace {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using testing::SizeIs;
using Verdict = Check::Verdict;

std::string address_of(std::string const& name) { return "TCP://" + name + ".example:4022"; }
UtcTime at(Seconds seconds) { return start.after_seconds(seconds); }

// Two conversations from Shop at `here`, which has these routes, to Parts at `one`.
TimelineParts conversations_with(std::vector<Route> routes) {
    TimelineParts parts{start};
    parts.instances = {
        instance("here",
                 {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by(std::move(routes))}),
        instance("one", {target(guid_1).routing_by({route("Back").to("Orders").at(address_of("here"))})})};
    parts.conversations = {{"c", {0, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")},
                           {"d", {0, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")}};
    return parts;
}
Route to_one() { return route("One").to("OrderParts").at(address_of("one")); }

Event sends(Seconds when, std::string message, std::size_t conversation = 0) {
    return {at(when), SendMessage{std::move(message), conversation}};
}

Observation step_at(Seconds when, std::string instance, std::string message, ObservationKind kind,
                    std::string object = {}, Part part = Part::message) {
    auto const is_address = entry(kind).object == "address";
    return {at(when),
            std::move(instance),
            std::move(message),
            part,
            kind,
            is_address ? Address(address_of(object)).canonical() : std::move(object)};
}

// The steps of a message that is delivered at instance `one` and acknowledged.
History delivered(Seconds when, std::string const& message,
                  ObservationKind acknowledged = ObservationKind::pin) {
    bool const pins = acknowledged == ObservationKind::pin;
    return {step_at(when, "here", message, ObservationKind::send, "one"),
            step_at(when, "one", message, ObservationKind::deliver, "Parts"),
            step_at(when, "one", message, ObservationKind::send, "here", Part::acknowledgement),
            step_at(when, "here", message, acknowledged, pins ? guid_1 : "", Part::acknowledgement)};
}

Check judged(TimelineParts parts, std::vector<Event> events, History const& history,
             JudgeOptions options = {}) {
    parts.events = std::move(events);
    return check(Timeline::create(std::move(parts)).value(), {}, history, options);
}

TEST(JudgeTest, AMessageIsDueAsSoonAsTheRequestForItsRouteEnds) {
    auto const parts = conversations_with(
        {route("Dynamic").to("SQL/ServiceBroker/BrokerConfiguration").at(address_of("directory"))});
    std::vector<Event> const events = {sends(0, "m"),
                                       {at(5), RouteCreated{{0, "Shop"}, to_one()}},
                                       {at(6), RequestEnded{0, ServiceName("OrderParts")}},
                                       {at(10), Advance{}}};
    History history = {step_at(0, "here", "m", ObservationKind::delay),
                       step_at(0, "here", "m", ObservationKind::request_route, "OrderParts")};
    EXPECT_EQ(judged(parts, events, history).verdict, Verdict::incomplete);

    for (auto const& one : delivered(6, "m")) history.push_back(one);
    EXPECT_EQ(judged(parts, events, history).verdict, Verdict::permitted);
}

TEST(JudgeTest, DistinguishesPermittedWrongAndIncompleteHistories) {
    auto const parts = conversations_with({to_one()});
    auto history = delivered(0, "m");
    EXPECT_EQ(judged(parts, {sends(0, "m")}, history).verdict, Verdict::permitted);

    history.pop_back();
    auto const early = judged(parts, {sends(0, "m")}, history);
    EXPECT_EQ(early.verdict, Verdict::incomplete);
    EXPECT_EQ(early.place, 3U);
    EXPECT_THAT(early.instead, SizeIs(1));
    EXPECT_EQ(judged(parts, {sends(0, "m")}, {}).verdict, Verdict::incomplete);

    history[1].instance = "here";
    auto const wrong = judged(parts, {sends(0, "m")}, history);
    EXPECT_EQ(wrong.verdict, Verdict::not_permitted);
    EXPECT_EQ(wrong.place, 1U);
    ASSERT_THAT(wrong.instead, SizeIs(1));
    EXPECT_EQ(wrong.instead[0].instance, "one");
    EXPECT_EQ(judged(parts, {}, {history[0]}).place, 0U);
}

TEST(JudgeTest, AcceptsIndependentStepsInAnyOrder) {
    auto const m = delivered(0, "m");
    auto const n = delivered(0, "n");
    History const mixed = {n[0], m[0], m[1], n[1], n[2], n[3], m[2], m[3]};
    std::vector<Event> const events = {sends(0, "m"), sends(0, "n", 1)};
    EXPECT_EQ(judged(conversations_with({to_one()}), events, mixed).verdict, Verdict::permitted);
}

TEST(JudgeTest, RejectsAStepBeforeItsCause) {
    auto history = delivered(0, "m");
    std::swap(history[0], history[1]);
    EXPECT_EQ(judged(conversations_with({to_one()}), {sends(0, "m")}, history).place, 0U);
    EXPECT_EQ(judged(conversations_with({to_one()}), {sends(5, "m")}, delivered(0, "m")).place, 0U);
}

TEST(JudgeTest, TheToleranceIsConfigurable) {
    auto history = delivered(0, "m");
    for (std::size_t i = 1; i < history.size(); ++i) history[i].at = at(3);
    auto const parts = conversations_with({to_one()});
    EXPECT_EQ(judged(parts, {sends(0, "m")}, history, {.timing = {.tolerance = 5}}).verdict,
              Verdict::permitted);
    auto const late = judged(parts, {sends(0, "m")}, history);
    EXPECT_EQ(late.verdict, Verdict::not_permitted);
    EXPECT_EQ(late.place, 1U);
}

TEST(JudgeTest, RequiresDeliveryExactlyOnceAndInOrder) {
    auto parts = conversations_with({to_one()});
    parts.parameters.acknowledgements = Acknowledgements::by_event;
    auto const sent = [](Seconds when, std::string message) {
        return step_at(when, "here", std::move(message), ObservationKind::send, "one");
    };
    auto const arrived = [](Seconds when, std::string message,
                            ObservationKind kind = ObservationKind::deliver) {
        return step_at(when, "one", std::move(message), kind, "Parts");
    };
    EXPECT_EQ(
        judged(parts, {sends(0, "m")}, {sent(0, "m"), arrived(0, "m"), sent(4, "m"), arrived(4, "m")}).place,
        3U);
    EXPECT_EQ(
        judged(parts, {sends(0, "m")},
               {sent(0, "m"), arrived(0, "m"), sent(4, "m"), arrived(4, "m", ObservationKind::duplicate)})
            .verdict,
        Verdict::permitted);

    std::vector<Event> const down = {{at(0), InstanceReach{1, Reach::down}},
                                     sends(0, "m"),
                                     {at(1), InstanceReach{1, Reach::up}},
                                     sends(2, "n"),
                                     {at(95), Advance{}}};
    auto const waits = step_at(0, "here", "m", ObservationKind::unreachable, "one");
    EXPECT_EQ(judged(parts, down, {waits, sent(2, "n"), arrived(2, "n")}).place, 2U);
    // The `hold` step is optional.
    History history = {waits, sent(2, "n"), sent(5, "m"), arrived(5, "m"), arrived(5, "n")};
    EXPECT_EQ(judged(parts, down, history).verdict, Verdict::permitted);
    history.insert(history.begin() + 2, arrived(2, "n", ObservationKind::hold));
    EXPECT_EQ(judged(parts, down, history).verdict, Verdict::permitted);
    history.pop_back();
    EXPECT_EQ(judged(parts, down, history).verdict, Verdict::incomplete);
}

TEST(JudgeTest, AMessageThatWaitsIsSentWithinAboutAMinute) {
    auto const parts = conversations_with({to_one()});
    std::vector<Event> const events = {{at(0), InstanceReach{1, Reach::down}},
                                       sends(0, "m"),
                                       {at(10), InstanceReach{1, Reach::up}},
                                       {at(60), Advance{}}};
    auto const waits = step_at(0, "here", "m", ObservationKind::unreachable, "one");
    EXPECT_EQ(judged(parts, events, {waits}).verdict, Verdict::permitted);
    auto longer = events;
    longer.back().at = at(200);
    EXPECT_EQ(judged(parts, longer, {waits}).verdict, Verdict::incomplete);
    History history = {waits, waits};
    history.back().at = at(3);
    auto const sent = delivered(47, "m");
    history.insert(history.end(), sent.begin(), sent.end());
    EXPECT_EQ(judged(parts, longer, history).verdict, Verdict::permitted);
}

// ---- mirrored databases

// One is the principal, two the mirror.
TimelineParts mirrored() {
    auto parts = conversations_with(
        {route("Pair").to("OrderParts").with(guid_1).at(address_of("one")).mirrored_at(address_of("two"))});
    parts.parameters.acknowledgements = Acknowledgements::by_event;
    auto copy = instance("two", {target(guid_1)});
    copy.role = MirrorRole::mirror;
    parts.instances[1].role = MirrorRole::principal;
    parts.instances.push_back(copy);
    for (auto const number : {1U, 2U}) parts.instances[number].mirrored_databases = {{"Parts"}};
    return parts;
}
Observation partner_step(std::string message, ObservationKind kind, std::string name, Seconds when = 0) {
    return step_at(when, "here", std::move(message), kind, std::move(name));
}

TEST(JudgeTest, PermitsSendingOnlyToAPartnerThatClaimedTheRole) {
    auto const claim = partner_step("m", ObservationKind::claims, "one");
    auto const denial = partner_step("m", ObservationKind::denies, "two");
    auto const sent = partner_step("m", ObservationKind::send, "one");
    auto const arrived = step_at(0, "one", "m", ObservationKind::deliver, "Parts");
    for (auto const& history : std::vector<History>{
             {claim, sent, arrived}, {claim, denial, sent, arrived}, {denial, claim, sent, arrived}})
        EXPECT_EQ(judged(mirrored(), {sends(0, "m")}, history).verdict, Verdict::permitted);
    EXPECT_EQ(judged(mirrored(), {sends(0, "m")}, {sent}).place, 0U);
    EXPECT_EQ(
        judged(mirrored(), {sends(0, "m")}, {denial, partner_step("m", ObservationKind::send, "two")}).place,
        1U);
    EXPECT_EQ(judged(mirrored(), {sends(0, "m")}, {partner_step("m", ObservationKind::claims, "two")}).place,
              0U);
}

TEST(JudgeTest, RejectsAQueryToTheMirrorWhileThePrincipalWorks) {
    History history = {partner_step("m", ObservationKind::claims, "one"),
                       partner_step("m", ObservationKind::send, "one"),
                       step_at(0, "one", "m", ObservationKind::deliver, "Parts"),
                       partner_step("n", ObservationKind::denies, "two", 5)};
    std::vector<Event> const events = {sends(0, "m"), sends(5, "n")};
    EXPECT_EQ(judged(mirrored(), events, history).place, 3U);
    history.back() = partner_step("n", ObservationKind::send, "one", 5);
    history.push_back(step_at(5, "one", "n", ObservationKind::deliver, "Parts"));
    EXPECT_EQ(judged(mirrored(), events, history).verdict, Verdict::permitted);
}

// ---- long recordings

TEST(JudgeTest, AcceptsAStreamedHistory) {
    auto parts = conversations_with({to_one()});
    SendMessage many{"m", 0};
    many.count = 2000;
    parts.events = {{at(0), many}};
    auto const timeline = Timeline::create(std::move(parts)).value();
    Judge judge(timeline, {});
    sample(timeline, 1, {}, [&](Observation const& one) { EXPECT_TRUE(judge.accept_step(one)); });
    EXPECT_EQ(judge.finish().verdict, Verdict::permitted);
}

}  // namespace
}  // namespace ssbroute::judge_test
