#include "diagnosis/import/exports/server_rows.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unordered_set>
#include <utility>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// An export without a column leaves the fact as earlier files gave it.
template <typename T>
void update(Fact<T>& fact, Fact<T> const& newer) {
    if (newer) fact = newer;
}

template <typename T>
std::optional<T> known_value(Fact<T> const& fact) {
    return fact ? std::optional(fact->value) : std::nullopt;
}

bool has_same_definition(Route const& a, Route const& b) {
    return a.remote_service_name == b.remote_service_name && a.broker_instance == b.broker_instance &&
           a.lifetime == b.lifetime && a.address == b.address && a.mirror_address == b.mirror_address;
}

bool is_standby(DatabaseRow const& row) {
    return is_known_to_be(row.facts.role, ReplicaRole::mirror) ||
           is_known_to_be(row.facts.role, ReplicaRole::secondary);
}

class RowWriter {
public:
    RowWriter(ServerRows const& rows, Server& server)
        : rows_(rows), server_(server), is_partial_(is_known_to_be(rows.properties.is_sysadmin, false)) {}

    std::vector<Reported> write() {
        write_properties();
        write_databases();
        write_endpoint(rows_.endpoint);
        write_tcp_endpoint();
        if (rows_.is_whole && !rows_.databases.empty()) report_unlisted_databases();
        rows_.services.for_each([this](auto const& services) { write_services(services); });
        rows_.routes.for_each([this](auto const& routes) { write_routes(routes); });
        if (is_partial_) {
            for (auto const& database : server_.databases()) server_.mark_incomplete(database);
        } else {
            rows_.contracts.for_each([this](auto const& contracts) { write_contracts(contracts); });
            rows_.bindings.for_each([this](auto const& bindings) {
                server_.set_bindings(bindings.database, {bindings.elements, bindings.place});
            });
        }
        auto& is_empty = server_.facts().are_queues_empty;
        if (rows_.has_queue) is_empty = is_empty.value_or(true) && rows_.messages.empty();
        if (unread_queue_ || is_partial_ || rows_.may_lack_rows) is_empty = false;
        // Waiting messages may be missing, so no verdict for this server is definite.
        if (unread_queue_) server_.doubt({Aspect::online, Action::removes}, *unread_queue_);
        return std::move(reported_);
    }

private:
    void warn(Place const& place, std::string message) {
        reported_.push_back({place, Severity::warning, std::move(message)});
    }

    void write_properties() {
        auto& facts = server_.facts();
        update(facts.server_name, rows_.server_name);
        update(facts.version, rows_.properties.version);
        update(facts.is_managed_instance, rows_.properties.is_managed_instance);
        update(facts.login_sees_everything, rows_.properties.is_sysadmin);
        if (facts.exported_at && facts.exported_at < rows_.properties.utc_time)
            facts.has_older_parts = !rows_.is_whole;
        facts.exported_at = std::max(facts.exported_at, rows_.properties.utc_time);
        for (auto const& name : {rows_.name(), rows_.machine_name.value_or("")})
            if (auto const host = ServerIdentity::parse(name).host; !diagnosis::is_loopback_host(host))
                server_.add_host(host);
        std::unordered_set<std::string> listeners(facts.listeners.begin(), facts.listeners.end());
        for (auto const& [host, group_id] : rows_.listeners) {
            if (listeners.insert(host).second) facts.listeners.push_back(host);
            if (!group_id.empty()) facts.listener_groups[host] = group_id;
        }
        if (is_partial_)
            warn(rows_.properties.is_sysadmin->place,
                 "the login was not a sysadmin, so routes, services, the endpoint and waiting messages may "
                 "be missing");
    }

    void write_databases() {
        // An offline copy can show the GUID of its original, with the broker still marked as enabled.
        std::unordered_set<std::string> guids;
        for (auto const& row : rows_.databases)
            if (!row.read_error && row.service_broker_guid)
                guids.insert(row.service_broker_guid->canonical());
        report_repeated_databases();
        for (auto const& row : rows_.databases) {
            auto const guid =
                row.service_broker_guid ? row.service_broker_guid : server_.identifier(row.name);
            bool const is_copy = row.read_error && guid && !guids.insert(guid->canonical()).second;
            auto const broker =
                known_value(row.facts.broker).value_or(server_.broker(row.name).value_or(Broker::enabled));
            server_.set_database(row.name, guid, is_copy ? Broker::disabled : broker);
            write_facts(row);
            report_unread(row);
        }
    }

    void report_repeated_databases() {
        InOrder<DatabaseRow const*, WithoutCase> seen;
        for (auto const& row : rows_.databases) {
            if (seen.add(row.name, &row) != nullptr) continue;
            auto const& earlier = **seen.find(row.name);
            if ((earlier.service_broker_guid && row.service_broker_guid &&
                 earlier.service_broker_guid != row.service_broker_guid) ||
                (earlier.facts.broker && row.facts.broker &&
                 earlier.facts.broker->value != row.facts.broker->value))
                reported_.push_back(
                    omission(row.facts.place, Severity::warning,
                             fmt::format("sys.databases: this row replaces an earlier one for '{}'; rows "
                                         "from several servers need a server_name column",
                                         shortened(row.name))));
        }
    }

    void write_facts(DatabaseRow const& row) {
        auto& facts = server_.facts(row.name);
        facts.place = row.facts.place;
        facts.is_unreadable = row.read_error.has_value();
        // The collection query gives a state only for a database that is not online.
        if (rows_.is_whole || rows_.has_properties || row.facts.is_offline || row.facts.is_restoring)
            facts.is_restoring = row.facts.is_restoring;
        // The flag of a database that is not running says nothing about its state after recovery or failover.
        if (!row.read_error && !is_standby(row)) update(facts.broker, row.facts.broker);
        update(facts.is_offline, row.facts.is_offline);
        update(facts.is_read_only, row.facts.is_read_only);
        update(facts.is_single_user, row.facts.is_single_user);
        update(facts.role, row.facts.role);
        if (!row.facts.group_id.empty()) facts.group_id = row.facts.group_id;
        update(facts.has_master_key, row.facts.has_master_key);
        update(facts.can_open_master_key, row.facts.can_open_master_key);
        update(facts.is_trustworthy, row.facts.is_trustworthy);
        update(facts.has_valid_owner, row.facts.has_valid_owner);
    }

    void report_unread(DatabaseRow const& row) {
        if (row.read_error)
            reported_.push_back({row.facts.place, is_standby(row) ? Severity::note : Severity::warning,
                                 fmt::format("database '{}' could not be read, so its routes, services and "
                                             "waiting messages are unknown: {}",
                                             row.name, *row.read_error)});
        if (!row.queue_error) return;
        auto const message =
            fmt::format("the transmission queue of '{}' could not be read: {}", row.name, *row.queue_error);
        warn(row.facts.place, message);
        unread_queue_ = {row.facts.place, message};
    }

    // The server cannot have written such rows, so the file was edited or damaged.
    void report_unlisted_databases() {
        auto const check = [this](auto const& rows) {
            if (!server_.has_database(rows.database))
                warn(rows.place,
                     fmt::format(
                         "database '{}' has rows here, but is not in sys.databases; check its spelling",
                         shortened(rows.database)));
        };
        rows_.services.for_each(check);
        rows_.routes.for_each(check);
        rows_.contracts.for_each(check);
        rows_.bindings.for_each(check);
        std::unordered_set<std::string> senders;
        for (auto const& row : rows_.messages)
            if (auto const& origin = *row.message.origin_database; senders.insert(origin).second)
                check(DatabaseRows<ExportedMessage>{origin, row.place});
    }

    void write_tcp_endpoint() {
        if (rows_.tcp_endpoints.empty()) return;
        auto const name = known_value(server_.facts().endpoint.name);
        for (auto const& row : rows_.tcp_endpoints)
            if (row.is_broker_endpoint || (name && name == known_value(row.facts.name)))
                return write_endpoint(row.facts);
        reported_.push_back(omission(
            rows_.tcp_endpoints.front().facts.exists->place, Severity::warning,
            "skipped sys.tcp_endpoints, because no row is known to be the Service Broker endpoint; add the "
            "column type_desc"));
    }

    void write_endpoint(EndpointFacts const& row) {
        if (!row.exists || (is_partial_ && !row.exists->value)) return;
        auto& facts = server_.facts().endpoint;
        if (!row.exists->value) return server_.clear_endpoint(row.exists->place);
        server_.set_endpoint(known_value(row.port), known_value(row.forwarding));
        facts.exists = row.exists;
        update(facts.name, row.name);
        update(facts.port, row.port);
        update(facts.state, row.state);
        update(facts.forwarding, row.forwarding);
    }

    void write_services(DatabaseRows<ServiceRow> const& rows) {
        std::vector<ServiceName> names;
        std::vector<ServiceName> without_contract;
        ByName<ServiceFacts> facts;
        for (auto const& row : rows.elements) {
            names.push_back(row.name);
            auto& service = facts[row.name.text()] = row.facts;
            if (is_partial_ || is_built_in(row.name)) service.contracts.reset();
            if (service.contracts) without_contract.push_back(row.name);
        }
        std::vector<std::string> replaced;
        server_.any_service(rows.database, [&](ServiceName const& earlier) {
            if (is_built_in(earlier) || facts.contains(earlier.text())) return false;
            if (is_partial_)
                names.push_back(earlier);
            else
                replaced.push_back(earlier.text());
            return false;
        });
        report_replaced(rows, "services", replaced);
        server_.set_services(rows.database, std::move(names), without_contract);
        auto& services = server_.facts(rows.database).services;
        services = std::move(facts);
        for (auto const& service : services) server_.index_service(rows.database, service.first);
    }

    void write_contracts(DatabaseRows<ContractRow> const& rows) {
        ByName<std::vector<std::string>> contracts;
        for (auto const& row : rows.elements) contracts[row.service].push_back(row.contract);
        auto& services = server_.facts(rows.database).services;
        for (auto& [name, accepted] : contracts)
            if (auto const found = services.find(name); found != services.end()) {
                found->second.contracts = {std::move(accepted), found->second.place};
                server_.index_service(rows.database, name);
            } else {
                reported_.push_back(omission(
                    rows.place, Severity::note,
                    fmt::format("skipped the contracts of '{}', which is not in sys.services of '{}'",
                                shortened(name), shortened(rows.database))));
            }
    }

    void write_routes(DatabaseRows<RouteRow> const& rows) {
        InOrder<Route const*, WithoutCase> exported;
        std::vector<Route> routes;
        ByName<Place> places;
        for (auto const& [route, place] : rows.elements) {
            if (exported.add(route.name, &route) == nullptr) {
                reported_.push_back(omission(
                    place, Severity::error,
                    fmt::format("sys.routes: route '{}' appears twice in {} (DEFINE-11); rows from several "
                                "databases or servers need a database_name or server_name column",
                                shortened(route.name), rows.database)));
                continue;
            }
            routes.push_back(route);
            places[route.name] = place;
        }
        auto const& earlier_places = server_.facts(rows.database).routes;
        std::vector<std::string> replaced;
        server_.any_route(rows.database, [&](Route const& earlier) {
            auto const* newer = exported.find(earlier.name);
            bool const is_implicit =
                earlier.name == "AutoCreatedLocal" && !earlier_places.contains(earlier.name);
            if (newer == nullptr && is_partial_)
                routes.push_back(earlier);
            else if (!is_implicit && (newer == nullptr || !has_same_definition(**newer, earlier)))
                replaced.push_back(earlier.name);
            return false;
        });
        for (auto const& route : routes)
            if (server_.is_route_dropped(rows.database, route.name)) replaced.push_back(route.name);
        report_replaced(rows, "routes", replaced);
        // Many queries filter out the default route, so only the collection query shows that it was dropped.
        Change const default_route{Aspect::route, Action::adds, rows.database, "AutoCreatedLocal"};
        bool const may_be_filtered = !rows_.is_whole && !rows_.has_properties &&
                                     (server_.has_route(rows.database, default_route.object) ||
                                      server_.doubt_on_object(default_route) != nullptr);
        // The default route is created without a lifetime.
        bool const may_expire = std::any_of(routes.begin(), routes.end(), [&](Route const& route) {
            return route.name != default_route.object;
        });
        server_.set_routes(rows.database, std::move(routes));
        server_.facts(rows.database).routes = std::move(places);
        server_.facts(rows.database).lacks_lifetimes = rows_.lacks_lifetimes && may_expire;
        if (may_be_filtered)
            server_.doubt(default_route, {rows.place, "", DoubtReason::default_route_filtered});
    }

    template <typename Element>
    void report_replaced(DatabaseRows<Element> const& rows, std::string_view objects,
                         std::vector<std::string> const& names) {
        if (names.empty()) return;
        warn(rows.place,
             fmt::format("this export replaces {} of '{}' from an earlier file ({}); to apply a script to an "
                         "export, list the export first",
                         objects, rows.database, shortened(fmt::format("{}", fmt::join(names, ", ")))));
    }

    ServerRows const& rows_;
    Server& server_;
    bool is_partial_;  // the login may not have seen every row
    std::optional<Doubt> unread_queue_;
    std::vector<Reported> reported_;
};

}  // namespace

std::vector<Reported> apply_rows(ServerRows& rows, Server& server) {
    auto reported = RowWriter(rows, server).write();
    for (auto& row : rows.messages) {
        auto& origin = *row.message.origin_database;
        server.assume_database(origin);
        origin = server.spelled(origin);
    }
    return reported;
}

}  // namespace ssbroute::formats
