// How a network may be while a recording of it is read.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "delivery/history/recorded_steps.hpp"
#include "delivery/simulation/measure.hpp"
#include "delivery/simulation/network_state.hpp"
#include "delivery/simulation/observation.hpp"

namespace ssbroute::delivery {

/// The network after what was heard, and what has happened then and was not heard yet.
struct Candidate {
    NetworkState state;
    History untold = {};

    /// Adds what has to be heard.
    void add_untold(History told);
    [[nodiscard]] bool has_received(std::string const& message, UtcTime at) const;
};
std::string key_of(Candidate const& candidate);

/// Not everybody sees that a message is held back.
inline bool may_be_left_out(Observation const& one) { return one.kind == ObservationKind::hold; }

/// What happens to a candidate by itself, as time goes by, and by the events of the timeline.
class CandidateSteps {
public:
    CandidateSteps(Measure const& measure, std::size_t& states) : measure_(measure), states_(states) {}

    [[nodiscard]] Measure const& measure() const { return measure_; }
    void count_state() { ++states_; }

    /// Changes of the network that are too long ago not to have happened, lifetimes that are over, and what
    /// has come meanwhile and tells nothing.
    void settle(Candidate& candidate, UtcTime now);
    void end_lifetimes(Candidate& candidate, UtcTime now, std::function<bool(UtcTime)> const& is_over);

    [[nodiscard]] std::optional<std::size_t> next_change(NetworkState const& state) const;
    void happen_at(Candidate& candidate, std::size_t event);
    /// What happened to the network before it was sent has happened.
    void send_one(Candidate& candidate, std::size_t event, std::string const& id);
    void acknowledge(Candidate& candidate, Event const& event);

    /// What comes of a token at a time; with `heard`, as far as that asks for the principal.
    std::vector<Way> ways(NetworkState const& state, Token const& token, UtcTime at,
                          Observation const* heard = nullptr);

private:
    void settle_flights(Candidate& candidate, UtcTime now);
    bool settle_flight(Candidate& candidate, std::size_t number);

    Measure const& measure_;
    std::size_t& states_;
};

}  // namespace ssbroute::delivery
