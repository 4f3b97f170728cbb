// Merging the logs of several instances.
#include "delivery/judge/log_merge.hpp"

#include <gtest/gtest.h>
#include <vector>

#include "delivery/judge/order_search.hpp"
#include "delivery/judge/tests/fixture.hpp"

namespace ssbroute::validator_test {
namespace {

class LogMergeTest : public ValidatorTest {
public:
    [[nodiscard]] std::vector<std::size_t> order(History const& logs) const {
        auto const timeline = Timeline::create(parts).value();
        return judge::causal_order({timeline, timing}, logs);
    }
    [[nodiscard]] Check searched(History const& logs, Level level = Level::steps,
                                 std::size_t budget = 10'000) const {
        return judge_logs(Timeline::create(parts).value(), profile, logs, {timing, level}, budget).check;
    }

    // The shop sends m to the store and n to the spare, which both are the principal.
    History sends_to_two_principals() {
        set_up({route_to("store"), route("Other").to("OrderParts").at(address_of("spare"))},
               {send(5, "m"), send(5, "n")});
        parts.instances[at_spare].mirrored_databases = {{"Parts", MirrorRole::principal}};
        return {step(5, "shop", "m", Kind::send, "store"), step(5, "shop", "n", Kind::send, "spare")};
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

TEST_F(LogMergeTest, SearchesTheOrderOfDeliveriesAtTwoPrincipals) {
    auto const logs =
        joined({sends_to_two_principals(), {step(5, "spare", "n", Kind::deliver, "Parts"), delivery(5)}});
    for (auto const level : {Level::steps, Level::deliveries})
        EXPECT_EQ(searched(logs, level).verdict, Check::Verdict::permitted);
}

TEST_F(LogMergeTest, RejectsAStepThatNoOrderPermitsAtItsPositionInTheLogs) {
    auto const found =
        searched(joined({{step(5, "spare", "n", Kind::deliver, "Parts")}, sends_to_two_principals()}));
    EXPECT_EQ(found.verdict, Check::Verdict::not_permitted);
    EXPECT_EQ(found.place, 0U);
    EXPECT_FALSE(found.is_undecided);
}

TEST_F(LogMergeTest, CannotTellPastTheBudget) {
    auto const logs =
        joined({sends_to_two_principals(), {step(5, "spare", "n", Kind::deliver, "Parts"), delivery(5)}});
    auto const found = searched(logs, Level::steps, 1);
    EXPECT_TRUE(found.is_undecided);
    EXPECT_THAT(found.reason, StartsWith("cannot tell whether /history/2 is permitted"));
}

TEST_F(LogMergeTest, SearchesTheOrderOfResentCopiesInALoop) {
    set_up({route_to("hub")}, {send(0, "m"), send(0, "n"), end(9)});
    parts.parameters.resend_after = {1, 1, 60};
    parts.parameters.forward_limit = 3;
    parts.instances[at_hub] = forwarder("hub", {route_to("spare")});
    parts.instances[at_spare] = forwarder("spare", {route_to("hub")});
    History shop;
    History hub;
    History spare;
    for (Seconds second = 0; second < 3; ++second)
        for (auto const* message : {"m", "n"}) {
            shop.push_back(step(second, "shop", message, Kind::send, "hub"));
            hub.insert(hub.end(), 2, step(second, "hub", message, Kind::forward, "spare"));
            spare.push_back(step(second, "spare", message, Kind::forward, "hub"));
            spare.push_back(step(second, "spare", message, Kind::discard, "forward count"));
        }
    for (auto const& correct : {joined({shop, hub, spare}), joined({hub, shop, spare})})
        EXPECT_EQ(searched(correct, Level::steps, search_budget(0)).verdict, Check::Verdict::permitted);
    // Without the second message, every order can be refuted.
    parts.events.erase(parts.events.begin() + 1);
    auto logs = joined({hub, shop, spare});
    std::erase_if(logs, [](Observation const& one) { return one.message == "n"; });
    logs.push_back(step(2, "hub", "m", Kind::forward, "spare"));
    auto const found = searched(logs, Level::steps, search_budget(0));
    EXPECT_EQ(found.verdict, Check::Verdict::not_permitted);
    EXPECT_FALSE(found.is_undecided);
}

}  // namespace
}  // namespace ssbroute::validator_test
