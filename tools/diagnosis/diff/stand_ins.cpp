#include "diagnosis/diff/stand_ins.hpp"

#include <cstdint>
#include <optional>
#include <utility>

#include "model/stand_in.hpp"

namespace ssbroute::diagnosis {
namespace {

std::optional<BrokerIdentifier> identifier_in(Server const* server, std::string const& name) {
    auto const* database = server == nullptr ? nullptr : server->instance.database(name);
    return database == nullptr ? std::nullopt : database->service_broker_guid;
}

// The new identifiers of one configuration.
class Renumbering {
public:
    void assign(Server const* server, std::string const& database, BrokerIdentifier const& identifier) {
        databases_.emplace(std::pair(server, database), identifier);
        if (auto const old = identifier_in(server, database)) replaced_.emplace(*old, identifier);
    }

    void apply_to(Server* server) const {
        if (server == nullptr || databases_.empty()) return;
        auto parts = with_identifiers(server->instance, [&](std::optional<BrokerIdentifier>& identifier) {
            if (identifier && replaced_.contains(*identifier)) identifier = replaced_.at(*identifier);
        });
        for (auto& database : parts.databases) {
            auto const found = databases_.find({server, database.name});
            database.service_broker_guid =
                found != databases_.end() ? found->second : identifier_in(server, database.name);
        }
        // This fails if another database has the real identifier by now. The two do differ then.
        if (auto instance = Instance::create(std::move(parts))) server->instance = std::move(*instance);
    }

private:
    std::map<std::pair<Server const*, std::string>, BrokerIdentifier> databases_;
    std::map<BrokerIdentifier, BrokerIdentifier> replaced_;
};

std::vector<Database const*> databases_with_stand_in(Server const* server) {
    std::vector<Database const*> found;
    if (server == nullptr) return found;
    for (auto const& database : server->instance.databases())
        if (database.service_broker_guid && is_stand_in(*database.service_broker_guid))
            found.push_back(&database);
    return found;
}

// A route can keep the stand-in of a database that has since been dropped or has a new identifier.
void add_ownerless(Server const* server, std::map<BrokerIdentifier, std::string>& owners) {
    if (server == nullptr) return;
    for (auto const& database : server->instance.databases())
        for (auto const* route : database.routes.as_given())
            if (route->broker_instance && is_stand_in(*route->broker_instance))
                owners.try_emplace(*route->broker_instance);
}

}  // namespace

std::map<BrokerIdentifier, std::string> align_stand_ins(std::vector<ServerPair> const& servers) {
    std::map<BrokerIdentifier, std::string> owners;
    Renumbering first;
    Renumbering second;
    auto const assign = [&](ServerPair const& pair, std::string const& database,
                            BrokerIdentifier const& identifier) {
        first.assign(pair.first, database, identifier);
        second.assign(pair.second, database, identifier);
        if (is_stand_in(identifier)) owners.emplace(identifier, database);
    };
    for (auto const& pair : servers)
        for (auto const* database : databases_with_stand_in(pair.first)) {
            auto const other = identifier_in(pair.second, database->name);
            assign(pair, database->name,
                   other && !is_stand_in(*other) ? *other : *database->service_broker_guid);
        }

    std::uint64_t number = 0;
    auto const unused = [&](BrokerIdentifier wanted) {
        while (owners.contains(wanted)) wanted = stand_in_identifier(++number);
        return wanted;
    };
    for (auto const& pair : servers)
        for (auto const* database : databases_with_stand_in(pair.second)) {
            auto const other = identifier_in(pair.first, database->name);
            assign(pair, database->name, other ? *other : unused(*database->service_broker_guid));
        }

    for (auto const& pair : servers) {
        first.apply_to(pair.first);
        second.apply_to(pair.second);
        add_ownerless(pair.first, owners);
        add_ownerless(pair.second, owners);
    }
    return owners;
}

}  // namespace ssbroute::diagnosis
