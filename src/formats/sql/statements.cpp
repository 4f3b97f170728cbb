#include "formats/sql/statements.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <variant>
#include <vector>

#include "formats/sql/tsql_text.hpp"
#include "model/match.hpp"
#include "model/stand_in.hpp"

namespace ssbroute::sql {
namespace {

bool has_stand_in(Route const& route) { return route.broker_instance && is_stand_in(*route.broker_instance); }

std::string identifier_literal(BrokerIdentifier const& identifier) {
    return is_stand_in(identifier) ? "<service_broker_guid>" : tsql_string(identifier.text());
}

// Rounded down, and clamped to the range of LIFETIME.
std::int64_t seconds_until(UtcTime expiry, UtcTime now) {
    auto seconds = expiry.unix_seconds() - now.unix_seconds();
    if (now.after_seconds(seconds) > expiry) --seconds;
    return std::clamp<std::int64_t>(seconds, 1, longest_lifetime);
}

// The options of `route` that differ from those of `before`; all of them if `before` is null.
std::string route_options(Route const& route, Route const* before, UtcTime now) {
    auto const is_new = [&](auto member) { return before == nullptr || before->*member != route.*member; };
    std::vector<std::string> options;
    if (route.remote_service_name && is_new(&Route::remote_service_name))
        options.push_back("SERVICE_NAME = " + tsql_string(route.remote_service_name->text()));
    if (route.broker_instance && is_new(&Route::broker_instance))
        options.push_back("BROKER_INSTANCE = " + identifier_literal(*route.broker_instance));
    if (route.lifetime && is_new(&Route::lifetime))
        options.push_back(fmt::format("LIFETIME = {}", seconds_until(*route.lifetime, now)));
    bool const sets_mirror = route.mirror_address && is_new(&Route::mirror_address);
    if (is_new(&Route::address) || (options.empty() && !sets_mirror))
        options.push_back("ADDRESS = " + tsql_string(route.address.text()));
    if (sets_mirror) options.push_back("MIRROR_ADDRESS = " + tsql_string(route.mirror_address->text()));
    return fmt::format("{}", fmt::join(options, ", "));
}

std::string create_route(Route const& route, UtcTime now) {
    return fmt::format("CREATE ROUTE {} WITH {};", tsql_name(route.name), route_options(route, nullptr, now));
}

std::string drop_route(Route const& route) { return fmt::format("DROP ROUTE {};", tsql_name(route.name)); }

bool removes_an_option(Route const& from, Route const& to) {
    return (from.remote_service_name && !to.remote_service_name) ||
           (from.broker_instance && !to.broker_instance) || (from.lifetime && !to.lifetime) ||
           (from.mirror_address && !to.mirror_address);
}

std::string alter_route(Route const& from, Route const& to, UtcTime now) {
    if (removes_an_option(from, to)) return drop_route(from) + ' ' + create_route(to, now);
    return fmt::format("ALTER ROUTE {} WITH {};", tsql_name(from.name), route_options(to, &from, now));
}

// A different route with the same name does not count, so that CREATE ROUTE reports the conflict.
std::string route_is_missing(Route const& route) {
    auto const service =
        route.remote_service_name ? "= " + tsql_string(route.remote_service_name->text()) : "IS NULL";
    return fmt::format(
        "NOT EXISTS (SELECT * FROM sys.routes WHERE name = {} AND remote_service_name {} AND address = {})",
        tsql_string(route.name), service, tsql_string(route.address.text()));
}

std::string_view state_option(EndpointState state) {
    if (state == EndpointState::started) return "STATE = STARTED";
    return state == EndpointState::stopped ? "STATE = STOPPED" : "STATE = DISABLED";
}

std::string forwarding_option(MessageForwarding forwarding) {
    return fmt::format("FOR SERVICE_BROKER (MESSAGE_FORWARDING = {})",
                       forwarding == MessageForwarding::enabled ? "ENABLED" : "DISABLED");
}

std::string alter_endpoint(std::optional<std::string> const& name, std::string_view option,
                           std::string_view variable) {
    if (name) return fmt::format("ALTER ENDPOINT {} {};", tsql_name(*name), option);
    return fmt::format(
        "DECLARE {0} nvarchar(max) = N'ALTER ENDPOINT ' + "
        "QUOTENAME((SELECT name FROM sys.service_broker_endpoints)) + N' {1}'; EXEC ({0});",
        variable, option);
}

std::string set_queue_status(EnableQueue const& change, std::string_view status) {
    return fmt::format("ALTER QUEUE {} WITH STATUS = {};", qualified_name(change.schema, change.queue),
                       status);
}

std::string alter_contracts(AddContract const& change, std::string_view verb) {
    return fmt::format("ALTER SERVICE {} ({} CONTRACT {});", tsql_name(change.service), verb,
                       tsql_name(change.contract));
}

std::string set_owner(ChangeOwner const& change, std::string_view login) {
    return fmt::format("ALTER AUTHORIZATION ON DATABASE::{} TO {};", tsql_name(change.database), login);
}

}  // namespace

std::string qualified_name(std::string_view schema, std::string_view name) {
    return schema.empty() ? tsql_name(name) : tsql_name(schema) + '.' + tsql_name(name);
}

std::string create_endpoint(std::string_view name, EndpointState state, int port,
                            MessageForwarding forwarding) {
    return fmt::format("CREATE ENDPOINT {} {} AS TCP (LISTENER_PORT = {}) {};", tsql_name(name),
                       state_option(state), port, forwarding_option(forwarding));
}

std::string set_endpoint_state(std::optional<std::string> const& name, EndpointState state) {
    return alter_endpoint(name, state_option(state), "@set_state");
}

std::string set_forwarding(std::optional<std::string> const& name, MessageForwarding forwarding) {
    return alter_endpoint(name, forwarding_option(forwarding), "@set_forwarding");
}

std::string set_database_option(std::string_view database, std::string_view option) {
    return fmt::format("ALTER DATABASE {} SET {};", tsql_name(database), option);
}

std::string set_broker_option(std::string_view database, std::string_view option) {
    return set_database_option(database, fmt::format("{} WITH NO_WAIT", option));
}

std::string statement(Change const& change, UtcTime now) {
    return std::visit(
        Match{
            [&](CreateRoute const& one) { return create_route(one.route, now); },
            [&](AlterRoute const& one) { return alter_route(one.before, one.after, now); },
            [](DropRoute const& one) { return drop_route(one.route); },
            [](EnableBroker const& one) { return set_broker_option(one.database, "ENABLE_BROKER"); },
            [](NewBroker const& one) { return set_broker_option(one.database, "NEW_BROKER"); },
            [](CreateEndpoint const& one) {
                return create_endpoint(new_endpoint_name, EndpointState::started, one.port,
                                       MessageForwarding::disabled);
            },
            [](StartEndpoint const& one) { return set_endpoint_state(one.endpoint, EndpointState::started); },
            [](EnableForwarding const& one) {
                return set_forwarding(one.endpoint, MessageForwarding::enabled);
            },
            [](EnableQueue const& one) { return set_queue_status(one, "ON"); },
            [](AddContract const& one) { return alter_contracts(one, "ADD"); },
            [](CreateMasterKey const&) {
                return std::string("CREATE MASTER KEY ENCRYPTION BY PASSWORD = <password>;");
            },
            [](SetTrustworthy const& one) { return set_database_option(one.database, "TRUSTWORTHY ON"); },
            [](ChangeOwner const& one) { return set_owner(one, "<login>"); }},
        change);
}

std::string undo(Change const& change, UtcTime now) {
    return std::visit(
        Match{[](CreateRoute const& one) { return drop_route(one.route); },
              [&](AlterRoute const& one) { return alter_route(one.after, one.before, now); },
              [&](DropRoute const& one) { return create_route(one.route, now); },
              [](EnableBroker const& one) { return set_broker_option(one.database, "DISABLE_BROKER"); },
              [](NewBroker const&) { return std::string(); },
              [](CreateEndpoint const&) { return fmt::format("DROP ENDPOINT {};", new_endpoint_name); },
              [](StartEndpoint const& one) { return set_endpoint_state(one.endpoint, one.before); },
              [](EnableForwarding const& one) {
                  return set_forwarding(one.endpoint, MessageForwarding::disabled);
              },
              [](EnableQueue const& one) { return set_queue_status(one, "OFF"); },
              [](AddContract const& one) { return alter_contracts(one, "DROP"); },
              [](CreateMasterKey const&) { return std::string("DROP MASTER KEY;"); },
              [](SetTrustworthy const& one) { return set_database_option(one.database, "TRUSTWORTHY OFF"); },
              [](ChangeOwner const& one) { return set_owner(one, "<previous_owner>"); }},
        change);
}

std::string guard(Change const& change) {
    return std::visit(
        Match{
            [](CreateRoute const& one) { return route_is_missing(one.route); },
            [](DropRoute const& one) {
                return fmt::format("EXISTS (SELECT * FROM sys.routes WHERE name = {})",
                                   tsql_string(one.route.name));
            },
            // ENABLE_BROKER needs exclusive access, which a second run should not need.
            [](EnableBroker const& one) {
                return fmt::format(
                    "NOT EXISTS (SELECT * FROM sys.databases WHERE name = {} AND is_broker_enabled = 1)",
                    tsql_string(one.database));
            },
            // After an earlier run or another repair, this would discard the messages of a working broker.
            [](NewBroker const& one) {
                return fmt::format(
                    "EXISTS (SELECT * FROM sys.databases WHERE name = {} AND service_broker_guid = {} "
                    "AND is_broker_enabled = 0)",
                    tsql_string(one.database), identifier_literal(one.before));
            },
            [](CreateEndpoint const&) { return std::string(has_no_endpoint); },
            [](AddContract const& one) {
                return fmt::format(
                    "NOT EXISTS (SELECT * FROM sys.service_contract_usages "
                    "WHERE service_id = (SELECT service_id FROM sys.services WHERE name = {}) "
                    "AND service_contract_id = (SELECT service_contract_id FROM sys.service_contracts WHERE "
                    "name = {}))",
                    tsql_string(one.service), tsql_string(one.contract));
            },
            [](CreateMasterKey const&) {
                return std::string(
                    "NOT EXISTS (SELECT * FROM sys.symmetric_keys WHERE name = '##MS_DatabaseMasterKey##')");
            },
            [](auto const&) { return std::string(); }},
        change);
}

bool has_placeholder(Change const& change) {
    return std::visit(Match{[](CreateRoute const& one) { return has_stand_in(one.route); },
                            [](AlterRoute const& one) {
                                return has_stand_in(one.after) &&
                                       (one.before.broker_instance != one.after.broker_instance ||
                                        removes_an_option(one.before, one.after));
                            },
                            [](NewBroker const& one) { return is_stand_in(one.before); },
                            [](CreateMasterKey const&) { return true; },
                            [](ChangeOwner const&) { return true; }, [](auto const&) { return false; }},
                      change);
}

std::string_view database_of(Change const& change) {
    return std::visit(Match{[](CreateRoute const& one) -> std::string_view { return one.database; },
                            [](AlterRoute const& one) -> std::string_view { return one.database; },
                            [](DropRoute const& one) -> std::string_view { return one.database; },
                            [](EnableQueue const& one) -> std::string_view { return one.database; },
                            [](AddContract const& one) -> std::string_view { return one.database; },
                            [](CreateMasterKey const& one) -> std::string_view { return one.database; },
                            [](auto const&) { return std::string_view(); }},
                      change);
}

}  // namespace ssbroute::sql
