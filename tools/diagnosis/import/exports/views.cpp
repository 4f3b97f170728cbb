#include "diagnosis/import/exports/views.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unordered_map>

#include "diagnosis/import/exports/delimited_table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// In the order of CatalogueView.
constexpr std::array<std::string_view, 11> view_names = {"sys.databases",
                                                         "sys.routes",
                                                         "sys.services",
                                                         "sys.service_broker_endpoints",
                                                         "sys.transmission_queue",
                                                         "sys.service_contract_usages",
                                                         "sys.remote_service_bindings",
                                                         "sys.availability_group_listeners",
                                                         "sys.tcp_endpoints",
                                                         "sys.event_notifications",
                                                         "server_properties"};

struct ColumnEntry {
    Column column;
    std::string_view name;
};

// The views' own column names come first, then aliases.
constexpr std::array known_columns = {
    ColumnEntry{Column::view_name, "view_name"},
    ColumnEntry{Column::database_name, "database_name"},
    ColumnEntry{Column::name, "name"},
    ColumnEntry{Column::service_broker_guid, "service_broker_guid"},
    ColumnEntry{Column::is_broker_enabled, "is_broker_enabled"},
    ColumnEntry{Column::source_database_id, "source_database_id"},
    ColumnEntry{Column::remote_service_name, "remote_service_name"},
    ColumnEntry{Column::broker_instance, "broker_instance"},
    ColumnEntry{Column::lifetime, "lifetime"},
    ColumnEntry{Column::address, "address"},
    ColumnEntry{Column::mirror_address, "mirror_address"},
    ColumnEntry{Column::contracts, "contracts"},
    ColumnEntry{Column::is_message_forwarding_enabled, "is_message_forwarding_enabled"},
    ColumnEntry{Column::port, "port"},
    ColumnEntry{Column::machine_name, "machine_name"},
    ColumnEntry{Column::state_desc, "state_desc"},
    ColumnEntry{Column::type_desc, "type_desc"},
    ColumnEntry{Column::to_service_name, "to_service_name"},
    ColumnEntry{Column::to_broker_instance, "to_broker_instance"},
    ColumnEntry{Column::transmission_status, "transmission_status"},
    ColumnEntry{Column::is_initiator, "is_initiator"},
    ColumnEntry{Column::from_service_name, "from_service_name"},
    ColumnEntry{Column::server_name, "server_name"},
    ColumnEntry{Column::instance_name, "instance_name"},
    ColumnEntry{Column::product_version, "product_version"},
    ColumnEntry{Column::engine_edition, "engine_edition"},
    ColumnEntry{Column::is_sysadmin, "is_sysadmin"},
    ColumnEntry{Column::utc_time, "utc_time"},
    ColumnEntry{Column::is_read_only, "is_read_only"},
    ColumnEntry{Column::user_access_desc, "user_access_desc"},
    ColumnEntry{Column::is_trustworthy_on, "is_trustworthy_on"},
    ColumnEntry{Column::has_master_key, "has_master_key"},
    ColumnEntry{Column::is_master_key_encrypted_by_server, "is_master_key_encrypted_by_server"},
    ColumnEntry{Column::has_valid_owner, "has_valid_owner"},
    ColumnEntry{Column::role_desc, "role_desc"},
    ColumnEntry{Column::read_error, "read_error"},
    ColumnEntry{Column::queue_error, "queue_error"},
    ColumnEntry{Column::queue_schema, "queue_schema"},
    ColumnEntry{Column::queue_name, "queue_name"},
    ColumnEntry{Column::is_enqueue_enabled, "is_enqueue_enabled"},
    ColumnEntry{Column::service_name, "service_name"},
    ColumnEntry{Column::service_contract_name, "service_contract_name"},
    ColumnEntry{Column::message_count, "message_count"},
    ColumnEntry{Column::enqueue_time, "enqueue_time"},
    ColumnEntry{Column::newest_enqueue_time, "newest_enqueue_time"},
    ColumnEntry{Column::dns_name, "dns_name"},
    ColumnEntry{Column::ip_address, "ip_address"},
    ColumnEntry{Column::group_id, "group_id"},
    ColumnEntry{Column::route_id, "route_id"},
    ColumnEntry{Column::service_id, "service_id"},
    ColumnEntry{Column::service_queue_id, "service_queue_id"},
    ColumnEntry{Column::endpoint_id, "endpoint_id"},
    ColumnEntry{Column::hops_remaining, "hops_remaining"},
    ColumnEntry{Column::view_name, "catalog_view"},
    ColumnEntry{Column::database_name, "database"},
    ColumnEntry{Column::name, "route_name"},
    ColumnEntry{Column::database_name, "db"},
    ColumnEntry{Column::database_name, "db_name"},
    ColumnEntry{Column::database_name, "current_database"},
    ColumnEntry{Column::database_name, "current_db"},
    ColumnEntry{Column::database_name, "catalog_name"},
    ColumnEntry{Column::server_name, "server"},
    ColumnEntry{Column::server_name, "sql_instance"},
    ColumnEntry{Column::server_name, "server_instance"},
    ColumnEntry{Column::server_name, "@@servername"},
    ColumnEntry{Column::machine_name, "computer_name"},
    ColumnEntry{Column::instance_name, "instance"},
    ColumnEntry{Column::role_desc, "mirroring_role_desc"},
    ColumnEntry{Column::message_count, "count"},
    ColumnEntry{Column::message_count, "messages"},
    ColumnEntry{Column::message_count, "cnt"},
    ColumnEntry{Column::enqueue_time, "oldest_enqueue_time"},
    ColumnEntry{Column::service_contract_name, "contract_name"},
    // SMO
    ColumnEntry{Column::is_broker_enabled, "broker_enabled"},
    ColumnEntry{Column::remote_service_name, "remote_service"},
    ColumnEntry{Column::lifetime, "expiration_date"},
    ColumnEntry{Column::port, "listener_port"},
};

// In lower case, and without the punctuation that people and tools put between or around the words.
std::string header_key(std::string_view header) {
    constexpr std::string_view punctuation = "_ \t[]\"`*\\";
    std::string key;
    for (char const c : header)
        if (punctuation.find(c) == std::string_view::npos) key += ascii::lower(c);
    return key;
}

}  // namespace

std::string_view name(CatalogueView view) { return view_names[static_cast<std::size_t>(view)]; }

std::optional<CatalogueView> view_named(std::string_view wanted) {
    wanted = trimmed(wanted);
    for (std::size_t i = 0; i < view_names.size(); ++i) {
        auto const known = view_names[i];
        if (ascii::equal_without_case(known, wanted) ||
            ascii::equal_without_case(known.substr(known.find('.') + 1), wanted))
            return static_cast<CatalogueView>(i);
    }
    return std::nullopt;
}

std::string_view name(Column column) {
    return std::find_if(known_columns.begin(), known_columns.end(),
                        [&](ColumnEntry const& entry) { return entry.column == column; })
        ->name;
}

bool reads(CatalogueView view, Column column) {
    using C = Column;
    auto const is_in = [&](std::initializer_list<Column> columns) {
        return column <= C::database_name ||
               std::find(columns.begin(), columns.end(), column) != columns.end();
    };
    switch (view) {
        case CatalogueView::databases:
            return is_in({C::name, C::service_broker_guid, C::is_broker_enabled, C::source_database_id,
                          C::state_desc, C::is_read_only, C::user_access_desc, C::is_trustworthy_on,
                          C::has_master_key, C::is_master_key_encrypted_by_server, C::has_valid_owner,
                          C::role_desc, C::read_error, C::queue_error, C::group_id});
        case CatalogueView::routes:
            return is_in({C::name, C::remote_service_name, C::broker_instance, C::lifetime, C::address,
                          C::mirror_address});
        case CatalogueView::services:
            return is_in({C::name, C::contracts, C::queue_schema, C::queue_name, C::is_enqueue_enabled});
        case CatalogueView::service_broker_endpoints:
            return is_in({C::name, C::port, C::state_desc, C::is_message_forwarding_enabled});
        case CatalogueView::tcp_endpoints: return is_in({C::name, C::port, C::state_desc, C::type_desc});
        case CatalogueView::transmission_queue:
            return is_in({C::to_service_name, C::to_broker_instance, C::transmission_status, C::is_initiator,
                          C::from_service_name, C::service_contract_name, C::message_count, C::enqueue_time,
                          C::newest_enqueue_time});
        case CatalogueView::service_contract_usages:
            return is_in({C::service_name, C::service_contract_name});
        case CatalogueView::remote_service_bindings: return is_in({C::remote_service_name});
        case CatalogueView::availability_group_listeners:
            return is_in({C::dns_name, C::ip_address, C::group_id});
        case CatalogueView::server_properties:
            return is_in({C::product_version, C::engine_edition, C::is_sysadmin, C::utc_time});
        case CatalogueView::event_notifications: break;
    }
    return false;
}

std::optional<Column> column_named(std::string_view header) {
    static auto const by_key = [] {
        std::unordered_map<std::string, Column> columns;
        for (auto const& entry : known_columns) columns.emplace(header_key(entry.name), entry.column);
        return columns;
    }();
    auto const found = by_key.find(header_key(header));
    return found == by_key.end() ? std::nullopt : std::optional(found->second);
}

KnownColumns::KnownColumns(std::vector<std::string> const& headers) : columns_(headers.size()) {
    for (std::size_t i = 0; i < headers.size(); ++i) {
        auto const column = column_named(headers[i]);
        if (!column) continue;
        columns_[i] = column;
        ++occurrences_[place(*column)];
        present_.set(place(*column));
    }
}

bool KnownColumns::has_any(std::initializer_list<Column> columns) const {
    return std::any_of(columns.begin(), columns.end(), [this](Column one) { return has(one); });
}

std::vector<CatalogueView> views_of(KnownColumns const& columns) {
    std::vector<CatalogueView> views;
    bool const has_name = columns.has(Column::name);
    bool const has_route = columns.has_any({Column::address, Column::mirror_address, Column::route_id});
    // sys.dm_broker_forwarded_messages also has to_service_name, but its messages are only being forwarded.
    if (columns.has(Column::to_service_name) && !columns.has(Column::hops_remaining))
        views.push_back(CatalogueView::transmission_queue);
    // The broker endpoint gets its port from a join with sys.tcp_endpoints, so that counts as one view.
    if (columns.has(Column::is_message_forwarding_enabled))
        views.push_back(CatalogueView::service_broker_endpoints);
    else if (has_name && columns.has(Column::port) && !columns.has(Column::dns_name) &&
             columns.has_any({Column::type_desc, Column::endpoint_id}))
        views.push_back(CatalogueView::tcp_endpoints);
    if (columns.has_any({Column::service_broker_guid, Column::is_broker_enabled}) &&
        columns.has_any({Column::name, Column::database_name}))
        views.push_back(CatalogueView::databases);
    if (columns.has(Column::broker_instance) && columns.has(Column::service_name) && !has_route &&
        !columns.has(Column::remote_service_name))
        views.push_back(CatalogueView::event_notifications);
    else if (has_name ? has_route || columns.has(Column::broker_instance)
                      : !views.empty() && has_route && columns.has(Column::remote_service_name))
        views.push_back(CatalogueView::routes);
    if (has_name && columns.has_any({Column::service_id, Column::service_queue_id, Column::queue_name}))
        views.push_back(CatalogueView::services);
    return views;
}

std::optional<CatalogueView> view_of(KnownColumns const& columns) {
    auto const views = views_of(columns);
    return views.empty() ? std::nullopt : std::optional(views.front());
}

std::optional<std::string> missing_column(std::vector<std::string> const& headers) {
    KnownColumns const columns(headers);
    auto const lacks = [&](CatalogueView view, Column column) {
        return fmt::format("as {}, it lacks the column {}", name(view), name(column));
    };
    if (columns.has(Column::hops_remaining)) return std::nullopt;
    if (columns.has_any({Column::transmission_status, Column::to_broker_instance, Column::from_service_name}))
        return lacks(CatalogueView::transmission_queue, Column::to_service_name);
    if (columns.has_any(
            {Column::remote_service_name, Column::broker_instance, Column::route_id, Column::mirror_address}))
        return lacks(CatalogueView::routes, columns.has(Column::name) ? Column::address : Column::name);
    if (columns.has_any({Column::service_broker_guid, Column::is_broker_enabled}))
        return lacks(CatalogueView::databases, Column::name);
    if (columns.has_any({Column::service_id, Column::service_queue_id, Column::service_name}))
        return lacks(CatalogueView::services, columns.has(Column::name) ? Column::service_id : Column::name);
    if (columns.has(Column::port) && columns.has(Column::name))
        return lacks(CatalogueView::service_broker_endpoints, Column::is_message_forwarding_enabled) + "; " +
               lacks(CatalogueView::tcp_endpoints, Column::type_desc);
    if (columns.has(Column::port) || (columns.has(Column::state_desc) && columns.has(Column::name)))
        return lacks(CatalogueView::service_broker_endpoints, Column::is_message_forwarding_enabled);
    if (columns.has(Column::name) && columns.count() == columns.size())
        return lacks(CatalogueView::services, Column::service_id);
    return std::nullopt;
}

// Without a known column, the first row can be data. Connection strings look like a table too, so the names
// end before any value.
std::string describe_table(std::vector<std::string> const& headers) {
    if (KnownColumns(headers).count() == 0) return "a table without any column of a catalog view";
    auto const names = fmt::format("{}", fmt::join(headers, ", "));
    return "a table with the columns " +
           shortened(names, std::min<std::size_t>(names.find_first_of("='"), 160));
}

bool is_of_a_view(std::string const& table_name, std::vector<std::string> const& headers) {
    if (headers.size() > most_columns) return false;
    KnownColumns const columns(headers);
    return view_named(table_name) || view_of(columns) ||
           (columns.has(Column::view_name) && columns.count() > 1);
}

// Every header of a view contains one of these words, and most other lines do not.
bool may_be_header(std::string_view line) {
    auto const has = [&](std::string_view word) {
        return std::search(line.begin(), line.end(), word.begin(), word.end(),
                           [](char a, char b) { return ascii::lower(a) == b; }) != line.end();
    };
    return has("name") || has("forwarding") || has("enabled") || has("guid");
}

bool is_header_of_a_view(std::string_view line, char separator) {
    auto const count = static_cast<std::size_t>(std::count(line.begin(), line.end(), separator));
    return count < most_columns && may_be_header(line) && is_of_a_view("", values_in(line, separator));
}

bool is_document(std::string_view header) {
    constexpr std::string_view json = "JSON_F52E2B61";
    constexpr std::string_view xml = "XML_F52E2B61";
    return header.substr(0, json.size()) == json || header.substr(0, xml.size()) == xml;
}

}  // namespace ssbroute::formats
