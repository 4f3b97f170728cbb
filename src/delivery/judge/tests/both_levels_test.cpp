// At the level `steps`, the deliveries are judged too.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

class BothLevelsTest : public ValidatorTest {
public:
    BothLevelsTest() { parts.parameters.resend_after = {60}; }

    [[nodiscard]] bool loses_a_message(History const& history, Level level = Level::steps) const {
        return delivery::check(Timeline::create(parts).value(), profile, history,
                               {timing, level, delivery::Checks::deliveries})
                   .verdict != Check::Verdict::permitted;
    }

    static Observation to_hub(Seconds when) { return step(when, "shop", "m", Kind::send, "hub"); }
    static History discarded(Seconds when, Kind kind = Kind::discard) {
        return {to_hub(when), step(when, "hub", "m", kind)};
    }
};

// The first copy of n may have been held or lost, so its steps alone do not show that a release is due.
TEST_F(BothLevelsTest, RequiresTheDeliveryOfAnAcknowledgedMessage) {
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), cut(0), repair(20), end(900)});
    auto const held =
        joined({{step(0, "shop", "m", Kind::unreachable, "store"), step(0, "shop", "n", Kind::send, "store")},
                direct(60, "n", Kind::hold),
                pinning(60, "n"),
                direct(62),
                {answer(62, "store", Kind::send, "shop"), answer(62, "shop", Kind::acknowledge)}});
    EXPECT_EQ(verdict(joined({held, {delivery(62, "n")}})), "permitted");
    EXPECT_THAT(verdict(held), StartsWith("missing"));
    EXPECT_TRUE(loses_a_message(held));
}

// The hub may still hold its copy with the other identifier, which would absorb each new one.
TEST_F(BothLevelsTest, RejectsAForwarderThatIgnoresEveryResend) {
    set_up({route_to("hub")},
           {cut(0, at_hub), send(0, "m"),
            alter_route(30, route("Out").to("OrderParts").with(guid_1).at(address_of("hub"))),
            repair(100, at_hub), end(600)});
    auto const blocked = [](Seconds when) { return step(when, "hub", "m", Kind::unreachable, "store"); };
    History history = {to_hub(0), blocked(0), to_hub(60), blocked(60), step(110, "hub", "m", Kind::discard)};
    for (Seconds when = 120; when <= 600; when += 60) history.push_back(to_hub(when));
    EXPECT_EQ(verdict(history), "missing ACK-1");
    EXPECT_THAT(judged(history).instead, ElementsAre(delivery(260)));
}

TEST_F(BothLevelsTest, ADiscardRestartsTheQuietPeriod) {
    for (auto const kind : {Kind::discard, Kind::drop}) {
        auto const history = joined({discarded(0, kind), discarded(80, kind)});
        set_up({route_to("hub")}, {send(0, "m"), end(229)});
        EXPECT_EQ(verdict(history), "permitted");
        EXPECT_EQ(deliveries(history), "missing ACK-1");
        set_up({route_to("hub")}, {send(0, "m"), end(230)});
        EXPECT_TRUE(loses_a_message(history));
    }
}

TEST_F(BothLevelsTest, ADiscardDoesNotExcuseAnEarlierQuietPeriodOrAnotherMessage) {
    set_up({route_to("hub")}, {send(0, "m"), send(0, "n"), end(200)});
    EXPECT_FALSE(loses_a_message(discarded(152)));
    EXPECT_TRUE(loses_a_message(discarded(153)));
    EXPECT_TRUE(loses_a_message({step(100, "store", "n", Kind::discard)}));
    EXPECT_TRUE(loses_a_message({answer(100, "hub", Kind::discard, {}, "n")}));
}

TEST_F(BothLevelsTest, OnlyTheFirstPinRestartsTheQuietPeriod) {
    auto const pins = joined({pinning(100, "n"), pinning(200, "n")});
    set_up({route_to("store")}, {cut(0), send(0, "m"), send(0, "n"), repair(10), end(249)});
    EXPECT_FALSE(loses_a_message(pins));
    EXPECT_TRUE(loses_a_message(pins, Level::deliveries));
    parts.events.push_back(end(250));
    EXPECT_TRUE(loses_a_message(pins));
}

TEST_F(BothLevelsTest, OnlyAnErrorThatArrivedExcusesALoss) {
    profile.prefer(ReadingOverTime::unroutable_forward, 1);
    set_up({route_to("hub")}, {send(0, "m"), alter_route(10, route_to("store")), end(900)});
    parts.instances[at_hub] = instance("hub", {});
    auto error = answer(0, "shop", Kind::error);
    error.part = Part::error;
    EXPECT_FALSE(loses_a_message({}, Level::deliveries));
    EXPECT_FALSE(loses_a_message({error}));
    EXPECT_TRUE(loses_a_message({}));
}

TEST_F(BothLevelsTest, AnErrorDoesNotExcuseALossOnAPathThatHasAlreadyFailed) {
    set_up({route_to("store")}, {send(0, "m"), cut(500), end(900)});
    auto const loses_despite_error_at = [&](Seconds when) {
        auto error = answer(when, "shop", Kind::error);
        error.part = Part::error;
        return loses_a_message({error});
    };
    EXPECT_FALSE(loses_despite_error_at(499));
    EXPECT_TRUE(loses_despite_error_at(500));
}

TEST_F(BothLevelsTest, TellsAWrongStepFromALostMessage) {
    parts.parameters.resend_after = {};
    set_up({route_to("store")}, {send(0, "m"), end(300)});
    History const wrong = {step(0, "shop", "m", Kind::delay)};
    EXPECT_EQ(judged(joined({wrong, direct(0)})).verdict, Check::Verdict::not_permitted);
    EXPECT_FALSE(loses_a_message(joined({wrong, direct(0)})));
    EXPECT_TRUE(loses_a_message(wrong));
    EXPECT_TRUE(loses_a_message(joined({wrong, direct(0), direct(1)})));
}

}  // namespace
}  // namespace ssbroute::validator_test
