// Runs a timeline, one step after the other in virtual time.
#pragma once

#include "delivery/simulation/moment.hpp"
#include "delivery/simulation/network_state.hpp"
#include "delivery/timeline/timeline.hpp"
#include "routing/arbiter.hpp"

namespace ssbroute::delivery {

/// What is due at one instant happens in this order: what is on its way, the events, what has waited. What is
/// sent together leaves together. Links take no time. An event that a history gives no occasion for, such as
/// a reply to a message that was not delivered, does nothing.
class Network {
public:
    Network(Timeline const& timeline, ProfileOverTime profile, Statuses statuses = Statuses::left_out)
        : timeline_(timeline), profile_(profile), statuses_(statuses) {}

    [[nodiscard]] NetworkState start() const;
    /// One step: a decision about one message, or an event. False if nothing is left until the last event.
    bool step(NetworkState& state, Arbiter& arbiter, Listener const& listener) const;
    /// The input of the next step's routing decision, if it has one.
    [[nodiscard]] std::optional<Scenario> next_decision(NetworkState state) const;
    /// The messages that are still queued after the last step.
    [[nodiscard]] Backlog backlog(NetworkState& state) const;

private:
    Timeline const& timeline_;
    ProfileOverTime profile_;
    Statuses statuses_;
};

}  // namespace ssbroute::delivery
