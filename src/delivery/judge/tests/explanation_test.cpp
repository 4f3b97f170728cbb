// The reason, rules and suggested steps of a rejection.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, NamesTheMissingStepOfAnAcknowledgement) {
    set_up({route_to("store")}, {send(0, "m"), acknowledge(10), end(300)});
    EXPECT_THAT(judged(direct(0)).reason, StartsWith("an acknowledgement was due"));
    EXPECT_THAT(judged(joined({direct(0), {answer(10, "store", Kind::send, "shop")}})).reason,
                StartsWith("a step for the acknowledgement that arrived was due"));

    parts.events.insert(parts.events.begin(), alter_route(0, return_route("hub"), {at_store, "Parts"}));
    parts.instances[at_hub] = forwarder("hub", {return_route()});
    EXPECT_EQ(verdict(joined({direct(0), {answer(10, "store", Kind::send, "hub")}})), "missing FORWARD-2");
}

TEST_F(ValidatorTest, NamesTheMissingStepOfAnError) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    // The earlier outage cannot have lost the error.
    set_up({route_to("hub")}, {down(0, at_hub), up(30, at_hub), send(30, "m"), end(300)});
    parts.instances[at_hub] = forwarder("hub", {return_route(), route("Local")});
    History history = {step(30, "shop", "m", Kind::send, "hub"), step(30, "hub", "m", Kind::drop)};
    EXPECT_EQ(verdict(history), "missing FORWARD-2");
    history.push_back(step(30, "hub", "m", Kind::send, "shop"));
    history.back().part = Part::error;
    EXPECT_EQ(verdict(history), "missing FORWARD-2");
    EXPECT_THAT(suggestions(history), ElementsAre("error FORWARD-2"));
}

TEST_F(ValidatorTest, SaysWhyAMessageCannotBeGivenUp) {
    set_up({route_to("store")}, {send(0, "m"), acknowledge(5), end(30)});
    parts.conversations[0].lifetime = 20;
    auto const gives_up = [](Seconds when, Kind kind = Kind::expire) {
        return History{step(when, "shop", "m", kind)};
    };
    auto const acknowledged = joined({direct(0), pinning(5)});
    EXPECT_EQ(verdict(joined({acknowledged, gives_up(18)})), "4 LOOP-2");
    EXPECT_THAT(judged(joined({acknowledged, gives_up(18)})).reason, HasSubstr("lifetime is not over"));
    EXPECT_THAT(judged(joined({acknowledged, gives_up(18, Kind::error)})).reason, HasSubstr("has not ended"));
    EXPECT_THAT(judged(joined({acknowledged, gives_up(19)})).reason, HasSubstr("was acknowledged before"));
    EXPECT_THAT(judged(joined({direct(0), gives_up(20), gives_up(25)})).reason,
                HasSubstr("already given up"));
}

TEST_F(ValidatorTest, SaysWhyTheSenderCannotTryAgain) {
    set_up({route_to("store")}, {send(0, "m")});
    auto const sent = step(0, "shop", "m", Kind::send, "store");
    EXPECT_THAT(judged({sent, sent}).reason, HasSubstr("turns resending off"));

    set_up({route_to("store")}, {cut(0), send(0, "m")});
    parts.conversations[0].lifetime = 10;
    auto const fails = [](Seconds when) { return step(when, "shop", "m", Kind::unreachable, "store"); };
    EXPECT_THAT(judged({fails(0), fails(60)}).reason, HasSubstr("lifetime is over"));
    EXPECT_THAT(judged({fails(0), step(10, "shop", "m", Kind::expire), fails(60)}).reason,
                HasSubstr("has given up"));
}

TEST_F(ValidatorTest, NamesTheRuleOfAStepThatHasNoCause) {
    set_up({route_to("store")}, {send(0, "m")});
    EXPECT_THAT(judged({route_request(0)}).rules, ElementsAre("MATCH-4", "DYNAMIC-1"));
    EXPECT_EQ(verdict(joined({direct(0), {delivery(0)}})), "2 ORDER-1");
}

TEST_F(ValidatorTest, SuggestsTheRetryOfACopyThatWaitsElsewhere) {
    set_up({route_to("store")}, {cut(0), send(0, "m")});
    EXPECT_THAT(judged({step(0, "shop", "m", Kind::unreachable, "store"), delivery(5)}).instead,
                ElementsAre(step(5, "shop", "m", Kind::unreachable, "store")));
}

TEST_F(ValidatorTest, BlamesThePinOnlyForTheInitiatorsMessages) {
    set_up({route_to("store", guid_1), route_to("depot", guid_2)},
           {send(0, "m"), acknowledge(5), send(10, "n")});
    add_depot();
    auto const misrouted = joined({direct(0), pinning(5), {step(10, "shop", "n", Kind::send, "depot")}});
    EXPECT_EQ(verdict(misrouted), "4 ACK-1");
    EXPECT_THAT(judged(misrouted).instead, ElementsAre(step(10, "shop", "n", Kind::send, "store")));

    // An acknowledgement carries the initiator's identifier, which here equals the pinned one.
    auto const back = [](std::string const& name, std::string identifier) -> Route {
        return route(name).to("Orders").with(std::move(identifier)).at(address_of(name));
    };
    parts.instances = {
        instance(
            "shop",
            {database("Shop").identified_by(guid_1).offering({"Orders"}).routing_by({route_to("store")})}),
        instance("store", {target(guid_1).routing_by({back("shop", guid_1), back("hub", guid_2)})}),
        forwarder("hub", {})};
    parts.events = {send(0, "m"), acknowledge(5), acknowledge(10)};
    EXPECT_EQ(verdict(joined({direct(0), pinning(5), {answer(10, "store", Kind::send, "hub")}})),
              "4 MATCH-1");
}

// The reply can carry a second acknowledgement, so the fault is the address and not a missing copy.
TEST_F(ValidatorTest, ExplainsAStepWithTheOmissionThatGivesItACopy) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    set_up({route_to("store")}, {send(0, "m"), send_reply(10, "r")});
    auto const found = judged(
        joined({direct(0),
                pinning(0),
                {step(10, "store", "r", Kind::send, "shop"), answer(10, "store", Kind::send, "hub")}}));
    EXPECT_FALSE(found.lacks_copy);
    EXPECT_THAT(found.instead, ElementsAre(answer(10, "store", Kind::send, "shop")));
}

}  // namespace
}  // namespace ssbroute::validator_test
