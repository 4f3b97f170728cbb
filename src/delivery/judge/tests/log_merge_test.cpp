// Merging the logs of several instances.
#include "delivery/judge/log_merge.hpp"

#include <gtest/gtest.h>
#include <vector>

#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

class LogMergeTest : public ValidatorTest {
public:
    [[nodiscard]] std::vector<std::size_t> order(History const& logs) const {
        auto const timeline = Timeline::create(parts).value();
        return judge::causal_order({timeline, timing}, logs);
    }
};

TEST_F(LogMergeTest, PutsEachHopAfterItsSend) {
    set_up({route_to("hub")}, {send(5, "m")});
    EXPECT_THAT(order({delivery(4), step(5, "hub", "m", Kind::forward, "store"),
                       step(5, "shop", "m", Kind::send, "hub")}),
                ElementsAre(2, 1, 0));
}

TEST_F(LogMergeTest, DoesNotWaitForASendBeyondTheTolerance) {
    set_up({route_to("store")}, {send(5, "m")});
    EXPECT_THAT(order({step(6, "shop", "m", Kind::send, "store"), delivery(4)}), ElementsAre(1, 0));
}

TEST_F(LogMergeTest, KeepsTheOrderOfAnInstanceAndEveryUnknownStep) {
    set_up({route_to("store")}, {send(5, "m")});
    EXPECT_THAT(order({delivery(9), delivery(5, "unknown"), step(7, "nowhere", "m", Kind::send, "store")}),
                ElementsAre(2, 0, 1));
}

TEST_F(LogMergeTest, BreaksACycleAtTheStepThatHasACopy) {
    set_up({route_to("hub")}, {send(5, "m")});
    auto const out = step(5, "hub", "m", Kind::forward, "spare");
    auto const back = step(4, "spare", "m", Kind::forward, "hub");
    EXPECT_THAT(order({back, back, out, out, step(5, "shop", "m", Kind::send, "hub")}),
                ElementsAre(4, 2, 0, 3, 1));
}

TEST_F(LogMergeTest, PutsACoveredMessageAfterTheAcknowledgementOfAnother) {
    set_up({route_to("store")}, {send(0, "m"), send(0, "n")});
    EXPECT_THAT(order({answer(4, "shop", Kind::acknowledge), answer(5, "store", Kind::send, "shop", "n")}),
                ElementsAre(1, 0));
}

TEST_F(LogMergeTest, PutsAnAcknowledgementAfterTheSendIfTheArrivalIsOmitted) {
    set_up({route_to("store")}, {send(5, "m")});
    EXPECT_THAT(order({answer(4, "store", Kind::send, "shop"), step(5, "shop", "m", Kind::send, "store")}),
                ElementsAre(1, 0));
}

TEST_F(LogMergeTest, DoesNotUseTheCopyOfAnOmittedArrivalAgain) {
    set_up({route_to("hub")}, {send(0, "m")});
    auto const out = step(5, "hub", "m", Kind::forward, "store");
    auto const back = answer(5, "store", Kind::send, "hub");
    EXPECT_THAT(order({back, step(5, "store", "m", Kind::duplicate, "Parts"), back, out,
                       answer(5, "hub", Kind::forward, "shop"), out}),
                ElementsAre(3, 0, 4, 5, 1, 2));
}

TEST_F(LogMergeTest, PutsTheFormerPrincipalFirst) {
    set_up({mirrored_route()}, {send(5, "m"), fail_over(5), send(5, "n")});
    EXPECT_THAT(order({step(4, "spare", "n", Kind::deliver, "Parts"), delivery(5)}), ElementsAre(1, 0));
}

TEST_F(LogMergeTest, PutsAnAcknowledgementAfterTheArrivalAtTheOtherPrincipal) {
    set_up({mirrored_route()}, {send(5, "m")});
    parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
    EXPECT_THAT(order({answer(4, "spare", Kind::send, "shop"), delivery(5)}), ElementsAre(1, 0));
}

}  // namespace
}  // namespace ssbroute::validator_test
