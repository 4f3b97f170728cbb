// The histories are derived from spec/histories.md, never recorded from the simulator.
#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/judge.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::validator_test {
namespace {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using Kind = ObservationKind;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

constexpr InstanceNumber at_shop = 0;
constexpr InstanceNumber at_store = 1;
constexpr InstanceNumber at_hub = 2;
constexpr InstanceNumber at_spare = 3;

std::string address_of(std::string const& name) { return "TCP://" + name + ".example:4022"; }
Event event(Seconds when, EventKind kind) { return {start.after_seconds(when), std::move(kind)}; }
Event send(Seconds when, std::string message) { return event(when, SendMessage{std::move(message)}); }
Event down(Seconds when, InstanceNumber instance) {
    return event(when, InstanceReach{instance, Reach::down});
}
Event up(Seconds when, InstanceNumber instance) { return event(when, InstanceReach{instance, Reach::up}); }
Event restore(Seconds when) {
    return event(when, IdentifierChanged{{at_store, "Parts"}, BrokerIdentifier(guid_2)});
}
Event request_ended(Seconds when, InstanceNumber instance = at_shop) {
    return event(when, RequestEnded{instance, ServiceName("OrderParts")});
}
Event end(Seconds when) { return event(when, Advance{}); }

Observation step(Seconds when, std::string instance, std::string message, Kind kind,
                 std::string object = {}) {
    if (entry(kind).object == "address") object = Address(address_of(object)).canonical();
    return {start.after_seconds(when), std::move(instance), std::move(message), Part::message, kind,
            std::move(object)};
}
Observation answer(Seconds when, std::string instance, Kind kind, std::string object = {},
                   std::string message = "m") {
    auto result = step(when, std::move(instance), std::move(message), kind, std::move(object));
    result.part = Part::acknowledgement;
    return result;
}
Observation delivery(Seconds when, std::string message = "m") {
    return step(when, "store", std::move(message), Kind::deliver, "Parts");
}
Observation route_request(Seconds when, std::string instance = "shop", std::string message = "m") {
    return step(when, std::move(instance), std::move(message), Kind::request_route, "OrderParts");
}
History direct(Seconds when, std::string const& message = "m", Kind arrival = Kind::deliver) {
    return {step(when, "shop", message, Kind::send, "store"), step(when, "store", message, arrival, "Parts")};
}
History joined(std::initializer_list<History> parts) {
    History result;
    for (auto const& part : parts) result.insert(result.end(), part.begin(), part.end());
    return result;
}

Route route_to(std::string const& name) { return route("Out").to("OrderParts").at(address_of(name)); }
Route return_route() { return route("Back").to("Orders").at(address_of("shop")); }
Route catch_all_route() { return route("Any").at(address_of("store")); }
Route mirrored_route() {
    return route("Out")
        .to("OrderParts")
        .with(guid_1)
        .at(address_of("store"))
        .mirrored_at(address_of("spare"));
}
Route dynamic_route() { return route("Dynamic").to(dynamic_routing_service).at(address_of("directory")); }

// The shop sends to the store, which has a mirror. Nothing is acknowledged or resent unless a test says so.
class ValidatorTest : public testing::Test {
public:
    void set_up(std::vector<Route> routes, std::vector<Event> events) {
        auto const parts_database = [] { return target(guid_1).routing_by({return_route()}); };
        parts.instances = {
            instance(
                "shop",
                {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by(std::move(routes))}),
            instance("store", {parts_database()}), forwarder("hub", {route_to("store")}),
            instance("spare", {parts_database()})};
        parts.instances[1].mirrored_databases = {{"Parts", MirrorRole::principal}};
        parts.instances[3].mirrored_databases = {{"Parts", MirrorRole::mirror}};
        parts.events = std::move(events);
    }

    void add_second_conversation() {
        parts.conversations.push_back(
            {"d", {at_shop, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")});
    }

    // "permitted", or the verdict with the wrong step's index and the first rule.
    [[nodiscard]] std::string verdict(History const& history, Level level = Level::steps) const {
        auto const found = check(Timeline::create(parts).value(), profile, history, {.level = level});
        if (found.verdict == Check::Verdict::permitted) return "permitted";
        auto const place =
            found.verdict == Check::Verdict::incomplete ? "missing" : std::to_string(found.place);
        return place + " " + std::string(found.rules.at(0));
    }
    [[nodiscard]] Check judged(History const& history) const {
        return check(Timeline::create(parts).value(), profile, history);
    }
    // The steps that the report suggests, each with its rules over time: "deliver ORDER-1".
    [[nodiscard]] std::vector<std::string> suggestions(History const& history) const {
        auto const found = judged(history);
        std::vector<std::string> result;
        for (auto const& suggested : found.instead) {
            auto& text = result.emplace_back(entry(suggested.kind).word);
            for (auto const& one : rules_over_time)
                if (suggested.rules_over_time.contains(one.rule)) text.append(" ").append(id(one.rule));
        }
        return result;
    }
    [[nodiscard]] std::string deliveries(History const& history) const {
        return verdict(history, Level::deliveries);
    }

    TimelineParts parts{start,
                        {.resend_after = {}, .acknowledgements = Acknowledgements::by_event},
                        {},
                        {{"c", {at_shop, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")}}};
    ProfileOverTime profile;
};

TEST_F(ValidatorTest, RequiresEveryResendByItsDeadline) {
    set_up({route_to("store")}, {send(0, "m"), end(300)});
    parts.parameters.resend_after = {60};
    auto const again = [](Seconds when) { return direct(when, "m", Kind::duplicate); };
    EXPECT_EQ(verdict(joined({direct(0), again(150), again(300)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), again(151), again(300)})), "2 ACK-1");
    EXPECT_EQ(verdict(joined({direct(0), again(60)})), "missing ACK-1");
}

TEST_F(ValidatorTest, StartsTheDeadlineWhenTheMessageIsUnblocked) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(1000, at_store), end(2000)});
    History const blocked = {step(0, "shop", "m", Kind::unreachable, "store")};
    EXPECT_EQ(verdict(joined({blocked, direct(1090)})), "permitted");
    EXPECT_EQ(verdict(joined({blocked, direct(1091)})), "1 ACK-1");
}

TEST_F(ValidatorTest, LetsADeadlineLapseInTheNextOutage) {
    set_up({route_to("store")},
           {down(0, at_store), send(0, "m"), up(200, at_store), down(280, at_store), end(900)});
    EXPECT_EQ(verdict({step(0, "shop", "m", Kind::unreachable, "store")}), "permitted");
}

TEST_F(ValidatorTest, RequiresAForwarderToPassOnWhatItHolds) {
    History const held = {step(0, "shop", "m", Kind::send, "hub"),
                          step(0, "hub", "m", Kind::unreachable, "store")};
    auto const passed_on = joined({held, {step(60, "hub", "m", Kind::forward, "store"), delivery(60)}});
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(30, at_store), end(300)});
    EXPECT_EQ(verdict(passed_on), "permitted");
    EXPECT_EQ(verdict(held), "missing FORWARD-2");

    set_up({route_to("hub")},
           {down(0, at_store), send(0, "m"), down(10, at_hub), up(20, at_hub), up(30, at_store), end(300)});
    EXPECT_EQ(verdict(passed_on), "2 FORWARD-2");
    EXPECT_EQ(verdict(held), "permitted");
}

TEST_F(ValidatorTest, DiscardsAMessageAfterItsLifetime) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(30, at_store), end(300)});
    parts.conversations[0].lifetime = 10;
    History const held = {step(0, "shop", "m", Kind::send, "hub"),
                          step(0, "hub", "m", Kind::unreachable, "store")};
    EXPECT_EQ(verdict(joined({held, {step(60, "hub", "m", Kind::discard, "too old")}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {step(60, "hub", "m", Kind::drop)}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {step(5, "hub", "m", Kind::discard, "lifetime")}})), "2 LOOP-2");
    auto const forwarded = joined({held, {step(60, "hub", "m", Kind::forward, "store")}});
    EXPECT_EQ(verdict(forwarded), "2 LOOP-2");
    EXPECT_THAT(suggestions(forwarded), ElementsAre("discard LOOP-2"));

    auto const expired = joined({held, {step(60, "hub", "m", Kind::expire)}});
    EXPECT_EQ(verdict(expired), "permitted");
    EXPECT_EQ(verdict(joined({expired, {step(60, "hub", "m", Kind::discard)}})), "3 FORWARD-2");
    EXPECT_EQ(verdict(joined({expired, {delivery(60)}})), "3 FORWARD-2");
    EXPECT_EQ(verdict(joined({held, {step(60, "spare", "m", Kind::expire)}})), "2 FORWARD-2");
}

TEST_F(ValidatorTest, LetsAForwarderDiscardACopyThatIsThenResent) {
    set_up({route_to("hub")}, {send(0, "m"), end(200)});
    parts.parameters.resend_after = {60};
    auto const discarded = [](Seconds when, std::string because = "memory") {
        return History{step(when, "shop", "m", Kind::send, "hub"),
                       step(when, "hub", "m", Kind::discard, std::move(because))};
    };
    History const forwarded = {step(120, "shop", "m", Kind::send, "hub"),
                               step(120, "hub", "m", Kind::forward, "store"), delivery(120)};
    EXPECT_EQ(verdict(joined({discarded(0), discarded(60), forwarded, discarded(180)})), "permitted");
    EXPECT_EQ(verdict(joined({discarded(0), discarded(60), discarded(120)})), "5 FORWARD-2");
    EXPECT_EQ(verdict(discarded(0)), "missing ACK-1");
    EXPECT_EQ(verdict(discarded(0, "forward count")), "1 LOOP-2");
}

TEST_F(ValidatorTest, LetsAForwarderGiveUpForAsLongAsTheNextHopIsDown) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), end(200)});
    parts.parameters.resend_after = {100};
    auto const given_up = [](Seconds when) {
        return History{step(when, "shop", "m", Kind::send, "hub"),
                       step(when, "hub", "m", Kind::unreachable, "store"),
                       step(when, "hub", "m", Kind::drop)};
    };
    EXPECT_EQ(verdict(joined({given_up(0), given_up(100), given_up(200)})), "permitted");
}

TEST_F(ValidatorTest, LetsATargetDiscardOnlyAnEarlyMessage) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n")});
    auto const dropped = [](std::string const& message) {
        return History{step(10, "shop", message, Kind::send, "store"),
                       step(10, "store", message, Kind::drop)};
    };
    History const blocked = {step(0, "shop", "m", Kind::unreachable, "store")};
    EXPECT_EQ(verdict(joined({blocked, dropped("n")})), "permitted");
    EXPECT_EQ(verdict(joined({blocked, dropped("n"), direct(10), {delivery(10, "n")}})), "5 FORWARD-2");
    EXPECT_THAT(verdict(joined({blocked, dropped("m")})), StartsWith("2 "));
    EXPECT_THAT(verdict(joined({blocked, direct(10), dropped("n")})), StartsWith("4 "));
}

TEST_F(ValidatorTest, DoesNotLetASenderDiscardItsOwnEarlyMessage) {
    set_up({}, {down(0, at_store), send(0, "m"),
                event(5, RouteAltered{{at_shop, "Shop"}, route("Out").to("OrderParts")}), send(10, "n")});
    parts.instances[at_shop] = instance(
        "shop", {database("Shop").offering({"Orders"}).routing_by({route_to("store")}), target(guid_2)});
    auto const blocked = step(0, "shop", "m", Kind::unreachable, "store");
    EXPECT_EQ(verdict({blocked, step(10, "shop", "n", Kind::hold, "Parts")}), "permitted");
    EXPECT_THAT(verdict({blocked, step(10, "shop", "n", Kind::discard)}), StartsWith("1 "));
}

TEST_F(ValidatorTest, DoesNotCountAnEarlyMessageAgainstAForwardersMemory) {
    set_up({route_to("hub")}, {down(0, at_hub), send(0, "m"), up(5, at_hub), send(10, "n"),
                               event(20, RouteAltered{{at_hub, "msdb"}, route_to("store")}), end(110)});
    parts.instances[at_hub] = forwarder("hub", {route("Out").to("OrderParts")}, {target(guid_2)});
    parts.parameters.resend_after = {100};
    auto const discarded = [](Seconds when) {
        return History{step(when, "shop", "n", Kind::send, "hub"), step(when, "hub", "n", Kind::discard)};
    };
    EXPECT_EQ(
        verdict(joined({{step(0, "shop", "m", Kind::unreachable, "hub")}, discarded(10), discarded(110)})),
        "permitted");
}

// The first message reaches the store and the second the depot. Both reply at 30 seconds.
class TwoRepliesTest : public ValidatorTest {
public:
    void set_up_replies(std::vector<Event> const& before, std::vector<Event> const& after = {}) {
        std::vector events = {send(0, "m"), event(5, RouteAltered{{at_shop, "Shop"}, route_to("depot")}),
                              send(10, "n")};
        events.insert(events.end(), before.begin(), before.end());
        events.insert(events.end(), {reply(30, "own", at_store), reply(30, "other", at_hub)});
        events.insert(events.end(), after.begin(), after.end());
        set_up({route_to("store")}, std::move(events));
        parts.instances[at_hub] = instance("depot", {target(guid_2).routing_by({return_route()})});
    }
    static Event reply(Seconds when, std::string name, InstanceNumber from) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target, Endpoint{from, "Parts"}});
    }
    static Observation other(Kind kind, std::string object = {}) {
        return step(30, "shop", "other", kind, std::move(object));
    }

    Event acknowledgement = event(20, Acknowledge{"m"});
    History sent =
        joined({direct(0),
                {step(10, "shop", "n", Kind::send, "depot"), step(10, "depot", "n", Kind::hold, "Parts")}});
    History pinned =
        joined({sent, {answer(20, "store", Kind::send, "shop"), answer(20, "shop", Kind::pin, guid_1)}});
    History replies = {step(30, "store", "own", Kind::send, "shop"),
                       step(30, "depot", "other", Kind::send, "shop")};
    Observation own = step(30, "shop", "own", Kind::deliver, "Shop");
};

TEST_F(TwoRepliesTest, LetsAPinnedInitiatorRejectOnlyAnotherTargetsReply) {
    set_up_replies({acknowledgement});
    for (auto const& arrival : {other(Kind::deliver, "Shop"), other(Kind::drop), other(Kind::stray, "Shop"),
                                other(Kind::refuse, guid_2)})
        EXPECT_EQ(verdict(joined({pinned, replies, {own, arrival}})), "permitted")
            << entry(arrival.kind).word;
    EXPECT_THAT(verdict(joined({pinned, replies, {step(30, "shop", "own", Kind::drop)}})), StartsWith("8 "));
    EXPECT_THAT(suggestions(joined({pinned, replies, {own, other(Kind::delay)}})),
                ElementsAre("deliver ORDER-1"));
}

TEST_F(TwoRepliesTest, RequiresAnUnpinnedInitiatorToAcceptBothReplies) {
    set_up_replies({});
    EXPECT_EQ(verdict(joined({sent, replies, {own, other(Kind::deliver, "Shop")}})), "permitted");
    EXPECT_THAT(verdict(joined({sent, replies, {own, other(Kind::drop)}})), StartsWith("7 "));
}

TEST_F(TwoRepliesTest, LetsTheNextTargetFinishTheBurstOfARefusedOne) {
    set_up_replies({event(20, Acknowledge{"n"})},
                   {event(40, SendMessage{"burst", 0, SentBy::target, std::nullopt, 2}), end(50)});
    History const pinned_to_depot = {answer(20, "depot", Kind::send, "shop", "n"),
                                     answer(20, "shop", Kind::pin, guid_2, "n")};
    History const burst = {
        step(40, "store", "burst-1", Kind::send, "shop"), step(40, "shop", "burst-1", Kind::refuse, guid_1),
        step(40, "depot", "burst-2", Kind::send, "shop"), step(40, "shop", "burst-2", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({sent, pinned_to_depot, replies, {own, other(Kind::deliver, "Shop")}, burst})),
              "permitted");
}

TEST_F(TwoRepliesTest, KeepsTheConversationWithTheFirstTargetAfterARefusal) {
    set_up_replies({acknowledgement}, {reply(40, "more", at_store), end(50)});
    auto const refused = joined({pinned, replies, {own, other(Kind::refuse, guid_2)}});
    History const more = {step(40, "store", "more", Kind::send, "shop"),
                          step(40, "shop", "more", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({refused, more})), "permitted");
    EXPECT_EQ(verdict(refused), "missing SEND-1");
}

TEST_F(TwoRepliesTest, DoesNotCountARejectedReplyAgainstAForwardersMemory) {
    set_up_replies(
        {acknowledgement},
        {event(40, RouteCreated{{at_shop, "msdb"}, route("On").to("Orders").at(address_of("spare"))}),
         event(40, BrokerChanged{{at_shop, "Shop"}, Broker::disabled}), end(130)});
    parts.instances[at_shop] = forwarder(
        "shop", {route("Local")},
        {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route_to("store")})});
    parts.parameters.resend_after = {100};
    History const again = {step(130, "depot", "other", Kind::send, "shop"),
                           step(130, "shop", "other", Kind::discard)};
    EXPECT_EQ(verdict(joined({pinned, replies, {own, other(Kind::drop)}, again})), "permitted");
}

TEST_F(ValidatorTest, LetsAReplyCarryTheAcknowledgementThatPins) {
    set_up({route_to("store")}, {send(0, "m"), event(0, LinkReach{at_shop, at_store, Reach::down}),
                                 event(5, LinkReach{at_shop, at_store, Reach::up}),
                                 event(10, SendMessage{"r", 0, SentBy::target})});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const lost = joined({direct(0), {answer(0, "store", Kind::drop)}});
    History const replied = {
        step(10, "store", "r", Kind::send, "shop"), step(10, "shop", "r", Kind::deliver, "Shop"),
        answer(10, "shop", Kind::send, "store", "r"), answer(10, "store", Kind::acknowledge, "", "r")};
    auto const pinned = [](Seconds when) {
        return History{answer(when, "store", Kind::send, "shop"), answer(when, "shop", Kind::pin, guid_1)};
    };
    EXPECT_EQ(verdict(joined({lost, replied, pinned(10)})), "permitted");
    EXPECT_EQ(verdict(joined({lost, replied, pinned(20)})), "7 ACK-1");
    EXPECT_EQ(verdict(joined({lost, replied, {pinned(10).back()}})), "7 ACK-1");
}

TEST_F(ValidatorTest, AppliesTheToleranceToTheExpiryOfARoute) {
    auto expiring = route_to("store");
    expiring.lifetime = start.after_seconds(30);
    set_up({expiring}, {down(0, at_store), send(0, "m"), up(20, at_store), end(60)});
    History const blocked = {step(0, "shop", "m", Kind::unreachable, "store")};
    EXPECT_EQ(verdict(joined({blocked, direct(30)})), "permitted");
    EXPECT_EQ(verdict(joined({blocked, direct(32)})), "1 EXPIRY-1");

    set_up({expiring}, {send(30, "m"), end(60)});
    EXPECT_EQ(verdict({step(29, "shop", "m", Kind::delay)}), "permitted");
    EXPECT_EQ(verdict(direct(30)), "0 EXPIRY-1");
}

TEST_F(ValidatorTest, DoesNotExcuseAMissingRequestWithALaterOne) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(30), event(600, SendMessage{"other", 1})});
    add_second_conversation();
    auto const later = route_request(600, "shop", "other");
    EXPECT_EQ(verdict({step(0, "shop", "m", Kind::delay), later}), "1 DYNAMIC-1");
    EXPECT_EQ(verdict({route_request(0), later}), "1 DYNAMIC-1");
    EXPECT_EQ(verdict({route_request(0), route_request(90), step(600, "shop", "other", Kind::delay)}),
              "permitted");
}

TEST_F(ValidatorTest, KeepsAPickThatIsDelayedAtTheSendersOwnAddress) {
    profile.decision.prefer(Reading::route_identifier, 1);
    profile.prefer(ReadingOverTime::picked_identifier, 1);
    set_up({}, {send(0, "m"), end(100)});
    auto const own = route("Own").to("OrderParts").with(guid_2).at(address_of("shop"));
    parts.instances[at_shop] =
        instance("shop", {database("Shop").identified_by(guid_3).routing_by({own}), target(guid_2)});
    parts.events.insert(parts.events.begin(), event(0, RouteDropped{{at_shop, "msdb"}, "Local"}));
    EXPECT_EQ(verdict({step(0, "shop", "m", Kind::delay), step(60, "shop", "m", Kind::deliver, "Parts")}),
              "permitted");
}

TEST_F(ValidatorTest, KnowsTheLastPrincipalOfARouteThatWasJustAltered) {
    profile.prefer(ReadingOverTime::role_given_up, 1);
    set_up({mirrored_route()}, {down(0, at_store), send(0, "m"), up(3, at_store),
                                event(3, RouteAltered{{at_shop, "Shop"}, mirrored_route()}),
                                event(20, RoleChanged{at_store, MirrorRole::mirror}), send(30, "n")});
    EXPECT_EQ(
        verdict(joined(
            {{step(0, "shop", "m", Kind::no_answer, "store"), step(4, "shop", "m", Kind::claims, "store")},
             direct(4),
             {step(30, "shop", "n", Kind::denies, "store"), step(30, "shop", "n", Kind::denies, "spare"),
              step(30, "shop", "n", Kind::send, "store"), step(30, "store", "n", Kind::drop)}})),
        "permitted");
}

TEST_F(ValidatorTest, RejectsAnArrivalAfterTheLifetimeAndTheTolerance) {
    set_up({route_to("store")}, {send(0, "m"), send(10, "n"), send(10, "o")});
    parts.conversations[0].lifetime = 10;
    auto const arrives = [&](Seconds when, std::string const& message, Kind kind) {
        return verdict(joined(
            {direct(0),
             {step(11, "shop", message, Kind::send, "store"), step(when, "store", message, kind, "Parts")}}));
    };
    EXPECT_EQ(arrives(11, "n", Kind::deliver), "permitted");
    EXPECT_EQ(arrives(12, "n", Kind::deliver), "3 LOOP-2");
    EXPECT_EQ(arrives(11, "o", Kind::hold), "permitted");
    EXPECT_EQ(arrives(12, "o", Kind::hold), "3 LOOP-2");
}

TEST_F(ValidatorTest, RejectsAForwardBeyondTheLimit) {
    set_up({route_to("hub")}, {send(0, "m")});
    History const forwarded = {step(0, "shop", "m", Kind::send, "hub"),
                               step(0, "hub", "m", Kind::forward, "store"), delivery(0)};
    parts.parameters.forward_limit = 1;
    EXPECT_EQ(verdict(forwarded), "permitted");
    parts.parameters.forward_limit = 0;
    EXPECT_EQ(verdict(forwarded), "1 LOOP-2");
}

TEST_F(ValidatorTest, DiscardsACopyThatWaitsForARequestOnlyForItsLifetime) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({route_to("hub")}, {send(0, "m"), end(30)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
    parts.parameters.forward_limit = 0;
    parts.conversations[0].lifetime = 20;
    auto const discarded_at = [&](Seconds when, Kind kind = Kind::discard) {
        return verdict(
            {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub"), step(when, "hub", "m", kind)});
    };
    EXPECT_EQ(discarded_at(10), "2 DYNAMIC-1");
    EXPECT_EQ(discarded_at(20), "permitted");
    EXPECT_EQ(discarded_at(20, Kind::drop), "permitted");
}

TEST_F(ValidatorTest, RequiresAnAcknowledgementForADuplicateThatIsNotLogged) {
    set_up({route_to("store")}, {send(0, "m"), end(10)});
    parts.parameters = {};
    History const repeated =
        joined({direct(0),
                {answer(0, "store", Kind::send, "shop"), step(0, "shop", "m", Kind::send, "store"),
                 answer(0, "shop", Kind::pin, guid_1)}});
    EXPECT_EQ(verdict(joined({repeated, {answer(0, "store", Kind::send, "shop")}})), "permitted");
    auto const late = joined({direct(0), {step(4, "shop", "m", Kind::send, "store")}});
    EXPECT_EQ(verdict(late), "missing ACK-1");
    EXPECT_EQ(verdict(joined({repeated, {step(4, "shop", "m", Kind::send, "store")}})), "5 ACK-1");
}

TEST_F(ValidatorTest, AcceptsOneAcknowledgementForArrivalsAtBothPartners) {
    set_up({route_to("store")}, {send(0, "m"), event(2, RoleChanged{at_spare, MirrorRole::principal}),
                                 event(2, RouteAltered{{at_shop, "Shop"}, route_to("spare")}), end(300)});
    parts.parameters = {};
    History const unanswered = joined(
        {direct(0),
         {step(4, "shop", "m", Kind::send, "spare"), step(4, "spare", "m", Kind::duplicate, "Parts")}});
    EXPECT_EQ(
        verdict(joined(
            {unanswered, {answer(4, "spare", Kind::send, "shop"), answer(4, "shop", Kind::pin, guid_1)}})),
        "permitted");
    EXPECT_EQ(verdict(unanswered), "missing ACK-1");
}

TEST_F(ValidatorTest, LetsAReplyWaitAtEitherOfTwoPrincipals) {
    auto const reply = event(10, SendMessage{"r", 0, SentBy::target});
    auto const with_two_principals = [&](std::vector<Event> events) {
        set_up({route_to("store")}, std::move(events));
        parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    };
    with_two_principals({send(0, "m"), down(5, at_spare), reply, end(300)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    parts.conversations.front().lifetime = 50;
    EXPECT_EQ(verdict(direct(0)), "permitted");
    parts.conversations.front().lifetime.reset();

    with_two_principals({send(0, "m"), down(5, at_spare), reply, up(20, at_spare), end(300)});
    EXPECT_EQ(verdict(direct(0)), "missing ACK-1");

    // The deadline counts from the first step, because the reply may have been at the spare until then.
    with_two_principals({send(0, "m"), down(5, at_spare), reply,
                         event(200, RoleChanged{at_store, MirrorRole::principal}), end(300)});
    parts.events.insert(parts.events.begin(), event(0, RouteAltered{{at_store, "Parts"},
                                                                    route("Back")
                                                                        .to("Orders")
                                                                        .with(guid_3)
                                                                        .at(address_of("shop"))
                                                                        .mirrored_at(address_of("hub"))}));
    parts.instances[at_shop].role = MirrorRole::principal;
    EXPECT_EQ(
        verdict(joined(
            {direct(0),
             {step(200, "store", "r", Kind::denies, "hub"), step(200, "store", "r", Kind::claims, "shop"),
              step(200, "store", "r", Kind::send, "shop"), step(200, "shop", "r", Kind::deliver, "Shop")}})),
        "permitted");

    // The failed attempt shows that the reply is at the store.
    with_two_principals(
        {send(0, "m"), down(5, at_spare), down(5, at_shop), reply, up(20, at_shop), end(300)});
    EXPECT_EQ(verdict(joined({direct(0), {step(10, "store", "r", Kind::unreachable, "shop")}})),
              "missing ACK-1");
}

TEST_F(ValidatorTest, AcknowledgesAReplyToEitherIdentifierOfARestoredTarget) {
    auto const identified = [](auto const& guid, std::string const& name) {
        return route(name).to("OrderParts").with(guid).at(address_of(name));
    };
    set_up({identified(guid_1, "store")},
           {send(0, "first"), event(10, SendMessage{"m", 0, SentBy::target}), restore(20),
            event(20, RouteCreated{{at_shop, "Shop"}, identified(guid_2, "spare")}),
            event(20, RouteCreated{{at_shop, "Shop"}, route_to("hub")}), down(25, at_store),
            down(25, at_spare), down(25, at_hub), event(30, Acknowledge{"m"}), end(300)});
    auto const acknowledged_to = [&](std::string const& name) {
        return verdict(
            joined({direct(0, "first"),
                    {step(10, "store", "m", Kind::send, "shop"), step(10, "shop", "m", Kind::deliver, "Shop"),
                     answer(30, "shop", Kind::unreachable, name)}}));
    };
    EXPECT_EQ(acknowledged_to("store"), "permitted");
    EXPECT_EQ(acknowledged_to("spare"), "permitted");
    EXPECT_EQ(acknowledged_to("hub"), "4 MATCH-1");
}

TEST_F(ValidatorTest, LetsTheOtherPrincipalAcknowledgeAnUnloggedDuplicate) {
    set_up({route_to("store")}, {send(0, "m"), end(10)});
    parts.parameters = {};
    parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    History const history =
        joined({direct(0),
                {answer(0, "spare", Kind::send, "shop"), step(0, "shop", "m", Kind::send, "store"),
                 answer(0, "shop", Kind::pin, guid_1), answer(0, "spare", Kind::send, "shop")}});
    EXPECT_EQ(verdict(history), "permitted");
    EXPECT_EQ(verdict(joined({history, {answer(0, "spare", Kind::send, "shop")}})), "6 ACK-1");
}

TEST_F(ValidatorTest, AcceptsALateAcknowledgementOfAnUnloggedLocalResend) {
    set_up({}, {send(0, "m"), end(300)});
    parts.parameters = {};
    parts.instances = {instance(
        "shop", {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route("Local")}),
                 target(guid_1).routing_by({route("Local")})})};
    parts.events.insert(
        parts.events.end() - 1,
        event(25, RouteCreated{{at_shop, "Parts"}, route("Back").to("Orders").at(address_of("nowhere"))}));
    auto const repeated_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::deliver, "Parts"), answer(20, "shop", Kind::pin, guid_1),
                        answer(when, "shop", Kind::drop)});
    };
    EXPECT_EQ(repeated_at(110), "permitted");
    EXPECT_EQ(repeated_at(112), "2 ACK-1");
    parts.parameters.resend_after = {};
    EXPECT_EQ(repeated_at(110), "2 ACK-1");
}

TEST_F(ValidatorTest, JudgesAnUnloggedLocalHoldByTheIdentifierAtItsTime) {
    auto const with_second_message = [&](Seconds sent_at, History const& first_attempt) {
        set_up({}, {send(0, "m"), send(sent_at, "n"), down(40, at_store)});
        parts.parameters = {};
        parts.instances[at_shop] = instance(
            "shop", {database("Shop")
                         .identified_by(guid_3)
                         .offering({"Orders"})
                         .routing_by({route("There").to("OrderParts").with(guid_1).at(address_of("store")),
                                      route("Here").to("OrderParts").with(guid_2)}),
                     target(guid_2).routing_by({route("Local")})});
        return verdict(
            joined({direct(0),
                    first_attempt,
                    {answer(20, "store", Kind::send, "shop"), answer(20, "shop", Kind::pin, guid_1),
                     answer(30, "shop", Kind::refuse, guid_2, "n")}}));
    };
    EXPECT_EQ(with_second_message(10, {}), "permitted");
    EXPECT_EQ(with_second_message(10, direct(10, "n")), "permitted");
    EXPECT_EQ(with_second_message(25, {}), "4 SEND-1");
}

TEST_F(ValidatorTest, InfersAnUnloggedHoldAtARetryBetweenTwoChanges) {
    auto const acknowledged_at = [&](Seconds when) {
        set_up({}, {send(0, "m"), send(0, "n"), event(10, RouteCreated{{at_shop, "Shop"}, route("Local")}),
                    event(20, RouteDropped{{at_shop, "Shop"}, "Local"}), end(200)});
        parts.parameters = {};
        parts.instances = {instance("shop", {database("Shop").identified_by(guid_3).offering({"Orders"}),
                                             target(guid_1).routing_by({return_route()})})};
        return verdict({step(0, "shop", "m", Kind::delay), step(0, "shop", "n", Kind::delay),
                        answer(when, "shop", Kind::pin, guid_1, "n")});
    };
    // The pin lets MATCH-6 deliver the first message, which these histories leave out.
    EXPECT_EQ(acknowledged_at(30), "missing DELAY-1");
    EXPECT_EQ(acknowledged_at(120), "2 ACK-1");
}

TEST_F(ValidatorTest, CountsTheRetryDeadlineAnewAfterAFailover) {
    auto const back =
        route("Back").to("Orders").with(guid_3).at(address_of("shop")).mirrored_at(address_of("hub"));
    set_up({route_to("store")},
           {event(0, RouteAltered{{at_store, "Parts"}, back}), send(0, "m"), down(5, at_shop),
            event(10, SendMessage{"r", 0, SentBy::target}), down(15, at_store), up(20, at_shop),
            event(300, RoleChanged{at_spare, MirrorRole::principal})});
    parts.instances[at_shop].role = MirrorRole::principal;
    parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    EXPECT_EQ(
        verdict(joined(
            {direct(0),
             {step(10, "store", "r", Kind::no_answer, "shop"), step(300, "spare", "r", Kind::claims, "shop"),
              step(300, "spare", "r", Kind::send, "shop"), step(300, "shop", "r", Kind::deliver, "Shop")}})),
        "permitted");
}

TEST_F(ValidatorTest, CountsAnUnloggedHoldAsTheFirstSideReached) {
    set_up({route_to("store")},
           {down(0, at_store), send(0, "first"), up(5, at_store), send(10, "m"),
            event(15, RouteAltered{{at_shop, "Shop"}, route_to("depot")}), event(30, Acknowledge{"m"})});
    parts.parameters.resend_after = {10};
    parts.instances[at_hub] = instance("depot", {target(guid_2).routing_by({return_route()})});
    EXPECT_EQ(verdict({step(0, "shop", "first", Kind::unreachable, "store"),
                       step(10, "shop", "m", Kind::send, "store"), step(20, "shop", "m", Kind::send, "depot"),
                       step(20, "depot", "m", Kind::hold, "Parts"), answer(30, "store", Kind::send, "shop"),
                       answer(30, "shop", Kind::pin, guid_1)}),
              "permitted");
}

TEST_F(ValidatorTest, AQueryDoesNotShortenTheDeadlineOfADelay) {
    set_up({}, {send(0, "m"), event(10, RouteCreated{{at_shop, "Shop"}, mirrored_route()}), end(160)});
    parts.parameters.resend_after = {4};
    auto const retried_at = [&](Seconds when) {
        return verdict(
            joined({{step(0, "shop", "m", Kind::delay), step(when, "shop", "m", Kind::claims, "store")},
                    direct(when)}));
    };
    EXPECT_EQ(retried_at(150), "permitted");
    EXPECT_EQ(retried_at(151), "1 DELAY-1");
}

TEST_F(ValidatorTest, AnUnloggedHeldMessageSurvivesAFailover) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n"),
                                 event(20, RoleChanged{at_spare, MirrorRole::principal}),
                                 event(20, RouteAltered{{at_shop, "Shop"}, route_to("spare")}), end(30)});
    History const before = {step(0, "shop", "m", Kind::unreachable, "store"),
                            step(10, "shop", "n", Kind::send, "store"),
                            step(25, "shop", "m", Kind::send, "spare")};
    auto const first = step(25, "spare", "m", Kind::deliver, "Parts");
    auto const second = step(25, "spare", "n", Kind::deliver, "Parts");
    EXPECT_EQ(verdict(joined({before, {first, second}})), "permitted");
    EXPECT_EQ(verdict(joined({before, {second, first}})), "3 ORDER-1");

    parts.parameters.resend_after = {15};
    History const resent = {step(25, "shop", "n", Kind::send, "spare"),
                            step(25, "spare", "n", Kind::duplicate, "Parts")};
    EXPECT_EQ(verdict(joined({before, resent, {first, second}})), "permitted");
}

TEST_F(ValidatorTest, RestartsTheTimeoutAtTheEndOfAFruitlessRequest) {
    set_up({dynamic_route(), catch_all_route()}, {send(0, "m"), request_ended(30), end(200)});
    auto const requested_at = [&](Seconds when) {
        return verdict({route_request(0), step(30, "shop", "m", Kind::delay), route_request(when)});
    };
    EXPECT_EQ(requested_at(180), "permitted");
    EXPECT_EQ(requested_at(181), "2 DYNAMIC-1");
}

TEST_F(ValidatorTest, AcceptsARetryThatQueriesBothPartners) {
    set_up({mirrored_route()}, {send(0, "m"), down(10, at_store), send(20, "n"), up(30, at_store), end(300)});
    auto const query = [](Seconds when, Kind kind, std::string name) {
        return step(when, "shop", "n", kind, std::move(name));
    };
    auto const lost = joined({{step(0, "shop", "m", Kind::claims, "store")},
                              direct(0),
                              {query(20, Kind::unreachable, "store"), query(20, Kind::denies, "spare")}});
    EXPECT_EQ(
        verdict(joined(
            {lost, {query(40, Kind::claims, "store"), query(40, Kind::denies, "spare")}, direct(40, "n")})),
        "permitted");
    // Queries that lead nowhere do not postpone the deadline.
    EXPECT_EQ(verdict(joined({lost, {query(100, Kind::denies, "spare"), query(160, Kind::denies, "spare")}})),
              "missing MIRROR-6");
}

TEST_F(ValidatorTest, ForgetsThePrincipalWhenTheRouteIsAltered) {
    set_up({mirrored_route()},
           {send(0, "m"), event(1, RouteAltered{{at_shop, "Shop"}, mirrored_route()}), send(2, "n")});
    auto const used = joined({{step(0, "shop", "m", Kind::claims, "store")}, direct(0)});
    EXPECT_EQ(verdict(joined({used, direct(2, "n")})), "3 MIRROR-2");
    EXPECT_EQ(verdict(joined({used, {step(2, "shop", "n", Kind::claims, "store")}, direct(2, "n")})),
              "permitted");
}

TEST_F(ValidatorTest, AcceptsTheMirrorsLateAnswerOnlyOnce) {
    set_up({mirrored_route()}, {send(0, "m")});
    auto const denial = step(0, "shop", "m", Kind::denies, "spare");
    auto const used = joined({{step(0, "shop", "m", Kind::claims, "store")}, direct(0), {denial}});
    EXPECT_EQ(verdict(used), "permitted");
    EXPECT_NE(verdict(joined({used, {denial}})), "permitted");
}

TEST_F(ValidatorTest, EnforcesWaitingForTheEndOfARequest) {
    set_up({dynamic_route()},
           {send(0, "m"), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}), end(300)});
    History const waiting = {step(0, "shop", "m", Kind::delay), route_request(0)};
    EXPECT_EQ(verdict(joined({waiting, direct(60)})), "permitted");
    EXPECT_EQ(verdict(waiting), "missing DELAY-1");
    EXPECT_EQ(verdict({waiting.front()}), "missing DYNAMIC-1");
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    EXPECT_EQ(verdict(joined({waiting, direct(60)})), "2 DYNAMIC-1");
    EXPECT_EQ(verdict(waiting), "permitted");
}

TEST_F(ValidatorTest, DoesNotResumeAMessageWhoseDatabaseIsAwayWhenTheRequestEnds) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    auto const with_request_ending_at = [&](Seconds when) {
        std::vector events = {send(0, "m"), event(10, DatabaseMoved{{at_shop, "Shop"}, at_hub}),
                              event(30, DatabaseMoved{{at_hub, "Shop"}, at_shop}), end(400)};
        events.insert(events.begin() + (when < 30 ? 2 : 3), request_ended(when));
        set_up({dynamic_route()}, std::move(events));
        return verdict({route_request(0)});
    };
    EXPECT_EQ(with_request_ending_at(20), "permitted");
    EXPECT_EQ(with_request_ending_at(40), "missing DYNAMIC-1");
}

TEST_F(ValidatorTest, StopsWaitingWhenTheRequestEnds) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({dynamic_route()},
           {send(0, "m"), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}), request_ended(30)});
    EXPECT_EQ(verdict(joined({{route_request(0)}, direct(30)})), "permitted");
    EXPECT_EQ(verdict(joined({{route_request(0)}, direct(28)})), "1 DYNAMIC-1");
}

TEST_F(ValidatorTest, DoesNotWaitForARequestThatWasMadeAfterTheDelay) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({dynamic_route(), catch_all_route()},
           {send(0, "m"), request_ended(30), event(30, SendMessage{"other", 1})});
    add_second_conversation();
    EXPECT_EQ(verdict(joined({{route_request(0), route_request(30, "shop", "other")}, direct(30)})),
              "permitted");
}

TEST_F(ValidatorTest, RoutesANewCopyWhileAnOlderOneWaitsForARequest) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    set_up({route_to("hub")}, {send(0, "m"), end(20)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
    parts.parameters.resend_after = {10};
    History const waiting = {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub")};
    History const passed_on = {step(10, "hub", "m", Kind::forward, "store"), delivery(10)};
    EXPECT_EQ(verdict(joined({waiting, {step(10, "shop", "m", Kind::send, "hub")}, passed_on})), "permitted");
    EXPECT_EQ(verdict(joined({waiting, passed_on})), "2 DYNAMIC-1");
}

// While the request is pending, a new decision takes the catch-all route.
TEST_F(ValidatorTest, AcceptsTheDelayOfARequestWithinTheTolerance) {
    set_up({route_to("hub")}, {send(0, "m"), end(10)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route(), catch_all_route()});
    auto const delayed_at = [&](Seconds when) {
        return verdict({step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub"),
                        step(when, "hub", "m", Kind::delay)});
    };
    EXPECT_EQ(delayed_at(0), "permitted");
    EXPECT_EQ(delayed_at(1), "permitted");
    EXPECT_THAT(delayed_at(2), StartsWith("2 "));
}

TEST_F(ValidatorTest, DoesNotExcuseADelayWithTheRequestOfAnotherConversation) {
    set_up({dynamic_route(), catch_all_route()}, {send(0, "m"), event(0, SendMessage{"other", 1})});
    add_second_conversation();
    EXPECT_EQ(verdict(joined({{route_request(0)}, direct(0, "other")})), "permitted");
    EXPECT_THAT(verdict({route_request(0), step(0, "shop", "other", Kind::delay)}), StartsWith("1 "));
}

TEST_F(ValidatorTest, RepeatsAFruitlessRequestAfterTheTimeout) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(10), end(300)});
    EXPECT_EQ(verdict({route_request(0), route_request(70)}), "permitted");
    EXPECT_EQ(verdict({route_request(0), route_request(10)}), "1 DYNAMIC-1");
    EXPECT_EQ(verdict({route_request(0)}), "missing DYNAMIC-1");
    profile.prefer(ReadingOverTime::fruitless_request, 1);
    EXPECT_EQ(verdict({route_request(0), route_request(10)}), "permitted");
    EXPECT_EQ(verdict({route_request(0), route_request(70)}), "1 DYNAMIC-1");
}

// A retry may come early, and the failed attempt at the end of the request need not be logged.
TEST_F(ValidatorTest, AcceptsARequestOneSecondAfterAFruitlessOne) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(10), end(20)});
    EXPECT_EQ(verdict({route_request(0), route_request(11)}), "permitted");
}

TEST_F(ValidatorTest, AcceptsARequestAtATimeoutThatCoincidesWithTheEndOfAFruitlessOne) {
    set_up({dynamic_route()}, {send(5, "m"), request_ended(65)});
    EXPECT_EQ(verdict({route_request(5), route_request(65)}), "permitted");

    set_up({dynamic_route()}, {send(0, "m"), request_ended(11), end(20)});
    parts.parameters.match_again_after = 1;
    EXPECT_EQ(verdict({route_request(0), route_request(11)}), "permitted");
    parts.parameters.match_again_after = 2;
    EXPECT_EQ(verdict({route_request(0), route_request(11)}), "1 DYNAMIC-1");
}

TEST_F(ValidatorTest, AcceptsAnEarlyRetryThatCoincidesWithTheEndOfAFruitlessRequest) {
    set_up({dynamic_route()}, {send(0, "m"), request_ended(70)});
    auto const after_retry_at = [&](Seconds when) {
        return verdict({route_request(0), step(when, "shop", "m", Kind::delay), route_request(70)});
    };
    EXPECT_EQ(after_retry_at(7), "permitted");
    EXPECT_EQ(after_retry_at(60), "2 DYNAMIC-1");
}

TEST_F(ValidatorTest, AcceptsADelayAfterItsRequestWhileAnotherCopyWaits) {
    set_up({route_to("hub")},
           {down(0, at_store), send(0, "m"), event(5, RouteDropped{{at_hub, "msdb"}, "Out"}), end(20)});
    parts.instances[at_hub] = forwarder("hub", {route_to("store"), dynamic_route(), catch_all_route()});
    parts.parameters.resend_after = {60};
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::unreachable, "store"),
                 step(10, "shop", "m", Kind::send, "hub"), route_request(10, "hub"),
                 step(10, "hub", "m", Kind::delay)}),
        "permitted");
}

TEST_F(ValidatorTest, LetsANewCopyRepeatAFruitlessRequest) {
    set_up({route_to("hub")}, {send(0, "m"), request_ended(10, at_hub), end(20)});
    parts.instances[at_hub] = forwarder("hub", {dynamic_route()});
    parts.parameters.resend_after = {10};
    History const waiting = {step(0, "shop", "m", Kind::send, "hub"), route_request(0, "hub")};
    auto const resent = joined({waiting, {step(9, "shop", "m", Kind::send, "hub")}});
    EXPECT_EQ(verdict(joined({resent, {route_request(10, "hub")}})), "permitted");
    EXPECT_EQ(verdict(joined({resent, {step(9, "hub", "m", Kind::delay), route_request(10, "hub")}})),
              "permitted");
    EXPECT_EQ(verdict(joined({waiting, {route_request(10, "hub")}})), "2 DYNAMIC-1");
}

// The hub holds two copies. The first waits for a retry, not for the request that the second one made.
TEST_F(ValidatorTest, LetsTheRetryOfAnotherCopyRepeatAFruitlessRequest) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"),
                               event(5, RouteDropped{{at_hub, "msdb"}, "Out"}), request_ended(30, at_hub)});
    parts.instances[at_hub] = forwarder("hub", {route_to("store"), dynamic_route()});
    parts.parameters.resend_after = {10};
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::unreachable, "store"),
                 step(10, "shop", "m", Kind::send, "hub"), route_request(10, "hub"),
                 route_request(30, "hub")}),
        "permitted");
}

TEST_F(ValidatorTest, KeepsAConversationDelayedUntilItsLastMessageIsMatchedAgain) {
    set_up({}, {send(0, "m"), send(0, "n"), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}),
                send(60, "o")});
    auto const partly_sent =
        joined({{step(0, "shop", "m", Kind::delay), step(0, "shop", "n", Kind::delay)}, direct(60)});
    History const delayed = {step(60, "shop", "o", Kind::delay)};
    EXPECT_EQ(verdict(joined({partly_sent, delayed})), "permitted");
    EXPECT_THAT(verdict(joined({partly_sent, direct(60, "n"), delayed})), StartsWith("6 "));
}

TEST_F(ValidatorTest, DelaysANewMessageWithItsConversationAndMakesNoRequest) {
    Endpoint const table{at_shop, "Shop"};
    set_up({},
           {send(0, "m"), event(10, RouteCreated{table, route_to("store")}), send(20, "n"),
            event(30, RouteDropped{table, "Out"}), event(30, RouteCreated{table, dynamic_route()}), end(60)});
    auto const delayed = step(0, "shop", "m", Kind::delay);
    EXPECT_EQ(verdict({delayed, step(20, "shop", "n", Kind::delay), route_request(60)}), "permitted");
    History const overtaking = {delayed, step(20, "shop", "n", Kind::send, "store")};
    EXPECT_EQ(verdict(overtaking), "1 DELAY-1");
    EXPECT_THAT(suggestions(overtaking), ElementsAre("delay DELAY-1"));
}

TEST_F(ValidatorTest, LetsADelayContinueAfterAStepThatAnotherCopyMayHaveTaken) {
    set_up({route_to("hub")}, {send(0, "m"), event(10, DatabaseMoved{{at_shop, "Shop"}, at_hub}),
                               event(40, RouteCreated{{at_hub, "msdb"}, route("Local")}), send(70, "n")});
    parts.instances[at_hub] = forwarder("hub", {}, {target(guid_2)});
    parts.parameters.resend_after = {30};
    // The copy in transit is delayed until 60, and the sender's until 90.
    History const delivered = {step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::delay),
                               step(30, "hub", "m", Kind::delay),
                               step(60, "hub", "m", Kind::deliver, "Parts")};
    EXPECT_EQ(verdict(joined({delivered, {step(70, "hub", "n", Kind::delay)}})), "permitted");
    EXPECT_EQ(verdict(joined({delivered, {step(70, "hub", "n", Kind::deliver, "Parts")}})), "permitted");
}

TEST_F(ValidatorTest, DoesNotDelayACopyInTransitWithTheSendersConversation) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"),
                               event(5, RouteDropped{{at_shop, "Shop"}, "Out"}), send(10, "n"), end(30)});
    History const delayed = {step(0, "shop", "m", Kind::send, "hub"),
                             step(0, "hub", "m", Kind::unreachable, "store"),
                             step(10, "shop", "n", Kind::delay)};
    EXPECT_EQ(verdict(delayed), "permitted");
    EXPECT_THAT(verdict(joined({delayed, {step(20, "hub", "m", Kind::delay)}})), StartsWith("3 "));
}

TEST_F(ValidatorTest, ResumesAConversationOnlyIfARequestEndsAfterItsDelay) {
    auto const resumed = [&](Seconds delayed_at, std::vector<Event> events) {
        events.push_back(send(10, "n"));
        set_up({}, std::move(events));
        auto& shop = parts.instances[at_shop].instance;
        shop = with_pending_requests(shop, {ServiceName("OrderParts")});
        return verdict(joined({{step(delayed_at, "shop", "m", Kind::delay)},
                               direct(10, "n", Kind::hold),
                               direct(10),
                               {delivery(10, "n")}}));
    };
    auto const created = event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")});
    EXPECT_EQ(resumed(0, {send(0, "m"), created, request_ended(10)}), "permitted");
    EXPECT_EQ(resumed(10, {send(10, "m"), created, request_ended(10)}), "permitted");
    EXPECT_EQ(resumed(5, {request_ended(0), send(5, "m"), created}), "1 DELAY-1");
}

TEST_F(ValidatorTest, RejectsAHoldAfterThePredecessorsDelivery) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n")});
    EXPECT_EQ(verdict(joined({direct(0, "n", Kind::hold), direct(0), {delivery(0, "n")}})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(0, "n", Kind::hold), {delivery(0, "n")}})), "3 ORDER-1");
}

TEST_F(ValidatorTest, ExplainsAnArrivalThatBreaksTheOrder) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n")});
    parts.parameters.resend_after = {4};
    EXPECT_THAT(judged(direct(0, "n")).reason, HasSubstr("an earlier message has not been delivered"));
    EXPECT_THAT(judged(joined({direct(0), direct(4)})).reason, HasSubstr("already been delivered"));
    EXPECT_THAT(judged(joined({direct(0), direct(4, "m", Kind::hold)})).reason,
                HasSubstr("already been delivered"));
    EXPECT_THAT(judged(direct(0, "m", Kind::hold)).reason, HasSubstr("no earlier message is missing"));
    EXPECT_THAT(suggestions(direct(0, "m", Kind::hold)), ElementsAre("deliver ORDER-1"));
}

// Only a held message may be delivered this long after its arrival.
TEST_F(ValidatorTest, InfersAHoldOnlyWithinTheToleranceOfThePredecessorsDelivery) {
    auto const with_predecessor_at = [&](Seconds when) {
        set_up({route_to("store")}, {send(when, "m"), send(10, "n"), end(100)});
        return verdict(
            joined({direct(when), {step(10, "shop", "n", Kind::send, "store"), delivery(50, "n")}}));
    };
    EXPECT_EQ(with_predecessor_at(10), "permitted");
    EXPECT_EQ(with_predecessor_at(9), "permitted");
    EXPECT_EQ(with_predecessor_at(8), "3 FORWARD-2");
}

TEST_F(ValidatorTest, AcceptsAnAcknowledgeStepInAdditionToThePin) {
    set_up({route_to("store")}, {send(0, "m"), event(5, Acknowledge{"m"})});
    auto const sent = joined({direct(0), {answer(5, "store", Kind::send, "shop")}});
    auto const announced = joined({sent, {answer(6, "shop", Kind::acknowledge)}});
    EXPECT_EQ(verdict(joined({announced, {answer(6, "shop", Kind::pin, guid_1)}})), "permitted");
    EXPECT_EQ(verdict(joined({announced, {answer(7, "shop", Kind::pin, guid_1)}})), "4 ACK-1");
    EXPECT_THAT(suggestions(joined({sent, {answer(5, "shop", Kind::refuse, guid_1)}})),
                ElementsAre("pin ACK-1"));
}

TEST_F(ValidatorTest, AcceptsAPinStepForALaterAcknowledgement) {
    set_up({route_to("store")}, {send(0, "first"), send(0, "m"), event(5, Acknowledge{"first"}),
                                 event(10, Acknowledge{"m"}), send(20, "n")});
    auto const sent =
        joined({direct(0, "first"),
                direct(0),
                {answer(5, "store", Kind::send, "shop", "first"),
                 answer(5, "shop", Kind::pin, guid_1, "first"), answer(10, "store", Kind::send, "shop")}});
    EXPECT_EQ(verdict(joined({sent, {answer(10, "shop", Kind::pin, guid_1)}, direct(20, "n")})), "permitted");
    auto const wrong = joined({sent, {answer(10, "shop", Kind::pin, guid_2)}});
    EXPECT_EQ(verdict(wrong), "7 ACK-1");
    EXPECT_THAT(suggestions(wrong), ElementsAre("acknowledge ACK-1"));
}

TEST_F(ValidatorTest, AcceptsADuplicateStepForARepeatedAcknowledgement) {
    set_up({route_to("store")}, {send(0, "m"), event(5, Acknowledge{"m"}), event(10, Acknowledge{"m"})});
    EXPECT_EQ(verdict(joined(
                  {direct(0),
                   {answer(5, "store", Kind::send, "shop"), answer(5, "shop", Kind::pin, guid_1),
                    answer(10, "store", Kind::send, "shop"), answer(10, "shop", Kind::duplicate, "Shop")}})),
              "permitted");
}

TEST_F(ValidatorTest, RejectsAPinByTheAcknowledgementOfAReply) {
    set_up({route_to("store")},
           {send(0, "first"), event(5, SendMessage{"m", 0, SentBy::target}), event(10, Acknowledge{"m"})});
    auto const sent =
        joined({direct(0, "first"),
                {step(5, "store", "m", Kind::send, "shop"), step(5, "shop", "m", Kind::deliver, "Shop"),
                 answer(10, "shop", Kind::send, "store")}});
    EXPECT_EQ(verdict(joined({sent, {answer(10, "store", Kind::acknowledge)}})), "permitted");
    EXPECT_EQ(verdict(joined({sent, {answer(10, "store", Kind::pin, guid_3)}})), "5 ACK-1");
}

TEST_F(ValidatorTest, DoesNotConsultSecondAcknowledgementForTheFirstOne) {
    set_up({route_to("store")}, {send(0, "m"), event(5, Acknowledge{"m"})});
    ReadingSet consulted = 0;
    profile.consulted = &consulted;
    EXPECT_EQ(
        verdict(joined(
            {direct(0), {answer(5, "store", Kind::send, "shop"), answer(5, "shop", Kind::pin, guid_1)}})),
        "permitted");
    profile.consulted = nullptr;
    EXPECT_EQ(consulted & bit(ReadingOverTime::second_acknowledgement), 0U);
}

TEST_F(ValidatorTest, StopsARefusedTargetFromResending) {
    set_up({route_to("store")},
           {send(0, "first"), event(5, RouteAltered{{at_shop, "Shop"}, route_to("depot")}), send(10, "m"),
            event(15, SendMessage{"r", 0, SentBy::target, Endpoint{at_hub, "Parts"}}),
            event(20, Acknowledge{"first"}), event(30, Acknowledge{"m"}), end(40)});
    parts.instances[at_hub] = instance("depot", {target(guid_2).routing_by({return_route()})});
    parts.parameters.resend_after = {60};
    auto const resent_at = [&](Seconds when) {
        return verdict(joined(
            {direct(0, "first"),
             {step(10, "shop", "m", Kind::send, "depot"), step(10, "depot", "m", Kind::hold, "Parts"),
              step(15, "depot", "r", Kind::send, "shop"), step(15, "shop", "r", Kind::deliver, "Shop"),
              answer(20, "store", Kind::send, "shop", "first"),
              answer(20, "shop", Kind::pin, guid_1, "first"), answer(30, "depot", Kind::send, "shop"),
              answer(30, "shop", Kind::refuse, guid_2), step(when, "depot", "r", Kind::send, "shop")}}));
    };
    EXPECT_EQ(resent_at(31), "permitted");
    EXPECT_EQ(resent_at(32), "10 ACK-1");
}

TEST_F(ValidatorTest, StopsASenderThatHasReceivedAnError) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    set_up({route_to("hub")}, {send(0, "m"), send(10, "n")});
    // The hub routes the message to itself and does not have the service (LOCATE-4).
    parts.instances[at_hub] = forwarder("hub", {route("Local"), return_route()});
    History error = {step(0, "hub", "m", Kind::send, "shop"), step(0, "shop", "m", Kind::error)};
    for (auto& one : error) one.part = Part::error;
    auto const ended =
        joined({{step(0, "shop", "m", Kind::send, "hub"), step(0, "hub", "m", Kind::drop)}, error});
    EXPECT_EQ(verdict(joined({ended, {step(10, "shop", "n", Kind::error)}})), "permitted");
    EXPECT_EQ(verdict(joined({ended, {step(10, "shop", "n", Kind::send, "hub")}})), "4 ACK-1");
}

TEST_F(ValidatorTest, RepeatsADeliveryThatCoincidedWithARestoreOnlyOnce) {
    set_up({route_to("store")}, {send(0, "m"), restore(0), end(10)});
    parts.parameters.resend_after = {4};
    EXPECT_EQ(verdict(joined({direct(0), direct(4)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(4, "m", Kind::duplicate)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(4), direct(8)})), "5 ORDER-1");
}

TEST_F(ValidatorTest, HoldsAMessageWhosePredecessorCoincidedWithARestore) {
    set_up({route_to("store")}, {send(0, "m"), restore(0), send(3, "n"), end(10)});
    parts.parameters.resend_after = {4};
    auto const held = joined({direct(0), direct(3, "n", Kind::hold)});
    EXPECT_EQ(verdict(joined({direct(0), direct(3, "n")})), "permitted");
    EXPECT_EQ(verdict(held), "permitted");
    EXPECT_EQ(verdict(joined({held, direct(4), {delivery(4, "n")}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {delivery(4, "n")}})), "4 ORDER-1");
}

TEST_F(ValidatorTest, AnUnloggedHoldOfAResentMessageStartsANewTarget) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), restore(10),
                                 event(30, SendMessage{"reply", 0, SentBy::target}), end(40)});
    parts.parameters.resend_after = {20};
    auto const before = joined({direct(0), direct(0, "n")});
    History const reply = {step(30, "store", "reply", Kind::send, "shop"),
                           step(30, "shop", "reply", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({before, {step(20, "shop", "n", Kind::send, "store")}, reply})), "permitted");
    EXPECT_EQ(verdict(joined({before, reply})), "4 ACK-1");
}

TEST_F(ValidatorTest, LetsAnUnloggedTargetRejectAReplyAfterTheLifetime) {
    set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n"),
                                 event(30, SendMessage{"reply", 0, SentBy::target})});
    auto const rejected_as = [&](Kind kind, Seconds lifetime) {
        parts.conversations.front().lifetime = lifetime;
        return verdict({step(0, "shop", "m", Kind::unreachable, "store"),
                        step(10, "shop", "n", Kind::send, "store"), step(30, "store", "reply", kind)});
    };
    for (auto const kind : {Kind::expire, Kind::error, Kind::discard, Kind::drop}) {
        EXPECT_EQ(rejected_as(kind, 20), "permitted") << entry(kind).word;
        EXPECT_THAT(rejected_as(kind, 40), StartsWith("2 ")) << entry(kind).word;
    }
}

TEST_F(ValidatorTest, RequiresARestoredTargetToStartANewSequence) {
    auto const reply = [](Seconds when, std::string name) {
        return event(when, SendMessage{std::move(name), 0, SentBy::target});
    };
    std::vector events = {send(0, "m"),    down(5, at_shop), reply(10, "lost"),
                          up(20, at_shop), send(30, "n"),    reply(40, "next")};
    auto const arrives = [&](Kind second_message, Kind second_reply) {
        return verdict(joined({direct(0),
                               {step(10, "store", "lost", Kind::unreachable, "shop")},
                               direct(30, "n", second_message),
                               {step(40, "store", "next", Kind::send, "shop"),
                                step(40, "shop", "next", second_reply, "Shop")}}));
    };
    set_up({route_to("store")}, events);
    EXPECT_EQ(arrives(Kind::deliver, Kind::deliver), "6 ORDER-1");

    events.insert(events.begin() + 3, restore(15));
    set_up({route_to("store")}, events);
    EXPECT_EQ(arrives(Kind::hold, Kind::deliver), "permitted");
    EXPECT_EQ(arrives(Kind::hold, Kind::hold), "6 ORDER-1");
}

TEST_F(ValidatorTest, NeitherRequiresNorAcceptsTheAcknowledgementOfARemovedSide) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const late = joined({direct(0), {answer(20, "store", Kind::send, "shop")}});
    set_up({route_to("store")}, {send(0, "m"), restore(10), end(300)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), {answer(10, "store", Kind::drop)}})), "permitted");
    EXPECT_EQ(verdict(late), "2 ACK-1");

    set_up({route_to("store")}, {send(0, "m"), restore(100), end(300)});
    EXPECT_EQ(verdict(direct(0)), "missing ACK-1");
}

TEST_F(ValidatorTest, AnAcknowledgementAfterTheLifetimeIsOptional) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.conversations[0].lifetime = 10;
    auto const late = joined({direct(0), {answer(20, "store", Kind::send, "shop")}});
    set_up({route_to("store")}, {send(0, "m"), end(300)});
    EXPECT_EQ(verdict(direct(0)), "permitted");
    EXPECT_EQ(verdict(late), "permitted");
    set_up({route_to("store")}, {send(0, "m"), restore(15), end(300)});
    EXPECT_EQ(verdict(late), "2 ACK-1");
}

TEST_F(ValidatorTest, AcceptsALateLocalAcknowledgementUnlessItsSideIsRemoved) {
    set_up({}, {send(0, "m")});
    parts.instances = {instance(
        "shop", {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by({route("Local")}),
                 target(guid_1).routing_by({route("Local")})})};
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    parts.conversations[0].lifetime = 10;
    auto const delivered = step(0, "shop", "m", Kind::deliver, "Parts");
    EXPECT_EQ(verdict({delivered, answer(5, "shop", Kind::pin, guid_1)}), "permitted");
    EXPECT_EQ(verdict({delivered, answer(20, "shop", Kind::pin, guid_1)}), "permitted");

    parts.events.push_back(event(15, IdentifierChanged{{at_shop, "Parts"}, BrokerIdentifier(guid_2)}));
    EXPECT_EQ(verdict({delivered, answer(20, "shop", Kind::pin, guid_1)}), "1 ACK-1");
}

TEST_F(ValidatorTest, DoesNotCountARemovedAcknowledgementAgainstAForwardersMemory) {
    set_up({route_to("store")},
           {send(0, "m"), restore(10),
            event(20, RouteAltered{{at_store, "Parts"}, route("Back").to("Orders").at(address_of("hub"))})});
    parts.instances = {
        parts.instances[at_shop],
        forwarder("store", {route("Local"), return_route()}, {target(guid_1).routing_by({return_route()})}),
        forwarder("hub", {catch_all_route()})};
    parts.parameters = {.resend_after = {60}};
    EXPECT_EQ(
        verdict(joined({direct(0),
                        {answer(10, "store", Kind::drop)},
                        direct(120),
                        {answer(120, "store", Kind::send, "hub"), answer(120, "hub", Kind::forward, "store"),
                         answer(120, "store", Kind::drop)}})),
        "permitted");
}

TEST_F(ValidatorTest, AcceptsAQueryToTheMirrorOnlyIfThePrincipalWasUnavailableSinceItsLastMessage) {
    auto const with = [&](Event const& failure, Event const& recovery) {
        std::vector events = {failure, recovery, send(10, "m"), send(60, "n")};
        std::stable_sort(events.begin(), events.end(),
                         [](Event const& a, Event const& b) { return a.at < b.at; });
        set_up({mirrored_route()}, events);
        return verdict(joined({{step(10, "shop", "m", Kind::claims, "store")},
                               direct(10),
                               {step(60, "shop", "n", Kind::denies, "spare")},
                               direct(60, "n")}));
    };
    EXPECT_EQ(with(down(20, at_store), up(30, at_store)), "permitted");
    EXPECT_EQ(with(event(20, RoleChanged{at_spare, MirrorRole::principal}),
                   event(30, RoleChanged{at_store, MirrorRole::principal})),
              "permitted");
    EXPECT_EQ(with(down(20, at_spare), up(30, at_spare)), "3 MIRROR-3");
    EXPECT_EQ(with(down(0, at_store), up(10, at_store)), "3 MIRROR-3");
    EXPECT_EQ(with(down(70, at_store), up(80, at_store)), "3 MIRROR-3");
}

TEST_F(ValidatorTest, AnOmittedRetryCanDelayTheConversation) {
    std::vector events = {send(0, "m"), event(5, RouteDropped{{at_shop, "Shop"}, "Out"}),
                          event(15, RouteCreated{{at_shop, "Shop"}, route_to("store")}), send(30, "n")};
    History const delayed = {step(30, "shop", "n", Kind::delay)};
    auto const acknowledged = [](Seconds when) {
        return History{answer(when, "store", Kind::send, "shop"), answer(when, "shop", Kind::pin, guid_1)};
    };
    set_up({route_to("store")}, events);
    EXPECT_THAT(verdict(joined({direct(0), delayed})), StartsWith("2 "));

    parts.parameters.resend_after = {10};
    EXPECT_EQ(verdict(joined({direct(0), delayed})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(30, "n")})), "permitted");
    EXPECT_THAT(verdict(joined({direct(0), direct(20, "m", Kind::duplicate), delayed})), StartsWith("4 "));

    parts.parameters.acknowledgements = Acknowledgements::at_once;
    EXPECT_EQ(verdict(joined({direct(0), acknowledged(20), delayed})), "permitted");
    EXPECT_THAT(verdict(joined({direct(0), acknowledged(2), delayed})), StartsWith("4 "));
}

TEST_F(ValidatorTest, AnOmittedRetryCanEndADelayOnlyIfItCanFail) {
    auto const with_outage_of = [&](InstanceNumber stopped) {
        set_up({},
               {send(0, "m"), down(5, stopped), event(10, RouteCreated{{at_shop, "Shop"}, route_to("store")}),
                up(20, stopped), send(30, "n")});
        return verdict(joined({{step(0, "shop", "m", Kind::delay)}, direct(30, "n", Kind::hold)}));
    };
    EXPECT_EQ(with_outage_of(at_store), "permitted");
    EXPECT_EQ(with_outage_of(at_hub), "1 DELAY-1");
}

TEST_F(ValidatorTest, InfersAnOmittedHoldAtAListenersFailover) {
    set_up({route_to("listener")},
           {down(0, at_store), send(0, "m"), up(5, at_store), send(10, "n"),
            event(10, RoleChanged{at_spare, MirrorRole::principal}), event(30, Acknowledge{"n"})});
    for (auto const replica : {at_store, at_spare})
        parts.instances[replica].mirrored_databases.front().listener = Address(address_of("listener"));
    EXPECT_EQ(
        verdict({step(0, "shop", "m", Kind::unreachable, "listener"),
                 step(10, "shop", "n", Kind::send, "listener"), step(20, "shop", "m", Kind::send, "listener"),
                 step(20, "spare", "m", Kind::deliver, "Parts"), answer(30, "spare", Kind::send, "shop", "n"),
                 answer(30, "shop", Kind::pin, guid_1, "n"), step(40, "spare", "n", Kind::deliver, "Parts")}),
        "permitted");
}

// Message n is held until m is delivered at second 10.
class HeldMessageTest : public ValidatorTest {
public:
    HeldMessageTest() {
        set_up({route_to("store")}, {down(0, at_store), send(0, "m"), up(3, at_store), send(5, "n")});
    }

    History held =
        joined({{step(0, "shop", "m", Kind::unreachable, "store")}, direct(5, "n", Kind::hold), direct(10)});
};

TEST_F(HeldMessageTest, IsNotReleasedAfterTheLifetime) {
    parts.conversations[0].lifetime = 20;
    EXPECT_EQ(verdict(held), "permitted");
    EXPECT_EQ(verdict(joined({held, {delivery(19, "n")}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {delivery(30, "n")}})), "5 LOOP-2");
}

TEST_F(HeldMessageTest, CanBeRepeatedBeforeItsHoldIsLogged) {
    parts.parameters.resend_after = {60};
    EXPECT_EQ(verdict(joined({{held[0], held[1]}, direct(5, "n", Kind::duplicate)})), "permitted");
    EXPECT_EQ(verdict(joined({{held[0]}, direct(5, "n", Kind::duplicate)})), "2 ORDER-1");
}

TEST_F(HeldMessageTest, MayBeHeldWithoutAStepAsItsInstanceStarts) {
    parts.events[2] = up(5, at_store);
    parts.parameters.resend_after = {60};
    auto const history = joined({{held[0], held[1]}, direct(10), direct(15, "n", Kind::duplicate)});
    EXPECT_EQ(verdict(joined({history, {delivery(20, "n")}})), "permitted");
    History const without_duplicate(history.begin(), history.end() - 1);
    EXPECT_EQ(verdict(joined({without_duplicate, {delivery(20, "n")}})), "permitted");
}

TEST_F(HeldMessageTest, IsReleasedAfterAnOutage) {
    parts.events.insert(parts.events.end(), {down(20, at_store), up(200, at_store), end(500)});
    EXPECT_EQ(verdict(held), "missing ORDER-1");
    EXPECT_EQ(verdict(joined({held, {delivery(290, "n")}})), "permitted");
    EXPECT_EQ(verdict(joined({held, {delivery(291, "n")}})), "5 ORDER-1");
}

TEST_F(ValidatorTest, RejectsAReplyThatLeavesAfterItsSideWasRemoved) {
    set_up({route_to("store")},
           {send(0, "m"), down(5, at_shop), event(10, SendMessage{"r", 0, SentBy::target}), restore(15),
            up(20, at_shop), send(30, "n")});
    auto const history =
        joined({direct(0),
                {step(10, "store", "r", Kind::unreachable, "shop")},
                direct(30, "n", Kind::hold),
                {step(70, "store", "r", Kind::send, "shop"), step(70, "shop", "r", Kind::deliver, "Shop")}});
    EXPECT_EQ(verdict(history), "5 ACK-1");
    EXPECT_EQ(deliveries(history), "6 SEND-1");
}

TEST_F(ValidatorTest, MergesACopyOnlyWithOneThatWasHeldAtItsArrival) {
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), down(10, at_hub), up(15, at_hub), end(40)});
    parts.parameters.resend_after = {60};
    auto const sent = [](Seconds when) { return step(when, "shop", "m", Kind::send, "hub"); };
    auto const blocked = [](Seconds when) { return step(when, "hub", "m", Kind::unreachable, "store"); };
    EXPECT_EQ(verdict({sent(0), blocked(0), sent(5), sent(20), blocked(20)}), "permitted");
    EXPECT_EQ(verdict({sent(0), blocked(0), sent(5), sent(20)}), "missing FORWARD-2");
}

TEST_F(ValidatorTest, MergesACopyWithOneThatArrivedAsTheForwarderStarted) {
    set_up({route_to("hub")}, {down(0, at_store), down(0, at_hub), up(10, at_hub), send(10, "m"), end(40)});
    parts.parameters.resend_after = {60};
    EXPECT_EQ(
        verdict({step(10, "shop", "m", Kind::send, "hub"), step(10, "hub", "m", Kind::unreachable, "store"),
                 step(20, "shop", "m", Kind::send, "hub")}),
        "permitted");
}

TEST_F(ValidatorTest, AcceptsASeparateAcknowledgementAfterACarriedOne) {
    set_up({route_to("store")}, {send(0, "m"), event(10, SendMessage{"r", 0, SentBy::target})});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const history =
        joined({direct(0),
                {step(10, "store", "r", Kind::send, "shop"), step(10, "shop", "r", Kind::deliver, "Shop"),
                 answer(10, "shop", Kind::send, "store", "r"),
                 answer(10, "store", Kind::acknowledge, "", "r"), answer(10, "store", Kind::send, "shop"),
                 answer(10, "shop", Kind::pin, guid_1), answer(20, "store", Kind::send, "shop")}});
    EXPECT_EQ(verdict(history), "permitted");
    EXPECT_EQ(verdict(joined({history, {answer(30, "store", Kind::send, "shop")}})), "9 ACK-1");
}

TEST_F(ValidatorTest, BlamesThePinForAnArrivalThatIgnoresIt) {
    set_up({route_to("store")}, {send(0, "m"), restore(5), send(10, "n")});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const pinned =
        joined({direct(0), {answer(0, "store", Kind::send, "shop"), answer(0, "shop", Kind::pin, guid_1)}});
    EXPECT_EQ(verdict(joined({pinned, direct(10, "n", Kind::hold)})), "5 ACK-1");
}

TEST_F(ValidatorTest, DoesNotListTheMessagesOfAHugeEvent) {
    SendMessage many{"m"};
    many.count = 1'000'000'000;
    set_up({route_to("store")}, {event(0, many)});
    EXPECT_EQ(verdict(direct(0, "m-999999999", Kind::hold)), "missing SEND-1");
    EXPECT_EQ(deliveries({delivery(0, "m-1")}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesAreExactlyOnceAndInOrder) {
    set_up({route_to("store")}, {send(0, "m"), send(5, "n")});
    EXPECT_EQ(deliveries({delivery(0), delivery(5, "n")}), "permitted");
    EXPECT_EQ(deliveries({delivery(5, "n"), delivery(5)}), "0 ORDER-1");
    EXPECT_EQ(deliveries({delivery(0), delivery(5)}), "1 ORDER-1");
    EXPECT_EQ(deliveries({delivery(0), delivery(0, "n")}), "1 SEND-1");
    EXPECT_EQ(deliveries({delivery(0)}), "missing ACK-1");
    EXPECT_EQ(deliveries({step(0, "spare", "m", Kind::deliver, "Parts")}), "0 LOCATE-1");
}

TEST_F(ValidatorTest, DeliveriesThroughAForwarderAreRequiredOnlyWithResends) {
    set_up({route_to("hub")}, {send(0, "m"), end(300)});
    EXPECT_EQ(deliveries({}), "permitted");
    parts.parameters.resend_after = {60};
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

TEST_F(ValidatorTest, DeliveriesNeedAPathThatIsOpenInOrder) {
    auto const link = [](Seconds when, InstanceNumber other, Reach reach) {
        return event(when, LinkReach{at_hub, other, reach});
    };
    // The two links are never up together, but the hub can hold the message.
    set_up({route_to("hub")}, {link(0, at_store, Reach::down), send(0, "m"), link(10, at_shop, Reach::down),
                               link(20, at_store, Reach::up), end(300)});
    EXPECT_EQ(deliveries({delivery(30)}), "permitted");
    EXPECT_EQ(deliveries({delivery(5)}), "0 SEND-1");
    set_up({route_to("hub")}, {link(0, at_shop, Reach::down), send(0, "m"), link(10, at_store, Reach::down),
                               link(20, at_shop, Reach::up), end(300)});
    EXPECT_EQ(deliveries({delivery(30)}), "0 SEND-1");
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesAreRequiredAfterAQuietPeriod) {
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(100, at_store), end(249)});
    EXPECT_EQ(deliveries({}), "permitted");
    parts.events.push_back(end(250));
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    parts.conversations[0].lifetime = 200;
    EXPECT_EQ(deliveries({}), "permitted");
    EXPECT_EQ(deliveries({delivery(210)}), "0 LOOP-2");
}

TEST_F(ValidatorTest, DeliveriesAreExcusedByAnErrorOnlyIfAnInstanceCanDropTheMessage) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    parts.parameters.resend_after = {60};
    set_up({route_to("hub")}, {down(0, at_store), send(0, "m"), up(100, at_store), end(300)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    // The mirror has no service to deliver to.
    set_up({route_to("spare")},
           {send(0, "m"), event(100, RouteAltered{{at_shop, "Shop"}, route_to("store")}), end(300)});
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesWaitForARequestOnlyWithDynamicRouting) {
    profile.prefer(ReadingOverTime::waiting_for_a_request, 1);
    std::vector const events = {send(0, "m"), event(100, RouteCreated{{at_shop, "Shop"}, route_to("store")}),
                                end(300)};
    set_up({}, events);
    EXPECT_EQ(deliveries({}), "missing ACK-1");
    set_up({dynamic_route()}, events);
    EXPECT_EQ(deliveries({}), "permitted");
}

TEST_F(ValidatorTest, DeliveriesCannotBeLostAtAMirrorThatWasNeverThePrincipal) {
    profile.prefer(ReadingOverTime::role_given_up, 1);
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    set_up({mirrored_route()}, {down(0, at_store), send(0, "m"), up(100, at_store), end(300)});
    EXPECT_EQ(deliveries({}), "missing ACK-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
