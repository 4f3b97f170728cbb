#include "diagnosis/estate/estate.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unordered_set>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"
#include "model/stand_in.hpp"
#include "routing/route_definition.hpp"
#include "routing/routes_in_scope.hpp"

namespace ssbroute::diagnosis {
namespace {

std::string route_name_key(std::string_view database, std::string_view route) {
    return std::string(database) + '\0' + folded(route);
}

// A message for a disabled queue waits in the transmission queue of the database that has received it,
// even for a while after the queue is enabled. Its row has the role of the receiving side, and a sending
// service that the database does not have.
void recognize_held_message(Server const& server, Conversation& one) {
    auto& message = one.message;
    if (!one.is_waiting() || !message.origin_database || !one.from_service || is_built_in(*one.from_service))
        return;
    auto const& database = *server.instance.database(*message.origin_database);
    auto const own = database.service_broker_guid && !is_stand_in(*database.service_broker_guid)
                         ? database.service_broker_guid
                         : std::nullopt;
    bool const is_from_outside =
        is_known_to_be(server.facts(database.name, message.to_service_name).is_queue_enabled, false)
            ? !has_service(database, *one.from_service)
            : has_service(database, message.to_service_name) &&
                  server.lacks_service(database.name, *one.from_service);
    if (!is_from_outside || server.is_standby(database.name) ||
        (own && message.to_broker_instance && message.to_broker_instance != own))
        return;
    if (own) message.to_broker_instance = own;
    message.sent_by = message.sent_by == SentBy::target ? SentBy::initiator : SentBy::target;
    message.origin_database.reset();
}

std::pair<Site, ServiceName> origin_and_service(Conversation const& one) {
    return {{one.server, one.message.origin_database.value_or("")}, one.message.to_service_name};
}

void index_conversations(std::vector<Conversation> conversations, EstateIndex& index) {
    std::unordered_map<std::string, std::size_t> distinct;
    for (auto& one : conversations) {
        if (one.transmission_status) one.dialog.source = MessageSource::transmission_queue;
        if (one.dialog.source == MessageSource::event_notification && !one.from_service)
            one.from_service.emplace(std::string(built_in_services.front()));
        one.may_have_newer_messages |= one.dialog.count > 1 && !one.dialog.newest_enqueue_time;
        auto const [known, is_new] = distinct.try_emplace(conversation_key(one), distinct.size());
        index.order.push_back(known->second);
        if (!is_new) {
            index.conversations[known->second].may_have_newer_messages |= one.may_have_newer_messages;
            auto& dialog = index.conversations[known->second].dialog;
            dialog.count += one.dialog.count;
            dialog.newest_enqueue_time = std::max({dialog.newest_enqueue_time, dialog.enqueue_time,
                                                   one.dialog.newest_enqueue_time, one.dialog.enqueue_time});
            if (auto const& sent = one.dialog.enqueue_time)
                dialog.enqueue_time = std::min(dialog.enqueue_time.value_or(*sent), *sent);
            continue;
        }
        if (auto const& message = one.message; message.origin_database && message.to_broker_instance)
            (message.sent_by == SentBy::initiator
                 ? index.addressed
                 : index.echoed)[{{one.server, *message.origin_database}, message.to_service_name}]
                .insert(*message.to_broker_instance);
        index.conversations_to[one.message.to_service_name.text()].push_back(known->second);
        index.conversations_from[origin_and_service(one)].push_back(known->second);
        index.conversations.push_back(std::move(one));
    }
}

// Adds the sending services that no file defines. A waiting message proves that its sender exists, but a
// BEGIN DIALOG in a script only suggests it, and only if the database's services are unknown.
void add_sending_services(std::vector<Server>& servers, EstateIndex& index) {
    std::map<ServerId, std::map<std::string, std::set<ServiceName>>> missing;
    std::set<std::pair<Site, ServiceName>> proven;
    for (auto const& one : index.conversations) {
        auto const& server = servers[one.server];
        auto const& origin = one.message.origin_database;
        if (!origin || !one.from_service ||
            has_service(*server.instance.database(*origin), *one.from_service))
            continue;
        bool const is_dialog = one.dialog.source == MessageSource::dialog;
        if (is_dialog ? server.lacks_service(*origin, *one.from_service)
                      : server.assumed(DoubtReason::services_assumed) == nullptr)
            continue;
        missing[one.server][*origin].insert(*one.from_service);
        auto& services = is_dialog ? index.assumed_services : proven;
        services.emplace(Site{one.server, *origin}, *one.from_service);
    }
    for (auto const& one : proven) index.assumed_services.erase(one);
    for (auto const& [id, services] : missing) {
        auto parts = parts_of(servers[id].instance);
        for (auto& database : parts.databases)
            for (auto const& service : values_of(services, database.name))
                database.services.push_back(service);
        servers[id].instance = *Instance::create(std::move(parts));
    }
}

Instance without_assumed_services(ServerId id, Instance const& instance, EstateIndex const& index) {
    if (!any_of(index.assumed_services, [&](auto const& one) { return one.first.server == id; }))
        return instance;
    auto parts = parts_of(instance);
    for (auto& database : parts.databases)
        std::erase_if(database.services, [&](ServiceName const& service) {
            return index.assumed_services.contains({{id, database.name}, service});
        });
    return *Instance::create(std::move(parts));
}

std::set<std::string> addresses_in_routes(Server const& server) {
    std::set<std::string> addresses;
    for (auto const& database : server.instance.databases())
        for (auto const* route : database.routes.as_given())
            for (auto const& address : network_addresses_of(*route)) addresses.insert(address.text());
    return addresses;
}

// A short name can reach a server of that name in any domain, and the script's check of @@SERVERNAME passes
// there too. A live server has just answered to its name.
void index_connection_names(std::vector<Server> const& servers, EstateIndex& index) {
    std::map<std::string, std::vector<std::pair<ServerId, ServerIdentity>>> by_key;
    for (ServerId id = 0; id < servers.size(); ++id)
        if (auto const name = ServerIdentity::parse(servers[id].connection_name()); !name.host.empty())
            by_key[name.key() + name.instance.value_or("")].emplace_back(id, name);
    for (auto const& similar : by_key)
        for (auto const& [id, name] : similar.second)
            for (auto const& [other, its_name] : similar.second)
                if (other != id && !servers[id].is_live &&
                    (!name.has_domain() || ascii::equal_without_case(name.host, its_name.host)))
                    index.confusable.emplace(id, other);
}

// Records which servers the routes connect. Addresses that lead back become the instance's own, for LOOP-1.
void link_server(ServerId id, Server& server, EstateIndex& index) {
    std::vector<Address> own;
    for (auto const& host : server.background.facts.hosts) index.domains.add(host);
    for (auto const& text : addresses_in_routes(server)) {
        Address const address(text);
        auto const matches = index.hosts.resolve(id, address);
        auto const [host, port] = host_and_port(address.text());
        index.domains.add(host);
        if (port) index.ports.insert(*port);
        for (auto const& match : matches) {
            index.neighbors[id].insert(match.server);
            index.neighbors[match.server].insert(id);
            if (!port || !match.has_port || match.server == id) continue;
            index.routed_addresses[match.server][tcp_address(host, *port).text()].insert(id);
            if (!match.is_port_given || index.hosts.is_computer_name(match.server, host))
                index.routed_ports[match.server].insert(*port);
        }
        if (matches.size() != 1 || !matches.front().has_port || !address.is_well_formed()) continue;
        auto const& match = matches.front();
        bool const leads_there = match.role == ListenerRole::none || match.role == ListenerRole::primary;
        if (match.server == id && leads_there && !server.instance.is_own_address(address))
            add_once(own, address);
    }
    if (own.empty()) return;
    auto parts = parts_of(server.instance);
    parts.addresses.insert(parts.addresses.end(), own.begin(), own.end());
    server.instance = *Instance::create(std::move(parts));
}

void index_databases(ServerId id, Instance const& instance, EstateIndex& index) {
    index.identifiers.add(id, instance);
    for (auto const& database : instance.databases()) {
        Site const site{id, database.name};
        auto const add_to = [&](std::vector<Site>& sites) {
            if (sites.empty() || sites.back() != site) sites.push_back(site);
        };
        for (auto const& service : database.services) add_to(index.services[service.text()]);
        for (auto const* route : database.routes.as_given()) {
            if (!route->remote_service_name) continue;
            add_to(index.tables[route->remote_service_name->text()]);
            if (route->name == route->remote_service_name->text())
                index.self_named_routes[site].push_back(route->name);
        }
    }
    if (instance.message_forwarding() == MessageForwarding::enabled ||
        any_of(instance.msdb().routes.as_given(), [](Route const* one) { return !one->address.is_local(); }))
        index.forwarders.push_back(id);
}

// A script that only sends says nothing about the services of its server.
bool has_no_given_service(Server const& server) {
    return !server.background.facts.describes_services &&
           server.assumed(DoubtReason::services_assumed) != nullptr &&
           !any_of(server.background.facts.databases, [](auto const& one) {
               return !one.second.doubts.of(Object::service, DoubtReason::service_dropped).empty();
           });
}

void index_gaps(Estate const& estate, ServerId id, EstateIndex& index) {
    if (has_no_given_service(estate.server(id))) index.servers_without_services.insert(id);
    for (auto const& [name, facts] : estate.server(id).background.facts.databases) {
        if (!facts.doubts.of(Object::service).empty() || facts.broker.doubt() != nullptr ||
            !facts.doubts.of(Object::service, DoubtReason::service_dropped).empty() ||
            !facts.doubts.of(Object::service, DoubtReason::procedure_not_called).empty())
            index.doubted_databases[id].push_back(name);
        if (is_known_to_be(facts.is_offline, true)) index.offline_databases[id].push_back(name);
        if (facts.role || facts.is_unreadable) index.replicas_and_unread_databases[id].push_back(name);
    }
    for (auto const& database : estate.routing(id).databases())
        if (Site site{id, database.name}; has_unknown_services(estate, site))
            index.unlisted_databases[id].push_back(std::move(site));
    for (auto const& database : estate.targets(id).databases()) {
        if (auto const* doubt = estate.server(id).facts(database.name).doubts.find(Object::identifier))
            for (auto const& service : database.services) index.doubted_identifiers.emplace(service, *doubt);
        for (auto const* route : database.routes.as_given())
            if (route->broker_instance && estate.sites_with(*route->broker_instance).empty())
                index.tables_with_unclaimed_identifiers.insert({id, database.name});
    }
}

std::optional<UtcTime> last_expiry_in(Estate const& estate) {
    std::optional<UtcTime> last;
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto const& database : estate.routing(id).databases())
            for (auto const* route : database.routes.as_given())
                if (!estate.is_live(*route)) last = std::max(last, route->lifetime);
    return last;
}

std::vector<std::string> all_service_names(EstateIndex const& index) {
    std::vector<std::string> names;
    for (auto const& one : index.services) names.push_back(one.first);
    for (auto const& one : index.tables)
        if (!index.services.contains(one.first)) names.push_back(one.first);
    std::sort(names.begin(), names.end());
    return names;
}

}  // namespace

std::string conversation_key(Conversation const& one) {
    auto const& message = one.message;
    auto key = fmt::format("{} {} {} {} {}", one.server, one.dialog.is_after_export,
                           message.sent_by == SentBy::target, static_cast<int>(one.dialog.source),
                           one.dialog.is_encrypted ? static_cast<int>(*one.dialog.is_encrypted) : -1);
    auto const append = [&](std::string_view text) { key.append(1, '\0').append(text); };
    append(message.origin_database.value_or(""));
    append(message.to_service_name.text());
    append(message.to_broker_instance ? message.to_broker_instance->text() : "");
    append(message.conversation_begun_at ? message.conversation_begun_at->text() : "");
    append(one.from_service ? one.from_service->text() : "");
    append(one.dialog.contract.value_or(""));
    append(one.dialog.notification);
    append(one.dialog.exported_at ? one.dialog.exported_at->text() : "");
    if (one.transmission_status) append(*one.transmission_status);
    return key;
}

struct Estate::Node {
    Node(ServerId id, Server given, EstateIndex const& index)
        : server(std::move(given)),
          routing(with_all_identifiers(id, server.active_instance())),
          targets(without_assumed_services(id, routing, index)) {
        for (auto const& one : server.instance.databases())
            for (auto const* route : one.routes.as_given())
                route_names.insert(route_name_key(one.name, route->name));
    }

    Server server;
    Instance routing;
    Instance targets;
    std::unordered_set<std::string> route_names;
};

Expected<Estate> Estate::create(std::vector<Server> servers, std::vector<Conversation> conversations,
                                std::vector<Alias> const& aliases, UtcTime now, Profile const& profile) {
    auto hosts = HostNames::create(servers, aliases);
    if (!hosts) return tl::unexpected(std::move(hosts.error()));
    auto index = std::make_shared<EstateIndex>();
    index->hosts = std::move(*hosts);
    index->neighbors.resize(servers.size());
    index_connection_names(servers, *index);
    mark_standby_copies(servers);
    for (auto& one : conversations) recognize_held_message(servers[one.server], one);
    index_conversations(std::move(conversations), *index);
    add_sending_services(servers, *index);

    Estate estate(now, profile);
    auto const nodes = std::make_shared<Nodes>();
    estate.nodes_ = nodes;
    for (ServerId id = 0; id < servers.size(); ++id) {
        index->servers.emplace(servers[id].name, id);
        servers[id].identified = identified_databases(servers[id].instance);
        for (auto& one : servers[id].background.assumptions) one.server = servers[id].name;
        link_server(id, servers[id], *index);
        nodes->push_back(std::make_shared<Node const>(id, std::move(servers[id]), *index));
        index_databases(id, estate.targets(id), *index);
    }
    for (auto& one : index->tables) std::sort(one.second.begin(), one.second.end());
    estate.service_names_ = std::make_shared<NameIndex const>(all_service_names(*index));
    estate.index_ = index;
    // This needs the identifiers of all servers.
    for (ServerId id = 0; id < estate.size(); ++id) index_gaps(estate, id, *index);
    index->last_expiry = last_expiry_in(estate);
    return estate;
}

Estate Estate::with(std::map<ServerId, Server> changed) const {
    auto nodes = *nodes_;
    for (auto& one : changed)
        nodes[one.first] = std::make_shared<Node const>(one.first, std::move(one.second), *index_);
    auto copy = *this;
    copy.nodes_ = std::make_shared<Nodes const>(std::move(nodes));
    return copy;
}

Estate Estate::previewing(Preview preview) const {
    auto copy = *this;
    if (!preview_) copy.preview_ = std::make_shared<Preview const>(std::move(preview));
    return copy;
}

Estate Estate::at(UtcTime time) const {
    auto copy = *this;
    copy.now_ = time;
    return copy;
}

std::vector<std::string_view> const& Estate::misspellings(ServiceName const& service) const {
    auto const [cached, is_new] = misspellings_->try_emplace(service.text());
    if (!is_new) return cached->second;
    auto const& name = service.text();
    cached->second = service_names_->misspellings(name);
    auto const other = is_bracketed(name) ? name.substr(1, name.size() - 2) : fmt::format("[{}]", name);
    for (auto const* names : {&index_->services, &index_->tables})
        if (auto const found = names->find(other); found != names->end())
            add_once(cached->second, std::string_view(found->first));
    return cached->second;
}

Server const& Estate::server(ServerId id) const { return (*nodes_)[id]->server; }

Instance const& Estate::routing(ServerId id) const { return (*nodes_)[id]->routing; }

Instance const& Estate::targets(ServerId id) const { return (*nodes_)[id]->targets; }

Database const& Estate::database(Site const& site) const {
    return *routing(site.server).database(site.database);
}

std::vector<Site> const& Estate::sites_with(ServiceName const& service) const {
    return values_of(index_->services, service.text());
}

std::vector<Site> const& Estate::sites_with(BrokerIdentifier const& identifier) const {
    return identifiers().owners(identifier);
}

bool Estate::has_route_named(Site const& table, std::string_view name) const {
    return (*nodes_)[table.server]->route_names.contains(route_name_key(table.database, name));
}

bool Estate::is_live(Route const& route) const {
    auto const instant = static_cast<ExpiryInstant>(profile_.preferred(Reading::expiry_instant));
    return !Expiry{now_, std::nullopt, instant}.removes(route);
}

std::vector<std::size_t> const& conversations_like(Estate const& estate, Conversation const& one) {
    return values_of(estate.index().conversations_from, origin_and_service(one));
}

std::map<std::string, sql::ServerCheck, std::less<>> server_checks(Estate const& estate) {
    constexpr std::size_t most_databases = 3;
    std::map<std::string, sql::ServerCheck, std::less<>> checks;
    for (ServerId id = 0; id < estate.size(); ++id) {
        auto const& server = estate.server(id);
        sql::ServerCheck check{server.own_names()};
        for (auto const& one : server.instance.databases())
            if (!is_system_database(one.name) && one.name != unnamed_database &&
                check.databases.size() < most_databases)
                check.databases.push_back(one.name);
        checks.emplace(server.connection_name(), std::move(check));
    }
    return checks;
}

std::optional<std::string> address_ambiguity(Estate const& estate, ServerId from, Address const& address) {
    if (is_portless(address)) return "it has no port";
    std::set<std::string> names;
    for (auto const id : estate.index().hosts.ambiguous_servers(from, address))
        names.insert(estate.server(id).name);
    if (names.empty()) return std::nullopt;
    return fmt::format("it could be {}", fmt::join(names, " or "));
}

std::vector<Address> network_addresses_of(Route const& route) {
    if (!route.address.is_network()) return {};
    if (route.mirror_address) return {route.address, *route.mirror_address};
    return {route.address};
}

}  // namespace ssbroute::diagnosis
