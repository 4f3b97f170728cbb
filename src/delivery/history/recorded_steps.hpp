// The steps of a network that a recording tells of, one by one.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "delivery/simulation/moment.hpp"
#include "delivery/simulation/network_state.hpp"
#include "delivery/simulation/observation.hpp"

namespace ssbroute::delivery {

/// Something that may be done next: the place of what is on its way, or what waits.
struct Token {
    std::size_t flight = 0;
    std::optional<WaitingKey> waiting = std::nullopt;
};
/// Those of a message, or of one part of it; what is on its way comes first.
std::vector<Token> tokens(NetworkState const& state, std::string const& message, std::optional<Part> part);

/// The step of a token. Whoever looks for the principal asks or sends as `heard` says, if that is permitted;
/// without `heard` it does not go on.
void take(Moment& now, Token const& token, Observation const* heard);

/// One way of a step.
struct Way {
    NetworkState after;
    History told = {};
    /// How much of it, from the first on, was told of the last try already.
    std::size_t repeated = 0;
};
std::vector<Way> ways(Timeline const& timeline, ProfileOverTime const& profile, NetworkState const& state,
                      Token const& token, UtcTime at, Observation const* heard = nullptr);

}  // namespace ssbroute::delivery
