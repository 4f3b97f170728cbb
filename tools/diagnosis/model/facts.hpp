// What the input says about a server, and where it says it.
//
// An Instance must be complete, so it has defaults where the input is silent. Facts have no defaults:
// diagnosis uses them to tell "no" from "not given" and from "in doubt".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/model/fact.hpp"
#include "diagnosis/model/object_doubts.hpp"
#include "diagnosis/model/place.hpp"
#include "model/ascii.hpp"
#include "model/endpoint_state.hpp"
#include "model/instance.hpp"
#include "model/utc_time.hpp"

namespace ssbroute {

/// The user database in which a script runs until its first USE, unless the caller names one.
inline constexpr std::string_view unnamed_database = "(unnamed)";

/// Microsoft documents the broker of master as disabled and unchangeable.
inline bool is_master(std::string_view database) { return ascii::equal_without_case(database, "master"); }

inline bool is_system_database(std::string_view database) {
    return is_master(database) || ascii::equal_without_case(database, "msdb") ||
           ascii::equal_without_case(database, "model") || ascii::equal_without_case(database, "tempdb");
}

/// The Service Broker endpoint. A server has at most one.
struct EndpointFacts {
    Fact<bool> exists = {};
    Fact<std::string> name = {};
    Fact<int> port = {};
    Fact<EndpointState> state = {};
    Fact<MessageForwarding> forwarding = {};
    /// A script dropped it, at the place of `exists`.
    bool is_dropped = false;

    friend bool operator==(EndpointFacts const&, EndpointFacts const&) = default;
};

struct ServiceFacts {
    Place place = {};
    /// All contracts that the service accepts as a target.
    Fact<std::vector<std::string>> contracts = {};
    /// The queue's schema, if given, and its name; both unquoted.
    std::string queue_schema = {};
    Fact<std::string> queue = {};
    Fact<bool> is_queue_enabled = {};

    friend bool operator==(ServiceFacts const&, ServiceFacts const&) = default;
};

/// The role of a database in a mirroring session or an availability group.
enum class ReplicaRole : std::uint8_t { principal, mirror, primary, secondary, resolving };

struct DatabaseFacts {
    Place place = {};
    /// The export lists the database but could not read it, so its routes and services are unknown.
    bool is_unreadable = false;
    Fact<Broker> broker = {};
    Fact<ReplicaRole> role = {};
    Fact<bool> is_offline = {};
    Fact<bool> is_read_only = {};
    Fact<bool> is_single_user = {};
    Fact<bool> has_master_key = {};
    /// Whether the server can open the master key without a password.
    Fact<bool> can_open_master_key = {};
    Fact<bool> is_trustworthy = {};
    Fact<bool> has_valid_owner = {};
    /// All services for which the database has a remote service binding.
    Fact<std::vector<std::string>> bound_services = {};
    /// Where each route was last defined. An implicit AutoCreatedLocal has no entry.
    ByName<Place> routes = {};
    ByName<ServiceFacts> services = {};
    /// The id of its availability group. Empty if it is in none, or the export does not say.
    std::string group_id = {};
    /// The input gives all of its services, as it does for a database that a script creates.
    bool has_service_list = false;
    /// The export shows the state RESTORING.
    bool is_restoring = false;
    /// Its routes were exported without their lifetimes.
    bool lacks_lifetimes = false;
    ObjectDoubts doubts = {};

    /// A later RESTORE puts the exported state in doubt.
    [[nodiscard]] bool is_still_restoring() const { return is_restoring && is_offline.doubt() == nullptr; }

    friend bool operator==(DatabaseFacts const&, DatabaseFacts const&) = default;
};

struct ServerFacts {
    /// The name that the server reports for itself: `HOST` or `HOST\INSTANCE`.
    Fact<std::string> server_name = {};
    /// Its host names. The one in `server_name` comes first, followed by those from exports.
    std::vector<std::string> hosts = {};
    /// DNS names and IP addresses of the availability group listeners that can lead to it.
    std::vector<std::string> listeners = {};
    Fact<std::string> version = {};
    Fact<bool> is_managed_instance = {};
    /// Whether the login that made the export could see all metadata.
    Fact<bool> login_sees_everything = {};
    /// Scripts that name no server and were read into this one by default.
    std::vector<std::string> unnamed_scripts = {};
    EndpointFacts endpoint = {};
    /// A database without an entry has no known facts.
    ByName<DatabaseFacts> databases = {};
    /// The availability group of each listener, where the export gives it.
    ByName<std::string> listener_groups = {};
    /// The server's UTC time in its newest export.
    std::optional<UtcTime> exported_at = {};
    /// Some facts come from an export before that time.
    bool has_older_parts = false;
    /// The input creates or lists services of it, even if none of them remains.
    bool describes_services = false;
    /// Unset if sys.transmission_queue was not exported. False if it had rows, or if rows may be missing.
    std::optional<bool> are_queues_empty = {};
    /// The short or qualified names that are assumed to mean this server, and the files that use each.
    ByName<std::vector<std::string>> merged_names = {};
    /// The servers that were kept apart from this one, although their names may mean it.
    std::vector<std::string> namesakes = {};
    /// Only scripts describe it, and a namesake has an export or the only known endpoint. Route addresses
    /// lead where they would without this server.
    bool is_provisional = false;
    /// The `unnamed_scripts` that go on to name a server with `:connect`.
    std::vector<std::string> reconnecting_scripts = {};
    /// For each database, the files that place it on this server, and `any_name` if one of them names the
    /// server. Two databases without a common entry may be on different servers. Empty if none can be.
    ByName<std::vector<std::string>> describing_files = {};

    friend bool operator==(ServerFacts const&, ServerFacts const&) = default;
};

/// A doubt, and the database that it concerns. The name is empty for the endpoint.
struct DoubtAbout {
    std::string_view database;
    Doubt const* doubt = nullptr;
};

/// One entry for each doubted fact. The result points into `server`.
inline std::vector<DoubtAbout> doubts_in(ServerFacts const& server) {
    std::vector<DoubtAbout> found;
    auto const add = [&](std::string_view database, auto const&... facts) {
        for (auto const* doubt : {facts.doubt()...})
            if (doubt != nullptr) found.push_back({database, doubt});
    };
    auto const& endpoint = server.endpoint;
    add("", endpoint.exists, endpoint.port, endpoint.state, endpoint.forwarding);
    for (auto const& [name, one] : server.databases) {
        add(name, one.broker, one.is_offline, one.is_read_only, one.is_single_user, one.has_master_key,
            one.can_open_master_key, one.is_trustworthy, one.has_valid_owner, one.bound_services);
        for (auto const& service : one.services)
            add(name, service.second.contracts, service.second.queue, service.second.is_queue_enabled);
        for (auto const object : {Object::identifier, Object::service, Object::route})
            for (auto const& named : one.doubts.of(object)) found.push_back({name, &named.second});
    }
    return found;
}

/// The kind of input that a message comes from.
enum class MessageSource : std::uint8_t { question, dialog, event_notification, transmission_queue };

/// What the input says about a message, other than the fields that routing uses.
struct DialogFacts {
    MessageSource source = MessageSource::question;
    /// The number of waiting messages that a row of an export represents.
    std::uint64_t count = 1;
    std::optional<std::string> contract = {};
    std::optional<bool> is_encrypted = {};
    /// The name of the event notification that sends it.
    std::string notification = {};
    /// When the oldest of the waiting messages was sent.
    std::optional<UtcTime> enqueue_time = {};
    /// Its file has rows that are later than the time of the export, so that time does not apply.
    bool is_after_export = false;
    /// When the newest of the waiting messages was sent, if the input says.
    std::optional<UtcTime> newest_enqueue_time = {};
    /// The server's time in the message's own export. If unset, the server's `exported_at` applies.
    std::optional<UtcTime> exported_at = {};
    /// Why the message may never be sent. A fault on its path is then uncertain.
    std::optional<Doubt> doubt = {};
    /// A procedure or trigger reads this database's broker identifier when it runs, so the final one applies.
    std::string identifier_database = {};

    friend bool operator==(DialogFacts const&, DialogFacts const&) = default;
};

}  // namespace ssbroute
