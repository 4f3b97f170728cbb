// Guards and undo statements for changes, and statements that several kinds of script share.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "formats/sql/change.hpp"
#include "model/endpoint_state.hpp"
#include "model/instance.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::sql {

inline constexpr std::int64_t longest_lifetime = 2147483647;
inline constexpr std::string_view new_endpoint_name = "ServiceBrokerEndpoint";
/// The condition that the server has no Service Broker endpoint.
inline constexpr std::string_view has_no_endpoint = "NOT EXISTS (SELECT * FROM sys.service_broker_endpoints)";

/// The condition under which the change is still needed; empty if repeating it raises no error.
std::string guard(Change const& change);

/// The statement that reverses the change; empty if there is none.
std::string undo(Change const& change, UtcTime now);

/// Whether the statement has a placeholder, such as `<password>`. It is a syntax error until that is
/// replaced.
bool has_placeholder(Change const& change);

/// `schema.name`, quoted. The schema may be empty.
std::string qualified_name(std::string_view schema, std::string_view name);

std::string create_endpoint(std::string_view name, EndpointState state, int port,
                            MessageForwarding forwarding);
/// Without a name, these statements look up the endpoint. They then declare a variable, so each can appear
/// only once per batch.
std::string set_endpoint_state(std::optional<std::string> const& name, EndpointState state);
std::string set_forwarding(std::optional<std::string> const& name, MessageForwarding forwarding);

/// `ALTER DATABASE name SET option;`
std::string set_database_option(std::string_view database, std::string_view option);
/// The same for ENABLE_BROKER and its relatives. The statement fails if it cannot get exclusive access at
/// once; without a termination clause it would wait indefinitely.
std::string set_broker_option(std::string_view database, std::string_view option);

}  // namespace ssbroute::sql
