#include "diagnosis/import/exports/view_rows.hpp"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "diagnosis/import/exports/times.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"

namespace ssbroute::formats {
namespace {

// sys.databases shows an all-zero GUID for a database that never had a broker.
bool is_no_identifier(BrokerIdentifier const& guid) {
    return guid.canonical().find_first_not_of("0-") == std::string::npos;
}

template <typename Value>
std::optional<Value> optional_of(std::optional<std::string> text) {
    return text ? std::optional<Value>(Value(std::move(*text))) : std::nullopt;
}

void skip_unknown_word(RowValues const& row, Column column) {
    row.skip(column, row.fault(column, in_quotes(row.text(column).value_or("")) + " is not a known value"));
}

// Reads columns as facts, and keeps the first fault.
class FactReader {
public:
    FactReader(RowValues const& row, Place const& place) : row_(row), place_(place) {}

    template <typename T>
    T take(Read<T> read) {
        if (read) return std::move(*read);
        if (!fault_) fault_ = std::move(read.error());
        return {};
    }

    // For a value that the row is still useful without.
    template <typename T>
    [[nodiscard]] std::optional<T> optional_value(Column column, Read<std::optional<T>> read) const {
        if (read) return *read;
        row_.skip(column, std::move(read.error()));
        return std::nullopt;
    }

    template <typename T>
    [[nodiscard]] Fact<T> known(std::optional<T> value) const {
        if (!value) return std::nullopt;
        return Known<T>{std::move(*value), place_};
    }

    [[nodiscard]] Fact<std::string> text(Column column) const { return known(row_.text(column)); }
    Fact<bool> bit(Column column) { return known(take(row_.bit(column))); }

    template <typename Switch>
    Fact<Switch> is_enabled(Column column) {
        auto const flag = take(row_.bit(column));
        if (!flag) return std::nullopt;
        return Known<Switch>{*flag ? Switch::enabled : Switch::disabled, place_};
    }

    // Any other word leaves the fact unknown.
    template <typename T>
    [[nodiscard]] Fact<T> one_of(Column column,
                                 std::initializer_list<std::pair<std::string_view, T>> words) const {
        auto const written = row_.text(column).value_or("");
        for (auto const& [word, value] : words)
            if (ascii::equal_without_case(word, written)) return Known<T>{value, place_};
        if (!written.empty()) skip_unknown_word(row_, column);
        return std::nullopt;
    }

    template <typename T>
    [[nodiscard]] Read<T> result(T value) const {
        if (fault_) return tl::unexpected(*fault_);
        return value;
    }

private:
    RowValues const& row_;
    Place const& place_;
    std::optional<Fault> fault_;
};

Fact<bool> master_key_of(FactReader& read) {
    auto is_usable = read.bit(Column::is_master_key_encrypted_by_server);
    return is_known_to_be(is_usable, true) ? is_usable : read.bit(Column::has_master_key);
}

// The column is also 0 for a database without a master key.
Fact<bool> can_open_master_key(FactReader& read) {
    if (!is_known_to_be(master_key_of(read), true)) return std::nullopt;
    return read.bit(Column::is_master_key_encrypted_by_server);
}

bool has_database_state(RowValues const& row, std::string const& state) {
    return ascii::equal_without_case(row.text(Column::state_desc).value_or(""), state) ||
           row.text(Column::read_error) == "The database is " + state + ".";
}

// The collection query gives the state as the reason for not reading a database. RESTORING is the normal
// state of a mirror, so it counts only there, where a mirror would have a role.
std::optional<bool> is_offline(RowValues const& row, DatabaseFacts const& facts) {
    auto const state = row.text(Column::state_desc).value_or("");
    auto const reason = row.text(Column::read_error).value_or("");
    for (std::string const word : {"OFFLINE", "SUSPECT", "EMERGENCY", "RECOVERY_PENDING", "RECOVERING"})
        if (has_database_state(row, word)) return true;
    if (reason == "The database is RESTORING." && !facts.role) return true;
    if (ascii::equal_without_case(state, "ONLINE")) return false;
    if (!state.empty() && !has_database_state(row, "RESTORING")) skip_unknown_word(row, Column::state_desc);
    return std::nullopt;
}

}  // namespace

Read<PropertiesRow> properties_row(RowValues const& row, Place const& place) {
    constexpr unsigned managed_instance = 8;
    FactReader read(row, place);
    PropertiesRow result{.version = read.text(Column::product_version),
                         .is_sysadmin = read.bit(Column::is_sysadmin),
                         .utc_time = read.optional_value(Column::utc_time, row.time(Column::utc_time))};
    if (auto const edition = read.take(row.count(Column::engine_edition)))
        result.is_managed_instance = {*edition == managed_instance, place};
    return read.result(std::move(result));
}

Read<DatabaseRow> database_row(RowValues const& row, Place const& place) {
    FactReader read(row, place);
    bool const is_renamed = !row.text(Column::name) && row.text(Column::database_name);
    auto name = read.take(row.required(is_renamed ? Column::database_name : Column::name));
    auto guid = read.take(row.guid(Column::service_broker_guid));
    if (guid && is_no_identifier(*guid)) guid.reset();
    DatabaseFacts facts{
        .place = place,
        .broker = read.is_enabled<Broker>(Column::is_broker_enabled),
        .role = read.one_of<ReplicaRole>(Column::role_desc, {{"PRINCIPAL", ReplicaRole::principal},
                                                             {"MIRROR", ReplicaRole::mirror},
                                                             {"PRIMARY", ReplicaRole::primary},
                                                             {"SECONDARY", ReplicaRole::secondary},
                                                             {"RESOLVING", ReplicaRole::resolving}}),
        .is_read_only = read.bit(Column::is_read_only),
        .is_single_user =
            read.one_of<bool>(Column::user_access_desc,
                              {{"MULTI_USER", false}, {"RESTRICTED_USER", false}, {"SINGLE_USER", true}}),
        .has_master_key = master_key_of(read),
        .can_open_master_key = can_open_master_key(read),
        .is_trustworthy = read.bit(Column::is_trustworthy_on),
        .has_valid_owner = read.bit(Column::has_valid_owner)};
    if (auto const offline = is_offline(row, facts)) facts.is_offline = {*offline, place};
    facts.is_restoring = has_database_state(row, "RESTORING");
    facts.group_id = ascii::lower(row.text(Column::group_id).value_or(""));
    return read.result(DatabaseRow{std::move(name), std::move(guid), std::move(facts),
                                   row.text(Column::read_error), row.text(Column::queue_error)});
}

Read<RouteRow> route_row(RowValues const& row, Place const& place) {
    if (may_be_shifted(row.text(Column::lifetime).value_or("")))
        return tl::unexpected(
            row.fault(Column::lifetime,
                      "/Date(...)/ may be off by a time zone; use Export-Csv instead of ConvertTo-Json"));
    FactReader read(row, place);
    return read.result(
        RouteRow{{read.take(row.required(Column::name)),
                  optional_of<ServiceName>(row.text(Column::remote_service_name)),
                  optional_of<BrokerIdentifier>(row.text(Column::broker_instance)),
                  read.take(row.time(Column::lifetime)), Address(read.take(row.required(Column::address))),
                  optional_of<Address>(row.text(Column::mirror_address))},
                 place});
}

Read<ServiceRow> service_row(RowValues const& row, Place const& place) {
    FactReader read(row, place);
    ServiceFacts facts{.place = place,
                       .queue_schema = row.text(Column::queue_schema).value_or(""),
                       .queue = read.text(Column::queue_name),
                       .is_queue_enabled = read.bit(Column::is_enqueue_enabled)};
    if (read.optional_value(Column::contracts, row.count(Column::contracts)) == 0U)
        facts.contracts = {std::vector<std::string>(), place};
    return read.result(ServiceRow{ServiceName(read.take(row.required(Column::name))), std::move(facts)});
}

Read<ContractRow> contract_row(RowValues const& row, Place const& place) {
    FactReader read(row, place);
    return read.result(ContractRow{read.take(row.required(Column::service_name)),
                                   read.take(row.required(Column::service_contract_name))});
}

Read<std::string> binding_row(RowValues const& row, Place const& /*place*/) {
    return row.required(Column::remote_service_name);
}

Read<EndpointFacts> endpoint_row(RowValues const& row, Place const& place) {
    FactReader read(row, place);
    return read.result(EndpointFacts{
        .exists = Known<bool>{true, place},
        .name = read.text(Column::name),
        .port = read.known(read.take(row.port(Column::port))),
        .state = read.one_of<EndpointState>(Column::state_desc, {{"STARTED", EndpointState::started},
                                                                 {"STOPPED", EndpointState::stopped},
                                                                 {"DISABLED", EndpointState::disabled}}),
        .forwarding = read.is_enabled<MessageForwarding>(Column::is_message_forwarding_enabled)});
}

Read<ExportedMessage> message_row(RowValues const& row, Place const& place) {
    FactReader read(row, place);
    Message message{
        std::nullopt,
        read.take(row.bit(Column::is_initiator)).value_or(true) ? SentBy::initiator : SentBy::target,
        ServiceName(read.take(row.required(Column::to_service_name))),
        optional_of<BrokerIdentifier>(row.text(Column::to_broker_instance))};
    DialogFacts dialog{.source = MessageSource::transmission_queue,
                       .count = std::max(read.take(row.count(Column::message_count)).value_or(1), 1U),
                       .contract = row.text(Column::service_contract_name)};
    auto sent = row.time(Column::enqueue_time);
    auto const readings = sent ? std::nullopt : read_ambiguous_time(*row.text(Column::enqueue_time));
    if (!readings) dialog.enqueue_time = read.optional_value(Column::enqueue_time, std::move(sent));
    // Of two possible dates, the later one cannot make a current failure look like a leftover.
    if (auto const newest = row.text(Column::newest_enqueue_time)) {
        auto const dates = read_ambiguous_time(*newest);
        dialog.newest_enqueue_time =
            dates ? dates->second
                  : read.optional_value(Column::newest_enqueue_time, row.time(Column::newest_enqueue_time));
    }
    if (dialog.newest_enqueue_time && may_be_shifted(*row.text(Column::newest_enqueue_time)))
        dialog.newest_enqueue_time = dialog.newest_enqueue_time->after_seconds(widest_zone_seconds);
    bool const is_shifted = dialog.enqueue_time && may_be_shifted(*row.text(Column::enqueue_time));
    // A time that cannot be used still shows that the message waits, which a bare list of dialogs does not.
    auto status = row.text(Column::transmission_status);
    if (!status && row.text(Column::enqueue_time) && (is_shifted || !dialog.enqueue_time)) status.emplace();
    return read.result(ExportedMessage{std::move(message), std::move(status), place,
                                       optional_of<ServiceName>(row.text(Column::from_service_name)),
                                       std::move(dialog), readings, is_shifted});
}

}  // namespace ssbroute::formats
