// Networks for properties, and their histories. A counterexample shows every timeline that is run here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "conformance/generation/timelines/networks.hpp"
#include "delivery/simulation/histories.hpp"
#include "support/shrinking_dice.hpp"

namespace ssbroute::testing {

using namespace delivery;
using namespace generation;

// In the canonical spelling, which histories use.
inline constexpr auto address_of_a = "tcp://a.example:4022";
inline constexpr auto address_of_b = "tcp://b.example:4022";
inline constexpr auto address_of_c = "tcp://c.example:4022";

Timeline built(TimelineParts parts);
/// Like `draw_network`, but shrinking can remove any event.
TimelineParts any_network(ShrinkingDice& dice, NetworkFocus focus);
/// Instances b and c forward every message to each other.
TimelineParts forwarding_loop(Dice& dice);
/// Instances b and c are partners, of which only this one is the principal.
TimelineParts mirrored_network(Dice& dice, InstanceNumber principal);

Route catch_all_route(std::string const& address);
/// At least one second.
Seconds seconds_up_to(Dice& dice, std::size_t most);

/// The preferred answers, except for this one.
template <typename Answer>
ProfileOverTime answering(Answer answer) {
    ProfileOverTime profile;
    profile.prefer(reading_of<Answer>, static_cast<AnswerNumber>(answer));
    return profile;
}

History drawn_from(Timeline const& timeline, std::uint64_t seed, ProfileOverTime const& profile = {});
Histories all_histories(Timeline const& timeline, ProfileOverTime const& profile = {},
                        Bounds const& bounds = {});
/// The judge's verdict: `permitted`, or else its reason.
std::string verdict_on(Timeline const& timeline, History const& history);
/// The same for `check-history --merge-logs`.
std::string merged_verdict_on(Timeline const& timeline, History const& logs);

using Times = std::vector<UtcTime>;

/// When a message, or another of its parts, took steps of this kind.
Times times_of(History const& history, std::string const& message, ObservationKind kind,
               Part part = Part::message);

using Addresses = std::set<std::string>;

/// The addresses that the message is sent to in any of the histories.
Addresses destinations_of(std::vector<History> const& histories, std::string const& message);

}  // namespace ssbroute::testing
