#include "diagnosis/import/migration.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"
#include "model/stand_in.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// A statement that was not evaluated was saved only as an assumption about a database or server.
void restore_doubts(ImportedInstance& saved) {
    auto& background = saved.background;
    if (!doubts_in(background.facts).empty()) return;
    for (auto const& assumption : background.assumptions) {
        if (!assumption.is_about_statement()) continue;
        for (auto const& database : saved.instance.databases()) {
            if (!assumption.database.empty() &&
                !ascii::equal_without_case(assumption.database, database.name))
                continue;
            auto& facts = background.facts.databases[database.name];
            facts.doubts.add(Object::route, any_name, Doubt{{}, assumption.subject});
            facts.doubts.add(Object::service, any_name, Doubt{{}, assumption.subject});
        }
    }
}

// A qualified name that was assumed to mean the server was saved only as one of its hosts.
void restore_merged_names(ImportedInstance& saved) {
    auto& facts = saved.background.facts;
    if (!facts.merged_names.empty()) return;
    auto const own = ServerIdentity::parse(facts.server_name ? facts.server_name->value : saved.name);
    for (auto const& host : facts.hosts)
        if (first_label(host) != host && ascii::equal_without_case(first_label(host), own.host) &&
            !ascii::equal_without_case(host, ServerIdentity::parse(saved.name).host))
            facts.merged_names.try_emplace(host + own.instance.value_or(""));
}

// Only the services themselves showed that the input had given any.
void restore_described_services(ImportedInstance& saved) {
    auto& facts = saved.background.facts;
    for (auto const& database : saved.instance.databases())
        facts.describes_services |=
            !std::all_of(database.services.begin(), database.services.end(), is_built_in);
    for (auto const& named : facts.databases) facts.describes_services |= !named.second.services.empty();
}

// Only the places of databases and services showed which scripts describe them.
void restore_describing_files(ImportedInstance& saved) {
    auto& facts = saved.background.facts;
    std::set<std::string> const unnamed(facts.unnamed_scripts.begin(), facts.unnamed_scripts.end());
    auto& files = facts.describing_files;
    if (unnamed.empty() || !files.empty()) return;
    for (auto const& [name, known] : facts.databases) {
        if (auto const& file = known.place.file; !file.empty()) {
            files[name].push_back(file);
            if (!unnamed.contains(file)) files[name].emplace_back(any_name);
        }
        for (auto const& service : known.services)
            if (auto const& script = service.second.place.file;
                unnamed.contains(script) && name != unnamed_database &&
                (files.contains(name) ? !diagnosis::is_one_of(script, facts.reconnecting_scripts)
                                      : !is_system_database(name)))
                files[name].push_back(script);
    }
}

// Only its wording showed that a remark was about omitted input.
void restore_omission(Reported& saved) {
    if (!saved.message.starts_with("dialog not evaluated: ")) return;
    saved.is_omission = true;
    saved.kind = RemarkKind::dialog_not_evaluated;
}

// The JSON has not been validated yet.
bool has_member(Json const& object, char const* name) {
    return object.contains(name) && !object[name].is_null();
}

Json const& array_in(Json const& object, char const* name) {
    static Json const none = Json::array();
    return object.contains(name) && object[name].is_array() ? object[name] : none;
}

std::string string_in(Json const& object, char const* name) {
    return object.contains(name) && object[name].is_string() ? object[name].get<std::string>() : "";
}

// The databases for which a note announced a placeholder, once for each placeholder.
std::multiset<std::string> databases_with_placeholder(Json const& import) {
    std::multiset<std::string> names;
    for (auto const& remark : array_in(import, "reported")) {
        auto const text = string_in(remark, "message");
        if ((text.starts_with("the broker GUID of database '") && text.ends_with("; using a placeholder")) ||
            (text.starts_with("the identifier of database '") && text.ends_with(" stands for it")))
            names.insert(text.substr(text.find('\'') + 1, text.rfind('\'') - text.find('\'') - 1));
    }
    return names;
}

// Only a note showed that a database's GUID was a placeholder. If the database has lost that GUID since, it
// remains in a route or message. Placeholders took the lowest free numbers.
std::set<std::string> restore_placeholders(Json const& import) {
    auto announced = databases_with_placeholder(import);
    std::set<std::string> placeholders;
    std::set<std::string> owned;
    std::set<std::string> used;
    for (auto const& server : array_in(import, "instances")) {
        if (!server.contains("instance")) continue;
        for (auto const& database : array_in(server["instance"], "databases")) {
            for (auto const& route : array_in(database, "routes"))
                used.insert(string_in(route, "broker_instance"));
            auto const guid = string_in(database, "service_broker_guid");
            owned.insert(guid);
            if (has_stand_in_identifier(guid) && announced.extract(shortened(string_in(database, "name"))))
                placeholders.insert(guid);
        }
    }
    for (auto const& message : array_in(import, "messages"))
        used.insert(string_in(message, "to_broker_instance"));
    auto const most = placeholders.size() + announced.size();
    for (auto const& guid : used)
        if (placeholders.size() < most && has_stand_in_identifier(guid) && !owned.contains(guid))
            placeholders.insert(guid);
    return placeholders;
}

}  // namespace

bool has_format_number(Json const& import) { return has_member(import, format_member); }

// Only its wording showed the reason. These sentences are frozen, unlike those in the table of reasons.
void restore_reason(Doubt& saved) {
    static std::map<std::string_view, DoubtReason> const reasons = {
        {"no USE names its database", DoubtReason::missing_use},
        {"the project does not set ServiceBrokerOption", DoubtReason::missing_broker_option},
        {"the dialog gets a timer, but no SEND in its batch", DoubtReason::timer_without_send},
        {"the event notification is created again without a DROP", DoubtReason::notification_repeated},
        {"a teardown that removes what the message may need", DoubtReason::skipped_teardown},
        {"the query may have filtered out AutoCreatedLocal", DoubtReason::default_route_filtered}};
    if (auto const found = reasons.find(saved.subject); found != reasons.end())
        saved = {saved.place, "", found->second};
}

std::set<std::string> saved_placeholders(Json const& import) {
    if (!has_format_number(import) && !has_member(import, "placeholders"))
        return restore_placeholders(import);
    std::set<std::string> placeholders;
    for (auto const& one : array_in(import, "placeholders"))
        if (one.is_string()) placeholders.insert(one.get<std::string>());
    return placeholders;
}

void migrate(Import& import) {
    for (auto& one : import.instances) {
        restore_doubts(one);
        restore_merged_names(one);
        restore_described_services(one);
        restore_describing_files(one);
    }
    for (auto& one : import.reported) restore_omission(one);
}

}  // namespace ssbroute::formats
