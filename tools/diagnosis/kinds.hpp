// The registry of diagnostics. Each kind is defined next to the code that reports it (topics.hpp).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "diagnosis/model/doubt.hpp"
#include "diagnosis/model/severity.hpp"

namespace ssbroute::diagnosis {

enum class Kind : std::uint8_t {
    // Definitions.
    empty_option,
    overlong_option,
    incomplete_mirrored_route,
    identifier_without_service_name,
    mirrored_special_address,
    malformed_address,
    port_missing,
    transport_with_service_name,
    lifetime_out_of_range,
    mirror_address_repeats_address,
    dynamic_routing_with_identifier,
    duplicate_route_name,
    similar_route_names,
    identifier_is_no_guid,
    port_of_database_engine,
    // Routes that are not chosen.
    expired_route,
    route_expires_soon,
    duplicate_route,
    different_mirror_addresses,
    hidden_by_mirrored_route,
    hidden_by_local_route,
    hidden_by_network_route,
    hidden_by_dynamic_routing,
    // Services of the instance.
    local_route_for_absent_service,
    local_route_with_unknown_identifier,
    local_route_to_database_without_service,
    identifier_hides_local_service,
    network_route_hides_local_service,
    auto_created_local_missing,
    auto_created_local_altered,
    service_in_several_databases,
    target_without_contract,
    disabled_broker,
    disabled_msdb,
    // Names.
    similar_service_names,
    service_name_is_route_name,
    // Addresses.
    load_balancing_by_name_only,
    identifier_at_several_addresses,
    own_address,
    own_address_without_delivery,
    transport_without_address,
    // Forwarding.
    forwarding_disabled,
    open_relay,
    forwarding_to_itself,
    // Several instances.
    forwarding_loop,
    no_delivery_elsewhere,
    no_way_back,
    partial_return_routes,
    // On a message's path.
    broker_disabled,
    route_for_another_service,
    route_for_another_identifier,
    route_expired,
    route_in_another_database,
    route_with_wrong_address,
    route_missing,
    service_missing,
    message_to_another_service,
    message_to_another_identifier,
    duplicate_broker_identifier,
    // Outside the routing rules.
    endpoint_stopped,
    endpoint_missing,
    replica_port_differs,
    replica_endpoint_down,
    route_to_replica,
    sending_service_misspelled,
    sending_service_missing,
    service_without_contract,
    contract_not_accepted,
    queue_disabled,
    database_unavailable,
    master_key_missing,
    master_key_not_openable,
    remote_service_binding_missing,
    cross_database_not_trusted,
    invalid_database_owner,
    reported_by_the_server,
    message_backlog,
    // Reasons why the outcome is not known.
    status_disagrees,
    waiting_for_dynamic_routing,
    server_not_given,
    not_given,
};

struct KindEntry {
    Kind kind = {};
    std::string_view id;
    /// The default severity. A finding that blocks a known message is always an error.
    Severity severity = {};
    std::string_view sentence;
    /// The usual fix.
    std::string_view remedy;
    /// The rules and readings behind it (spec/routing.md, spec/readings.md), padded with empty entries.
    std::array<std::string_view, 4> rules = {};
    /// The faulty column of sys.routes, so that an editor can mark it. A check can override it.
    std::string_view route_column = {};
    /// For a table check: the cause that the walk reports when the same fault blocks a message.
    std::optional<Kind> cause = {};
    /// For a table check: a fact that the finding depends on, and that the input may not give.
    std::optional<DoubtReason> depends_on = {};
    /// The subcommand and options that report this kind for the example.
    std::string_view example_command = "lint";
    std::string_view example_language = "sql";
    /// The contents of an input file. The documentation shows it, and a test runs it.
    std::string_view example = {};
};

/// Related kinds, which form one section of the documentation.
struct Topic {
    std::string_view title;
    std::span<KindEntry const> kinds;
};

std::vector<Topic> topics();

/// In the order of the enumeration.
std::span<KindEntry const> kinds();
KindEntry const& entry(Kind kind);
std::string_view id(Kind kind);
std::optional<Kind> kind_with_id(std::string_view wanted);
std::vector<std::string_view> rules_of(Kind kind);
/// The title of the kind's topic.
std::string_view topic_of(Kind kind);

}  // namespace ssbroute::diagnosis
