#include "conformance/exhaustive/scope.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <span>
#include <utility>

#include "conformance/generation/drawing.hpp"

namespace ssbroute::conformance {
namespace scope {
namespace {

using generation::DatabaseParts;
using generation::ScenarioParts;

// A column's value; empty for NULL.
using Value = std::string_view;

constexpr Value null;
constexpr Value local = "LOCAL";
constexpr Value transport = "TRANSPORT";
constexpr Value own = "TCP://own:1";
constexpr std::array<Value, 4> remote = {"TCP://far1:1", "TCP://far2:1", "TCP://far3:1", "TCP://far4:1"};
constexpr std::array<Value, 3> guids = {"a0000000-0000-4000-8000-000000000000",
                                        "b0000000-0000-4000-8000-000000000000",
                                        "c0000000-0000-4000-8000-000000000000"};
constexpr Value target = "Target";
constexpr Value target_at_remote = "TCP://far4:1/Target";
constexpr Value target_at_own = "TCP://own:1/Target";
constexpr Value another = "Another";
constexpr Value sender = "Sender";
constexpr Value msdb = "msdb";
constexpr Value long_ago = "2026-01-01T00:00:00Z";
constexpr Value yesterday = "2026-01-02T00:00:00Z";
constexpr Value today = "2026-01-03T00:00:00Z";
constexpr Value tomorrow = "2026-01-04T00:00:00Z";

// The columns of a route that the rules look at. `target` stands for the message's service under any name.
struct Row {
    Value service = null;
    Value identifier = null;
    Value address = null;
    Value mirror = null;
    Value lifetime = null;
};
using Table = std::vector<Row>;

// Reads a number as a sequence of independent choices: the digits of a mixed-radix number.
class Choices {
public:
    explicit Choices(std::size_t number) : rest_(number) {}

    std::size_t below(std::size_t count) { return std::exchange(rest_, rest_ / count) % count; }
    bool flag() { return below(2) == 1; }
    Value one_of(std::initializer_list<Value> values) { return std::data(values)[below(values.size())]; }

private:
    std::size_t rest_;
};

template <typename T>
std::optional<T> nullable(Value value) {
    return value.empty() ? std::nullopt : std::optional(T(std::string(value)));
}

std::vector<ServiceName> service_if(bool is_present, Value service) {
    if (!is_present) return {};
    return {ServiceName(std::string(service))};
}

std::vector<Route> routes_of(Table const& table, Value service = target) {
    std::vector<Route> routes;
    routes.reserve(table.size());
    for (auto const& row : table)
        routes.push_back({fmt::format("R{}", routes.size()),
                          nullable<ServiceName>(row.service == target ? service : row.service),
                          nullable<BrokerIdentifier>(row.identifier), UtcTime::parse(row.lifetime),
                          Address(std::string(row.address)), nullable<Address>(row.mirror)});
    return routes;
}

// The marker address shows that a message came back to the instance.
DatabaseParts msdb_with_marker() {
    return {.name = std::string(msdb), .routes = routes_of({{.address = "TCP://marker:1"}})};
}

ScenarioParts without_databases(Value origin, Value service, Value identifier) {
    return {.now = UtcTime::parse(today),
            .message_forwarding = MessageForwarding::enabled,
            .addresses = {Address(std::string(own))},
            .message = {.origin_database = nullable<std::string>(origin),
                        .to_service_name = ServiceName(std::string(service)),
                        .to_broker_instance = nullable<BrokerIdentifier>(identifier)}};
}

bool has(Table const& table, Value Row::*column, Value value) {
    return std::any_of(table.begin(), table.end(), [&](Row const& row) { return row.*column == value; });
}

// ---- pairs

// One table and one message, in every instance that can make a difference.
struct Lookup {
    Table table;
    Value service;
    Value identifier = null;
    Value begun = null;

    [[nodiscard]] std::size_t size() const {
        // Three directions; the service is in the searched database or not, and in a bystander or not.
        return holder_choices() * request_choices() * 3 * 2 * 2;
    }

    ScenarioParts operator()(std::size_t number) const {
        Choices choices(number);
        auto const direction = choices.below(3);  // outgoing, incoming, incoming with forwarding off
        auto parts = without_databases(direction == 0 ? sender : null, service, identifier);
        if (direction == 2) parts.message_forwarding = MessageForwarding::disabled;
        parts.message.conversation_begun_at = UtcTime::parse(begun);
        auto const request = choices.below(request_choices());
        parts.pending_route_requests = service_if(request != 0, request == 1 ? another : service);
        parts.searched().routes = routes_of(table, service);
        parts.searched().services = service_if(choices.flag(), service);
        if (parts.is_outgoing()) parts.databases.push_back(msdb_with_marker());
        add_holders(choices.below(holder_choices()), parts);
        if (choices.flag())
            parts.databases.push_back({.name = "Beside", .services = {ServiceName(std::string(service))}});
        return parts;
    }

    // `add_holders` omits one state: the sender has one of two identifiers, and another database has the
    // other.
    [[nodiscard]] std::size_t two_holders_size() const {
        bool const has_two = deciding_identifiers().size() == 2 && request_choices() == 1;
        return has_two ? 2 * 2 * 2 * 2 : 0;
    }

    [[nodiscard]] ScenarioParts with_two_holders(std::size_t number) const {
        Choices choices(number);
        auto deciding = deciding_identifiers();
        if (choices.flag()) std::swap(deciding[0], deciding[1]);
        auto parts = without_databases(sender, service, identifier);
        parts.databases = {{.name = std::string(sender),
                            .service_broker_guid = nullable<BrokerIdentifier>(deciding[0]),
                            .routes = routes_of(table, service)},
                           {.name = "Holder", .service_broker_guid = nullable<BrokerIdentifier>(deciding[1])},
                           {.name = "Beside"}};
        for (auto& database : parts.databases) database.services = service_if(choices.flag(), service);
        parts.databases.push_back(msdb_with_marker());
        return parts;
    }

private:
    // No pending request, one for another service, or one for the target.
    [[nodiscard]] std::size_t request_choices() const {
        return has(table, &Row::service, dynamic_routing_service) ? 3 : 1;
    }

    [[nodiscard]] std::vector<Value> deciding_identifiers() const {
        if (identifier != null) return {identifier};
        std::vector<Value> found;
        std::copy_if(guids.begin(), guids.end(), std::back_inserter(found),
                     [&](Value guid) { return has(table, &Row::identifier, guid); });
        return found;
    }

    // Either the searched database has one of the deciding identifiers, or each of them belongs to no
    // database, to one without the service, or to one with it.
    [[nodiscard]] std::size_t holder_choices() const {
        auto const count = deciding_identifiers().size();
        std::size_t elsewhere = 1;
        for (std::size_t i = 0; i < count; ++i) elsewhere *= 3;
        return count + elsewhere;
    }

    void add_holders(std::size_t choice, ScenarioParts& parts) const {
        auto const deciding = deciding_identifiers();
        if (choice < deciding.size()) {
            parts.searched().service_broker_guid = nullable<BrokerIdentifier>(deciding[choice]);
            return;
        }
        Choices choices(choice - deciding.size());
        for (auto const guid : deciding)
            if (auto const holder = choices.below(3); holder != 0)
                parts.databases.push_back({.name = fmt::format("Holder{}", guid.front()),
                                           .service_broker_guid = nullable<BrokerIdentifier>(guid),
                                           .services = service_if(holder == 2, service)});
    }
};

// Whether `names` are first mentioned in order. This excludes scenarios that differ from another only by
// renaming.
bool appear_in_order(std::span<Value const> names, std::initializer_list<Value> mentioned) {
    auto next = names.begin();
    for (auto const value : mentioned) {
        auto const found = std::find(next, names.end(), value);
        if (found == names.end()) continue;
        if (found != next) return false;
        ++next;
    }
    return true;
}

std::vector<Row> kinds_of_routes() {
    std::vector<Row> rows;
    for (auto const service : {target, null})
        for (auto const identifier : {null, guids[0], guids[1], guids[2]})
            for (auto const address : {local, transport, own, remote[0], remote[1], remote[2], remote[3]})
                for (auto const mirror : {null, own, remote[0], remote[1], remote[2], remote[3]})
                    rows.push_back({service, identifier, address, mirror});
    rows.push_back({dynamic_routing_service, null, local});
    rows.push_back({dynamic_routing_service, guids[0], remote[0]});
    rows.push_back({another, null, remote[0]});
    return rows;
}

std::vector<Table> small_tables() {
    auto const rows = kinds_of_routes();
    std::vector<Table> tables = {Table()};
    for (auto one = rows.begin(); one != rows.end(); ++one) {
        if (!appear_in_order(remote, {one->address, one->mirror})) continue;
        tables.push_back({*one});
        for (auto other = one; other != rows.end(); ++other)
            if (appear_in_order(remote, {one->address, one->mirror, other->address, other->mirror}))
                tables.push_back({*one, *other});
    }
    return tables;
}

std::vector<Value> names_of_target(Table const& table) {
    std::vector<Value> names = {target};
    if (has(table, &Row::address, transport)) names = {target, target_at_remote, target_at_own};
    if (has(table, &Row::service, dynamic_routing_service)) names.emplace_back(dynamic_routing_service);
    return names;
}

// Tests expiry on network routes. The law LIFETIME extends the result to every other kind of route.
void add_lookups_with_lifetimes(std::vector<Lookup>& lookups) {
    std::vector<Row> rows;
    for (auto const service : {target, null})
        for (auto const identifier : {null, guids[0]})
            for (auto const lifetime : {null, long_ago, yesterday, today, tomorrow})
                rows.push_back({service, identifier, remote[0], null, lifetime});
    for (auto one = rows.begin(); one != rows.end(); ++one)
        for (auto other = one; other != rows.end(); ++other) {
            Table table = {*one, *other};
            table.back().address = remote[1];
            for (auto const begun : {null, long_ago, yesterday})
                lookups.push_back({table, target, null, begun});
        }
}

std::vector<Lookup> all_lookups() {
    std::vector<Lookup> lookups;
    for (auto const& table : small_tables())
        for (auto const given : {null, guids[0]})
            if (table.empty() ||
                appear_in_order(guids, {given, table.front().identifier, table.back().identifier}))
                for (auto const service : names_of_target(table)) lookups.push_back({table, service, given});
    add_lookups_with_lifetimes(lookups);
    return lookups;
}

// ---- front

// One factor for each choice in `front_scenario`.
constexpr auto front_size = std::size_t{3} * 2 * 2 * 2 * 4 * 4 * 4 * 4 * 2 * 4;

ScenarioParts front_scenario(std::size_t number) {
    Choices choices(number);
    auto const origin = choices.one_of({null, sender, msdb});
    auto parts = without_databases(origin, target, choices.one_of({null, guids[0]}));
    if (choices.flag()) parts.message.sent_by = SentBy::target;
    if (choices.flag()) parts.message_forwarding = MessageForwarding::disabled;
    for (auto const name : {sender, msdb, Value("Other")}) {
        auto& database = parts.database(name);
        if (choices.flag()) database.broker = Broker::disabled;
        database.services = service_if(choices.flag(), target);
    }
    if (auto const holder = choices.one_of({null, sender, msdb, "Other"}); holder != null)
        parts.database(holder).service_broker_guid = nullable<BrokerIdentifier>(guids[0]);
    parts.database(sender).routes = routes_of({{.address = choices.one_of({local, own})}});
    if (auto const address = choices.one_of({null, local, own, remote[0]}); address != null)
        parts.database(msdb).routes = routes_of({{.address = address}});
    return parts;
}

// ---- sets

constexpr std::array set_addresses = {local, transport, own, remote[0], remote[1]};
constexpr std::array set_mirrors = {null, own, remote[2]};
constexpr auto nonempty_sets = (std::size_t{1} << (set_addresses.size() * set_mirrors.size())) - 1;

// `Holder` has the routes' identifier; `host` is the database with the service, if there is one.
ScenarioParts set_scenario(Value host, std::size_t number) {
    Choices members(number + 1);
    Table table;
    for (auto const address : set_addresses)
        for (auto const mirror : set_mirrors)
            if (members.flag()) table.push_back({target, guids[0], address, mirror});
    auto parts = without_databases(sender, target_at_remote, null);
    parts.databases = {{.name = std::string(sender), .routes = routes_of(table, target_at_remote)},
                       msdb_with_marker(),
                       {.name = "Holder", .service_broker_guid = nullable<BrokerIdentifier>(guids[0])},
                       {.name = "Beside"}};
    if (host != null) parts.database(host).services = {ServiceName(std::string(target_at_remote))};
    return parts;
}

}  // namespace
}  // namespace scope

Scope::Scope() {
    auto const lookups = scope::all_lookups();
    for (auto const& lookup : lookups) add("pairs", lookup.size(), lookup);
    add("front", scope::front_size, scope::front_scenario);
    for (std::string_view const host : {"", "Beside", "Holder"})
        add("sets", scope::nonempty_sets,
            [host](std::size_t number) { return scope::set_scenario(host, number); });
    // A scenario's number is part of its id, so new scenarios go last.
    for (auto const& lookup : lookups)
        if (auto const count = lookup.two_holders_size(); count > 0)
            add("pairs", count, [lookup](std::size_t number) { return lookup.with_two_holders(number); });
}

void Scope::add(std::string_view group, std::size_t count, Build build) {
    blocks_.push_back({group, size_, std::move(build)});
    size_ += count;
}

Scope::Block const& Scope::block_of(std::size_t number) const {
    return *std::prev(std::partition_point(blocks_.begin(), blocks_.end(),
                                           [&](Block const& block) { return block.first <= number; }));
}

generation::ScenarioParts Scope::scenario(std::size_t number) const {
    auto const& block = block_of(number);
    return block.build(number - block.first);
}

std::string Scope::id(std::size_t number) const {
    return fmt::format("{}/{}", block_of(number).group, number);
}

// A fixed stride would repeat the same choices: every third scenario of `pairs` is an outgoing message.
std::vector<std::size_t> Scope::slice(std::size_t every) const {
    generation::SeededDice dice(0);
    std::vector<std::size_t> numbers;
    for (std::size_t first = 0; first < size_; first += every)
        numbers.push_back(first + dice.below(std::min(every, size_ - first)));
    return numbers;
}

std::vector<Scope::Range> Scope::ranges() const {
    std::vector<Range> result;
    for (auto const& block : blocks_) {
        if (!result.empty()) result.back().end = block.first;
        result.push_back({block.first, size_});
    }
    return result;
}

}  // namespace ssbroute::conformance
