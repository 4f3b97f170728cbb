// Translates a golden scenario into objects that are safe to create on a shared SQL Server instance.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"
#include "model/error.hpp"
#include "model/outcome.hpp"
#include "model/scenario.hpp"

namespace ssbroute::conformance::sql_server {

inline constexpr std::string_view reserved_prefix = "ssbroute_case_";
inline constexpr std::string_view sender_service = "ssbroute_case_sender";
/// Not 4022, which another instance on the same computer is likely to use.
inline constexpr int first_loopback_port = 14022;
/// A server suppresses a destination for up to 60 seconds after it loses the connection, so the cases take
/// turns on this many ports. Each case lasts at least five seconds.
inline constexpr int loopback_ports = 20;

/// A staged case keeps the order of the scenario's times, not the intervals. These are its times, in
/// seconds after the routes are created.
namespace schedule {
inline constexpr std::int64_t early_expiry = 1;
inline constexpr std::int64_t begin_dialog = 3;
inline constexpr std::int64_t late_expiry = 86400;

inline UtcTime at(std::int64_t seconds) { return UtcTime::from_unix_seconds(seconds); }
}  // namespace schedule

/// Settings for a message that passes through the instance's own endpoint.
struct InstanceChanges {
    int port = first_loopback_port;
    MessageForwarding forwarding = MessageForwarding::disabled;
    std::vector<Route> msdb_routes = {};
};

/// A network destination of a staged route.
struct Destination {
    Send on_server;
    Send in_scenario;
};

struct StagedCase {
    /// Their broker identifiers are placeholders for the ones that the server assigns.
    std::vector<generation::DatabaseParts> databases = {};
    /// Always outgoing. An incoming message is sent from an extra database, through the endpoint.
    Message message;
    std::optional<InstanceChanges> instance_changes = std::nullopt;
    /// The distinct destinations of all routes in `databases`, whether or not they match.
    std::vector<Destination> destinations = {};
};

/// If the case must be skipped, returns an Error with the reason. `port` is for the endpoint, if the case
/// needs one.
Expected<StagedCase> stage(Scenario const& scenario, int port = first_loopback_port);

/// The address of a message that was routed to the network, if the evidence does not say where.
Address unrecorded_address();

}  // namespace ssbroute::conformance::sql_server
