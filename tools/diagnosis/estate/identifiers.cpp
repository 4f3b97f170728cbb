#include "diagnosis/estate/identifiers.hpp"

#include <utility>

#include "diagnosis/lookup.hpp"
#include "model/stand_in.hpp"

namespace ssbroute::diagnosis {

namespace {

void hide(std::optional<BrokerIdentifier>& identifier) {
    if (identifier && identifier->is_placeholder()) identifier.reset();
}

}  // namespace

void Identifiers::add(ServerId server, Instance const& routing) {
    for (auto const& database : routing.databases())
        if (database.service_broker_guid)
            owners_[database.service_broker_guid->canonical()].push_back({server, database.name});
}

IdentifierState Identifiers::state_of(BrokerIdentifier const& identifier) const {
    bool const has_owner = !owners(identifier).empty();
    if (!identifier.is_placeholder()) return has_owner ? IdentifierState::owned : IdentifierState::unclaimed;
    return has_owner ? IdentifierState::not_given : IdentifierState::replaced;
}

std::vector<Site> const& Identifiers::owners(BrokerIdentifier const& identifier) const {
    return values_of(owners_, identifier.canonical());
}

Message as_given(Message message) {
    hide(message.to_broker_instance);
    return message;
}

Expected<Instance> as_given(Instance const& instance) {
    return Instance::create(with_identifiers(instance, hide));
}

std::set<std::string, std::less<>> identified_databases(Instance const& instance) {
    std::set<std::string, std::less<>> names;
    for (auto const& database : instance.databases())
        if (database.service_broker_guid && !is_stand_in(*database.service_broker_guid))
            names.insert(database.name);
    return names;
}

Instance with_all_identifiers(ServerId server, Instance const& instance) {
    if (!any_of(instance.databases(), [](Database const& one) { return !one.service_broker_guid; }))
        return instance;
    // The importer's stand-ins count up from 1, so each server gets a range far above them.
    constexpr std::uint64_t first_range = 0xF000'0000'0000;
    constexpr std::uint64_t range_size = 0x100'0000;
    auto number = first_range + server * range_size;
    auto parts = parts_of(instance);
    for (auto& database : parts.databases)
        if (!database.service_broker_guid) database.service_broker_guid = stand_in_identifier(++number);
    return Instance::create(std::move(parts)).value_or(instance);
}

}  // namespace ssbroute::diagnosis
