// What a timeline is made of: instances, conversations between them, and what happens when.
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

/// The place of an instance in its timeline.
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

/// What an instance says when it is asked whether it is the principal.
enum class MirrorRole : std::uint8_t { none, principal, mirror };

enum class Reach : std::uint8_t { down, up };

/// A database of an instance that another instance has a copy of. While the instance is its mirror the broker
/// of the copy is as if disabled.
struct MirroredDatabase {
    std::string name;
    /// Nothing: the role of the instance.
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
    /// The instance that each address reaches from here. If absent, addresses reach the instances that have
    /// them.
    std::optional<std::map<Address, InstanceNumber>> links = std::nullopt;
};

struct Conversation {
    std::string id;
    Endpoint initiator;
    ServiceName from_service_name;
    ServiceName to_service_name;
    std::optional<BrokerIdentifier> to_broker_instance = std::nullopt;
    /// From its first message; nothing: as good as for ever.
    std::optional<Seconds> lifetime = std::nullopt;
};

/// The conversation's initiator, or a target that has got a message of it, sends a message.
struct SendMessage {
    std::string message;
    std::size_t conversation = 0;
    SentBy sent_by = SentBy::initiator;
    /// Which target sends; nothing: the one that was reached first.
    std::optional<Endpoint> from = std::nullopt;
    /// So many messages, one after the other: `m-1`, `m-2`; nothing: just `m`.
    std::optional<std::uint64_t> count = std::nullopt;
};
/// Time goes by.
struct Advance {};
struct RouteCreated {
    Endpoint table;
    Route route;
};
/// The route of the same name is as it is here from now on.
struct RouteAltered {
    Endpoint table;
    Route route;
};
struct RouteDropped {
    Endpoint table;
    std::string route;
};
/// Whoever got the message acknowledges it.
struct Acknowledge {
    std::string message;
    /// Nothing: the one that was reached first.
    std::optional<Endpoint> by = std::nullopt;
};
/// The dialog of the request for a route to `service` ends.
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
/// Whoever becomes the principal of a database has it from now on, and the others that have a copy are
/// mirrors.
struct RoleChanged {
    InstanceNumber instance = 0;
    MirrorRole role = MirrorRole::none;
    /// Nothing: all mirrored databases of the instance.
    std::optional<std::string> database = std::nullopt;
};
struct BrokerChanged {
    Endpoint database;
    Broker broker = Broker::disabled;
};
/// Restored with a new identifier: the conversations of the database end.
struct IdentifierChanged {
    Endpoint database;
    BrokerIdentifier identifier;
};
/// Detached here and attached there, with its identifier, its routes and its conversations.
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

/// Whether the event changes the network, and not only what is on its way in it.
constexpr bool changes_network(EventKind const& event) {
    return !std::holds_alternative<SendMessage>(event) && !std::holds_alternative<Advance>(event) &&
           !std::holds_alternative<Acknowledge>(event) && !std::holds_alternative<RequestEnded>(event);
}

}  // namespace ssbroute::delivery
