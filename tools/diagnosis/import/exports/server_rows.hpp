// The rows that an export has for one server, and their effect on that server.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/in_order.hpp"
#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/exports/view_rows.hpp"

namespace ssbroute::formats {

/// The rows of one view in one database.
template <typename Element>
struct DatabaseRows {
    std::string database;
    Place place;
    std::vector<Element> elements = {};
};

template <typename Element>
using ByDatabase = InOrder<DatabaseRows<Element>, WithoutCase>;

struct ListenerRow {
    /// A DNS name or an IP address.
    std::string host;
    /// Empty in exports of earlier releases.
    std::string group_id;
};

struct TcpEndpointRow {
    EndpointFacts facts;
    /// False if the row has no type_desc, so that only its name can identify it as the broker endpoint.
    bool is_broker_endpoint = false;
};

struct ServerRows {
    /// `HOST` or `HOST\INSTANCE`.
    Fact<std::string> server_name = {};
    /// Exports of earlier releases name only the machine.
    std::optional<std::string> machine_name = {};
    PropertiesRow properties = {};
    EndpointFacts endpoint = {};
    std::vector<TcpEndpointRow> tcp_endpoints = {};
    std::vector<ListenerRow> listeners = {};
    std::vector<DatabaseRow> databases = {};
    ByDatabase<RouteRow> routes = {};
    ByDatabase<ServiceRow> services = {};
    ByDatabase<ContractRow> contracts = {};
    ByDatabase<std::string> bindings = {};
    std::vector<ExportedMessage> messages = {};
    /// The rows are a result of the collection query, so they describe the whole server.
    bool is_whole = false;
    /// The export includes server_properties, which only the collection query writes.
    bool has_properties = false;
    /// A table of routes does not show which of them expire.
    bool lacks_lifetimes = false;
    /// The export includes sys.transmission_queue, even if it has no rows.
    bool has_queue = false;
    /// The file is damaged, or has an error from the server.
    bool may_lack_rows = false;
    /// Can be set before the file has its turn, because a server's older exports are applied first.
    bool is_applied = false;

    /// Empty if the rows do not name their server.
    [[nodiscard]] std::string name() const {
        return server_name ? server_name->value : machine_name.value_or("");
    }
};

/// Writes the rows into `server`, and spells the database of each message as the server does. Returns
/// warnings about what the export could not see and what it replaces.
std::vector<Reported> apply_rows(ServerRows& rows, Server& server);

}  // namespace ssbroute::formats
