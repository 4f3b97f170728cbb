// The tables behind the derived timelines (conformance/timelines.md). A row has one value from each table.
// The first value of a table is the plain one, which an id omits. A new value goes just before `count`,
// and the build then fails until rows.cpp has its word.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generation/drawing.hpp"
#include "delivery/rules/rule_over_time.hpp"

namespace ssbroute::generation::rows {

/// Where the sender's messages wait when the fault occurs.
enum class State : std::uint8_t {
    idle,
    delayed,
    requesting,
    unreachable,
    unacknowledged,
    out_of_order,
    held_at_forwarder,
    delayed_in_transit,
    /// Held at a forwarder, while another target pins the conversation.
    outrun,
    count,
};

enum class FaultKind : std::uint8_t {
    none,
    restart,
    link_down,
    failover,
    crash_failover,
    move,
    disable,
    new_broker,
    route_dropped,
    route_expired,
    misrouted,
    loop,
    count,
};

/// The neighbors are two other databases in the instances of the sender and the receiver.
enum class Place : std::uint8_t { sender, receiver, forwarder, neighbors, count };

struct Fault {
    FaultKind kind = FaultKind::none;
    Place place = Place::sender;

    friend bool operator==(Fault, Fault) = default;
};

/// With `replies`, the target is the sender and the initiator is the receiver.
enum class Traffic : std::uint8_t { established, first_messages, replies, count };
enum class Path : std::uint8_t { direct, one_database, one_instance, forwarder, two_forwarders, count };
enum class Replicas : std::uint8_t { single, mirrored, listener, count };
enum class Routes : std::uint8_t { by_name, by_identifier, rival_target, count };
enum class Lifetime : std::uint8_t { none, ends, count };
enum class Length : std::uint8_t { brief, twice, prolonged, count };
/// In ascending order of size.
enum class Load : std::uint8_t { one, few, dozen, crowd, burst, count };
/// When the second fault occurs: within the first, across its repair, or after the queues have emptied.
enum class Overlap : std::uint8_t { none, within, across, afterwards, count };
enum class Activity : std::uint8_t {
    quiet,
    trickle,
    twin_trickle,
    new_conversations,
    reverse_trickle,
    neighbor_trickle,
    route_churn,
    route_renewals,
    flapping,
    /// The routes get a short lifetime, which is extended before it ends.
    route_extension,
    count,
};
enum class Peers : std::uint8_t { one, fan_out, count };
enum class Addresses : std::uint8_t { own_hosts, shared_host, similar_hosts, count };
enum class Dialog : std::uint8_t { open, named_target, longest_lifetime, count };
enum class Pause : std::uint8_t { none, idle_day, count };
/// Exposes a broker that skips a routing step when it seems unnecessary.
enum class Trap : std::uint8_t {
    none,
    /// A LOCAL route accompanies each route to a service on another instance.
    local_route,
    /// The broker of the receiver's msdb is disabled during the first fault.
    msdb_disabled,
    /// The routes in the neighbors' databases have the same names as those of the initiator and the target.
    same_route_names,
    count,
};

struct Row {
    State state = {};
    Fault fault = {};
    Traffic traffic = {};
    Path path = {};
    Replicas initiator = {};
    Replicas target = {};
    Routes routes = {};
    Lifetime lifetime = {};
    Length length = {};
    Load load = {};
    Fault second = {};
    Overlap overlap = {};
    Activity activity = {};
    Peers peers = {};
    Addresses addresses = {};
    Dialog dialog = {};
    Pause pause = {};
    Trap trap = {};

    [[nodiscard]] bool is_local() const { return path == Path::one_database || path == Path::one_instance; }
    [[nodiscard]] bool is_forwarded() const {
        return path == Path::forwarder || path == Path::two_forwarders;
    }
    [[nodiscard]] bool waits_in_transit() const {
        return state == State::held_at_forwarder || state == State::delayed_in_transit ||
               state == State::outrun;
    }
    [[nodiscard]] bool waits_for_route() const {
        return state == State::delayed || state == State::requesting;
    }
    [[nodiscard]] bool overlaps() const { return overlap == Overlap::within || overlap == Overlap::across; }
    [[nodiscard]] bool is_heavy() const { return load == Load::crowd || load == Load::burst; }
    /// `place` is the sender or the receiver.
    [[nodiscard]] bool is_initiator(Place place) const {
        return (place == Place::sender) != (traffic == Traffic::replies);
    }
    [[nodiscard]] Replicas replicas(Place place) const { return is_initiator(place) ? initiator : target; }

    friend bool operator==(Row const&, Row const&) = default;
};

/// The word for each of the row's values, in the order of the tables. No word is in two tables.
std::vector<std::string_view> words_of(Row const& row);
/// Sets the value with this word. False if there is none.
bool set_value(Row& row, std::string_view word);
/// The words of each table.
std::vector<std::vector<std::string_view>> table_words();

/// False if the script cannot reach the row's state or cause its faults, or if the history would be too long.
bool is_valid(Row const& row);

/// `derived/timelines/STATE/FAULT+OTHERS`.
std::string id_of(Row const& row);
/// The valid row that has exactly this id.
std::optional<Row> row_with_id(std::string_view id);
/// Names each value that is not plain, with its table.
std::string title_of(Row const& row);
/// The rules that the row is meant to exercise.
std::vector<delivery::RuleOverTime> rules_of(Row const& row);

/// The ids of the suite's rows, from rows.txt.
std::vector<std::string> listed_ids();

/// Whether a random row may have the values that make a history long, such as a burst.
enum class Size : std::uint8_t { small, any };
Row draw_row(Dice& dice, Size size);

/// The valid rows that have one or two values reset to the plain ones, or a smaller load.
std::vector<Row> simpler(Row const& row);

}  // namespace ssbroute::generation::rows

namespace ssbroute::embedded {

std::string timeline_rows();

}  // namespace ssbroute::embedded
