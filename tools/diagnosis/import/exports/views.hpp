// Identifies the catalog view of a table from its column headers.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::formats {

/// The catalog views that affect routing.
enum class CatalogueView : std::uint8_t {
    databases,
    routes,
    services,
    service_broker_endpoints,
    transmission_queue,
    service_contract_usages,
    remote_service_bindings,
    availability_group_listeners,
    tcp_endpoints,
    event_notifications,  ///< recognized only so that it is not taken for routes
    server_properties,    ///< not a view: values of SERVERPROPERTY
};

/// The qualified name, such as `sys.routes`.
std::string_view name(CatalogueView view);

/// Accepts `sys.routes` or `routes`, ignoring case.
std::optional<CatalogueView> view_named(std::string_view wanted);

/// The columns that are read, followed by those that only identify a view.
enum class Column : std::uint8_t {
    view_name,
    server_name,
    machine_name,
    instance_name,
    database_name,
    name,
    service_broker_guid,
    is_broker_enabled,
    source_database_id,
    remote_service_name,
    broker_instance,
    lifetime,
    address,
    mirror_address,
    contracts,
    is_message_forwarding_enabled,
    port,
    state_desc,
    type_desc,
    to_service_name,
    to_broker_instance,
    transmission_status,
    is_initiator,
    from_service_name,
    product_version,
    engine_edition,
    is_sysadmin,
    utc_time,
    is_read_only,
    user_access_desc,
    is_trustworthy_on,
    has_master_key,
    is_master_key_encrypted_by_server,
    has_valid_owner,
    role_desc,
    read_error,
    queue_error,
    queue_schema,
    queue_name,
    is_enqueue_enabled,
    service_name,
    service_contract_name,
    message_count,
    enqueue_time,
    newest_enqueue_time,
    dns_name,
    ip_address,
    group_id,
    route_id,
    service_id,
    service_queue_id,
    endpoint_id,
    hops_remaining,
};

inline constexpr auto column_count = static_cast<std::size_t>(Column::hops_remaining) + 1;

constexpr std::size_t place(Column column) { return static_cast<std::size_t>(column); }

/// The name in the catalog view, such as `remote_service_name`.
std::string_view name(Column column);

/// Whether the column is read in a row of the view.
bool reads(CatalogueView view, Column column);

/// The column for a header, ignoring case, spaces, underscores and brackets. Also accepts SMO property names,
/// such as `RemoteService`.
std::optional<Column> column_named(std::string_view header);

/// The known columns of a table, and their positions.
class KnownColumns {
public:
    explicit KnownColumns(std::vector<std::string> const& headers);

    [[nodiscard]] bool has(Column column) const { return present_.test(place(column)); }
    [[nodiscard]] bool has_any(std::initializer_list<Column> columns) const;
    /// The number of headers that mean this column.
    [[nodiscard]] std::size_t occurrences(Column column) const { return occurrences_[place(column)]; }
    [[nodiscard]] std::size_t count() const { return present_.count(); }
    /// The number of columns, including unknown ones.
    [[nodiscard]] std::size_t size() const { return columns_.size(); }
    /// The known column at this position, if any.
    [[nodiscard]] std::optional<Column> at(std::size_t index) const { return columns_[index]; }

private:
    std::vector<std::optional<Column>> columns_;
    std::bitset<column_count> present_;
    std::array<std::size_t, column_count> occurrences_{};
};

/// The views that have these columns. A join can fit several.
std::vector<CatalogueView> views_of(KnownColumns const& columns);
/// The first of them.
std::optional<CatalogueView> view_of(KnownColumns const& columns);

/// For a table that is not recognized but resembles a view: `as sys.routes, it lacks the column name`.
std::optional<std::string> missing_column(std::vector<std::string> const& headers);
/// `a table with the columns ...`, for a message about a table that is not recognized.
std::string describe_table(std::vector<std::string> const& headers);

/// Whether a table holds rows of a view, or names the view in each row.
bool is_of_a_view(std::string const& table_name, std::vector<std::string> const& headers);

/// Whether a line is the header of such a table.
bool is_header_of_a_view(std::string_view line, char separator);

/// Whether a line may be a header. This is a quick filter that rejects most other lines.
bool may_be_header(std::string_view line);

/// Whether this is the name that the server generates for the result column of FOR JSON or FOR XML.
bool is_document(std::string_view header);

}  // namespace ssbroute::formats
