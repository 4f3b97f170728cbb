// Copies that arrive where no side, or only an ended one, awaits them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, AStrayReplyIsADuplicateFromTheSecondTimeOn) {
    set_up({route_to("store")},
           {alter_route(0, return_route("copy"), {at_store, "Parts"}), send(0, "m"), send_reply(10, "r")});
    parts.instances[at_hub] = instance("copy", {database("Old").identified_by(guid_3).offering({"Orders"})});
    parts.parameters.resend_after = {60};
    auto const arrives = [](Seconds when, Kind kind, std::string object = {}) {
        return History{step(when, "store", "r", Kind::send, "copy"),
                       step(when, "copy", "r", kind, std::move(object))};
    };
    auto const first = joined({direct(0), arrives(10, Kind::stray, "Old")});
    EXPECT_EQ(verdict(first), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), arrives(10, Kind::drop)})), "permitted");
    EXPECT_EQ(verdict(joined({direct(0), arrives(10, Kind::discard)})), "permitted");
    EXPECT_THAT(verdict(joined({direct(0), arrives(10, Kind::duplicate, "Old")})), StartsWith("3 "));
    EXPECT_EQ(verdict(joined({first, arrives(20, Kind::duplicate, "Old")})), "permitted");
}

TEST_F(ValidatorTest, AnInitiatorMustAcceptTheReplyOfATargetThatHasSinceEnded) {
    set_up({route_to("store")}, {send(0, "m"), send_reply(10, "r"), restore(10)});
    auto const sent = joined({direct(0), {step(10, "store", "r", Kind::send, "shop")}});
    EXPECT_EQ(verdict(joined({sent, {step(10, "shop", "r", Kind::deliver, "Shop")}})), "permitted");
    EXPECT_THAT(verdict(joined({sent, {step(10, "shop", "r", Kind::drop)}})), StartsWith("3 "));
}

TEST_F(ValidatorTest, APinExcusesNoDropOfAMessageOrItsAcknowledgement) {
    set_up({route_to("store")}, {send(0, "m"), acknowledge(5), send(10, "n"), acknowledge(20, "n")});
    auto const pinned = joined({direct(0), pinning(5)});
    EXPECT_THAT(
        verdict(joined(
            {pinned, {step(10, "shop", "n", Kind::send, "store"), step(10, "store", "n", Kind::drop)}})),
        StartsWith("5 "));
    auto const answered = joined({pinned, direct(10, "n"), {answer(20, "store", Kind::send, "shop", "n")}});
    EXPECT_EQ(verdict(joined({answered, {answer(20, "shop", Kind::acknowledge, {}, "n")}})), "permitted");
    EXPECT_THAT(verdict(joined({answered, {answer(20, "shop", Kind::drop, {}, "n")}})), StartsWith("7 "));
}

TEST_F(ValidatorTest, AMessageMayBeStrayAtARefusedTarget) {
    set_up({route_to("store")}, {send(0, "m"), alter_route(5, route_to("depot")), send(10, "n"),
                                 send(20, "o"), acknowledge(20), acknowledge(20, "n")});
    add_depot();
    auto const after = [&](Kind rejection) {
        return verdict(
            joined({direct(0),
                    {step(10, "shop", "n", Kind::send, "depot"), step(10, "depot", "n", Kind::hold, "Parts"),
                     step(20, "shop", "o", Kind::send, "depot")},
                    pinning(20),
                    {answer(20, "depot", Kind::send, "shop", "n"), answer(20, "shop", rejection, guid_2, "n"),
                     step(20, "depot", "o", Kind::stray, "Parts")}}));
    };
    EXPECT_EQ(after(Kind::refuse), "permitted");
    profile.prefer(ReadingOverTime::second_acknowledgement, 1);
    EXPECT_THAT(after(Kind::ignore), StartsWith("9 "));
}

TEST_F(ValidatorTest, AnEndedSideMayTreatEveryAcknowledgementAsStray) {
    set_up({route_to("store")}, {send(0, "m"), acknowledge(20), acknowledge(200)});
    parts.conversations[0].lifetime = 10;
    auto const arrives = [](Seconds when, Kind kind) {
        return History{answer(when, "store", Kind::send, "shop"), answer(when, "shop", kind, "Shop")};
    };
    EXPECT_EQ(verdict(joined({direct(0), arrives(20, Kind::stray), arrives(200, Kind::stray)})), "permitted");
    EXPECT_THAT(suggestions(joined({direct(0), arrives(20, Kind::deliver)})),
                ElementsAre("pin ACK-1", "discard LOOP-2"));
}

}  // namespace
}  // namespace ssbroute::validator_test
