// MIRROR-2 to MIRROR-6, on the state machine of one mirrored route. over_time_test.cpp has whole networks.
#include "delivery/rules/mirroring.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

using namespace delivery;

// A mirrored pair, and a sender that takes one permitted action after the other.
struct MirroredPair {
    std::array<bool, 2> up = {true, true};
    std::array<bool, 2> principal = {true, false};
    std::array<bool, 2> has_claimed = {false, false};  // in its last answer
    Mirroring sender = {};
    ProfileOverTime profile = {};
    int sent = 0;
    int sent_to_silent = 0;

    void change(std::uint8_t what) {
        auto const side = what % 2U;
        if (what % 3U == 0)
            up[side] = !up[side];
        else
            principal = {side == 0 && what % 5U != 0, side == 1 && what % 5U != 0};
    }

    void act(std::uint8_t which) {
        auto const actions = sender.permitted(profile);
        auto const action = actions[which % actions.size()];
        auto const side = static_cast<std::size_t>(action.side);
        bool const sends = action.kind == MirrorActionKind::send;
        if (sends && !has_claimed[side]) ++sent_to_silent;
        auto kind = MirrorEventKind::unreachable;
        if (up[side] && principal[side]) kind = sends ? MirrorEventKind::delivered : MirrorEventKind::claims;
        if (up[side] && !principal[side]) kind = MirrorEventKind::denies;
        if (kind == MirrorEventKind::delivered) ++sent;
        has_claimed[side] = up[side] && principal[side];
        sender.happens({kind, action.side}, profile);
    }

    // The numbers pick what happens next, so a shorter list is a simpler run.
    void run() {
        for (auto const step : *rc::gen::arbitrary<std::vector<std::uint8_t>>())
            step % 4U == 0 ? change(step / 4U) : act(step / 4U);
    }
};

PROPERTY(NothingIsSentToAnAddressThatHasNotClaimedToBeThePrincipal, "MIRROR-2, MIRROR-3, MIRROR-4, MIRROR-5",
         at_least(30)) {
    MirroredPair pair;
    if (*rc::gen::arbitrary<bool>()) pair.profile.prefer(ReadingOverTime::both_claim, 1);
    pair.run();
    interest.when(pair.sent > 0);
    RC_ASSERT(pair.sent_to_silent == 0);
}

PROPERTY(WhenAPrincipalCanBeReachedAMessageIsSentSoon, "MIRROR-2, MIRROR-4, MIRROR-6", at_least(30)) {
    MirroredPair pair;
    pair.run();
    interest.when(pair.sender.principal().has_value());
    auto const side = *rc::gen::inRange<std::size_t>(0, 2);
    pair.up[side] = true;
    pair.principal = {side == 0, side == 1};
    auto const sent = pair.sent;
    // Losing the wrong principal, hearing both, and the message itself.
    for (int i = 0; i < 8 && pair.sent == sent; ++i) pair.act(0);
    RC_ASSERT(pair.sent > sent);
}

Side any_side() { return *rc::gen::element(Side::address, Side::mirror_address); }

MirrorEventKind any_failure() {
    return *rc::gen::element(MirrorEventKind::unreachable, MirrorEventKind::denies);
}

// A sender with any history, whose last message was delivered to this partner.
Mirroring after_delivery_to(Side principal) {
    MirroredPair pair;
    pair.run();
    pair.up = {true, true};
    pair.principal = {principal == Side::address, principal == Side::mirror_address};
    auto const sent = pair.sent;
    for (int i = 0; i < 8 && pair.sent == sent; ++i) pair.act(0);
    RC_ASSERT(pair.sent > sent);
    return pair.sender;
}

// Asserts that the sender has only this action, and gives it the partner's response.
void expect_only(Mirroring& sender, MirrorActionKind kind, Side side, MirrorEventKind response) {
    auto const actions = sender.permitted({});
    RC_ASSERT(actions.size() == 1U);
    RC_ASSERT(actions.front().kind == kind);
    RC_ASSERT(actions.front().side == side);
    sender.happens({response, side}, {});
}

bool may(Mirroring const& sender, MirrorActionKind kind, Side side) {
    auto const actions = sender.permitted({});
    return std::any_of(actions.begin(), actions.end(),
                       [&](MirrorAction const& one) { return one.kind == kind && one.side == side; });
}

PROPERTY(UntilTheFirstDeliveryBothAddressesAreQueried, "MIRROR-2", at_least(40)) {
    Mirroring sender;
    auto const first = any_side();
    // Without a claim, both are queried again.
    for (auto rounds = *rc::gen::element(0, 0, 1, 3); rounds > 0; --rounds) {
        interest.when(true);
        RC_ASSERT(may(sender, MirrorActionKind::ask, first));
        sender.happens({any_failure(), first}, {});
        expect_only(sender, MirrorActionKind::ask, other(first), any_failure());
    }
    auto const principal = any_side();
    for (auto const side : {first, other(first)}) {
        RC_ASSERT(may(sender, MirrorActionKind::ask, side));
        RC_ASSERT(!may(sender, MirrorActionKind::send, side));
        sender.happens({side == principal ? MirrorEventKind::claims : any_failure(), side}, {});
        RC_ASSERT(may(sender, MirrorActionKind::send, side) == (side == principal));
    }
    expect_only(sender, MirrorActionKind::send, principal, MirrorEventKind::delivered);
    expect_only(sender, MirrorActionKind::send, principal, MirrorEventKind::delivered);
}

PROPERTY(WhileThePrincipalIsKnownItGetsEveryMessageAndTheMirrorIsNotContacted, "MIRROR-3", at_least(90)) {
    auto const principal = any_side();
    auto sender = after_delivery_to(principal);
    interest.when(true);
    RC_ASSERT(sender.permitted({}).front().rule == RuleOverTime::mirror_3);
    for (int i = 0; i < 3; ++i)
        expect_only(sender, MirrorActionKind::send, principal, MirrorEventKind::delivered);
}

PROPERTY(WhenThePrincipalIsLostTheOtherPartnerGetsMessagesIfItClaimsTheRole, "MIRROR-4, MIRROR-3, MIRROR-5",
         at_least(35)) {
    auto const principal = any_side();
    auto sender = after_delivery_to(principal);
    expect_only(sender, MirrorActionKind::send, principal, any_failure());
    RC_ASSERT(!mirror_4(sender.facts()));  // The other partner has not claimed the role yet.
    bool const claims = *rc::gen::arbitrary<bool>();
    expect_only(sender, MirrorActionKind::ask, other(principal),
                claims ? MirrorEventKind::claims : any_failure());
    interest.when(claims);
    RC_ASSERT(may(sender, MirrorActionKind::send, other(principal)) == claims);
    RC_ASSERT(!may(sender, MirrorActionKind::send, principal));
    for (int i = 0; claims && i < 3; ++i)
        expect_only(sender, MirrorActionKind::send, other(principal), MirrorEventKind::delivered);
}

PROPERTY(WithoutAClaimNothingIsSentAndBothAddressesAreRetriedUntilOneClaims, "MIRROR-5, MIRROR-6",
         at_least(50)) {
    auto const principal = any_side();
    auto sender = after_delivery_to(principal);
    expect_only(sender, MirrorActionKind::send, principal, any_failure());
    // Neither rule applies before the other partner has been queried.
    RC_ASSERT(!mirror_5(sender.facts()) && !mirror_6(sender.facts()));
    expect_only(sender, MirrorActionKind::ask, other(principal), any_failure());
    auto next = principal;
    for (auto retries = *rc::gen::element(0, 1, 2, 3, 6); retries > 0; --retries) {
        interest.when(true);
        expect_only(sender, MirrorActionKind::ask, next, any_failure());
        next = other(next);
    }
    expect_only(sender, MirrorActionKind::ask, next, MirrorEventKind::claims);
    expect_only(sender, MirrorActionKind::send, next, MirrorEventKind::delivered);
}

}  // namespace
}  // namespace ssbroute::testing
