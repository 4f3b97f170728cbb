#include "conformance/sql_server/staging.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "model/ascii.hpp"
#include "routing/route_definition.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

using generation::DatabaseParts;
using generation::ScenarioParts;

std::string prefixed(std::string_view name) { return fmt::format("{}{}", reserved_prefix, name); }

// RFC 2606 reserves the top-level domain "example", and RFC 3849 the prefix 2001:db8.
Address in_reserved_domain(Address const& address) {
    auto const host_and_port = Address::that_begins(address.text());
    if (!host_and_port) return address;
    auto text = address.text();
    auto const host_end = host_and_port->text().rfind(':');
    auto const host = ascii::lower(text.substr(0, host_end));
    if (!host.ends_with(".example") && !host.starts_with("tcp://[2001:db8:"))
        text.insert(host_end, ".example");
    return Address(text);
}

bool may_use_endpoint(Scenario const& scenario, ScenarioParts const& parts) {
    if (!parts.is_outgoing()) return true;
    auto const& target = parts.message.to_service_name;
    auto const is_own = [&](std::optional<Address> const& address) {
        return address && scenario.instance().is_own_address(*address);
    };
    auto const& routes = parts.searched().routes;
    return std::any_of(routes.begin(), routes.end(), [&](Route const& route) {
        if (route.remote_service_name.value_or(target) != target) return false;
        if (route.address.is_transport()) return is_own(Address::that_begins(target.text()));
        return is_own(route.address) || is_own(route.mirror_address);
    });
}

class Stager {
public:
    Stager(Scenario const& scenario, int port)
        : instance_(scenario.instance()),
          parts_(ScenarioParts::of(scenario)),
          uses_endpoint_(may_use_endpoint(scenario, parts_)),
          port_(port) {}

    Expected<StagedCase> run() {
        check_message();
        check_databases();
        StagedCase result{.message = staged_message()};
        for (auto const& database : parts_.databases)
            if (is_needed(database)) result.databases.push_back(staged_database(database));
        if (!parts_.is_outgoing()) result.databases.push_back(outside_database());
        if (uses_endpoint_) result.instance_changes = instance_changes();
        if (skip_reason_) return tl::unexpected(Error{"", *skip_reason_});
        result.destinations = destinations_;
        return result;
    }

private:
    static constexpr auto outside = "outside";

    void skip(std::string reason) {
        if (!skip_reason_) skip_reason_ = std::move(reason);
    }

    void check_message() {
        if (parts_.message.sent_by == SentBy::target) skip("the script does not set up replies");
        if (!parts_.pending_route_requests.empty()) skip("the script does not set up pending route requests");
        check_spelling(parts_.message.to_broker_instance);
    }

    void check_databases() {
        if (instance_.msdb().broker == Broker::disabled) skip("the script never disables the msdb broker");
        std::set<std::string> names;
        std::set<BrokerIdentifier> identifiers;
        for (auto const& database : parts_.databases) {
            if (!names.insert(ascii::lower(database.name)).second) skip("database names differ only in case");
            if (database.service_broker_guid && !identifiers.insert(*database.service_broker_guid).second)
                skip("two databases share a broker identifier");
        }
    }

    // The server assigns a database's identifier, so a case about other spellings of it would test nothing.
    void check_spelling(std::optional<BrokerIdentifier> const& identifier) {
        if (!identifier) return;
        auto const digits = [](std::string text) {
            std::erase(text, '-');
            return text;
        };
        for (auto const& database : parts_.databases) {
            auto const& own = database.service_broker_guid;
            if (own && digits(own->canonical()) == digits(identifier->canonical()) &&
                own->text() != identifier->text())
                skip("the case respells a server-assigned identifier");
        }
    }

    // A user database stands in for msdb as a sender or a target.
    [[nodiscard]] bool is_needed(DatabaseParts const& database) const {
        return database.name != "msdb" || parts_.message.origin_database == database.name ||
               !database.services.empty() || database.service_broker_guid.has_value();
    }

    Message staged_message() {
        return {.origin_database = prefixed(parts_.message.origin_database.value_or(outside)),
                .to_service_name = staged_service(parts_.message.to_service_name),
                .to_broker_instance = parts_.message.to_broker_instance};
    }

    // The prefix keeps messages away from existing services. Names that routing interprets cannot have it.
    ServiceName staged_service(ServiceName const& service) {
        auto const& name = service.text();
        if (name.empty()) skip("a service name is empty");
        if (auto const address = Address::that_begins(name); address && is_loopback(*address))
            return ServiceName(loopback().text() + name.substr(address->text().size()));
        bool const is_interpreted = name.find(':') != std::string::npos ||
                                    ascii::lower(name).starts_with(ascii::lower(dynamic_routing_service));
        return is_interpreted ? ServiceName(in_reserved_domain(Address(name)).text())
                              : ServiceName(prefixed(name));
    }

    [[nodiscard]] Address loopback() const { return Address(fmt::format("TCP://127.0.0.1:{}", port_)); }

    [[nodiscard]] bool is_loopback(Address const& address) const {
        return uses_endpoint_ && address.is_network() && instance_.is_own_address(address);
    }

    [[nodiscard]] Address staged_address(Address const& address) const {
        return is_loopback(address) ? loopback() : in_reserved_domain(without_final_slash(address));
    }

    // The syntax of CREATE ROUTE has no slash after the port, so a server may reject it. It stays only if
    // the case compares the two spellings.
    [[nodiscard]] Address without_final_slash(Address const& address) const {
        auto const bare = Address::that_begins(address.text());
        if (!bare || address.text() != bare->text() + "/") return address;
        auto const is_bare = [&](std::optional<Address> const& other) {
            return other == address && Address::that_begins(other->text())->text() == other->text();
        };
        for (auto const& database : parts_.databases)
            for (auto const& route : database.routes)
                if (is_bare(route.address) || is_bare(route.mirror_address)) return address;
        return *bare;
    }

    UtcTime staged_expiry(UtcTime expiry) {
        auto const begun = parts_.message.conversation_begun_at;
        if (expiry == parts_.now || expiry == begun) skip("a route must expire at an exact instant");
        if (expiry > parts_.now) return schedule::at(schedule::late_expiry);
        // A dialog is first routed at its first SEND, so an earlier BEGIN DIALOG would not test this.
        if (begun && *begun < expiry) skip("the conversation must use a route before it expires");
        return schedule::at(schedule::early_expiry);
    }

    Route staged_route(Route route) {
        if (auto const refused = refusals(definition_of(route)); !refused.empty())
            skip(fmt::format("CREATE ROUTE rejects a route ({})", id(refused.front().rule)));
        if (is_portless(route.address) || is_portless(route.mirror_address.value_or(route.address)))
            skip("an address has no port, so its next hop is unknown");
        check_spelling(route.broker_instance);
        route.name = prefixed(route.name);
        route.address = staged_address(route.address);
        if (route.mirror_address) route.mirror_address = staged_address(*route.mirror_address);
        if (route.remote_service_name) route.remote_service_name = staged_service(*route.remote_service_name);
        if (route.lifetime) route.lifetime = staged_expiry(*route.lifetime);
        return route;
    }

    void add_destination(Route const& route) {
        if (route.address.is_local()) return;
        Send send{route.address, route.mirror_address};
        if (route.address.is_transport())
            send.address =
                Address::that_begins(parts_.message.to_service_name.text()).value_or(unrecorded_address());
        if (std::any_of(destinations_.begin(), destinations_.end(),
                        [&](Destination const& known) { return known.in_scenario == send; }))
            return;
        Send staged{staged_address(send.address)};
        if (send.mirror_address) staged.mirror_address = staged_address(*send.mirror_address);
        destinations_.push_back({staged, send});
    }

    DatabaseParts staged_database(DatabaseParts const& database) {
        DatabaseParts result{prefixed(database.name), database.service_broker_guid, database.broker};
        for (auto const& service : std::set(database.services.begin(), database.services.end()))
            result.services.push_back(staged_service(service));
        for (auto const& route : database.routes) {
            result.routes.push_back(staged_route(route));
            add_destination(route);
        }
        return result;
    }

    [[nodiscard]] DatabaseParts outside_database() const {
        return {.name = prefixed(outside),
                .routes = {Route{prefixed("loopback"), {}, {}, {}, loopback(), {}}}};
    }

    InstanceChanges instance_changes() {
        InstanceChanges result{port_, parts_.message_forwarding};
        for (auto const& route : parts_.database("msdb").routes) {
            if (generation::is_to_dynamic_routing(route))
                skip("a route request would be left behind in msdb");
            result.msdb_routes.push_back(staged_route(route));
        }
        return result;
    }

    Instance instance_;
    ScenarioParts parts_;
    bool uses_endpoint_;
    int port_;
    std::vector<Destination> destinations_;
    std::optional<std::string> skip_reason_;
};

}  // namespace

Expected<StagedCase> stage(Scenario const& scenario, int port) { return Stager(scenario, port).run(); }

Address unrecorded_address() { return Address("(address not recorded)"); }

}  // namespace ssbroute::conformance::sql_server
