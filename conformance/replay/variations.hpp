// The ways in which a replay varies a golden decision (conformance/timelines.md, "Replayed decisions").
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"
#include "delivery/timeline/event.hpp"

namespace ssbroute::conformance::replays {

using generation::ScenarioParts;

/// The instance of the golden decision, and the one to which its databases move.
inline constexpr delivery::InstanceNumber here = 0;
inline constexpr delivery::InstanceNumber spare = 1;
inline constexpr auto name_of_here = "here";

/// Changes the instance, and then sends messages.
struct Round {
    std::vector<delivery::EventKind> changes = {};
    /// Each begins a conversation. If there is none, the golden message is sent on a new conversation, and
    /// then on an established one.
    std::vector<Message> messages = {};
};

/// Ends in the golden state, so that another variation can follow. Only a request that has ended stays ended.
struct Variation {
    /// For example, `route2-dropped` and `dropped`.
    std::string word;
    std::string kind;
    /// Their lifetimes assume that these are the first rounds.
    std::vector<Round> rounds;
    /// Sends a message that differs from the golden one in one member, and then the golden one.
    bool is_twin = false;
    /// What it changes.
    std::string database = {};
    std::optional<Route> route = std::nullopt;
};

UtcTime start_of(std::size_t round);
Address address_of(std::string const& host);
BrokerIdentifier identifier_numbered(std::size_t number);
/// The identifier of the database that answers at an address, unless a route or a message names another.
BrokerIdentifier identifier_at(Address const& address);

/// Gives the instance an address and each database an identifier. A lifetime ends a day before or after the
/// start.
ScenarioParts normalized(ScenarioParts golden);
/// Released ids use their words, so an existing variation must not change.
std::vector<Variation> variations_of(ScenarioParts const& golden);
/// Consecutive twins share their rounds.
std::vector<Round> rounds_of(std::vector<Variation> const& variations);

}  // namespace ssbroute::conformance::replays
