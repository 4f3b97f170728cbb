// A row of each catalog view, as what it describes.
#pragma once

#include <optional>
#include <string>

#include "import/exports/values.hpp"
#include "model/instance.hpp"
#include "model/message.hpp"
#include "model/route.hpp"

namespace ssbroute::formats {

struct DatabaseRow {
    std::string name;
    std::optional<BrokerIdentifier> service_broker_guid;
    Broker broker;
};

struct ServiceRow {
    ServiceName name;
    bool has_contract;
};

struct EndpointRow {
    std::optional<int> port;
    std::optional<MessageForwarding> forwarding;
    std::optional<std::string> machine_name;
};

Read<DatabaseRow> database_row(RowValues const& row);
Read<Route> route_row(RowValues const& row);
Read<ServiceRow> service_row(RowValues const& row);
Read<EndpointRow> endpoint_row(RowValues const& row);
/// Without its origin database.
Read<Message> message_row(RowValues const& row);

}  // namespace ssbroute::formats
