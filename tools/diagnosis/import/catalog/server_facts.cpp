// The part of Server that maintains its facts.
#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

template <typename Uses>
std::set<std::string> const& remaining_users(std::set<std::string>& users, DatabaseFacts const& facts,
                                             Uses const& uses) {
    std::erase_if(users, [&](std::string const& name) {
        auto const service = facts.services.find(name);
        return service == facts.services.end() || !uses(service->second);
    });
    return users;
}

}  // namespace

std::pair<std::string, std::string> Server::queue_key(std::string_view schema, std::string_view queue) {
    return {schema.empty() ? "dbo" : ascii::lower(schema), ascii::lower(queue)};
}

void Server::set_queue_existence(DatabaseEntry& entry, std::string_view schema, std::string_view queue,
                                 std::optional<bool> exists) {
    auto const key = queue_key(schema, queue);
    entry.queues[{key.second, key.first}] = exists;
}

std::optional<bool> Server::has_queue(std::string_view database, std::string_view schema,
                                      std::string_view queue) const {
    auto const* entry = databases_.find(database);
    if (entry == nullptr) return std::nullopt;
    auto const& queues = entry->queues;
    // An entry without a name records a statement whose queue is only known at run time.
    if ((!queues.empty() && queues.begin()->first.first.empty()) || entry->facts.doubts.has(Object::service))
        return std::nullopt;
    auto const name = ascii::lower(queue);
    if (is_built_in_queue(name) && (schema.empty() || ascii::equal_without_case(schema, "dbo"))) return true;
    auto result = entry->has_exported_services ? std::nullopt : std::optional(false);
    for (auto one = queues.lower_bound({name, ""}); one != queues.end() && one->first.first == name; ++one) {
        if (!schema.empty() && !ascii::equal_without_case(one->first.second, schema)) continue;
        result = one->second;
        if (result != false) break;
    }
    return result;
}

bool Server::has_queue_status(std::string_view database, std::string_view schema,
                              std::string_view queue) const {
    auto const* entry = databases_.find(database);
    return entry != nullptr && entry->queue_statuses.contains(queue_key(schema, queue));
}

void Server::index_service(std::string_view database, std::string const& service) {
    auto& entry = database_or_new(database);
    auto const& facts = entry.facts.services.at(service);
    if (facts.contracts)
        for (auto const& contract : facts.contracts->value) entry.contract_users[contract].insert(service);
    if (!facts.queue) return;
    entry.queue_users[queue_key(facts.queue_schema, facts.queue->value)].insert(service);
    if (!entry.facts.doubts.has(Object::service, service))
        set_queue_existence(entry, facts.queue_schema, facts.queue->value, true);
}

std::set<std::string> const& Server::services_on_queue(std::string_view database, std::string_view schema,
                                                       std::string_view queue) {
    auto& entry = database_or_new(database);
    auto const key = queue_key(schema, queue);
    return remaining_users(entry.queue_users[key], entry.facts, [&](ServiceFacts const& service) {
        return service.queue && queue_key(service.queue_schema, service.queue->value) == key;
    });
}

std::set<std::string> const& Server::services_with_contract(std::string_view database,
                                                            std::string const& contract) {
    auto& entry = database_or_new(database);
    return remaining_users(entry.contract_users[contract], entry.facts, [&](ServiceFacts const& service) {
        if (!service.contracts) return false;
        auto const& all = service.contracts->value;
        return std::find(all.begin(), all.end(), contract) != all.end();
    });
}

bool Server::has_any_queue(std::string_view database) const {
    auto const* entry = databases_.find(database);
    return entry != nullptr && !entry->queue_statuses.empty();
}

bool Server::knows_queues_and_contracts(std::string_view database) const {
    auto const* entry = databases_.find(database);
    return entry != nullptr && entry->started_empty && !entry->has_exported_services &&
           !entry->facts.doubts.has(Object::service);
}

void Server::create_contract(std::string_view database, std::string_view contract) {
    contracts_.emplace(database == unnamed_database ? "" : ascii::lower(database), contract);
}

void Server::drop_contract(std::string_view database, std::string const& contract) {
    contracts_.erase({ascii::lower(database), contract});
}

bool Server::mark_created(std::string_view database, std::string const& object) {
    return database_or_new(database).created.insert(object).second;
}

void Server::forget_created(std::string_view database, std::string const& object) {
    auto const forget = [&](DatabaseEntry& entry) {
        if (object.empty()) entry.created.clear();
        entry.created.erase(object);
    };
    if (database.empty() || database == unnamed_database) return databases_.for_each(forget);
    if (auto* entry = databases_.find(database)) forget(*entry);
}

bool Server::may_have_contract(std::string_view database, std::string const& contract) const {
    for (auto const& where : {ascii::lower(database), std::string()})
        if (contracts_.contains({where, contract}) || contracts_.contains({where, ""})) return true;
    return is_built_in_contract(contract);
}

std::shared_ptr<Sender>& Server::sender(std::string_view database, std::string_view schema,
                                        std::string_view name) {
    return senders_[ascii::lower(fmt::format("{}]{}]{}", database, schema, name))];
}

std::string Server::schema_of_notifications(std::string_view schema, std::string_view queue) {
    auto const key = queue_key(schema, queue);
    return fmt::format("{}]{}", key.first, key.second);
}

void Server::remove_senders(std::string_view database, std::string_view schema, Place const& place) {
    auto const prefix = ascii::lower(fmt::format("{}]{}{}", database, schema, schema.empty() ? "" : "]"));
    for (auto one = senders_.lower_bound(prefix); one != senders_.end() && one->first.starts_with(prefix);
         one = senders_.erase(one))
        if (one->second && !one->second->removed_at) one->second->removed_at = place;
}

void Server::create_queue(std::string_view database, std::string_view schema, std::string_view queue,
                          Known<bool> is_enabled) {
    set_queue_existence(database_or_new(database), schema, queue, true);
    auto& status = database_or_new(database).queue_statuses[queue_key(schema, queue)];
    if (status == Fact<bool>()) status = std::move(is_enabled);
}

void Server::drop_queue(std::string_view database, std::string_view schema, std::string_view queue) {
    auto& entry = database_or_new(database);
    set_queue_existence(entry, schema, queue, false);
    auto const status = entry.queue_statuses.find(queue_key(schema, queue));
    if (status == entry.queue_statuses.end()) return;
    // A queue in use cannot be dropped. That matters only if it may be disabled.
    if (is_known_to_be(status->second, true) || services_on_queue(database, schema, queue).empty())
        status->second.reset();
}

void Server::set_replicated(std::string_view database, bool is_replicated) {
    database_or_new(database).is_replicated = is_replicated;
}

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

void Server::set_bindings(std::string_view database, Known<std::vector<std::string>> services) {
    auto& entry = database_or_new(database);
    entry.unnamed_bindings = {services.value.begin(), services.value.end()};
    std::erase_if(entry.bindings,
                  [&](auto const& one) { return !entry.unnamed_bindings.contains(one.second); });
    for (auto const& named : entry.bindings) entry.unnamed_bindings.erase(named.second);
    entry.facts.bound_services = std::move(services);
}

bool Server::any_binding(std::string_view database, std::optional<std::string> const& wanted,
                         std::function<bool(std::string_view, std::string_view)> const& test) const {
    auto const* entry = databases_.find(database);
    if (entry == nullptr) return false;
    auto const& named = entry->bindings;
    auto const passes = [&](auto const& one) { return test(one.first, one.second); };
    if (auto const found = named.find(ascii::lower(wanted.value_or(""))); found != named.end())
        return passes(*found);
    if (!wanted && std::any_of(named.begin(), named.end(), passes)) return true;
    // After a DROP of an exported binding, it is not known which services remain.
    return std::any_of(
        entry->unnamed_bindings.begin(), entry->unnamed_bindings.end(),
        [&](std::string const& service) { return test("", entry->facts.bound_services ? service : ""); });
}

DatabaseFacts Server::facts_of(DatabaseEntry const& entry) {
    auto result = entry.facts;
    for (auto& named : result.services) {
        auto& service = named.second;
        if (!service.queue) continue;
        auto const status = entry.queue_statuses.find(queue_key(service.queue_schema, service.queue->value));
        if (status != entry.queue_statuses.end()) service.is_queue_enabled = status->second;
    }
    for (auto const& [route, services] : entry.doubted_services_of)
        for (auto const& service : services)
            result.doubts.add(Object::routing, service, entry.facts.doubts.of(Object::route).at(route));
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
    for (auto& [database, known] : std::exchange(facts_.databases, {})) {
        auto* entry = databases_.find(database);
        if (entry == nullptr) continue;
        entry->facts = std::move(known);
        if (entry->facts.bound_services) set_bindings(database, *entry->facts.bound_services);
        for (auto const& service : entry->facts.services) index_service(database, service.first);
        auto const& doubts = entry->facts.doubts;
        for (auto const& [service, doubt] : doubts.of(Object::service, DoubtReason::teardown_before_question))
            skipped_changes_.push_back({{Aspect::service, Action::removes, database, service}, doubt.place});
        for (auto const& one : doubts.of(Object::routing, DoubtReason::teardown_before_question))
            skipped_changes_.push_back({{Aspect::everything, Action::alters, database}, one.second.place});
    }
}

}  // namespace ssbroute::formats
