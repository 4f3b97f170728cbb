// The times of steps must agree with their order and their causes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

TEST_F(ValidatorTest, RejectsTimeThatRunsBackwardsInOneConversationAtOneInstance) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), event(0, SendMessage{"other", 1}), end(60)});
    add_second_conversation();
    parts.parameters.resend_after = {60};
    EXPECT_EQ(deliveries({delivery(40), delivery(39, "n"), delivery(3, "other")}), "permitted");
    EXPECT_EQ(deliveries({delivery(40), delivery(38, "n")}), "1 ORDER-1");

    set_up({route_to("store")}, {send(0, "m")});
    auto const resent = [&](std::vector<Seconds> const& times) {
        auto history = direct(0);
        for (auto const when : times) history.push_back(step(when, "shop", "m", Kind::send, "store"));
        return verdict(history);
    };
    EXPECT_EQ(resent({30, 29, 35}), "permitted");
    EXPECT_EQ(resent({30, 29, 28}), "4 ORDER-1");
}

TEST_F(ValidatorTest, RejectsACoveredMessageBeforeTheAcknowledgementArrives) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n"), end(60)});
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    auto const covered_at = [&](Seconds when) {
        return verdict(
            joined({direct(0),
                    direct(0, "n"),
                    {answer(30, "store", Kind::send, "shop", "n"), answer(when, "shop", Kind::acknowledge),
                     answer(30, "shop", Kind::pin, guid_1, "n")}}));
    };
    EXPECT_EQ(covered_at(29), "permitted");
    EXPECT_EQ(covered_at(28), "5 ACK-1");
}

TEST_F(ValidatorTest, RejectsTheAcknowledgementOfAnUnloggedArrivalThatIsStillToCome) {
    set_up({route_to("store")}, {cut(0), send(0, "m"), repair(10), end(60)});
    parts.parameters = {.resend_after = {60}};
    parts.events.insert(parts.events.begin() + 2, send(0, "n"));
    auto const acknowledged_at = [&](Seconds when) {
        return verdict(joined(
            {{step(0, "shop", "m", Kind::unreachable, "store"),
              step(0, "shop", "n", Kind::unreachable, "store"), step(40, "shop", "n", Kind::send, "store"),
              answer(when, "store", Kind::send, "shop", "n"), answer(40, "shop", Kind::pin, guid_1, "n")}}));
    };
    EXPECT_EQ(acknowledged_at(40), "permitted");
    EXPECT_EQ(acknowledged_at(20), "3 ACK-1");
}

// The first message reaches the store at 40 seconds. The second reaches the other principal at 10.
class SecondPrincipalTest : public ValidatorTest {
public:
    SecondPrincipalTest() {
        set_up({route_to("store"), route("Other").to("OrderParts").at(address_of("spare"))},
               {cut(0), send(0, "m"), send(10, "n"), repair(20), end(60)});
        parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    }
    static Observation at_other(Seconds when, Kind kind) { return step(when, "spare", "n", kind, "Parts"); }

    History sent = joined(
        {{step(0, "shop", "m", Kind::unreachable, "store"), step(10, "shop", "n", Kind::send, "spare")},
         direct(40)});
};

TEST_F(SecondPrincipalTest, DeliversNoMessageBeforeItsPredecessor) {
    EXPECT_EQ(verdict(joined({sent, {at_other(10, Kind::deliver)}})), "4 ORDER-1");
    EXPECT_EQ(verdict(joined({sent, {at_other(10, Kind::hold), at_other(20, Kind::deliver)}})), "5 ORDER-1");
    EXPECT_EQ(verdict(joined({sent, {at_other(10, Kind::hold), at_other(39, Kind::deliver)}})), "permitted");
    EXPECT_EQ(deliveries({delivery(40), at_other(38, Kind::deliver)}), "1 ORDER-1");
    EXPECT_EQ(deliveries({delivery(40), at_other(39, Kind::deliver)}), "permitted");
}

TEST_F(SecondPrincipalTest, SeesNoDuplicateBeforeTheFirstArrival) {
    parts.parameters.resend_after = {60};
    EXPECT_EQ(verdict(joined({sent, direct(45, "n"), {at_other(10, Kind::duplicate)}})), "6 ORDER-1");
}

}  // namespace
}  // namespace ssbroute::validator_test
