// The part of Server that maintains its facts.
#include <algorithm>
#include <utility>

#include "import/catalog/server.hpp"
#include "model/ascii.hpp"
#include "model/built_in_services.hpp"

namespace ssbroute::formats {
namespace {

std::pair<std::string, std::string> queue_key(std::string_view schema, std::string_view queue) {
    return {schema.empty() ? "dbo" : ascii::lower(schema), ascii::lower(queue)};
}

}  // namespace

void Server::set_queue_status(std::string_view database, std::string_view schema, std::string_view queue,
                              Fact<bool> is_enabled) {
    database_or_new(database).queue_statuses[queue_key(schema, queue)] = std::move(is_enabled);
}

void Server::create_binding(std::string_view database, std::string_view binding, Known<std::string> service) {
    auto& entry = database_or_new(database);
    bool const is_new = entry.bindings.emplace(ascii::lower(binding), service.value).second;
    auto& bound = entry.facts.bound_services;
    if (!is_new || !bound) return;
    bound->value.push_back(std::move(service.value));
    bound->place = std::move(service.place);
}

void Server::drop_binding(std::string_view database, std::string_view binding, Place const& place) {
    auto& entry = database_or_new(database);
    auto const dropped = entry.bindings.extract(ascii::lower(binding));
    auto& bound = entry.facts.bound_services;
    if (!bound || bound->value.empty()) return;
    // An export lists the bound services without the names of their bindings.
    if (dropped.empty()) return bound.reset();
    std::erase(bound->value, dropped.mapped());
    bound->place = place;
}

void Server::add_routing_procedure(std::string_view procedure) {
    routing_procedures_.insert(ascii::lower(procedure));
}

bool Server::is_routing_procedure(std::string_view procedure) const {
    return routing_procedures_.contains(ascii::lower(procedure));
}

void Server::forget(std::string_view database, Topic topic) {
    auto* entry = databases_.find(database);
    if (entry == nullptr) return;
    auto& known = entry->facts;
    switch (topic) {
        case Topic::broker: return known.broker.reset();
        case Topic::access:
            known.is_offline = known.is_read_only = known.is_single_user = std::nullopt;
            return;
        case Topic::master_key: return known.has_master_key.reset();
        case Topic::trustworthy: return known.is_trustworthy.reset();
        case Topic::owner: return known.has_valid_owner.reset();
        case Topic::bindings: return known.bound_services.reset();
        case Topic::queues:
            for (auto& service : known.services) service.second.is_queue_enabled.reset();
            return entry->queue_statuses.clear();
        case Topic::contracts:
            for (auto& service : known.services) service.second.contracts.reset();
            return entry->without_contract.clear();
        case Topic::endpoint: return;
    }
}

std::size_t Server::forget(Topic topic) {
    if (topic == Topic::endpoint) {
        // The name stays, because later statements refer to it and ALTER ENDPOINT cannot change it.
        facts_.endpoint = {.name = facts_.endpoint.name};
        return 1;
    }
    std::size_t visited = 0;
    databases_.for_each([&](DatabaseEntry const& entry) {
        forget(entry.name, topic);
        visited += entry.services.size() + 1;
    });
    return visited;
}

DatabaseFacts Server::facts_of(DatabaseEntry const& entry) {
    auto result = entry.facts;
    for (auto& named : result.services) {
        auto& service = named.second;
        if (!service.queue) continue;
        auto const status = entry.queue_statuses.find(queue_key(service.queue_schema, service.queue->value));
        if (status != entry.queue_statuses.end()) service.is_queue_enabled = status->second;
    }
    return result;
}

// Some exports only count the contracts of a service.
bool Server::has_no_contract(DatabaseEntry const& entry, ServiceName const& service) {
    auto const found = entry.facts.services.find(service.text());
    if (found == entry.facts.services.end() || !found->second.contracts)
        return entry.without_contract.contains(service.text());
    return found->second.contracts->value.empty() && !is_built_in(service);
}

void Server::restore_facts(ServerFacts const& saved) {
    auto own_hosts = std::move(facts_.hosts);
    facts_ = saved;
    facts_.hosts = std::move(own_hosts);
    for (auto const& host : saved.hosts) add_host(host);
    for (auto& [database, known] : std::exchange(facts_.databases, {}))
        if (auto* entry = databases_.find(database)) entry->facts = std::move(known);
}

}  // namespace ssbroute::formats
