#include "diagnosis/import/tsql/teardown.hpp"

#include <algorithm>

#include "diagnosis/import/tsql/broker_text.hpp"
#include "diagnosis/import/tsql/classifier.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

bool is_optional(Statement const& statement) {
    auto const* choice = std::get_if<If>(&statement.what);
    return choice != nullptr && !std::all_of(choice->branches.begin(), choice->branches.end(), reads_catalog);
}

}  // namespace

bool reads_catalog(If::Branch const& branch) {
    return has_any_phrase(branch.condition.text,
                          {"sys", "sysobjects", "sysdatabases", "information_schema", "object_id", "db_id"});
}

Teardown::Object Teardown::object_of(std::string const& server, Change const& change) {
    // A server has one endpoint, and the status of a queue belongs to the queue.
    if (change.aspect >= Aspect::endpoint) return {server, Aspect::endpoint, "", ""};
    return {server, change.aspect == Aspect::queue_status ? Aspect::queue : change.aspect,
            ascii::lower(change.database),
            change.aspect == Aspect::service ? change.object : ascii::lower(change.object)};
}

void Teardown::plan(std::string const& server, Statement const& statement) {
    auto const purpose = purpose_of(statement);
    if (purpose == Purpose::setup)
        cleanup_.clear();
    else if (purpose == Purpose::cleanup || !cleanup_.empty())
        cleanup_.emplace_back(server, &statement);
}

void Teardown::add(Server const& server, Change const& change) {
    // Altering an object does not make it the script's own.
    if (change.action == Action::adds && change.aspect != Aspect::queue_status &&
        change.aspect <= Aspect::endpoint)
        added_.insert(object_of(server.name(), change));
}

void Teardown::find_dropped(std::string database) {
    auto const is_removal = [](auto const& one) { return purpose_of(*one.second) == Purpose::cleanup; };
    bool const has_several_steps = std::count_if(cleanup_.begin(), cleanup_.end(), is_removal) > 1;
    for (auto const& [name, statement] : cleanup_) {
        // If an optional step does not run, a dialog that it would end meets the effects of the other steps.
        if (!servers_.has(name) || (has_several_steps && any_statement(*statement, is_optional))) continue;
        auto& server = servers_.named(name);
        any_statement(*statement, [&](Statement const& one) {
            if (auto const* use = std::get_if<UseDatabase>(&one.what)) database = use->database.text;
            if (auto const* drop = std::get_if<DropSender>(&one.what))
                if (auto const& sender =
                        server.sender(drop->is_of_server ? "" : database, drop->schema, drop->name))
                    dropped_senders_.insert(sender);
            for (auto const& change : changes_of(one, database))
                dropped_.insert(object_of(server.name(), change));
            return false;
        });
    }
}

bool Teardown::drops(std::string const& server, std::string const& database,
                     std::string const& service) const {
    return dropped_.contains(object_of(server, {Aspect::database, Action::removes, database})) ||
           (!service.empty() &&
            dropped_.contains(object_of(server, {Aspect::service, Action::removes, database, service})));
}

bool Teardown::drops_all_services() const {
    return std::all_of(added_.begin(), added_.end(), [&](Object const& one) {
        auto const& [server, aspect, database, name] = one;
        return aspect != Aspect::service || drops(server, database, name) ||
               !servers_.named(server).has_service(database, name);
    });
}

bool Teardown::begin(std::string database, std::vector<ScriptMessage> const& messages) {
    if (messages.empty()) return false;
    find_dropped(std::move(database));
    bool const leaves_no_service = drops_all_services();
    bool ends_dialog = false;
    for (auto const& one : messages) {
        auto const& origin = *one.message.origin_database;
        if (servers_.named(one.server).is_dropped(origin)) continue;
        bool const drops_service = leaves_no_service && one.from_service_name &&
                                   drops(one.server, origin, one.from_service_name->text());
        for (auto const& sender : one.senders) {
            if (sender.definition && sender.definition->removed_at) continue;
            if (!drops(one.server, origin) &&
                !(sender.definition ? dropped_senders_.contains(sender.definition) : drops_service))
                return false;
            ends_dialog = true;
        }
    }
    has_begun_ = ends_dialog;
    return has_begun_;
}

bool Teardown::is_own(Server const& server, Change const& change) const {
    return added_.contains(object_of(server.name(), change)) ||
           (drops(server.name(), change.database) &&
            added_.contains(object_of(server.name(), {Aspect::database, Action::adds, change.database})));
}

void doubt_skipped_changes(Server& server, Message const& message, std::optional<ServiceName> const& from,
                           SendingStatement const& sender) {
    auto const& target = message.to_service_name;
    std::erase_if(server.skipped_changes(), [&](SkippedChange const& one) {
        auto const& change = one.change;
        // An earlier script has finished its own dialogs, but its procedures remain.
        bool const runs_later =
            sender.script > one.script || (sender.script < one.script && sender.definition);
        if (!runs_later || change.aspect == Aspect::queue) return false;
        bool const is_needed =
            change.aspect == Aspect::service
                ? change.object == target.text() || from == ServiceName(change.object)
                : change.aspect >= Aspect::endpoint || is_system_database(change.database) ||
                      ascii::equal_without_case(change.database, *message.origin_database) ||
                      server.has_service(change.database, target.text());
        if (is_needed) server.doubt(change, {one.place, "", DoubtReason::skipped_teardown});
        return is_needed;
    });
}

void record_skipped_changes(Server& server) {
    for (auto const& [change, place, script] : server.skipped_changes()) {
        if (script == 0 || change.aspect == Aspect::queue) continue;
        for (auto const& effect : server.effects(change)) {
            // A message that needs the endpoint, or its acknowledgement, uses the routes of msdb.
            auto& facts = server.facts(effect.aspect >= Aspect::endpoint ? "msdb" : effect.database);
            bool const is_service = effect.aspect == Aspect::service;
            std::string name(effect.services.empty() ? catch_all : effect.services.back());
            if (is_service) name = effect.object;
            facts.doubts.add(is_service ? Object::service : Object::routing, name,
                             {place, name, DoubtReason::teardown_before_question});
        }
    }
}

}  // namespace ssbroute::formats
