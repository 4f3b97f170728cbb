// The simulator's state, which determines everything that can happen next.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "delivery/rules/acknowledgement.hpp"
#include "delivery/rules/delay.hpp"
#include "delivery/rules/dynamic_routing.hpp"
#include "delivery/rules/forwarding_count.hpp"
#include "delivery/rules/mirroring.hpp"
#include "delivery/rules/order.hpp"
#include "delivery/timeline/configuration.hpp"
#include "delivery/timeline/decided.hpp"
#include "delivery/timeline/observation.hpp"
#include "routing/rule.hpp"

namespace ssbroute::delivery {

using MessageNumber = std::uint64_t;

/// One side of a conversation: its database, and the instance that last hosted it. Comparisons ignore the
/// instance.
struct Participant : Incarnation {
    InstanceNumber at = 0;
};

/// A copy of a message, acknowledgement or error that an instance has to route.
struct Flight {
    MessageNumber message = 0;
    Part part = Part::message;
    /// The current instance. An outgoing copy moves with its database.
    InstanceNumber at = 0;
    /// The sending database. Nothing for a copy that arrived from another instance.
    std::optional<DatabaseNumber> origin = std::nullopt;
    std::optional<BrokerIdentifier> to_broker_instance = std::nullopt;
    ForwardingCount forwarded = {};
    /// For an acknowledgement, the database that sent it and that database's identifier.
    std::optional<DatabaseNumber> acknowledged_by = std::nullopt;
    std::optional<BrokerIdentifier> acknowledged_as = std::nullopt;
    Occasion occasion = Occasion::sent;
    /// The number of attempts so far, which determines the retry interval.
    std::size_t tries = 0;
    /// A summary of the previous attempt's steps.
    std::string previous_attempt = {};
    /// The latest attempt that was omitted as a repetition. It does not affect the simulation.
    History omitted_steps = {};
};

/// The purpose of a timer.
enum class WaitingFor : std::uint8_t { matching, sending, acknowledgement, lifetime };
struct Waiting {
    WaitingFor what;
    Flight flight;
    std::size_t conversation = 0;
};
/// The due time, and a serial number that orders timers with the same due time.
using WaitingKey = std::pair<UtcTime, std::uint64_t>;

/// A message that still has a copy somewhere, or that an event may still acknowledge.
struct MessageState {
    std::string id;
    std::size_t conversation = 0;
    SentBy sent_by = SentBy::initiator;
    Participant from = {};
    std::optional<BrokerIdentifier> from_identifier = std::nullopt;
    /// Its sequence number among this side's messages in the conversation.
    std::uint64_t number = 0;
    std::vector<Participant> received_by = {};
    std::size_t copies = 0;
    bool acknowledged = false;
    /// The sender's resend timer.
    std::optional<WaitingKey> kept = std::nullopt;
};

/// A sending side: the initiator, or the target in this database.
using Sender = std::pair<SentBy, Incarnation>;

struct ConversationState {
    Participant initiator;
    std::optional<BrokerIdentifier> initiator_identifier = std::nullopt;
    std::optional<UtcTime> begun_at = std::nullopt;
    ConversationIdentifier identifier = {};
    std::vector<Participant> targets = {};
    /// Targets that were refused. They cannot rejoin the conversation.
    std::set<DatabaseNumber> refused = {};
    /// The timeout of each side that is delayed.
    std::map<Sender, UtcTime> delays = {};
    std::map<Sender, std::uint64_t> sent = {};
    /// Keyed by stream: the receiving database and the sender.
    std::map<std::pair<DatabaseNumber, Sender>, ReceivedMessages> received = {};
    /// Held messages, by stream and sequence number.
    std::map<std::pair<std::pair<DatabaseNumber, Sender>, std::uint64_t>, MessageNumber> held = {};
    bool ended = false;
};

struct NetworkState {
    UtcTime now;
    std::size_t events = 0;      // the number of events applied
    std::uint64_t repeated = 0;  // the messages already sent by the next event, if it has a count
    std::deque<Flight> flights = {};
    std::map<WaitingKey, Waiting> waiting = {};
    std::uint64_t waited = 0;
    std::map<MessageNumber, MessageState> messages = {};
    MessageNumber sent = 0;
    /// Only the conversations that have begun.
    std::map<std::size_t, ConversationState> conversations = {};
    /// By instance, table and route.
    std::map<std::tuple<InstanceNumber, DatabaseNumber, std::string>, Mirroring> mirrored = {};
    std::map<InstanceNumber, RouteRequests> requests = {};
};

/// A key that is equal for two states exactly when they have the same possible futures.
std::string key_of(NetworkState const& state);

}  // namespace ssbroute::delivery
