#include "import/exports/view_rows.hpp"

#include <utility>

namespace ssbroute::formats {
namespace {

// sys.databases shows it where a database never had a broker.
bool is_no_identifier(BrokerIdentifier const& guid) {
    return guid.canonical().find_first_not_of("0-") == std::string::npos;
}

template <typename Value>
std::optional<Value> optional_of(std::optional<std::string> text) {
    return text ? std::optional<Value>(Value(std::move(*text))) : std::nullopt;
}

}  // namespace

Read<DatabaseRow> database_row(RowValues const& row) {
    auto const name = row.text(Column::name) ? row.text(Column::name) : row.text(Column::database_name);
    if (!name) return tl::unexpected(row.fault(Column::name, "expected a value, found none"));
    auto guid = row.guid(Column::service_broker_guid);
    if (!guid) return tl::unexpected(std::move(guid.error()));
    if (*guid && is_no_identifier(**guid)) guid->reset();
    auto const is_enabled = row.bit(Column::is_broker_enabled);
    if (!is_enabled) return tl::unexpected(is_enabled.error());
    return DatabaseRow{*name, std::move(*guid),
                       is_enabled->value_or(true) ? Broker::enabled : Broker::disabled};
}

Read<Route> route_row(RowValues const& row) {
    auto name = row.required(Column::name);
    if (!name) return tl::unexpected(std::move(name.error()));
    auto address = row.required(Column::address);
    if (!address) return tl::unexpected(std::move(address.error()));
    auto const lifetime = row.time(Column::lifetime);
    if (!lifetime) return tl::unexpected(lifetime.error());
    return Route{std::move(*name),
                 optional_of<ServiceName>(row.text(Column::remote_service_name)),
                 optional_of<BrokerIdentifier>(row.text(Column::broker_instance)),
                 *lifetime,
                 Address(std::move(*address)),
                 optional_of<Address>(row.text(Column::mirror_address))};
}

Read<ServiceRow> service_row(RowValues const& row) {
    auto name = row.required(Column::name);
    if (!name) return tl::unexpected(std::move(name.error()));
    return ServiceRow{ServiceName(std::move(*name)), row.text(Column::contracts) != "0"};
}

Read<EndpointRow> endpoint_row(RowValues const& row) {
    auto const is_enabled = row.bit(Column::is_message_forwarding_enabled);
    if (!is_enabled) return tl::unexpected(is_enabled.error());
    auto const port = row.port(Column::port);
    if (!port) return tl::unexpected(port.error());
    auto const forwarding = [](bool enabled) {
        return enabled ? MessageForwarding::enabled : MessageForwarding::disabled;
    };
    return EndpointRow{*port, *is_enabled ? std::optional(forwarding(**is_enabled)) : std::nullopt,
                       row.text(Column::machine_name)};
}

Read<Message> message_row(RowValues const& row) {
    auto service = row.required(Column::to_service_name);
    if (!service) return tl::unexpected(std::move(service.error()));
    auto const is_initiator = row.bit(Column::is_initiator);
    if (!is_initiator) return tl::unexpected(is_initiator.error());
    return Message{std::nullopt, is_initiator->value_or(true) ? SentBy::initiator : SentBy::target,
                   ServiceName(std::move(*service)),
                   optional_of<BrokerIdentifier>(row.text(Column::to_broker_instance))};
}

}  // namespace ssbroute::formats
