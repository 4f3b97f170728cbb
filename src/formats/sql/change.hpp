// Changes to a server's configuration, and the T-SQL for each.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "model/endpoint_state.hpp"
#include "model/route.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::sql {

struct CreateRoute {
    std::string database;
    Route route;
};

/// Sets the options in which `after` differs from `before`. ALTER ROUTE cannot remove an option.
struct AlterRoute {
    std::string database;
    Route before;
    Route after;
};

struct DropRoute {
    std::string database;
    Route route;
};

struct EnableBroker {
    std::string database;
};

struct NewBroker {
    std::string database;
    /// The identifier to replace.
    BrokerIdentifier before;
};

struct CreateEndpoint {
    int port = 0;
};

/// Without a name, the statement looks the endpoint up in sys.service_broker_endpoints.
struct StartEndpoint {
    std::optional<std::string> endpoint;
    EndpointState before = EndpointState::stopped;
};

/// Without a name, the statement looks the endpoint up in sys.service_broker_endpoints.
struct EnableForwarding {
    std::optional<std::string> endpoint;
};

struct EnableQueue {
    std::string database;
    /// Empty for the default schema.
    std::string schema;
    std::string queue;
};

struct AddContract {
    std::string database;
    std::string service;
    std::string contract;
};

/// The statement has a placeholder for the password.
struct CreateMasterKey {
    std::string database;
};

struct SetTrustworthy {
    std::string database;
};

/// The statement has a placeholder for the login.
struct ChangeOwner {
    std::string database;
};

using Change =
    std::variant<CreateRoute, AlterRoute, DropRoute, EnableBroker, NewBroker, CreateEndpoint, StartEndpoint,
                 EnableForwarding, EnableQueue, AddContract, CreateMasterKey, SetTrustworthy, ChangeOwner>;

/// The statement alone, without USE or a guard. LIFETIME counts from `now`.
std::string statement(Change const& change, UtcTime now);

/// The database in which the statement must run, or empty if it can run in any.
std::string_view database_of(Change const& change);

}  // namespace ssbroute::sql
