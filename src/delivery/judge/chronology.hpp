// Indexes a timeline by time, so that the judge needs no clock of its own.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/check.hpp"
#include "delivery/rules/forwarding_count.hpp"
#include "delivery/timeline/message_index.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery::judge {

/// How long after its due time a retry may come. The documented maximum wait is "approximately one minute".
inline constexpr Seconds grace = 90;

/// The smallest permitted send window, in messages (SEND-1).
inline constexpr std::size_t send_window = 16;
/// Ends the reason for a violation that a smaller window may have caused.
std::string send_window_note();

/// The time of the last event other than `advance`.
UtcTime start_of_quiet_period(Timeline const& timeline);
Seconds longest_wait_of(Parameters const& parameters);

/// The network after `version` events, with routes expired as of `now`.
struct NetworkView {
    std::size_t version;
    UtcTime now;
};

/// A stretch of time in which neither the network nor the set of expired routes changes.
struct Phase {
    UtcTime begin;
    NetworkView view;
};

struct Outage {
    UtcTime down;
    UtcTime up;
};

/// A message: the event that sends it, and its number within that event, from 1.
struct MessageKey {
    std::size_t event = 0;
    std::uint64_t number = 1;

    /// The number of events that precede every step of the message.
    [[nodiscard]] std::size_t preceding_events() const { return event + 1; }
    friend auto operator<=>(MessageKey const&, MessageKey const&) = default;
};

/// The facts about a conversation that follow from the timeline alone.
struct Dialog {
    Incarnation initiator = {};
    std::optional<BrokerIdentifier> initiator_identifier = std::nullopt;
    UtcTime begun = never();
    UtcTime expires = never();
    /// The `send` events of each side.
    std::vector<std::size_t> initiator_sends = {};
    std::vector<std::size_t> target_sends = {};
    /// The database in each reply's `from`, or `nullopt` for a reply without one.
    std::set<std::optional<DatabaseNumber>> repliers = {};

    [[nodiscard]] std::vector<std::size_t> const& sends(SentBy side) const {
        return side == SentBy::initiator ? initiator_sends : target_sends;
    }
};

class Chronology {
public:
    Chronology(Timeline const& timeline, Timing timing);

    [[nodiscard]] Timeline const& timeline() const { return timeline_; }
    [[nodiscard]] Configuration const& network(NetworkView view) const {
        count_work(1);
        return timeline_.after(view.version);
    }
    [[nodiscard]] std::optional<InstanceNumber> instance(std::string const& name) const;

    /// A reproducible measure of the effort spent on this timeline. The unit is one call of `network`.
    [[nodiscard]] std::size_t work() const { return work_; }
    void count_work(std::size_t units) const { work_ += units; }

    // Time.
    [[nodiscard]] Timing timing() const { return timing_; }
    [[nodiscard]] UtcTime earliest(UtcTime at) const { return at.after_seconds(-timing_.tolerance); }
    [[nodiscard]] UtcTime latest(UtcTime at) const { return at.after_seconds(timing_.tolerance); }
    [[nodiscard]] Seconds network_timeout() const { return timing_.network_timeout; }
    /// When every attempt that began before a repair has timed out.
    [[nodiscard]] UtcTime noticed(UtcTime repair) const {
        return repair == timeline_.start() ? repair : repair.after_seconds(network_timeout());
    }
    [[nodiscard]] UtcTime time_of(std::size_t event) const { return timeline_.events()[event].at; }
    /// The network after all events up to and including `at`.
    [[nodiscard]] NetworkView view_at(UtcTime at) const;
    /// Every state of the network that a step at `at` may have seen, on either side of a route's expiry. The
    /// first `preceding_events` events are known to precede the step.
    [[nodiscard]] std::vector<NetworkView> views(UtcTime at, std::size_t preceding_events) const;
    /// The same for an attempt that began up to a network timeout before `at`. Empty without a timeout.
    [[nodiscard]] std::vector<NetworkView> views_within_timeout(UtcTime at,
                                                                std::size_t preceding_events = 0) const;
    [[nodiscard]] std::vector<Phase> const& phases() const { return phases_; }
    /// The last phase that begins by that time, before it, or by the event.
    [[nodiscard]] std::size_t phase_at(UtcTime at) const;
    [[nodiscard]] std::size_t phase_before(UtcTime at) const;
    [[nodiscard]] std::size_t phase_of(std::size_t event) const;
    [[nodiscard]] std::size_t first_phase(std::size_t conversation) const {
        return phase_of(dialog(conversation).initiator_sends.front());
    }
    /// The first later phase that can affect these instances, or the number of phases.
    [[nodiscard]] std::size_t next_phase(std::size_t phase, std::set<InstanceNumber> const& instances) const;
    /// Equal for two times if no route expires at either or between them.
    [[nodiscard]] std::size_t expiry_epoch(UtcTime now) const;
    [[nodiscard]] bool has_route_lifetimes() const { return !lifetimes_.empty(); }
    /// Whether any instance can ever have a pending request for a route.
    [[nodiscard]] bool has_dynamic_routing() const { return has_dynamic_routing_; }
    /// The longest wait that the timeline's parameters configure.
    [[nodiscard]] Seconds longest_wait() const { return longest_wait_; }
    /// How long a path must work before a delivery is required.
    [[nodiscard]] Seconds quiet_period() const { return longest_wait_ + grace; }

    // Changes of the network.
    /// The first outage of the instance that is not over before `from`.
    [[nodiscard]] Outage next_outage(InstanceNumber instance, UtcTime from) const;
    /// When the first outage that begins within the tolerance before `from`, or later, begins. Unlike an
    /// earlier one, it can lose a copy that the instance had at `from`.
    [[nodiscard]] UtcTime next_crash(InstanceNumber instance, UtcTime from) const;
    /// Whether the instance is down at some time within the tolerance of the interval.
    [[nodiscard]] bool may_be_down(InstanceNumber instance, UtcTime from, UtcTime to) const {
        return next_outage(instance, earliest(from)).down <= latest(to);
    }
    /// Whether the database has no principal at some time within the tolerance of the interval.
    [[nodiscard]] bool may_lack_principal(DatabaseNumber database, UtcTime from, UtcTime to) const;
    /// Whether the database moves or fails over from the instance within the tolerance of the interval.
    [[nodiscard]] bool may_leave(DatabaseNumber database, InstanceNumber host, UtcTime from,
                                 UtcTime to) const;
    /// When the database has first been up for `grace` seconds in a row since `from`.
    [[nodiscard]] UtcTime after_grace(DatabaseNumber database, UtcTime from) const;
    /// The instances that host the database. There are two if both partners are the principal.
    [[nodiscard]] std::set<InstanceNumber> hosts(DatabaseNumber database, NetworkView view) const;
    [[nodiscard]] Incarnation incarnation(DatabaseNumber database, NetworkView view) const {
        return network(view).incarnation(database);
    }
    [[nodiscard]] UtcTime end_of(Incarnation incarnation) const;
    /// Whether a mirrored database has the identifier throughout the timeline.
    [[nodiscard]] bool is_mirrored(BrokerIdentifier const& identifier) const {
        return mirrored_.contains(identifier);
    }
    /// How often the route has been altered or dropped.
    [[nodiscard]] std::size_t generation(DatabaseNumber table, std::string const& route,
                                         NetworkView view) const;
    /// Whether a past generation of the route ended because it was altered, rather than dropped.
    [[nodiscard]] bool ends_by_alter(DatabaseNumber table, std::string const& route,
                                     std::size_t generation) const;
    [[nodiscard]] std::span<std::size_t const> request_ends(InstanceNumber instance,
                                                            ServiceName const& service) const;

    // Messages.
    [[nodiscard]] std::optional<MessageKey> message(std::string const& id) const;
    [[nodiscard]] std::string id_of(MessageKey message) const;
    [[nodiscard]] SendMessage const& send(MessageKey message) const { return messages_.send(message.event); }
    /// Whether the reply's `send` event names the database, or names none.
    [[nodiscard]] bool may_send(MessageKey reply, DatabaseNumber database) const {
        return !send(reply).from || timeline_.after(reply.event).database(*send(reply).from) == database;
    }
    [[nodiscard]] MessageKey last_message_of(std::size_t event) const {
        return {event, messages_.send(event).count.value_or(1)};
    }
    [[nodiscard]] Dialog const& dialog(std::size_t conversation) const { return dialogs_[conversation]; }
    /// Whether a step at that time is after the conversation's lifetime, even with the tolerance.
    [[nodiscard]] bool has_expired(MessageKey message, UtcTime at) const {
        return exceeds_lifetime(earliest(at), dialog(send(message).conversation).expires);
    }
    [[nodiscard]] std::span<std::size_t const> acknowledge_events(std::string const& message) const;

private:
    [[nodiscard]] std::vector<NetworkView> views_since(UtcTime since, UtcTime at,
                                                       std::size_t preceding_events) const;
    void index(std::size_t number);
    void index_route(Route const& route);
    void index_send(std::size_t number, SendMessage const& event);
    void index_reach(UtcTime at, InstanceReach const& event);
    void add_phases();
    void add_mirrored_identifiers();

    Timeline const& timeline_;
    Timing timing_;
    Seconds longest_wait_;
    mutable std::size_t work_ = 0;
    MessageIndex messages_;
    std::map<std::string, InstanceNumber> instances_;
    std::vector<UtcTime> lifetimes_;
    bool has_dynamic_routing_ = false;
    std::set<BrokerIdentifier> mirrored_;
    std::vector<Phase> phases_;
    // The phases in which a link goes down or up, by both of its ends.
    std::vector<std::map<InstanceNumber, std::vector<std::size_t>>> phases_by_link_;
    // The same for an instance. Every other phase is listed under `nullopt`.
    std::map<std::optional<InstanceNumber>, std::vector<std::size_t>> phases_by_instance_;
    std::vector<std::vector<Outage>> outages_;
    std::vector<Dialog> dialogs_;
    // Numbers of events, in order.
    std::vector<std::size_t> changes_;
    std::map<DatabaseNumber, std::vector<std::size_t>> restores_;
    std::map<std::pair<DatabaseNumber, std::string>, std::vector<std::size_t>> route_resets_;
    std::map<std::pair<InstanceNumber, ServiceName>, std::vector<std::size_t>> request_ends_;
    std::map<std::string, std::vector<std::size_t>> acknowledgements_;
};

}  // namespace ssbroute::delivery::judge
