#include "diagnosis/import/sets/placeholders.hpp"

#include <optional>
#include <set>
#include <string>

#include "diagnosis/import/migration.hpp"
#include "model/stand_in.hpp"

namespace ssbroute::formats {
namespace {

using Spellings = std::map<std::string, std::vector<Json*>>;

// The strings that are spelled like placeholders. One can remain in only a route or a message.
void find_spellings(Json& json, Spellings& found) {
    if (json.is_structured())
        for (auto& child : json) find_spellings(child, found);
    else if (json.is_string() && has_stand_in_identifier(json.get_ref<std::string const&>()))
        found[json.get<std::string>()].push_back(&json);
}

void reserve_exported(ServerRows const& rows, Servers& servers) {
    auto const reserve = [&](std::optional<BrokerIdentifier> const& one) {
        if (one) servers.reserve_literals(one->text());
    };
    for (auto const& row : rows.databases) reserve(row.service_broker_guid);
    for (auto const& row : rows.messages) reserve(row.message.to_broker_instance);
    rows.routes.for_each([&](auto const& table) {
        for (auto const& row : table.elements) reserve(row.route.broker_instance);
    });
}

}  // namespace

void reserve_placeholders(std::vector<InputGroup>& groups, Servers& servers) {
    std::vector<Spellings::value_type> saved;
    for (auto& group : groups)
        for (auto& input : group.inputs) {
            if (auto const* script = std::get_if<ScriptText>(&input.content))
                servers.reserve_literals(script->text);
            if (auto const* exported = std::get_if<Export>(&input.content))
                for (auto const& rows : exported->servers) reserve_exported(rows, servers);
            auto* json = std::get_if<Json>(&input.content);
            if (json == nullptr) continue;
            Spellings found;
            find_spellings(*json, found);
            if (found.empty()) continue;
            auto const placeholders = saved_placeholders(*json);
            // An earlier release has no list, and it cannot be restored after renumbering.
            if (!placeholders.empty()) {
                (*json)["placeholders"] = placeholders;
                find_spellings(*json, found = {});
            }
            for (auto const& one : found)
                if (placeholders.contains(one.first))
                    saved.push_back(one);
                else
                    servers.reserve_literals(one.first);
        }
    std::vector<std::vector<Json*>> taken;
    for (auto const& [placeholder, uses] : saved)
        if (!servers.reserve(placeholder)) taken.push_back(uses);
    for (auto const& uses : taken) {
        auto const placeholder = servers.stand_in();
        for (auto* use : uses) *use = placeholder.text();
    }
}

void PlaceholderReveal::reveal(ServerRows const& rows, std::map<BrokerIdentifier, Doubt> const& changed,
                               Server& server, Servers& servers, std::vector<ImportedMessage>& messages) {
    RevealedIdentifiers revealed;
    std::map<BrokerIdentifier, Doubt> doubts;
    for (auto const& row : rows.databases) {
        auto const placeholder = server.identifier(row.name);
        auto const& real = row.service_broker_guid;
        if (!real || !placeholder || !placeholder->is_placeholder()) continue;
        if (auto const doubt = server.doubt_on_placeholder(row.name)) doubts.emplace(*real, *doubt);
        if (changed.contains(*real)) doubts.emplace(*real, changed.at(*real));
        revealed.emplace(*placeholder, *real);
        server.set_identifier(row.name, *real);
    }
    if (revealed.empty()) return;
    // A complete export replaces the routes, so only a message can keep an old copy of the identifier.
    if (!rows.is_whole) doubts_.merge(doubts);
    for (auto& one : servers.all()) one.reveal_in_routes(revealed);
    for (auto& one : messages) {
        auto& identifier = one.message.to_broker_instance;
        if (!identifier || !revealed.contains(*identifier)) continue;
        identifier = revealed.at(*identifier);
        if (one.dialog.identifier_database.empty()) doubts_.insert(doubts.extract(*identifier));
    }
}

void PlaceholderReveal::apply_doubts(Servers& servers) const {
    if (doubts_.empty()) return;
    for (auto& server : servers.all())
        for (auto const& database : server.databases())
            if (auto const identifier = server.identifier(database);
                identifier && doubts_.contains(*identifier))
                server.doubt({Aspect::identifier, Action::alters, database}, doubts_.at(*identifier));
}

}  // namespace ssbroute::formats
