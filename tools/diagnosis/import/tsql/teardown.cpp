#include "diagnosis/import/tsql/teardown.hpp"

#include <algorithm>

#include "diagnosis/import/tsql/classifier.hpp"
#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// A condition on a DROP that only reads the catalog usually tests whether the object exists.
bool is_optional(Statement const& statement) {
    auto const* choice = std::get_if<If>(&statement.what);
    return choice != nullptr && diagnosis::any_of(choice->branches, [](If::Branch const& one) {
               return !one.reads.catalog || one.reads.table;
           });
}

}  // namespace

Teardown::Object Teardown::object_of(std::string const& server, Change const& change) {
    // A server has one endpoint, and the status of a queue belongs to the queue.
    if (change.aspect >= Aspect::endpoint) return {server, Aspect::endpoint, "", ""};
    return {server, change.aspect == Aspect::queue_status ? Aspect::queue : change.aspect,
            ascii::lower(change.database),
            change.aspect == Aspect::service ? change.object : ascii::lower(change.object)};
}

void Teardown::plan(std::string const& server, Statement const& statement) {
    any_statement(statement, [&](Statement const& one) {
        if (auto const* created = std::get_if<CreateDatabase>(&one.what))
            created_databases_.emplace(server, ascii::lower(created->database.text));
        return false;
    });
    auto const purpose = purpose_of(statement);
    if (purpose == Purpose::setup)
        cleanup_.clear();
    else if (purpose == Purpose::cleanup || !cleanup_.empty())
        cleanup_.emplace_back(server, &statement);
}

void Teardown::create_database(Server& server, std::string const& database, Place const& place,
                               bool is_certain) {
    created_databases_.emplace(server.name(), ascii::lower(database));
    if (!is_certain || (!server.has_database(database) && !server.is_dropped(database))) return;
    auto const is_in_database = [&](SkippedChange const& one) {
        return ascii::equal_without_case(one.change.database, database);
    };
    for (auto const& one : server.skipped_changes())
        if (one.change.aspect == Aspect::database && is_in_database(one))
            server.drop_database(database, one.place);
    if (!server.is_dropped(database)) return;
    for (auto const& one : server.skipped_changes())
        if (is_in_database(one)) servers_.recreated_after(one.script).emplace(ascii::lower(database), place);
    std::erase_if(server.skipped_changes(), is_in_database);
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
    if (!ends_dialog) return false;
    for (auto const& sender : own_senders_) sender->is_torn_down = true;
    for (auto const& [server, name] : std::exchange(created_databases_, {}))
        if (servers_.has(server)) created_databases_.emplace(servers_.named(server).name(), name);
    has_begun_ = true;
    return true;
}

bool Teardown::is_own(Server const& server, Change const& change) const {
    return created_databases_.contains({server.name(), ascii::lower(change.database)}) ||
           added_.contains(object_of(server.name(), change)) ||
           (drops(server.name(), change.database) &&
            added_.contains(object_of(server.name(), {Aspect::database, Action::adds, change.database})));
}

}  // namespace ssbroute::formats
