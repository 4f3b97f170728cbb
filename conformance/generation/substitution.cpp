#include "conformance/generation/substitution.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "conformance/generation/real_values.hpp"

namespace ssbroute::generation {
namespace {

CatalogEntry const& any_entry(Dice& dice, ValueCatalog const& catalog) {
    return catalog[dice.below(catalog.size())];
}

template <typename Value>
void add_once(std::vector<Value>& values, Value const& value) {
    if (std::find(values.begin(), values.end(), value) == values.end()) values.push_back(value);
}

// Pairs the values of a scenario with those of one entry, for as long as both last.
template <typename Value>
std::vector<std::pair<Value, Value>> draw_replacements(Dice& dice, ValueCatalog const& catalog,
                                                       std::vector<Value> const& used) {
    auto const& entry = any_entry(dice, catalog);
    auto texts = entry.values;
    shuffle(dice, texts);
    texts.insert(texts.end(), entry.decoys.begin(), entry.decoys.end());
    std::vector<std::pair<Value, Value>> replacements;
    for (auto const& text : texts)
        if (replacements.size() < used.size() &&
            std::find(used.begin(), used.end(), Value(text)) == used.end())
            replacements.emplace_back(used[replacements.size()], Value(text));
    return replacements;
}

void use_real_service_names(Dice& dice, ScenarioParts& parts) {
    auto const target = parts.message.to_service_name;
    if (Address::that_begins(target.text()) && dice.percent(50)) {
        auto const& texts = any_entry(dice, false_addresses()).values;
        return rename_service(parts, target, ServiceName(texts[dice.below(texts.size())]));
    }
    std::vector used = {target};
    for (auto const& route : parts.searched().routes)
        if (route.remote_service_name) add_once(used, *route.remote_service_name);
    for (auto const& database : parts.databases)
        for (auto const& service : database.services) add_once(used, service);
    std::erase(used, ServiceName(dynamic_routing_service));
    for (auto const& [from, to] : draw_replacements(dice, similar_service_names(), used))
        rename_service(parts, from, to);
}

void use_real_object_names(Dice& dice, ScenarioParts& parts) {
    std::vector<std::string> used;
    for (auto const& database : parts.databases)
        if (database.name != "msdb") used.push_back(database.name);
    for (auto const& [from, to] : draw_replacements(dice, similar_object_names(), used))
        rename_database(parts, from, to);

    auto& routes = parts.searched().routes;
    used.clear();
    for (auto const& route : routes) used.push_back(route.name);
    auto const replacements = draw_replacements(dice, similar_object_names(), used);
    for (std::size_t i = 0; i < replacements.size(); ++i) routes[i].name = replacements[i].second;
}

void use_real_identifiers(Dice& dice, ScenarioParts& parts) {
    std::vector<BrokerIdentifier> used;
    for_each_identifier(parts, [&](BrokerIdentifier const& identifier) { add_once(used, identifier); });
    auto const& catalog = dice.percent(70) ? similar_guids() : similar_identifier_texts();
    for (auto const& replacement : draw_replacements(dice, catalog, used))
        for_each_identifier(parts, [&](BrokerIdentifier& identifier) {
            if (identifier == replacement.first) identifier = respelled(dice, replacement.second);
        });
    for (auto& database : parts.databases)
        if (database.service_broker_guid && !database.service_broker_guid->is_guid())
            database.service_broker_guid.reset();
}

void use_real_addresses(Dice& dice, ScenarioParts& parts) {
    auto used = parts.addresses;
    if (auto const named = Address::that_begins(parts.message.to_service_name.text())) used.push_back(*named);
    for (auto const& route : parts.searched().routes) {
        used.push_back(route.address);
        if (route.mirror_address) used.push_back(*route.mirror_address);
    }
    std::vector<Address> distinct;
    for (auto const& address : used)
        if (address.is_network() && address.is_well_formed()) add_once(distinct, address);
    if (distinct.empty()) return;
    if (dice.percent(25)) {
        auto const& spellings = any_entry(dice, address_spellings()).values;
        auto const first = dice.below(2);
        Address const address(spellings[first]);
        if (std::find(distinct.begin(), distinct.end(), address) != distinct.end()) return;
        replace_address(parts, distinct.front(), address);
        std::replace(parts.addresses.begin(), parts.addresses.end(), address, Address(spellings[1 - first]));
        return;
    }
    for (auto const& [from, to] : draw_replacements(dice, similar_network_addresses(), distinct))
        if (to.is_well_formed()) replace_address(parts, from, to);
    for (auto& address : parts.addresses) address = respelled(dice, address);
}

// Each time stays on its side of `now`.
void use_real_times(Dice& dice, ScenarioParts& parts) {
    if (!parts.now) return;
    auto const& texts = any_entry(dice, ascending_times()).values;
    auto const place = dice.below(texts.size());
    auto const old_now = *std::exchange(parts.now, spell_time(parts, texts[place]));
    auto const replace = [&](std::optional<UtcTime>& time) {
        if (!time) return;
        if (*time == old_now)
            time = parts.now;
        else if (*time < old_now)
            time = place > 0 ? spell_time(parts, texts[place - 1]) : parts.now;
        else
            time =
                place + 1 < texts.size() ? std::optional(spell_time(parts, texts[place + 1])) : std::nullopt;
    };
    replace(parts.message.conversation_begun_at);
    for (auto& database : parts.databases)
        for (auto& route : database.routes) replace(route.lifetime);
}

}  // namespace

void for_each_identifier(ScenarioParts& parts, std::function<void(BrokerIdentifier&)> const& visit) {
    if (parts.message.to_broker_instance) visit(*parts.message.to_broker_instance);
    for (auto& database : parts.databases)
        for (auto& route : database.routes)
            if (route.broker_instance) visit(*route.broker_instance);
    for (auto& database : parts.databases)
        if (database.service_broker_guid) visit(*database.service_broker_guid);
}

void replace_address(ScenarioParts& parts, Address const& from, Address const& to) {
    std::replace(parts.addresses.begin(), parts.addresses.end(), from, to);
    for (auto& database : parts.databases)
        for (auto& route : database.routes) {
            if (route.address == from) route.address = to;
            if (route.mirror_address == from) route.mirror_address = to;
        }
    auto const& target = parts.message.to_service_name;
    if (auto const named = Address::that_begins(target.text()); named == from)
        rename_service(parts, target, ServiceName(to.text() + target.text().substr(named->text().size())));
}

void rename_database(ScenarioParts& parts, std::string const& from, std::string const& to) {
    if (parts.message.origin_database == from) parts.message.origin_database = to;
    parts.database(from).name = to;
}

UtcTime spell_time(ScenarioParts& parts, std::string const& text) {
    auto const time = UtcTime::parse(text).value();
    parts.time_spellings[time] = text;
    return time;
}

void use_real_values(Dice& dice, ScenarioParts& parts) {
    // One kind of value at a time keeps a failure readable. Most entries are service names.
    constexpr std::array kinds = {use_real_service_names, use_real_service_names, use_real_service_names,
                                  use_real_object_names,  use_real_identifiers,   use_real_addresses,
                                  use_real_addresses,     use_real_times,         use_real_times};
    kinds.at(dice.below(kinds.size()))(dice, parts);
}

}  // namespace ssbroute::generation
