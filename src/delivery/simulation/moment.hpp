// The context of one simulation step: the network, the copies in transit, and the history that it records.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/simulation/network_state.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"
#include "model/scenario.hpp"
#include "routing/arbiter.hpp"

namespace ssbroute::delivery {

/// Receives each step of the history.
using Listener = std::function<void(Observation const&)>;

/// Whether failed attempts get a reason, and delays the status that the transmission queue shows.
enum class Statuses : std::uint8_t { left_out, explained };

class Moment {
public:
    Moment(Timeline const& of_timeline, ProfileOverTime const& with_profile, NetworkState& in_state,
           Arbiter& by_arbiter)
        : timeline(of_timeline), profile(with_profile), state(in_state), arbiter(by_arbiter) {}

    // The state of the network.
    [[nodiscard]] Configuration const& configuration() const { return timeline.after(state.events); }
    [[nodiscard]] Parameters const& parameters() const { return timeline.parameters(); }
    [[nodiscard]] std::optional<BrokerIdentifier> const& identifier_of(Participant const& one) const;
    [[nodiscard]] MessageState& message(Flight const& flight) { return state.messages.at(flight.message); }
    [[nodiscard]] ConversationState& conversation(std::size_t number);
    [[nodiscard]] ConversationState& conversation(Flight const& flight) {
        return conversation(message(flight).conversation);
    }
    [[nodiscard]] std::optional<UtcTime> lives_until(std::size_t number);
    [[nodiscard]] bool is_expired(MessageState const& message) {
        return is_past_lifetime(state.now, lives_until(message.conversation));
    }
    /// Whether a new broker identifier has ended the side.
    [[nodiscard]] bool is_removed(Participant const& side) const {
        return configuration().incarnation(side.database) != side;
    }
    /// Whether the message is acknowledged, or the conversation has ended for its sender.
    [[nodiscard]] bool is_over(MessageState const& message);

    // Copies in transit. They are reference counted, and a message is forgotten after its last copy.
    void launch(Flight flight);
    void wait(UtcTime until, WaitingFor what, Flight flight);
    void release(MessageNumber number);
    /// Ends the stream if the next message in its sequence was lost for good, and releases the held messages.
    void end_stream_if_blocked(std::size_t number, std::pair<DatabaseNumber, Sender> const& stream);
    /// Moves an outgoing flight to the instance that now hosts its database.
    void follow_database(Flight& flight) const;

    // Recording the history. `tell` adds a step, and `passes` notes a rule that was applied.
    Observation& tell(Flight const& flight, ObservationKind kind, std::string object = {},
                      std::string spelled = {});
    Observation& tell(Flight const& flight, ObservationKind kind, Address const& address);
    Observation& tell(Flight const& flight, ObservationKind kind,
                      std::optional<BrokerIdentifier> const& identifier);
    void passes(RuleOverTime rule) { rules_over_time_.insert(rule); }
    /// Discards the recorded steps if they only repeat the flight's previous attempt.
    void omit_repeated_steps(Flight& flight);
    /// Removes and returns the recorded steps.
    [[nodiscard]] History take();

    Timeline const& timeline;
    ProfileOverTime const& profile;
    NetworkState& state;
    Arbiter& arbiter;
    Statuses statuses = Statuses::left_out;
    /// The input and the result of this step's routing decision, if it has one.
    std::optional<Scenario> scenario = std::nullopt;
    Decided decided = {};
    /// The reason for the steps that are recorded next.
    std::string reason = {};

private:
    void forget_if_done(MessageNumber number);
    void forget(MessageNumber number);

    RuleOverTimeSet rules_over_time_;
    History steps_;
};

/// Whether this is the sender's own copy of a message, rather than a forwarded copy, an acknowledgement or an
/// error.
inline bool is_outgoing_message(Flight const& flight) {
    return flight.origin && flight.part == Part::message;
}

inline Sender sender_of(MessageState const& message) { return {message.sent_by, message.from}; }

}  // namespace ssbroute::delivery
