// Which of the two instances of a mirrored pair a message is sent to: a state machine over what is heard of
// them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/rules/rule_over_time.hpp"

namespace ssbroute::delivery {

/// The address of a mirrored route, or its mirror address.
enum class Side : std::uint8_t { address, mirror_address };

constexpr Side other(Side side) { return side == Side::address ? Side::mirror_address : Side::address; }

/// What happens to the sender.
enum class MirrorEventKind : std::uint8_t {
    /// The side says that it is the principal.
    claims,
    /// The side says that it is not; of the known principal: that it no longer is.
    denies,
    unreachable,
    /// A message was delivered there.
    delivered,
};
struct MirrorEvent {
    MirrorEventKind kind;
    Side side;
};

enum class MirrorActionKind : std::uint8_t { ask, send };
/// What the sender may do next, and the rule that allows it.
struct MirrorAction {
    MirrorActionKind kind;
    Side side;
    RuleOverTime rule;

    friend bool operator==(MirrorAction const&, MirrorAction const&) = default;
};

/// A partner's latest answer. Accepting a message counts as a claim.
enum class Heard : std::uint8_t { nothing, claims, denies, unreachable };

/// The facts about a mirrored route on which MIRROR-2 to MIRROR-6 depend.
struct MirrorFacts {
    bool has_delivered = false;
    /// The partner that was last identified as the principal, or `nothing` if there is none.
    Heard principal = Heard::nothing;
    Heard other_partner = Heard::nothing;
    /// MIRROR-5 has applied since the principal was identified.
    bool has_withheld = false;
};

// Whether each rule applies.
bool mirror_2(MirrorFacts const& route);
bool mirror_3(MirrorFacts const& route);
bool mirror_4(MirrorFacts const& route);
bool mirror_5(MirrorFacts const& route);
bool mirror_6(MirrorFacts const& route);
bool keeps_last_principal(MirrorFacts const& route, ProfileOverTime const& profile);

/// A sender's record of the facts about one route.
class Mirroring {
public:
    /// What the sender may do; where there are several, any of them. Never empty.
    [[nodiscard]] std::vector<MirrorAction> permitted(ProfileOverTime const& profile) const;
    /// Records the result of a permitted action, and returns the rule that applies to it.
    RuleOverTime happens(MirrorEvent event, ProfileOverTime const& profile);

    [[nodiscard]] MirrorFacts facts() const;
    /// The principal that is known, or was last known.
    [[nodiscard]] std::optional<Side> principal() const { return principal_; }
    [[nodiscard]] Heard heard(Side side) const { return heard_[static_cast<std::size_t>(side)]; }
    /// The partner that MIRROR-6 queries next.
    [[nodiscard]] std::optional<Side> next() const { return next_; }
    /// All that is known, as a number.
    [[nodiscard]] unsigned number() const;

    friend bool operator==(Mirroring const&, Mirroring const&) = default;

private:
    void find_principal(ProfileOverTime const& profile);
    void know(Side principal);

    bool has_delivered_ = false;
    std::array<Heard, 2> heard_{};
    std::optional<Side> principal_;
    std::optional<Side> next_;
};

}  // namespace ssbroute::delivery
