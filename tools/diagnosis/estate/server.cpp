#include "diagnosis/estate/server.hpp"

#include <algorithm>
#include <utility>

#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

template <typename Facts>
Facts const& facts_named(ByName<Facts> const& all, std::string_view name) {
    static Facts const unknown = {};
    auto const found = all.find(name);
    return found == all.end() ? unknown : found->second;
}

// A name such as `my sales server` or `sales(old)` has no host.
bool is_description(std::string_view name) {
    return name.find_first_of(" \t(", 1) < name.find_first_of("\\,");
}

}  // namespace

DatabaseFacts const& Server::facts(std::string_view database) const {
    return facts_named(background.facts.databases, database);
}

ServiceFacts const& Server::facts(std::string_view database, ServiceName const& service) const {
    return facts_named(facts(database).services, service.text());
}

Place Server::place_of(std::string_view database, std::string_view route) const {
    auto const& known = facts(database);
    auto const found = known.routes.find(route);
    return found == known.routes.end() ? known.place : found->second;
}

Doubt const* Server::assumed(DoubtReason reason, std::string_view database) const {
    for (auto const& one : background.assumptions)
        if (one.reason == reason &&
            (one.database.empty() || ascii::equal_without_case(one.database, database)))
            return &one;
    return nullptr;
}

std::optional<int> Server::port() const {
    if (endpoint().port) return endpoint().port->value;
    if (instance.addresses().empty() || assumed(DoubtReason::port_assumed) != nullptr) return std::nullopt;
    return host_and_port(instance.addresses().front().text()).port;
}

bool Server::is_endpoint_down() const {
    auto const& state = endpoint().state;
    return is_known_to_be(endpoint().exists, false) || (state && state->value != EndpointState::started);
}

bool Server::knows_forwarding() const {
    if (endpoint().forwarding) return true;
    if (endpoint().exists) return !endpoint().exists->value;
    // An instance in JSON has the setting itself, but no facts.
    return background.assumptions.empty() || port().has_value();
}

bool Server::is_standby(std::string_view database) const {
    auto const& role = facts(database).role;
    return is_known_to_be(role, ReplicaRole::mirror) || is_known_to_be(role, ReplicaRole::secondary) ||
           is_known_to_be(role, ReplicaRole::resolving) || standby_copies.contains(database);
}

bool Server::is_service_in_doubt(std::string_view database, ServiceName const& service) const {
    auto const& doubts = facts(database).doubts;
    return doubts.has(Object::service, service.text()) || doubts.has(Object::service);
}

bool Server::lacks_service(std::string const& database, ServiceName const& service) const {
    auto const& known = facts(database);
    if (has_service(*instance.database(database), service) || is_service_in_doubt(database, service))
        return false;
    return known.has_service_list || assumed(DoubtReason::services_assumed) == nullptr ||
           known.doubts.has(Object::service, service.text(), DoubtReason::service_dropped);
}

Instance Server::active_instance() const {
    if (!any_of(instance.databases(), [&](Database const& one) { return is_standby(one.name); }))
        return instance;
    auto parts = parts_of(instance);
    for (auto& database : parts.databases)
        if (is_standby(database.name)) database.broker = Broker::disabled;
    return Instance::create(std::move(parts)).value_or(instance);
}

bool Server::is_merged_name(std::string_view host) const {
    return any_of(background.facts.merged_names, [&](auto const& merged) {
        return ascii::equal_without_case(ServerIdentity::parse(merged.first).host, host);
    });
}

// The name that the user chose may be only a label, so it is used only if the input does not contradict it.
// A merged name is only an assumption, so it is never used. For an export that reports SQL01\A:
//
//   given as              host()                connection_name()       own_names()
//   sql01.corp.example\A  sql01.corp.example    sql01.corp.example\A    SQL01\A
//   production            SQL01                 SQL01\A                 SQL01\A
//
// For a script that connects to `sql01,14330`, they are `sql01`, `sql01,14330` and nothing.
std::string Server::host() const {
    auto label = is_description(name) ? "" : host_and_port(name).host;
    if (is_loopback_host(label)) label.clear();
    auto hosts = background.facts.hosts;
    for (auto const& address : instance.addresses())
        if (background.facts.hosts.empty()) hosts.push_back(host_and_port(address.text()).host);
    for (auto const& one : hosts) {
        if (is_loopback_host(one) || is_merged_name(one) || is_description(one)) continue;
        if (!ascii::equal_without_case(first_label(one), first_label(label))) return one;
        if (one.size() > label.size()) label = one;
    }
    return label;
}

// The user's name wins unless it may be only a label, or lacks the instance name that the server reports.
std::string Server::connection_name() const {
    if (is_live || (!is_description(name) && name.find_first_of("\\,") != std::string::npos)) return name;
    auto const& reported = background.facts.server_name;
    if (reported && reported->value.find('\\') != std::string::npos) return reported->value;
    auto const given = is_description(name) ? "" : host_and_port(name).host;
    auto const computer = host();
    bool const is_address = given.find_first_of(".:") != std::string::npos && name.ends_with(given);
    if (is_address ||
        (!computer.empty() && ascii::equal_without_case(first_label(computer), first_label(given))))
        return name;
    return reported ? reported->value : computer;
}

std::vector<std::string> Server::own_names() const {
    auto const& reported = background.facts.server_name;
    auto const given = reported ? reported->value : connection_name();
    auto const [computer, client_port] = host_and_port(given);
    auto const label = first_label(computer);
    auto const backslash = given.find('\\');
    // A port can belong to any instance of the computer.
    if (label.empty() || is_loopback_host(label) || label.find_first_of(".:") != std::string_view::npos ||
        client_port)
        return {};
    std::vector<std::string> names = {given};
    add_once(names, std::string(label) + (backslash == std::string::npos ? "" : given.substr(backslash)));
    return names;
}

bool has_service(Database const& database, ServiceName const& service) {
    return std::find(database.services.begin(), database.services.end(), service) != database.services.end();
}

std::vector<ServiceName const*> user_services(Database const& database) {
    std::vector<ServiceName const*> services;
    for (auto const& service : database.services)
        if (!is_built_in(service)) services.push_back(&service);
    return services;
}

}  // namespace ssbroute::diagnosis
