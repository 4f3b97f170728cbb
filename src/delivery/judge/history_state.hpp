// The state of messages and conversations, as far as the timeline and the history determine it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "delivery/judge/acknowledgement_log.hpp"
#include "delivery/judge/chronology.hpp"
#include "delivery/judge/decisions.hpp"
#include "delivery/judge/forwarder_log.hpp"
#include "delivery/judge/partner_log.hpp"
#include "delivery/judge/request_log.hpp"
#include "delivery/rules/acknowledgement.hpp"
#include "delivery/rules/forwarding_count.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery::judge {

/// The header fields that a copy may have.
struct Header {
    std::optional<BrokerIdentifier> identifier = std::nullopt;
    /// For an acknowledgement, the database that sent it and its identifier.
    Incarnation acknowledger = {};
    std::optional<BrokerIdentifier> acknowledged_as = std::nullopt;
    /// The range of its forward count.
    ForwardingCount fewest = {};
    ForwardingCount most = {};
    /// For an acknowledgement in transit, when it left its database. The latest, if there are several copies.
    LogPosition left = {};
};

/// An obligation to try a message again.
struct Retry {
    enum class After : std::uint8_t { sending, failure, mirror_failure, delay, window };
    After after;
    /// The last attempt that could fail. After `window`, the `send` event or the opening of the window.
    UtcTime since;
    /// That attempt was delayed, so the matching timeout applies even after a later query.
    bool follows_delay = false;
    /// That attempt was the one at the end of a request, which must not make a new request.
    bool ends_request = false;
};

/// All copies of a message, its acknowledgement or its error in one place. A step does not identify the copy
/// that it uses, so the copies are only counted.
struct Copies {
    Part part;
    /// The sending database. Nothing for copies in transit.
    std::optional<DatabaseNumber> origin;
    InstanceNumber at;
    /// Every header that a copy may have. The sender's copy takes its headers from the conversation instead.
    std::vector<Header> headers = {};
    /// The copies that await their first step, by the time of their arrival or creation.
    std::map<UtcTime, std::size_t> fresh = {};
    /// The times in `fresh` whose copies may have been lost in flight.
    std::set<UtcTime> possibly_lost = {};
    /// The copies that may take a step at any time, and when they were last known to exist.
    std::size_t waiting = 0;
    UtcTime last_seen = never();
    std::optional<UtcTime> last_arrival = std::nullopt;
    /// When the oldest of them was created.
    UtcTime created = never();
    /// How many of the waiting copies are spare acknowledgements, which are gone after `spare_until`.
    std::size_t spare = 0;
    std::optional<UtcTime> spare_until = std::nullopt;
    /// No omitted retry before this time can have reached a new database.
    std::optional<UtcTime> searched_until = std::nullopt;

    /// A message may still be waiting for a retry, even if none is required.
    bool may_be_held = false;
    std::optional<Retry> retry = std::nullopt;
    /// The logged attempts and queries.
    std::size_t attempts = 0;
    /// How often the sender's copy has left. Nothing if the history does not show every attempt as a
    /// departure.
    std::optional<std::size_t> departures = 0;
    /// The start of an attempt on a mirrored route that must end with a send.
    std::optional<UtcTime> unfinished = std::nullopt;
    /// The time of a delayed first attempt that must still request a route.
    std::optional<UtcTime> owes_request = std::nullopt;
    /// The serial number of the request that was pending when they were delayed.
    std::optional<std::size_t> awaited_request = std::nullopt;

    [[nodiscard]] bool is_senders() const { return origin && part == Part::message; }
    [[nodiscard]] bool is_delayed() const { return retry && retry->after == Retry::After::delay; }
    [[nodiscard]] bool has_logged_attempt() const { return attempts > 0 || is_delayed(); }
    [[nodiscard]] bool is_empty() const { return fresh.empty() && waiting == 0; }
    [[nodiscard]] bool exists_by(UtcTime time) const {
        return waiting > 0 ? created <= time : !fresh.empty() && fresh.begin()->first <= time;
    }
    [[nodiscard]] bool may_oldest_be_lost() const {
        return !fresh.empty() && possibly_lost.contains(fresh.begin()->first);
    }
    [[nodiscard]] std::size_t count_fresh() const;
    void add(Header const& header);
    void remove_oldest_fresh();
    void remove_lapsed(UtcTime now);
    /// Turns the oldest fresh copy into a waiting one.
    void start_waiting(UtcTime now);
};

/// The arrival of a message in a database.
struct Receipt {
    Incarnation database;
    InstanceNumber at;
    UtcTime arrived;
    /// False if it was not logged and may have happened elsewhere or later.
    bool is_certain = true;
    bool is_stray = false;
    std::optional<UtcTime> delivered = std::nullopt;
    /// The delivery coincided with a restore, so the database's other incarnation may have had it instead.
    bool is_delivery_in_doubt = false;
    /// The number of the step that logged it, or 0.
    std::size_t step = 0;
};

struct MessageRecord {
    MessageKey key;
    std::size_t conversation;
    SentBy sent_by;
    Incarnation sender;
    InstanceNumber sent_at;
    UtcTime acknowledged_at = never();
    /// When it and all earlier messages of its side had been acknowledged.
    UtcTime all_acknowledged_at = never();
    bool is_given_up = false;
    /// A list, because a step adds copies while it refers to others.
    std::list<Copies> copies = {};
    /// In the order of arrival, which for an omitted step is not the order of discovery.
    std::vector<Receipt> receipts = {};
    /// How many of its `acknowledge` events have been applied.
    std::size_t acknowledge_events = 0;
    /// The last step of an acknowledgement in the database that sent it.
    std::optional<UtcTime> acknowledgement_left = std::nullopt;
    /// Each instance's last `delay` of an acknowledgement or error, which a `drop` may follow.
    std::map<std::pair<Part, InstanceNumber>, UtcTime> responses_delayed = {};
    /// When each forwarder began to discard copies that it could have passed on.
    std::map<std::pair<Part, InstanceNumber>, UtcTime> discarding_since = {};

    [[nodiscard]] bool is_acknowledged() const { return acknowledged_at != never(); }
    [[nodiscard]] Receipt const* receipt(Incarnation database) const;
    Copies& copies_at(Part part, std::optional<DatabaseNumber> origin, InstanceNumber at);
};

/// The initiator or one target, as a sender.
struct SideRecord {
    /// The messages whose last attempt was delayed.
    std::size_t delayed_messages = 0;
    /// When the side was delayed. A later attempt that is not delayed resets it.
    std::optional<UtcTime> delayed_at = std::nullopt;
    /// Whether the delay may have ended without a step: a failing retry need not be logged, and an
    /// acknowledged message is not matched again.
    bool may_resume_silently = false;
    /// When one of its messages last left. That message may carry acknowledgements.
    std::optional<LogPosition> last_departure = std::nullopt;
    /// An error has reached the side. For a refused target, only its own steps show that.
    bool has_error = false;
    /// When it first gave up a message after the lifetime.
    UtcTime expired_at = never();
    /// Its last message that has been delivered.
    std::optional<MessageKey> last_delivered = std::nullopt;

    [[nodiscard]] bool may_be_delayed() const { return delayed_at || delayed_messages > 0; }
};

/// The acknowledgements of one side's messages.
struct SideAcknowledgements {
    /// By the database that sent them.
    std::map<Incarnation, AcknowledgementLog> logs = {};
    /// The messages that may have a copy of an acknowledgement, by the `origin` and `at` that it began with.
    std::map<std::pair<std::optional<DatabaseNumber>, InstanceNumber>, std::set<MessageKey>> index = {};
    /// The acknowledged messages that follow an unacknowledged one.
    std::set<MessageKey> ahead = {};
};

/// A database that a message of the initiator has reached.
struct Target {
    Receipt receipt;
    /// The event that sent that message.
    std::size_t event = 0;
    /// The same for the first message that was delivered there.
    std::optional<std::pair<Receipt, std::size_t>> first_delivery = std::nullopt;
};

/// The `pin` step of an acknowledgement that has already covered a message.
struct DuePin {
    InstanceNumber at = 0;
    Observation step;
    /// The covered message may have reached several targets, so another one may pin instead.
    bool is_ambiguous = false;
};

struct ConversationRecord {
    /// The identifiers that the initiator's next message may carry, and since when.
    std::vector<std::optional<BrokerIdentifier>> identifiers;
    UtcTime identified_at;
    ConversationIdentifier pin = {};
    std::optional<DuePin> due_pin = std::nullopt;
    /// In the order in which they were reached.
    std::vector<Target> targets = {};
    std::map<Incarnation, UtcTime> refused = {};
    /// When an error reached either side.
    UtcTime failed_at = never();
    std::map<std::pair<SentBy, Incarnation>, SideRecord> sides = {};
};

/// The possible senders of a message.
struct Senders {
    std::vector<std::pair<Incarnation, InstanceNumber>> possible;
    /// True if the message was certainly sent.
    bool is_certain = false;
    /// Refused targets, each of which sends the message instead if it has not ended yet.
    std::vector<std::pair<Incarnation, InstanceNumber>> refused = {};
};

/// A copy is an independent checkpoint, so no member may point into another.
class HistoryState {
    std::shared_ptr<Context> context_;

public:
    explicit HistoryState(std::shared_ptr<Context> context);

    ConversationRecord& conversation(MessageRecord const& message) {
        return conversations_[message.conversation];
    }
    SideRecord& side(MessageRecord const& message) {
        return conversation(message).sides[{message.sent_by, message.sender}];
    }
    SideAcknowledgements& acknowledgements(MessageRecord const& message) {
        return acknowledgements_[{message.conversation, message.sent_by, message.sender}];
    }
    [[nodiscard]] Dialog const& dialog(MessageRecord const& message) const {
        return chronology.dialog(message.conversation);
    }
    [[nodiscard]] Parameters const& parameters() const { return chronology.timeline().parameters(); }

    // Sending.
    [[nodiscard]] Senders senders(MessageKey key) const;
    /// Records the message, with the sender's fresh copy.
    MessageRecord& add_message(MessageKey key, Incarnation sender, InstanceNumber at);
    /// Whether the history has mentioned a message of the `send` event.
    [[nodiscard]] bool is_mentioned(std::size_t event) const;
    /// The message that the same side sent before this one in the conversation. A `send` event that may have
    /// done nothing is skipped.
    [[nodiscard]] std::optional<MessageKey> predecessor(MessageRecord const& message) const {
        return find_predecessor(message, false);
    }
    /// The last message of such an event, if it would be the predecessor.
    [[nodiscard]] std::optional<MessageKey> optional_predecessor(MessageRecord const& message) const;
    /// When all of the side's messages that are at least `places` before this one had been acknowledged:
    /// `never` if one is still unacknowledged, nothing if there is none.
    [[nodiscard]] std::optional<UtcTime> earlier_acknowledged_at(MessageRecord const& message,
                                                                 std::size_t places) const;
    /// When the predecessor was delivered in the database: `never` if it was not, nothing if there is none.
    [[nodiscard]] std::optional<UtcTime> predecessor_delivered(MessageRecord const& message,
                                                               Incarnation database) const;
    /// The predecessor's receipt in the database if its delivery is in doubt, or else null.
    Receipt* doubtful_predecessor(MessageRecord const& message, Incarnation database);
    /// Whether an arrival came before an event, rather than at the same instant after it.
    [[nodiscard]] bool precedes(Receipt const& receipt, std::size_t send_event, std::size_t event) const;
    /// Whether an arrival certainly came after one of the receipts that are listed before it.
    [[nodiscard]] bool follows_any(Receipt const& receipt, std::vector<Receipt> const& earlier) const;

    // The end of a conversation.
    /// When the conversation ends for at least one side.
    [[nodiscard]] UtcTime end_of(std::size_t conversation) const;
    /// When the initiator refused the target, which may end at any later time, or never.
    [[nodiscard]] UtcTime refusal_of(std::size_t conversation, Incarnation target) const;
    /// When a target is refused or restored.
    [[nodiscard]] UtcTime end_of_target(std::size_t conversation, Incarnation target) const;
    /// Whether a target that may be at the instance at that time may have ended by the reply's `send` event.
    [[nodiscard]] bool may_reject(MessageKey reply, InstanceNumber instance, UtcTime at) const;
    /// The time from which the sender has no obligations.
    [[nodiscard]] UtcTime end_of_sender(MessageRecord const& message) const;
    /// The time from which the receiving database has no obligations.
    [[nodiscard]] UtcTime end_of_receiver(MessageRecord const& message, Incarnation database) const;

    // Routing.
    /// The copies to which a new one is about to be added at `now`.
    Copies& prepare_copies(MessageRecord& message, Part part, std::optional<DatabaseNumber> origin,
                           InstanceNumber at, UtcTime now);
    [[nodiscard]] std::vector<Header> headers(MessageRecord const& message, Copies const& copies) const;
    [[nodiscard]] DecisionInput decision_input(MessageRecord const& message, Copies const& copies,
                                               Header const& header = {}) const;
    /// Whether the database may be at the instance at that time.
    [[nodiscard]] bool may_be_at(DatabaseNumber database, InstanceNumber instance, UtcTime at) const;
    /// Whether an attempt at that time is certain to move one of the copies on.
    bool guarantees_progress(MessageRecord const& message, Copies const& copies, UtcTime at,
                             std::size_t preceding_events);

    ProfileOverTime const& profile = context_->profile;
    Chronology const& chronology = context_->chronology;
    Decisions& decisions = context_->decisions;
    RequestLog requests;
    PartnerLog partners;
    ForwarderLog forwarders;
    /// The broker has matched a message before its timeout, so its next attempt may come at any time.
    bool matches_early = false;
    /// The number of the current step, from 1.
    std::size_t step_number = 0;
    /// The messages that the history has mentioned.
    std::map<MessageKey, MessageRecord> messages;
    /// For each message, the latest deadline of a missing step that is due after the timeline's end.
    std::map<MessageKey, UtcTime> due_after_end;

private:
    friend class Transaction;

    [[nodiscard]] std::optional<MessageKey> find_predecessor(MessageRecord const& message,
                                                             bool counts_optional) const;
    [[nodiscard]] bool has_received(Target const& target, std::size_t event) const;

    std::vector<ConversationRecord> conversations_;
    std::map<std::tuple<std::size_t, SentBy, Incarnation>, SideAcknowledgements> acknowledgements_;
    // The keys of `messages`, in the order in which they were added.
    std::vector<MessageKey> added_;
};

/// Undoes the steps that were inferred for a message, unless `commit` is called. Its cost does not grow with
/// the history, because an omitted step changes only its message, the predecessor and the conversation, and
/// may add messages. References into those records do not survive a rollback.
class Transaction {
public:
    Transaction(HistoryState& state, MessageRecord const& message);
    Transaction(Transaction const&) = delete;
    Transaction& operator=(Transaction const&) = delete;
    ~Transaction();

    void commit() { is_committed_ = true; }

private:
    HistoryState& state_;
    std::vector<MessageRecord> messages_;
    ConversationRecord conversation_;
    std::size_t added_;
    bool matches_early_;
    bool is_committed_ = false;
};

}  // namespace ssbroute::delivery::judge
