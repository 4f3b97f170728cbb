// What can be changed on a server so that messages arrive: a statement of T-SQL, and what it does to the
// tables.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "model/error.hpp"
#include "model/instance.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::diagnosis {

/// What is given is changed; the rest of the route stays as it is.
struct AlterRoute {
    std::string database;
    std::string route;
    std::optional<ServiceName> service_name = std::nullopt;
    std::optional<BrokerIdentifier> broker_instance = std::nullopt;
    /// In seconds from now on.
    std::optional<std::int64_t> lifetime = std::nullopt;
    std::optional<Address> address = std::nullopt;
};

/// The route has no lifetime.
struct CreateRoute {
    std::string database;
    Route route;
};

struct EnableBroker {
    std::string database;
};

/// Enables the broker too.
struct NewBroker {
    std::string database;
};

struct EnableForwarding {};

using Change = std::variant<AlterRoute, CreateRoute, EnableBroker, NewBroker, EnableForwarding>;

/// One statement.
std::string tsql(Change const& change);
/// The database in which the statement has to be run; empty: it can be run in any.
std::string_view where_to_run(Change const& change);
/// What to know before it is run; empty: nothing.
std::string_view note(Change const& change);

/// The server after the change. An Error if it cannot be.
Expected<Instance> changed(Instance const& instance, Change const& change, std::optional<UtcTime> now);

/// Stands in an address for the name of a server that is not known here.
inline constexpr std::string_view unknown_server = "SERVER";
/// The port that Service Broker usually has.
inline constexpr int usual_port = 4022;

}  // namespace ssbroute::diagnosis
