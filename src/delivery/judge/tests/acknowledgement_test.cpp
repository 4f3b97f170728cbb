// Acknowledgements and pinning (ACK-1).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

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

TEST_F(ValidatorTest, InfersTheHoldThatReachesARestoredTargetAfterOmittedDuplicates) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), restore(15), send_reply(25, "r")});
    parts.parameters.resend_after = {10};
    auto const resent = [](Seconds when) { return step(when, "shop", "n", Kind::send, "store"); };
    auto const before = joined({direct(0), direct(0, "n"), {resent(10)}});
    History const replied = {step(25, "store", "r", Kind::send, "shop"),
                             step(25, "shop", "r", Kind::deliver, "Shop")};
    EXPECT_EQ(verdict(joined({before, {resent(20)}, replied})), "permitted");
    EXPECT_EQ(verdict(joined({before, replied})), "5 ACK-1");
}

TEST_F(ValidatorTest, BlamesThePinForAnArrivalThatIgnoresIt) {
    set_up({route_to("store")}, {send(0, "m"), restore(5), send(10, "n")});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const pinned =
        joined({direct(0), {answer(0, "store", Kind::send, "shop"), answer(0, "shop", Kind::pin, guid_1)}});
    EXPECT_EQ(verdict(joined({pinned, direct(10, "n", Kind::hold)})), "5 ACK-1");
}

TEST_F(ValidatorTest, AcceptsAnAcknowledgeStepWithoutACopyOnlyPromptly) {
    set_up({route_to("store")}, {send(0, "m"), end(60)});
    parts.parameters = {};
    auto const repeated_at = [&](Seconds when) {
        return verdict(joined({direct(0), pinning(0), {answer(when, "shop", Kind::acknowledge)}}));
    };
    EXPECT_EQ(repeated_at(1), "permitted");
    EXPECT_EQ(repeated_at(2), "4 ACK-1");
}

TEST_F(ValidatorTest, LetsOnlyTheInstanceThatDelayedAnAcknowledgementDropIt) {
    set_up({route_to("store")}, {event(0, RouteDropped{{at_store, "Parts"}, "Back"}), send(0, "m")});
    parts.parameters = {};
    auto const dropped_by = [&](std::string const& name) {
        return verdict(joined({direct(0), {answer(0, "store", Kind::delay), answer(0, name, Kind::drop)}}));
    };
    EXPECT_EQ(dropped_by("store"), "permitted");
    EXPECT_EQ(dropped_by("shop"), "3 ACK-1");
}

TEST_F(ValidatorTest, AcknowledgesAReleaseAgainOnlyWithin90Seconds) {
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(5), send(10, "n")});
    parts.parameters = {};
    auto const again_at = [&](Seconds when) {
        return verdict(joined({{step(0, "shop", "m", Kind::unreachable, "store")},
                               direct(10, "n", Kind::hold),
                               pinning(10, "n"),
                               direct(20),
                               pinning(20),
                               {delivery(20, "n"), answer(when, "store", Kind::send, "shop", "n")}}));
    };
    EXPECT_EQ(again_at(110), "permitted");
    EXPECT_EQ(again_at(112), "10 ACK-1");
}

class CarriedAcknowledgementTest : public ValidatorTest {
public:
    CarriedAcknowledgementTest() { parts.parameters = {}; }
    static History reply(Seconds when) {
        return {step(when, "store", "r", Kind::send, "shop"), step(when, "shop", "r", Kind::deliver, "Shop"),
                answer(when, "shop", Kind::send, "store", "r"),
                answer(when, "store", Kind::acknowledge, {}, "r")};
    }
};

TEST_F(CarriedAcknowledgementTest, NeedsAMessageThatLeftAfterTheArrival) {
    set_up({route_to("store")}, {send(0, "m"), send_reply(0, "r")});
    auto const answered = joined({direct(0), pinning(0), reply(0)});
    EXPECT_EQ(verdict(joined({answered, {answer(0, "store", Kind::send, "shop")}})), "permitted");
    EXPECT_EQ(verdict(joined({answered, {answer(0, "shop", Kind::send, "store", "r")}})), "8 ACK-1");
}

TEST_F(CarriedAcknowledgementTest, LeavesTheSeparateOneItsDeadline) {
    set_up({route_to("store")}, {send(0, "m"), send_reply(10, "r")});
    auto const separate_at = [&](Seconds when) {
        return verdict(
            joined({direct(0), reply(10), pinning(10), {answer(when, "store", Kind::send, "shop")}}));
    };
    EXPECT_EQ(separate_at(90), "permitted");
    EXPECT_EQ(separate_at(95), "8 ACK-1");
}

TEST_F(CarriedAcknowledgementTest, LetsTheSeparateOneOutlastAnOutage) {
    set_up({route_to("store")},
           {send(0, "m"), send_reply(10, "r"), down(15, at_store), up(200, at_store), end(400)});
    auto const separate_at = [&](Seconds when) {
        return verdict(
            joined({direct(0), reply(10), pinning(10), {answer(when, "store", Kind::send, "shop")}}));
    };
    EXPECT_EQ(separate_at(200), "permitted");
    EXPECT_EQ(separate_at(295), "8 ACK-1");
}

TEST_F(CarriedAcknowledgementTest, NeitherUsesUpNorRequiresADelayedCopy) {
    set_up({route_to("store")},
           {send(0, "m"), event(2, RouteDropped{{at_store, "msdb"}, "Local"}),
            event(8, RouteCreated{{at_store, "msdb"}, route("Local")}), send_reply(30, "r"), end(400)});
    auto const carried =
        joined({direct(0),
                {step(4, "shop", "m", Kind::send, "store"), step(4, "store", "m", Kind::delay)},
                pinning(5),
                reply(30),
                pinning(30)});
    auto const arrival = [](Seconds when) {
        return joined({{step(when, "store", "m", Kind::duplicate, "Parts")}, pinning(when)});
    };
    EXPECT_EQ(verdict(carried), "permitted");
    EXPECT_EQ(verdict(joined({carried, arrival(64)})), "permitted");
    EXPECT_EQ(verdict(joined({carried, arrival(64), arrival(70)})), "15 FORWARD-2");
}

TEST_F(ValidatorTest, LetsAnAcknowledgementOutlastAnOutageBy90Seconds) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    set_up({route_to("store")}, {send(0, "m"), down(10, at_store), up(20, at_store), end(900)});
    EXPECT_EQ(verdict(joined({direct(0), pinning(110)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), pinning(112)})), "2 ACK-1");

    auto const retried_after = [&](Event const& change) {
        set_up({route_to("store")},
               {send(0, "m"), cut(3), change, down(10, at_store), up(20, at_store), repair(30), end(900)});
        return joined({direct(0), {answer(5, "store", Kind::unreachable, "shop")}});
    };
    EXPECT_EQ(verdict(joined({retried_after(end(7)), pinning(800)})), "3 ACK-1");
    // The database has left the instance that goes down.
    auto const failed = retried_after(fail_over(7));
    parts.events.insert(parts.events.begin() + 2, event(7, RoleChanged{at_store, MirrorRole::mirror}));
    EXPECT_EQ(
        verdict(joined(
            {failed, {answer(800, "spare", Kind::send, "shop"), answer(800, "shop", Kind::pin, guid_1)}})),
        "permitted");
}

class FailoverAcknowledgementTest : public ValidatorTest {
public:
    void fail_over_at(Seconds when) {
        set_up({route_to("store")}, {send(0, "m"), acknowledge(0), fail_over(when), end(900)});
    }
};

TEST_F(FailoverAcknowledgementTest, MayBeLostWithin90Seconds) {
    fail_over_at(91);
    EXPECT_EQ(verdict(direct(0)), "permitted");
    fail_over_at(92);
    EXPECT_EQ(verdict(direct(0)), "missing ACK-1");
}

TEST_F(FailoverAcknowledgementTest, MayOnlyBeDroppedByTheFormerHost) {
    fail_over_at(10);
    EXPECT_EQ(verdict(joined({direct(0), {answer(100, "store", Kind::drop)}})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), {answer(102, "store", Kind::drop)}})), "2 ACK-1");
    EXPECT_EQ(verdict(joined({direct(0), {answer(20, "store", Kind::send, "shop")}})), "2 ACK-1");
    EXPECT_EQ(verdict(joined({direct(0), {answer(20, "hub", Kind::drop)}})), "2 ACK-1");
}

// The reply's acknowledgement takes the mirrored route, on which the spare denies being the principal.
TEST_F(ValidatorTest, ADenialNeitherCreatesNorFulfillsTheObligationToAcknowledge) {
    set_up({mirrored_route()},
           {send(0, "m"), send_reply(5, "r"), acknowledge(10, "r"), acknowledge(10, "r"), end(900)});
    auto const replied =
        joined({{step(0, "shop", "m", Kind::claims, "store")},
                direct(0),
                {step(5, "store", "r", Kind::send, "shop"), step(5, "shop", "r", Kind::deliver, "Shop")}});
    parts.events.insert(parts.events.begin() + 2, {down(7, at_shop), up(8, at_shop)});
    History const denied = {answer(10, "shop", Kind::denies, "spare", "r")};
    History const sent = {answer(10, "shop", Kind::claims, "store", "r"),
                          answer(10, "shop", Kind::send, "store", "r"),
                          answer(10, "store", Kind::acknowledge, {}, "r")};
    EXPECT_EQ(verdict(joined({replied, denied})), "missing MIRROR-2");
    EXPECT_EQ(verdict(joined({replied, denied, denied})), "missing MIRROR-2");
    EXPECT_EQ(verdict(joined({replied, denied, sent})), "permitted");

    // An acknowledgement that could not leave owes no retry.
    parts.events.insert(parts.events.begin() + 4, cut(8));
    parts.events.insert(parts.events.end() - 1, repair(20));
    EXPECT_EQ(verdict(joined({replied,
                              {answer(10, "shop", Kind::no_answer, "store", "r"),
                               answer(30, "shop", Kind::denies, "spare", "r")}})),
              "permitted");
}

// The store has two databases with the service. The second one's acknowledgement leaves last.
TEST_F(ValidatorTest, DoesNotGuessWhichDatabaseOfAnInstanceAcknowledges) {
    parts.parameters = {.resend_after = {5}};
    set_up({route_to("store")}, {send(0, "m"), end(30)});
    parts.instances.pop_back();
    parts.instances[at_store] = instance(
        "store",
        {target(guid_1).routing_by({return_route()}),
         database("Other").identified_by(guid_2).offering({"OrderParts"}).routing_by({return_route()})});
    auto const leaves = answer(20, "store", Kind::send, "shop");
    EXPECT_EQ(verdict(joined({direct(0),
                              direct(5, "m", Kind::duplicate),
                              {step(10, "shop", "m", Kind::send, "store"),
                               step(10, "store", "m", Kind::deliver, "Other")},
                              pinning(20),
                              {leaves, answer(20, "shop", Kind::acknowledge), leaves,
                               answer(20, "shop", Kind::refuse, guid_2)}})),
              "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
