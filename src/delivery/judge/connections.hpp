// Failures of connections: "The network" in spec/histories.md.
#pragma once

#include <optional>

#include "delivery/judge/chronology.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery::judge {

constexpr bool is_connection_failure(ObservationKind kind) {
    return kind == ObservationKind::unreachable || kind == ObservationKind::no_answer;
}

/// Whether the connection fails within the tolerance after a copy left in that view.
bool may_lose_in_flight(Chronology const& time, InstanceNumber from, InstanceNumber to, NetworkView left);

/// Whether the address was unreachable within the network timeout before `at`.
bool may_time_out(Chronology const& time, InstanceNumber from, Address const& address, UtcTime at);

/// If the connection to the address failed within the network timeout before `at`, the view just before that.
std::optional<NetworkView> view_before_failure(Chronology const& time, InstanceNumber from,
                                               Address const& address, UtcTime at);

}  // namespace ssbroute::delivery::judge
