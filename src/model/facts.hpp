// What the input says about a server, and where it says it.
//
// An Instance must be complete, so it has defaults where the input is silent. Facts have no defaults:
// diagnosis uses them to tell "no" from "not given".
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/instance.hpp"
#include "model/place.hpp"

namespace ssbroute {

/// A value and the statement or row that gives it.
template <typename T>
struct Known {
    T value = {};
    Place place = {};

    friend bool operator==(Known const&, Known const&) = default;
};

/// Empty if the input does not say.
template <typename T>
using Fact = std::optional<Known<T>>;

/// Whether the input gives the fact, with this value.
template <typename T>
bool is_known_to_be(Fact<T> const& fact, T const& value) {
    return fact && fact->value == value;
}

/// Keyed by names as the Instance spells them.
template <typename T>
using ByName = std::map<std::string, T, std::less<>>;

enum class EndpointState : std::uint8_t { started, stopped, disabled };

/// The Service Broker endpoint. A server has at most one.
struct EndpointFacts {
    Fact<bool> exists = {};
    Fact<std::string> name = {};
    Fact<int> port = {};
    Fact<EndpointState> state = {};
    Fact<MessageForwarding> forwarding = {};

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
enum class ReplicaRole : std::uint8_t { principal, mirror, primary, secondary };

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
    Fact<bool> is_trustworthy = {};
    Fact<bool> has_valid_owner = {};
    /// All services for which the database has a remote service binding.
    Fact<std::vector<std::string>> bound_services = {};
    /// Where each route was last defined. An implicit AutoCreatedLocal has no entry.
    ByName<Place> routes = {};
    ByName<ServiceFacts> services = {};

    friend bool operator==(DatabaseFacts const&, DatabaseFacts const&) = default;
};

struct ServerFacts {
    /// The name that the server reports for itself: `HOST` or `HOST\INSTANCE`.
    Fact<std::string> server_name = {};
    /// Names of its computer: from the server's own name first, then from exports.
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

    friend bool operator==(ServerFacts const&, ServerFacts const&) = default;
};

/// How a message came to be known.
enum class MessageSource : std::uint8_t { question, dialog, event_notification, transmission_queue };

/// What the input says about a message, apart from what routing looks at.
struct DialogFacts {
    MessageSource source = MessageSource::question;
    /// The number of waiting messages that a row of an export represents.
    std::uint64_t count = 1;
    std::optional<std::string> contract = {};
    std::optional<bool> is_encrypted = {};
    /// The name of the event notification that sends it.
    std::string notification = {};

    friend bool operator==(DialogFacts const&, DialogFacts const&) = default;
};

/// Whether the importer made this identifier up, for a script that reads a GUID that no file gives. A
/// stand-in is never shown to users or written into T-SQL.
inline bool is_stand_in(BrokerIdentifier const& identifier) {
    return identifier.text().starts_with("00000000-0000-0000-0000-") &&
           !identifier.text().ends_with("000000000000");
}

}  // namespace ssbroute
