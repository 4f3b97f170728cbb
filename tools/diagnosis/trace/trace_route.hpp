// One message, end to end over instances, and the reply back.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "delivery/simulation/histories.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

/// How far something got.
enum class Arrival : std::uint8_t { delivered, waiting, dropped, looping, not_sent };

/// The way of a message, an acknowledgement or a reply.
struct Leg {
    Arrival arrival = Arrival::not_sent;
    History hops = {};
    /// The first hop that is to blame, in `hops`; nothing where it arrived.
    std::optional<std::size_t> to_blame = std::nullopt;
};

struct RouteTrace {
    Leg message;
    Leg acknowledgement;
    Leg reply;

    [[nodiscard]] bool arrives() const {
        return message.arrival == Arrival::delivered && acknowledgement.arrival == Arrival::delivered &&
               reply.arrival == Arrival::delivered;
    }
};

/// Whether the event changes the network as a message finds it.
inline bool bears_on_network(EventKind const& event) {
    return changes_network(event) || std::holds_alternative<RequestEnded>(event);
}

/// Every permitted way of one message of `conversation`, begun at `at` in the network as it is after the
/// events until then and the failure of a link, and of the reply to it. Nothing is tried again.
struct RouteTraces {
    std::vector<RouteTrace> traces;
    Histories::End end = Histories::End::complete;
};
Expected<RouteTraces> trace_route(Timeline const& timeline, Conversation conversation, UtcTime at,
                                  ProfileOverTime const& profile,
                                  std::optional<LinkReach> const& failure = std::nullopt);

}  // namespace ssbroute::delivery
