#include "delivery/rules/mirroring.hpp"

namespace ssbroute::delivery {

// MIRROR-2. Until a mirrored route has delivered a message, both of its addresses are queried to find the
// principal.
bool mirror_2(MirrorFacts const& route) { return !route.has_delivered; }

// MIRROR-3. While the principal is known, all messages on the route are sent to it, and the mirror is not
// contacted.
bool mirror_3(MirrorFacts const& route) { return route.principal == Heard::claims; }

// MIRROR-4. If the principal is unreachable or reports that it is no longer the principal, messages are sent
// to the other partner, provided that it claims the role.
bool mirror_4(MirrorFacts const& route) {
    return (route.principal == Heard::unreachable || route.principal == Heard::denies) &&
           route.other_partner == Heard::claims;
}

// MIRROR-5. If the principal is unreachable and the other partner does not claim the role, nothing is sent to
// that partner.
//
// Both answers to role-given-up extend this to a principal that denies the role.
bool mirror_5(MirrorFacts const& route) {
    return (route.principal == Heard::unreachable || route.principal == Heard::denies) &&
           (route.other_partner == Heard::unreachable || route.other_partner == Heard::denies);
}

// MIRROR-6. Both addresses are then retried until the principal is reachable or the other partner claims the
// role.
//
// A principal that is reachable but denies the role does not end the retries (role-given-up).
bool mirror_6(MirrorFacts const& route) {
    return route.has_withheld && route.principal != Heard::claims && route.other_partner != Heard::claims;
}

// Part of MIRROR-5. Under role-given-up=last-principal, a principal that denies the role still gets messages.
bool keeps_last_principal(MirrorFacts const& route, ProfileOverTime const& profile) {
    return route.has_delivered && mirror_5(route) && route.principal == Heard::denies &&
           profile.answer<RoleGivenUp>() == RoleGivenUp::last_principal;
}

MirrorFacts Mirroring::facts() const {
    if (!principal_) return {};
    return {has_delivered_, heard(*principal_), heard(other(*principal_)), next_.has_value()};
}

// Part of MIRROR-3. The sender sends to a known principal, and otherwise looks for one.
std::vector<MirrorAction> Mirroring::permitted(ProfileOverTime const& profile) const {
    using Kind = MirrorActionKind;
    auto const route = facts();
    std::vector<MirrorAction> actions;
    if (mirror_3(route)) {
        actions.push_back({Kind::send, *principal_, RuleOverTime::mirror_3});
    } else if (mirror_2(route)) {
        for (auto const side : {Side::address, Side::mirror_address}) {
            if (heard(side) == Heard::nothing) actions.push_back({Kind::ask, side, RuleOverTime::mirror_2});
            if (heard(side) == Heard::claims) actions.push_back({Kind::send, side, RuleOverTime::mirror_2});
        }
    } else if (mirror_6(route)) {
        actions.push_back({Kind::ask, *next_, RuleOverTime::mirror_6});
    } else {
        actions.push_back({Kind::ask, other(*principal_), RuleOverTime::mirror_4});
    }
    if (keeps_last_principal(route, profile))
        actions.push_back({Kind::send, *principal_, RuleOverTime::mirror_3});
    return actions;
}

// Part of MIRROR-4. Each answer can confirm the principal, replace it, or leave the route without one.
RuleOverTime Mirroring::happens(MirrorEvent event, ProfileOverTime const& profile) {
    auto& answer = heard_[static_cast<std::size_t>(event.side)];
    answer = event.kind == MirrorEventKind::denies ? Heard::denies : Heard::claims;
    if (event.kind == MirrorEventKind::unreachable) answer = Heard::unreachable;
    auto const route = facts();
    if (mirror_2(route)) {
        has_delivered_ = event.kind == MirrorEventKind::delivered;
        if (has_delivered_)
            know(event.side);
        else
            find_principal(profile);
        return RuleOverTime::mirror_2;
    }
    if (mirror_6(route)) {
        next_ = other(event.side);
        return RuleOverTime::mirror_6;
    }
    if (mirror_5(route)) {
        next_ = principal_;
        return RuleOverTime::mirror_5;
    }
    if (mirror_3(route) || mirror_4(route)) know(event.side);
    return mirror_3(route) ? RuleOverTime::mirror_3 : RuleOverTime::mirror_4;
}

// Part of MIRROR-2. Once both partners have answered, a single claim identifies the principal. With no claim,
// or with two under both-claim=neither, both are queried again.
void Mirroring::find_principal(ProfileOverTime const& profile) {
    principal_.reset();
    if (heard(Side::address) == Heard::nothing || heard(Side::mirror_address) == Heard::nothing) return;
    bool const first = heard(Side::address) == Heard::claims;
    bool const second = heard(Side::mirror_address) == Heard::claims;
    if (first != second)
        know(first ? Side::address : Side::mirror_address);
    else if (!first || profile.answer<BothClaim>() == BothClaim::neither)
        heard_ = {};
}

// Part of MIRROR-3. The mirror is no longer queried, so its last answer is forgotten.
void Mirroring::know(Side principal) {
    principal_ = principal;
    heard_[static_cast<std::size_t>(other(principal))] = Heard::nothing;
    next_.reset();
}

unsigned Mirroring::number() const {
    unsigned number = has_delivered_ ? 1 : 0;
    for (auto const one : heard_) number = number * 4 + static_cast<unsigned>(one);
    for (auto const side : {principal_, next_})
        number = number * 3 + (side ? static_cast<unsigned>(*side) : 2);
    return number;
}

}  // namespace ssbroute::delivery
