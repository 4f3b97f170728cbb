// The order of deliveries (ORDER-1).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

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

TEST_F(ValidatorTest, AcceptsADuplicateWithinTheToleranceBeforeTheDelivery) {
    parts.parameters.resend_after = {60};
    set_up({route_to("store")}, {send(0, "m")});
    auto const sent = step(0, "shop", "m", Kind::send, "store");
    EXPECT_EQ(verdict({sent, sent, delivery(1), step(0, "store", "m", Kind::duplicate, "Parts")}),
              "permitted");
}

}  // namespace
}  // namespace ssbroute::validator_test
