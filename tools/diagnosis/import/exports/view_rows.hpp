// Parses one row of each catalog view.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/import/exports/values.hpp"
#include "diagnosis/model/facts.hpp"
#include "model/instance.hpp"
#include "model/message.hpp"
#include "model/route.hpp"

namespace ssbroute::formats {

struct PropertiesRow {
    Fact<std::string> version = {};
    Fact<bool> is_managed_instance = {};
    Fact<bool> is_sysadmin = {};
    std::optional<UtcTime> utc_time = {};
};

struct DatabaseRow {
    std::string name;
    std::optional<BrokerIdentifier> service_broker_guid;
    DatabaseFacts facts;
    /// Why the collection query could not read the database, or only its transmission queue.
    std::optional<std::string> read_error;
    std::optional<std::string> queue_error;
};

struct RouteRow {
    Route route;
    Place place;
};

struct ServiceRow {
    ServiceName name;
    ServiceFacts facts;
};

struct ContractRow {
    std::string service;
    std::string contract;
};

/// A row of sys.transmission_queue.
struct ExportedMessage {
    Message message;
    /// Unset for NULL or a missing column. An empty string is a blank status.
    std::optional<std::string> transmission_status;
    Place place;
    std::optional<ServiceName> from_service_name;
    DialogFacts dialog;
    /// The readings of an ambiguous enqueue_time (enqueue_times.hpp).
    std::optional<std::pair<UtcTime, UtcTime>> ambiguous_time = {};
    /// The enqueue_time may be off by a time zone.
    bool may_be_shifted = false;
};

Read<PropertiesRow> properties_row(RowValues const& row, Place const& place);
Read<DatabaseRow> database_row(RowValues const& row, Place const& place);
Read<RouteRow> route_row(RowValues const& row, Place const& place);
Read<ServiceRow> service_row(RowValues const& row, Place const& place);
Read<ContractRow> contract_row(RowValues const& row, Place const& place);
/// The remote service that is bound.
Read<std::string> binding_row(RowValues const& row, Place const& place);
Read<EndpointFacts> endpoint_row(RowValues const& row, Place const& place);
/// The caller sets the origin database.
Read<ExportedMessage> message_row(RowValues const& row, Place const& place);

}  // namespace ssbroute::formats
