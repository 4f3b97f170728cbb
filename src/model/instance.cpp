#include "model/instance.hpp"

#include <algorithm>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace ssbroute {
namespace {

constexpr std::string_view msdb_name = "msdb";

Error fault_in_database(std::size_t number, std::string_view member, std::string message) {
    return {"/databases/" + std::to_string(number) + "/" + std::string(member), std::move(message)};
}

// Databases by service name or identifier. Each list has the enabled databases first.
class DatabaseIndex {
public:
    void add(std::string_view key, Database const& database) {
        auto& [databases, enabled_count] = entries_[key];
        bool const is_enabled = database.broker == Broker::enabled;
        auto const place = is_enabled ? enabled_count : databases.size();
        if (place > 0 && databases[place - 1] == &database) return;
        databases.insert(databases.begin() + static_cast<std::ptrdiff_t>(place), &database);
        if (is_enabled) ++enabled_count;
    }

    [[nodiscard]] std::span<Database const* const> all(std::string_view key) const {
        auto const found = entries_.find(key);
        if (found == entries_.end()) return {};
        return found->second.databases;
    }

    [[nodiscard]] std::span<Database const* const> enabled(std::string_view key) const {
        auto const found = entries_.find(key);
        if (found == entries_.end()) return {};
        return {found->second.databases.data(), found->second.enabled_count};
    }

private:
    struct Entry {
        std::vector<Database const*> databases;
        std::size_t enabled_count = 0;
    };
    std::unordered_map<std::string_view, Entry> entries_;
};

}  // namespace

struct Instance::Index {
    explicit Index(InstanceParts given) : parts(std::move(given)) {}

    InstanceParts parts;
    Database const* msdb = nullptr;
    std::unordered_map<std::string_view, Database const*> by_name;
    DatabaseIndex by_identifier;
    DatabaseIndex by_service;
    std::set<Address> addresses;
    std::unordered_set<std::string_view> pending;
};

Expected<Instance> Instance::create(InstanceParts parts) {
    auto index = std::make_shared<Index>(std::move(parts));
    auto const& databases = index->parts.databases;
    for (std::size_t i = 0; i < databases.size(); ++i) {
        Database const& database = databases[i];
        if (!index->by_name.emplace(database.name, &database).second)
            return tl::unexpected(
                fault_in_database(i, "name", "duplicate database name '" + database.name + "'"));
        if (auto const& guid = database.service_broker_guid) {
            index->by_identifier.add(guid->canonical(), database);
            if (auto const holders = index->by_identifier.enabled(guid->canonical()); holders.size() > 1)
                return tl::unexpected(
                    fault_in_database(i, "service_broker_guid",
                                      "database '" + holders.front()->name +
                                          "' has the same identifier and an enabled broker"));
        }
        for (auto const& service : database.services) index->by_service.add(service.text(), database);
    }
    auto const msdb = index->by_name.find(msdb_name);
    if (msdb == index->by_name.end())
        return tl::unexpected(Error{"/databases", "database msdb is missing; every instance has one"});
    index->msdb = msdb->second;
    index->addresses.insert(index->parts.addresses.begin(), index->parts.addresses.end());
    for (auto const& service : index->parts.pending_route_requests) index->pending.insert(service.text());
    return Instance(std::move(index));
}

MessageForwarding Instance::message_forwarding() const { return index_->parts.message_forwarding; }

std::span<Address const> Instance::addresses() const { return index_->parts.addresses; }

std::span<ServiceName const> Instance::pending_route_requests() const {
    return index_->parts.pending_route_requests;
}

std::span<Database const> Instance::databases() const { return index_->parts.databases; }

Database const& Instance::msdb() const { return *index_->msdb; }

Database const* Instance::database(std::string_view name) const {
    auto const found = index_->by_name.find(name);
    return found == index_->by_name.end() ? nullptr : found->second;
}

std::span<Database const* const> Instance::databases_listing(ServiceName const& name) const {
    return index_->by_service.all(name.text());
}

std::span<Database const* const> Instance::databases_listing(BrokerIdentifier const& identifier) const {
    return index_->by_identifier.all(identifier.canonical());
}

Database const* Instance::database_with_identifier(BrokerIdentifier const& identifier) const {
    auto const found = index_->by_identifier.enabled(identifier.canonical());
    return found.empty() ? nullptr : found.front();
}

std::span<Database const* const> Instance::databases_with_service(ServiceName const& name) const {
    return index_->by_service.enabled(name.text());
}

bool Instance::has_service(Database const& database, ServiceName const& name) const {
    auto const having_it = databases_with_service(name);
    return std::find(having_it.begin(), having_it.end(), &database) != having_it.end();
}

bool Instance::is_own_address(Address const& address) const { return index_->addresses.contains(address); }

bool Instance::is_route_request_pending(ServiceName const& name) const {
    return index_->pending.contains(name.text());
}

}  // namespace ssbroute
