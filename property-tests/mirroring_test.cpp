// MIRROR-2 to MIRROR-6, on the state machine of one mirrored route. over_time_test.cpp has whole networks.
#include "delivery/rules/mirroring.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

using namespace delivery;

std::string name_of(Side side) { return side == Side::address ? "the address" : "the mirror address"; }

std::string action_text(MirrorActionKind kind, Side side) {
    return (kind == MirrorActionKind::ask ? "query " : "send to ") + name_of(side);
}

// Gives the sender a partner's response, and records it for the counterexample.
void respond(Mirroring& sender, MirrorEvent event, ProfileOverTime const& profile = {}) {
    constexpr std::array responses = {" claims the role", " denies the role", " is unreachable",
                                      " accepts a message"};
    current_run().add_event(name_of(event.side) + responses[static_cast<std::size_t>(event.kind)]);
    sender.happens(event, profile);
}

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
        respond(sender, {kind, action.side}, profile);
    }

    // Losing the wrong principal, hearing both, and the message itself.
    void expect_delivery_soon() {
        auto const before = sent;
        for (int i = 0; i < 8 && sent == before; ++i) act(0);
        std::string const after_eight_actions = sent > before ? "a delivery" : "no delivery";
        REQUIRE_EQ(after_eight_actions, "a delivery");
    }

    // The numbers pick what happens next, so a shorter list is a simpler run.
    void run() {
        for (auto const step : *rc::gen::arbitrary<std::vector<std::uint8_t>>())
            step % 4U == 0 ? change(step / 4U) : act(step / 4U);
    }
};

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
    pair.expect_delivery_soon();
    return pair.sender;
}

std::vector<std::string> actions_of(Mirroring const& sender) {
    std::vector<std::string> actions;
    for (auto const& action : sender.permitted({})) actions.push_back(action_text(action.kind, action.side));
    return actions;
}

// Asserts that the sender has only this action, and gives it the partner's response.
void expect_only(Mirroring& sender, MirrorActionKind kind, Side side, MirrorEventKind response) {
    REQUIRE_EQ(actions_of(sender), std::vector{action_text(kind, side)});
    respond(sender, {response, side});
}

void expect_action(Mirroring const& sender, MirrorActionKind kind, Side side, bool is_permitted) {
    auto const agrees = [&](std::vector<std::string> const& actions, std::string const& action) {
        return (std::find(actions.begin(), actions.end(), action) != actions.end()) == is_permitted;
    };
    REQUIRE_RELATION(agrees, is_permitted ? "may " : "must not ", actions_of(sender),
                     action_text(kind, side));
}

PROPERTY(UntilTheFirstDeliveryBothAddressesAreQueried, "MIRROR-2", at_least(40)) {
    Mirroring sender;
    auto const first = any_side();
    // Without a claim, both are queried again.
    for (auto rounds = *rc::gen::element(0, 0, 1, 3); rounds > 0; --rounds) {
        interest.when(true);
        expect_action(sender, MirrorActionKind::ask, first, true);
        respond(sender, {any_failure(), first});
        expect_only(sender, MirrorActionKind::ask, other(first), any_failure());
    }
    auto const principal = any_side();
    for (auto const side : {first, other(first)}) {
        expect_action(sender, MirrorActionKind::ask, side, true);
        expect_action(sender, MirrorActionKind::send, side, false);
        respond(sender, {side == principal ? MirrorEventKind::claims : any_failure(), side});
        expect_action(sender, MirrorActionKind::send, side, side == principal);
    }
    expect_only(sender, MirrorActionKind::send, principal, MirrorEventKind::delivered);
    expect_only(sender, MirrorActionKind::send, principal, MirrorEventKind::delivered);
}

PROPERTY(WhileThePrincipalIsKnownItGetsEveryMessageAndTheMirrorIsNotContacted, "MIRROR-3", at_least(90)) {
    auto const principal = any_side();
    auto sender = after_delivery_to(principal);
    interest.when(true);
    REQUIRE_EQ(sender.permitted({}).front().rule, RuleOverTime::mirror_3);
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
    expect_action(sender, MirrorActionKind::send, other(principal), claims);
    expect_action(sender, MirrorActionKind::send, principal, false);
    for (int i = 0; claims && i < 3; ++i)
        expect_only(sender, MirrorActionKind::send, other(principal), MirrorEventKind::delivered);
}

PROPERTY(NothingIsSentToAPartnerThatDoesNotTakeOver, "MIRROR-5", at_least(90)) {
    auto const principal = any_side();
    auto sender = after_delivery_to(principal);
    expect_only(sender, MirrorActionKind::send, principal, MirrorEventKind::unreachable);
    expect_only(sender, MirrorActionKind::ask, other(principal), any_failure());
    interest.when(true);
    expect_action(sender, MirrorActionKind::send, other(principal), false);
}

PROPERTY(WithoutAClaimNothingIsSentAndBothAddressesAreRetriedUntilOneClaims, "MIRROR-6, MIRROR-5",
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

PROPERTY(NothingIsSentToAnAddressThatHasNotClaimedToBeThePrincipal, "MIRROR-2, MIRROR-3, MIRROR-4, MIRROR-5",
         at_least(30)) {
    MirroredPair pair;
    if (*rc::gen::arbitrary<bool>()) {
        current_run().add_event("the reading is both-claim=neither");
        pair.profile.prefer(ReadingOverTime::both_claim, 1);
    }
    pair.run();
    interest.when(pair.sent > 0);
    REQUIRE_EQ(pair.sent_to_silent, 0);
}

PROPERTY(WhenAPrincipalCanBeReachedAMessageIsSentSoon, "MIRROR-2, MIRROR-4, MIRROR-6", at_least(30)) {
    MirroredPair pair;
    pair.run();
    interest.when(pair.sender.principal().has_value());
    auto const side = *rc::gen::inRange<std::size_t>(0, 2);
    pair.up[side] = true;
    pair.principal = {side == 0, side == 1};
    pair.expect_delivery_soon();
}

}  // namespace
}  // namespace ssbroute::testing
