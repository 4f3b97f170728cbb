// Saved rows of catalog views to an instance.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "import/catalog/reported.hpp"
#include "import/catalog/server.hpp"
#include "import/exports/tables.hpp"
#include "import/exports/views.hpp"
#include "model/message.hpp"

namespace ssbroute::formats {

/// A row of sys.transmission_queue.
struct ExportedMessage {
    Message message;
    /// Nothing: NULL, or no such column. Empty: blank.
    std::optional<std::string> transmission_status;
    Place place;
    std::optional<ServiceName> from_service_name;
};

struct Export {
    std::vector<ExportedMessage> messages;
    std::vector<Reported> reported;
    /// Those that rows were of, each once.
    std::vector<CatalogueView> views;
};

/// Puts rows of catalog views into `server`. Which view they are of is told by a column `view_name` or
/// `catalog_view`, by the member or element that holds them, or by their columns; columns that do not matter
/// are passed over. Read are
///
/// - sys.databases: name, service_broker_guid, is_broker_enabled; snapshots (source_database_id) are left
/// out;
/// - sys.routes: name, remote_service_name, broker_instance, lifetime, address, mirror_address;
/// - sys.services: name; the number of its contracts;
/// - sys.service_broker_endpoints: is_message_forwarding_enabled, state_desc; port, as sys.tcp_endpoints has
/// it;
///   machine_name, another name of the computer;
/// - sys.transmission_queue: to_service_name, to_broker_instance, from_service_name, transmission_status;
///   is_initiator, as sys.conversation_endpoints has it, without which the sender is the initiator.
///
/// A column `database_name` says which database a row is of; without one, it is of `database`. A row of
/// sys.routes or sys.services that has nothing else says that the database has none.
Export read_export(std::string const& file, Tables const& tables, std::optional<std::string> const& database,
                   Server& server);

}  // namespace ssbroute::formats
