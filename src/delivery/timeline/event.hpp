// The parts of a timeline: instances, conversations and events.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "delivery/rules/parameters.hpp"
#include "model/instance.hpp"
#include "model/message.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::delivery {

/// The index of an instance in its timeline.
using InstanceNumber = std::size_t;

/// A database at an instance.
struct Endpoint {
    InstanceNumber instance = 0;
    std::string database;

    friend bool operator==(Endpoint const&, Endpoint const&) = default;
    friend bool operator<(Endpoint const& one, Endpoint const& other) {
        return std::tie(one.instance, one.database) < std::tie(other.instance, other.database);
    }
};

/// The role that an instance reports when it is queried.
enum class MirrorRole : std::uint8_t { none, principal, mirror };

enum class Reach : std::uint8_t { down, up };

/// A database with a copy on another instance. The mirror copy behaves as if its broker were disabled.
struct MirroredDatabase {
    std::string name;
    /// Defaults to the role of the instance.
    std::optional<MirrorRole> role = std::nullopt;
    /// An address that belongs to the instance as long as it is the principal.
    std::optional<Address> listener = std::nullopt;
};

/// An instance of the network.
struct InstanceSetup {
    std::string name;
    Instance instance;
    MirrorRole role = MirrorRole::none;
    std::vector<MirroredDatabase> mirrored_databases = {};
    /// The instance that each address reaches from here. By default, an address reaches the instance that
    /// lists it as its own.
    std::optional<std::map<Address, InstanceNumber>> links = std::nullopt;
};

struct Conversation {
    std::string id;
    Endpoint initiator;
    ServiceName from_service_name;
    ServiceName to_service_name;
    std::optional<BrokerIdentifier> to_broker_instance = std::nullopt;
    /// Counted from the first message. Unlimited by default.
    std::optional<Seconds> lifetime = std::nullopt;
};

/// Sends a message from the initiator, or from a target that the conversation has reached.
struct SendMessage {
    std::string message;
    std::size_t conversation = 0;
    SentBy sent_by = SentBy::initiator;
    /// The target that sends. Defaults to the first one that was reached.
    std::optional<Endpoint> from = std::nullopt;
    /// If set, sends that many messages, named `m-1`, `m-2` and so on, instead of one named `m`.
    std::optional<std::uint64_t> count = std::nullopt;
};
/// Only advances the clock.
struct Advance {};
struct RouteCreated {
    Endpoint table;
    Route route;
};
/// Replaces the route with the same name.
struct RouteAltered {
    Endpoint table;
    Route route;
};
struct RouteDropped {
    Endpoint table;
    std::string route;
};
/// A recipient of the message acknowledges it.
struct Acknowledge {
    std::string message;
    /// Defaults to the first recipient.
    std::optional<Endpoint> by = std::nullopt;
};
/// Ends the dialog that requests a route to `service`.
struct RequestEnded {
    InstanceNumber instance = 0;
    ServiceName service;
};
struct InstanceReach {
    InstanceNumber instance = 0;
    Reach reach = Reach::down;
};
struct LinkReach {
    InstanceNumber one = 0;
    InstanceNumber other = 0;
    Reach reach = Reach::down;
};
/// A new principal takes over the database, and the other copies become mirrors.
struct RoleChanged {
    InstanceNumber instance = 0;
    MirrorRole role = MirrorRole::none;
    /// Defaults to all mirrored databases of the instance.
    std::optional<std::string> database = std::nullopt;
};
struct BrokerChanged {
    Endpoint database;
    Broker broker = Broker::disabled;
};
/// The database is restored with a new identifier, which ends its conversations.
struct IdentifierChanged {
    Endpoint database;
    BrokerIdentifier identifier;
};
/// The database is detached and attached at `to`. It keeps its identifier, routes and conversations.
struct DatabaseMoved {
    Endpoint database;
    InstanceNumber to = 0;
};

using EventKind =
    std::variant<SendMessage, Advance, RouteCreated, RouteAltered, RouteDropped, Acknowledge, RequestEnded,
                 InstanceReach, LinkReach, RoleChanged, BrokerChanged, IdentifierChanged, DatabaseMoved>;

struct Event {
    UtcTime at;
    EventKind kind;
};

/// Whether the event changes the network itself, rather than the messages and requests in it.
constexpr bool changes_network(EventKind const& event) {
    return !std::holds_alternative<SendMessage>(event) && !std::holds_alternative<Advance>(event) &&
           !std::holds_alternative<Acknowledge>(event) && !std::holds_alternative<RequestEnded>(event);
}

}  // namespace ssbroute::delivery
