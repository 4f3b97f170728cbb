// Retries, delays and their deadlines (ACK-1, DELAY-1).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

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

TEST_F(ValidatorTest, KeepsAConversationDelayedAfterItsBrokerIsEnabled) {
    Endpoint const shop{at_shop, "Shop"};
    set_up({route_to("store")}, {event(0, BrokerChanged{shop, Broker::disabled}), send(5, "m"),
                                 event(10, BrokerChanged{shop, Broker::enabled}), send(20, "n"), end(100)});
    auto const delayed = step(5, "shop", "m", Kind::delay);
    EXPECT_EQ(verdict(joined({{delayed, step(20, "shop", "n", Kind::delay)}, direct(65), direct(65, "n")})),
              "permitted");
    EXPECT_EQ(verdict(joined({{delayed}, direct(20, "n", Kind::hold), direct(65), {delivery(65, "n")}})),
              "1 DELAY-1");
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

TEST_F(ValidatorTest, UsesTheCurrentIntervalUnlessAnAttemptCanHaveFailed) {
    parts.parameters.resend_after = {10, 400};
    auto const resent_at = [](Seconds when) { return direct(when, "m", Kind::duplicate); };
    set_up({route_to("store")}, {send(0, "m"), end(450)});
    EXPECT_EQ(verdict(joined({direct(0), resent_at(100)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), resent_at(101)})), "2 ACK-1");

    set_up({route_to("store")}, {send(0, "m"), cut(5), repair(15), end(450)});
    EXPECT_EQ(verdict(joined({direct(0), resent_at(410)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), resent_at(420)})), "2 ACK-1");
}

TEST_F(ValidatorTest, DoesNotAdvanceTheIntervalForAQuery) {
    set_up({mirrored_route()}, {send(0, "m"), end(250)});
    History const queries = {step(0, "shop", "m", Kind::denies, "spare"),
                             step(0, "shop", "m", Kind::claims, "store")};
    parts.parameters.resend_after = {200, 5};
    EXPECT_EQ(verdict(joined({queries, direct(0)})), "permitted");
    parts.parameters.resend_after = {5, 200};
    EXPECT_EQ(verdict(joined({queries, direct(0)})), "missing ACK-1");
}

TEST_F(ValidatorTest, AcceptsALateRetryIfTheTimelineEndsBeforeItsDeadline) {
    auto const history = joined({{step(0, "shop", "m", Kind::unreachable, "store")}, direct(400)});
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(30), end(149)});
    EXPECT_EQ(verdict(history), "permitted");
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(30), end(150)});
    EXPECT_EQ(verdict(history), "1 ACK-1");
}

TEST_F(ValidatorTest, ARetryLapsesIfItsMessageIsBlockedAgainByTheDeadline) {
    auto const with_cut_at = [&](Seconds when) {
        set_up({route_to("store")}, {cut(0), send(0, "m"), repair(100), cut(when), end(400)});
        return verdict({step(0, "shop", "m", Kind::unreachable, "store")});
    };
    EXPECT_EQ(with_cut_at(190), "permitted");
    EXPECT_EQ(with_cut_at(191), "missing ACK-1");
}

TEST_F(ValidatorTest, AllowsTheLongestWaitIfTheFirstAttemptMetAnOutage) {
    parts.parameters.resend_after = {10, 300};
    set_up({route_to("store")}, {down(10, at_shop), send(10, "m"), up(10, at_shop), end(320)});
    EXPECT_EQ(verdict(direct(311)), "permitted");
    EXPECT_EQ(verdict(direct(312)), "0 ACK-1");
}

TEST_F(ValidatorTest, APinDoesNotPostponeTheRetryOfAReply) {
    checks = Checks::steps;
    set_up({route_to("store")},
           {send(0, "m"), cut(5), send_reply(10, "r"), repair(20), acknowledge(150), end(200)});
    auto const history =
        joined({direct(0), {step(10, "store", "r", Kind::unreachable, "shop")}, pinning(150)});
    EXPECT_EQ(verdict(history), "missing ACK-1");
    EXPECT_EQ(verdict(joined({history,
                              {step(160, "store", "r", Kind::send, "shop"),
                               step(160, "shop", "r", Kind::deliver, "Shop")}})),
              "permitted");
}

// The target is at the shop for one second, in which a resend needs no step.
TEST_F(ValidatorTest, AllowsTheLongestWaitAfterAnOmittedResendWithinTheInstance) {
    parts.parameters.resend_after = {10, 300};
    set_up({route_to("store")},
           {send(0, "m"), event(50, DatabaseMoved{{at_store, "Parts"}, at_shop}),
            alter_route(50, route("Out").to("OrderParts")), alter_route(51, route_to("store")),
            event(51, DatabaseMoved{{at_shop, "Parts"}, at_store}), end(360)});
    parts.instances[at_store].mirrored_databases.clear();
    parts.instances.pop_back();
    EXPECT_EQ(verdict(joined({direct(0), direct(352, "m", Kind::duplicate)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), direct(353, "m", Kind::duplicate)})), "2 ACK-1");
}

// Message m went to the store, so the shop's own target holds the others. A retry of o needs no step.
TEST_F(ValidatorTest, AnOmittedHoldLeavesTheSideWithoutADelay) {
    auto const check_after = [&](Event const& block, Kind failure, std::string const& object) {
        set_up_local({route_to("store")}, {send(0, "m"), block, send(5, "n"), send(6, "o"),
                                           create_route(10, route("Here").to("OrderParts")), send(400, "p")});
        parts.instances.push_back(instance("store", {target(guid_2)}));
        auto const held = joined(
            {direct(0),
             {step(5, "shop", "n", failure, object), step(6, "shop", "o", failure, object),
              step(65, "shop", "n", Kind::hold, "Parts"), step(300, "shop", "o", Kind::hold, "Parts")}});
        EXPECT_EQ(verdict(held), "permitted");
        EXPECT_THAT(verdict(joined({held, {step(400, "shop", "p", Kind::delay)}})), StartsWith("6 "));
    };
    check_after(drop_route(2, "Out"), Kind::delay, "");
    check_after(cut(2), Kind::unreachable, "store");
}

}  // namespace
}  // namespace ssbroute::validator_test
