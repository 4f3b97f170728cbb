#include "delivery/rules/mirroring.hpp"

#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <set>
#include <vector>

namespace {

using namespace ssbroute::delivery;
using testing::ElementsAre;
using testing::UnorderedElementsAre;

constexpr auto one_side = Side::address;
constexpr auto other_side = Side::mirror_address;
constexpr auto claims = MirrorEventKind::claims;
constexpr auto denies = MirrorEventKind::denies;
constexpr auto out_of_reach = MirrorEventKind::unreachable;
constexpr auto delivered = MirrorEventKind::delivered;

MirrorAction ask(Side side, RuleOverTime rule) { return {MirrorActionKind::ask, side, rule}; }
MirrorAction send(Side side, RuleOverTime rule) { return {MirrorActionKind::send, side, rule}; }

Mirroring after(std::vector<MirrorEvent> const& events, ProfileOverTime const& profile = {}) {
    Mirroring pair;
    for (auto const event : events) pair.happens(event, profile);
    return pair;
}

std::vector<MirrorAction> permitted(std::vector<MirrorEvent> const& events,
                                    ProfileOverTime const& profile = {}) {
    return after(events, profile).permitted(profile);
}

TEST(MirroringTest, AtFirstBothAreAsked) {
    EXPECT_THAT(permitted({}), UnorderedElementsAre(ask(one_side, RuleOverTime::mirror_2),
                                                    ask(other_side, RuleOverTime::mirror_2)));
}

TEST(MirroringTest, EverythingIsSentToThePrincipal) {
    EXPECT_THAT(permitted({{claims, one_side}, {denies, other_side}, {delivered, one_side}}),
                ElementsAre(send(one_side, RuleOverTime::mirror_3)));
    EXPECT_THAT(permitted({{denies, one_side}, {claims, other_side}}),
                ElementsAre(send(other_side, RuleOverTime::mirror_3)));
}

TEST(MirroringTest, ThePrincipalThatClaimedFirstMayBeUsedBeforeTheOtherAnswers) {
    EXPECT_THAT(permitted({{claims, other_side}}),
                UnorderedElementsAre(ask(one_side, RuleOverTime::mirror_2),
                                     send(other_side, RuleOverTime::mirror_2)));
}

TEST(MirroringTest, IfNeitherClaimsBothAreAskedAgain) {
    EXPECT_EQ(after({{denies, one_side}, {out_of_reach, other_side}}), Mirroring());
}

TEST(MirroringTest, IfBothClaimEitherIsUsedOrNeither) {
    EXPECT_THAT(permitted({{claims, one_side}, {claims, other_side}}),
                UnorderedElementsAre(send(one_side, RuleOverTime::mirror_2),
                                     send(other_side, RuleOverTime::mirror_2)));
    ProfileOverTime neither;
    neither.prefer(ReadingOverTime::both_claim, 1);
    EXPECT_EQ(after({{claims, one_side}, {claims, other_side}}, neither), Mirroring());
}

std::vector<MirrorEvent> const used = {{claims, one_side}, {denies, other_side}, {delivered, one_side}};

std::vector<MirrorEvent> used_and(std::vector<MirrorEvent> const& events) {
    auto all = used;
    all.insert(all.end(), events.begin(), events.end());
    return all;
}

TEST(MirroringTest, IfThePrincipalIsLostTheOtherIsAsked) {
    EXPECT_THAT(permitted(used_and({{out_of_reach, one_side}})),
                ElementsAre(ask(other_side, RuleOverTime::mirror_4)));
    EXPECT_THAT(permitted(used_and({{denies, one_side}})),
                ElementsAre(ask(other_side, RuleOverTime::mirror_4)));
}

TEST(MirroringTest, TheOtherIsUsedOnceItClaims) {
    EXPECT_THAT(permitted(used_and({{out_of_reach, one_side}, {claims, other_side}})),
                ElementsAre(send(other_side, RuleOverTime::mirror_3)));
}

TEST(MirroringTest, IfItDoesNotClaimNothingIsSentAndBothAreTriedInTurn) {
    EXPECT_THAT(permitted(used_and({{out_of_reach, one_side}, {denies, other_side}})),
                ElementsAre(ask(one_side, RuleOverTime::mirror_6)));
    EXPECT_THAT(
        permitted(used_and({{out_of_reach, one_side}, {denies, other_side}, {out_of_reach, one_side}})),
        ElementsAre(ask(other_side, RuleOverTime::mirror_6)));
}

TEST(MirroringTest, UntilThePrincipalIsBackOrTheOtherClaims) {
    EXPECT_THAT(permitted(used_and({{out_of_reach, one_side}, {denies, other_side}, {claims, one_side}})),
                ElementsAre(send(one_side, RuleOverTime::mirror_3)));
    EXPECT_THAT(permitted(used_and({{out_of_reach, one_side},
                                    {denies, other_side},
                                    {out_of_reach, one_side},
                                    {claims, other_side}})),
                ElementsAre(send(other_side, RuleOverTime::mirror_3)));
}

TEST(MirroringTest, APrincipalThatGaveUpItsRoleIsSentToByTheOtherReadingOnly) {
    auto const given_up = used_and({{denies, one_side}, {denies, other_side}});
    EXPECT_THAT(permitted(given_up), ElementsAre(ask(one_side, RuleOverTime::mirror_6)));
    ProfileOverTime last_principal;
    last_principal.prefer(ReadingOverTime::role_given_up, 1);
    EXPECT_THAT(
        permitted(given_up, last_principal),
        UnorderedElementsAre(ask(one_side, RuleOverTime::mirror_6), send(one_side, RuleOverTime::mirror_3)));
}

TEST(MirroringTest, BeforeAnythingIsDeliveredALostPrincipalIsOnlyOneOfTwoToAsk) {
    EXPECT_THAT(permitted({{claims, one_side}, {denies, other_side}, {out_of_reach, one_side}}),
                ElementsAre(ask(other_side, RuleOverTime::mirror_2)));
}

Heard heard(std::vector<MirrorEvent> const& events, Side side) {
    auto const pair = after(events);
    return pair.heard(side);
}

TEST(MirroringTest, WhatWasHeardIsKept) {
    EXPECT_EQ(heard({{denies, one_side}}, one_side), Heard::denies);
    EXPECT_EQ(heard({{out_of_reach, one_side}}, one_side), Heard::unreachable);
    EXPECT_EQ(heard({{claims, one_side}, {denies, other_side}, {denies, one_side}}, one_side), Heard::denies);
    EXPECT_EQ(heard({{claims, one_side}, {denies, other_side}, {out_of_reach, one_side}}, one_side),
              Heard::unreachable);
}

TEST(MirroringTest, WhatThePrincipalSaidLastCountsWhileBothAreRetried) {
    ProfileOverTime last_principal;
    last_principal.prefer(ReadingOverTime::role_given_up, 1);
    auto const given_up = used_and({{denies, one_side}, {denies, other_side}});
    auto const lost = used_and({{out_of_reach, one_side}, {denies, other_side}});
    auto const and_then = [](std::vector<MirrorEvent> events, std::vector<MirrorEvent> const& more) {
        events.insert(events.end(), more.begin(), more.end());
        return events;
    };
    EXPECT_THAT(permitted(and_then(given_up, {{out_of_reach, one_side}}), last_principal),
                ElementsAre(ask(other_side, RuleOverTime::mirror_6)));
    EXPECT_THAT(
        permitted(and_then(lost, {{denies, one_side}, {out_of_reach, other_side}}), last_principal),
        UnorderedElementsAre(ask(one_side, RuleOverTime::mirror_6), send(one_side, RuleOverTime::mirror_3)));
    EXPECT_EQ(after(and_then(given_up, {{delivered, one_side}})), after(used));

    // That it takes a message says that it is the principal.
    EXPECT_EQ(after(and_then(lost, {{delivered, one_side}})), after(used));
    EXPECT_EQ(after(and_then(given_up, {{claims, one_side}})), after(used));
    EXPECT_EQ(after(and_then(lost, {{out_of_reach, one_side}, {claims, other_side}})),
              after(used_and({{out_of_reach, one_side}, {claims, other_side}})));
}

TEST(MirroringTest, TheFirstDeliveryCountsWhereBothClaim) {
    auto pair = after({{claims, one_side}, {claims, other_side}, {delivered, other_side}});
    EXPECT_TRUE(pair.facts().has_delivered);
    EXPECT_EQ(pair.happens({out_of_reach, other_side}, {}), RuleOverTime::mirror_4);
}

TEST(MirroringTest, TheRuleThatDecidedIsTold) {
    auto pair = after({{claims, one_side}});
    EXPECT_EQ(pair.happens({denies, other_side}, {}), RuleOverTime::mirror_2);
    EXPECT_EQ(pair.happens({out_of_reach, one_side}, {}), RuleOverTime::mirror_2);
}

TEST(MirroringTest, DifferentKnowledgeHasDifferentNumbers) {
    // Everything that can be known: no event leads on from there.
    std::vector<Mirroring> all = {Mirroring()};
    for (std::size_t i = 0; i < all.size(); ++i)
        for (auto const kind : {claims, denies, out_of_reach, delivered})
            for (auto const side : {one_side, other_side}) {
                auto next = all[i];
                next.happens({kind, side}, {});
                if (std::find(all.begin(), all.end(), next) == all.end()) all.push_back(next);
            }
    std::set<unsigned> numbers;
    for (auto const& one : all) numbers.insert(one.number());
    EXPECT_EQ(numbers.size(), all.size());
}

TEST(MirroringTest, ReportsTheRuleForEachAnswerOfAFailover) {
    auto pair = after(used);
    EXPECT_EQ(pair.happens({delivered, one_side}, {}), RuleOverTime::mirror_3);
    EXPECT_EQ(pair.happens({out_of_reach, one_side}, {}), RuleOverTime::mirror_4);
    EXPECT_EQ(pair.happens({denies, other_side}, {}), RuleOverTime::mirror_5);
    EXPECT_EQ(pair.happens({out_of_reach, one_side}, {}), RuleOverTime::mirror_6);
    EXPECT_EQ(pair.happens({claims, other_side}, {}), RuleOverTime::mirror_4);
}

TEST(MirroringTest, ATakeoverNeedsBothALostPrincipalAndAClaim) {
    EXPECT_TRUE(mirror_4({.principal = Heard::denies, .other_partner = Heard::claims}));
    EXPECT_FALSE(mirror_4({.principal = Heard::claims, .other_partner = Heard::claims}));
    EXPECT_FALSE(mirror_4({.principal = Heard::unreachable, .other_partner = Heard::denies}));
}

TEST(MirroringTest, TheLastPrincipalGetsNothingBeforeTheOtherPartnerAnswers) {
    ProfileOverTime last_principal;
    last_principal.prefer(ReadingOverTime::role_given_up, 1);
    EXPECT_THAT(permitted(used_and({{denies, one_side}}), last_principal),
                ElementsAre(ask(other_side, RuleOverTime::mirror_4)));
}

TEST(MirroringTest, ForgetsAPrincipalThatIsLostBeforeTheFirstDelivery) {
    EXPECT_EQ(after({{claims, one_side}, {denies, other_side}, {denies, one_side}}),
              after({{denies, one_side}}));
}

TEST(MirroringTest, WhoClaimsIsKnownWhoeverWasToBeAskedNext) {
    EXPECT_EQ(after(used_and({{out_of_reach, one_side}, {claims, one_side}})), after(used));
    EXPECT_EQ(
        after(used_and({{out_of_reach, one_side}, {denies, other_side}, {claims, other_side}})).principal(),
        other_side);
}

}  // namespace
