// The ground truth of a generated estate. The diagnosis sees only its exports.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "delivery/timeline/timeline.hpp"
#include "diagnosis/import/import.hpp"
#include "model/route.hpp"

namespace ssbroute::estates {

enum class Replication : std::uint8_t { none, mirroring, availability_group };

struct DeployedDatabase {
    std::size_t server = 0;
    std::string name;
    BrokerIdentifier guid;
    std::vector<Route> routes = {};
    std::vector<ServiceName> services = {};
    Broker broker = Broker::enabled;
    Replication replication = Replication::none;
    /// The server with the mirror or secondary replica.
    std::optional<std::size_t> standby = {};

    [[nodiscard]] std::string listener() const { return name + "-listener"; }
};

struct DeployedServer {
    std::string name;
    int port = 0;
    bool is_endpoint_started = true;
    MessageForwarding forwarding = MessageForwarding::disabled;
    /// If this is false, so is `is_endpoint_started`.
    bool has_endpoint = true;
};

struct Deployment {
    std::vector<DeployedServer> servers;
    /// Includes the msdb of each server.
    std::vector<DeployedDatabase> databases;
    /// Each has a message in its transmission queue.
    std::vector<delivery::Conversation> waiting;
    /// Conversations that no export shows, and that a fix must not break either.
    std::vector<delivery::Conversation> idle;
    /// The exports may not determine the fix: for example, several databases could be the target.
    bool is_ambiguous = false;
    /// The fix changes an address or enables a broker, so the DBA has to accept it.
    bool needs_decision = false;
    /// Waiting in a copy of a database. These must not reach any database.
    std::vector<delivery::Conversation> copied;
};

/// What the diagnosis does not get to see.
struct Omission {
    std::optional<std::size_t> server = {};
    /// The export lists this database, but could not read it.
    std::optional<std::size_t> database = {};
};

inline constexpr auto domain = ".corp.example";
UtcTime now();
Address address_of(std::string const& host, int port);

/// One JSON export for each server.
std::vector<formats::InstanceSources> exports_of(Deployment const& deployment, Omission const& omitted = {});

/// The deployment with the routes and settings of an import: its exports, followed by a script.
Deployment updated(Deployment deployment, formats::Import const& import);

/// The servers as input for the simulator, without conversations.
delivery::Timeline simulated_network(Deployment const& deployment);

struct RoundTrip {
    /// The first message, its acknowledgement and the reply arrive in every permitted history.
    bool starts = true;
    /// So do later messages, which carry the broker identifier of the target.
    bool works = true;
    /// Where the message can be delivered, as `server/database`.
    std::set<std::string> targets;
    /// False if the search found a failure and did not finish, so that `targets` may lack some.
    bool has_all_targets = true;
};

/// Runs the conversation in the simulator. Discards the current RapidCheck case if the search reaches its
/// bounds without finding a failure.
RoundTrip simulate(Deployment const& deployment, delivery::Conversation const& conversation);
RoundTrip simulate(Deployment const& deployment, delivery::Conversation const& conversation,
                   delivery::Timeline const& network);

}  // namespace ssbroute::estates
