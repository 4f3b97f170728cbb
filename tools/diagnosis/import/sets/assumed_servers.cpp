#include "diagnosis/import/sets/assumed_servers.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

using diagnosis::any_of;
using diagnosis::values_of;

bool is_user_database(std::string const& name) {
    return !name.empty() && name != unnamed_database && !is_system_database(name);
}

// The number of databases in which each file occurs.
template <typename FilesByDatabase>
std::map<std::string, std::size_t> count_databases(FilesByDatabase const& files) {
    std::map<std::string, std::size_t> counts;
    for (auto const& database : files)
        for (auto const& file : std::set(database.second.begin(), database.second.end())) ++counts[file];
    return counts;
}

template <typename FilesByDatabase>
bool has_common_file(FilesByDatabase const& files) {
    return files.empty() ||
           any_of(count_databases(files), [&](auto const& one) { return one.second == files.size(); });
}

}  // namespace

void AssumedServers::Evidence::add(std::string const& database, std::string const& file, bool is_assumed) {
    auto& list = files[database];
    list.push_back(file);
    if (!is_assumed) list.emplace_back(any_name);
}

void AssumedServers::add_export(std::string const& file, bool is_assumed, ServerRows const& rows,
                                Server const& server) {
    AssumedFile exported{file};
    auto& databases = exported.databases;
    for (auto const& row : rows.databases) databases.insert(row.name);
    rows.routes.for_each([&](auto const& view) { databases.insert(view.database); });
    rows.services.for_each([&](auto const& view) { databases.insert(view.database); });
    for (auto const& row : rows.messages) databases.insert(*row.message.origin_database);
    auto& evidence = servers_[server.name()];
    for (auto const& database : databases) evidence.add(database, file, is_assumed);
    evidence.exported.insert(databases.begin(), databases.end());
    evidence.has_database_list = evidence.has_database_list || !rows.databases.empty();
    evidence.is_named = evidence.is_named || !is_assumed;
    if (is_assumed) evidence.assumed_files.push_back(std::move(exported));
}

// A script has the databases that it creates, and those in which it creates a service.
void AssumedServers::add_script(ImportedSource const& source, bool is_assumed, ScriptResult const& script,
                                Changes const& attempts, Server& server) {
    auto& evidence = servers_[server.name()];
    AssumedFile changes{source.file, true, {}, source.servers};
    std::set<std::string, LessWithoutCase> described;
    // After :connect, a script may be on another server than before.
    bool const may_span_servers = is_assumed && script.has_connect;
    for (auto const& change : attempts) {
        auto const& database = change.database;
        changes.databases.insert(database);
        if (change.action != Action::adds || database.empty() || database == unnamed_database) continue;
        if (change.aspect == Aspect::database || !is_assumed) evidence.scripted.insert(database);
        bool const counts_service =
            evidence.files.contains(database) ? !may_span_servers : !is_system_database(database);
        if (change.aspect == Aspect::database || (change.aspect == Aspect::service && counts_service))
            described.insert(database);
    }
    for (auto const& database : described) evidence.add(database, source.file, is_assumed);
    evidence.is_named = evidence.is_named || !is_assumed;
    if (!is_assumed) return;
    // A script that only begins a dialog describes its database if nothing else does.
    for (auto const& one : script.messages)
        if (auto const& origin = one.message.origin_database;
            evidence.has_database_list && one.server == server.name() && origin &&
            is_user_database(*origin) && !evidence.files.contains(*origin))
            evidence.add(*origin, source.file, true);
    if (!script.concerns_routing) return;
    server.facts().unnamed_scripts.push_back(source.file);
    if (script.has_connect) server.facts().reconnecting_scripts.push_back(source.file);
    evidence.assumed_files.push_back(std::move(changes));
}

void AssumedServers::add_saved(std::string const& file, ImportedInstance const& saved) {
    auto& evidence = servers_[saved.name];
    auto const& facts = saved.background.facts;
    evidence.is_named = saved.name != local_server || facts.server_name;
    evidence.files.insert(facts.describing_files.begin(), facts.describing_files.end());
    for (auto const& database : saved.instance.databases()) {
        evidence.exported.insert(database.name);
        if (facts.describing_files.empty() && facts.unnamed_scripts.empty())
            evidence.add(database.name, file, false);
    }
}

std::optional<ServerQuestion> AssumedServers::required_names(ServerAssignment const& assignment,
                                                             Servers const& servers,
                                                             std::set<std::string> const& connected) const {
    if (!assignment.ambiguous.empty()) return ambiguous_server(assignment.ambiguous, assignment.candidates);
    ServerQuestion question;
    for (auto const& [own, evidence] : servers_) {
        // Exports beside a script without a server name belong to that script's server.
        bool const checks_exports =
            assignment.candidates.empty() &&
            !any_of(evidence.assumed_files, [](auto const& one) { return one.is_script; });
        for (auto const& file : evidence.assumed_files)
            for (auto const& database : file.databases) {
                bool const is_known =
                    evidence.exported.contains(database) || evidence.scripted.contains(database);
                if (!is_user_database(database) || (file.is_script ? is_known : !checks_exports)) continue;
                for (auto const& other : servers.all()) {
                    if (other.name() == own || !other.has_database(database) ||
                        diagnosis::is_one_of(other.name(), file.servers) ||
                        !connected.contains(ascii::lower(other.name())))
                        continue;
                    if (question.files.empty())
                        question.reason = fmt::format(
                            "this file names no server, but a script's :connect puts database '{}' on {}",
                            database, other.name());
                    if (question.files.empty() || question.files.back() != file.name)
                        question.files.push_back(file.name);
                    diagnosis::add_once(question.servers, other.name());
                }
            }
    }
    return question.files.empty() ? std::nullopt : std::optional(question);
}

// A file with a single database links nothing, so it is kept only if it is that database's first.
ByName<std::vector<std::string>> AssumedServers::Evidence::describing_files(Instance const& instance) const {
    auto const counts = count_databases(files);
    ByName<std::vector<std::string>> result;
    for (auto const& database : instance.databases()) {
        std::set<std::string> seen;
        for (auto const& file : values_of(files, database.name))
            if ((seen.empty() || counts.at(file) > 1) && seen.insert(file).second)
                result[database.name].push_back(file);
    }
    return result;
}

std::vector<std::string> AssumedServers::Evidence::questionable_files(Import const& import,
                                                                      Instance const& instance) const {
    auto users = files;
    std::erase_if(users, [](auto const& one) { return !is_user_database(one.first); });
    bool const is_doubted = !has_common_file(users) || (!is_named && import.instances.size() > 1);
    bool const has_doubted_scripts =
        std::count_if(assumed_files.begin(), assumed_files.end(),
                      [](auto const& one) { return one.is_script; }) > 1 ||
        (has_database_list && any_of(instance.databases(), [&](Database const& one) {
             return is_user_database(one.name) && !exported.contains(one.name);
         }));
    std::vector<std::string> names;
    for (auto const& file : assumed_files)
        if (is_doubted || (file.is_script && has_doubted_scripts)) names.push_back(file.name);
    return names;
}

void AssumedServers::record(Import& import) const {
    auto& question = import.server_question;
    for (auto& one : import.instances) {
        auto const& evidence = values_of(servers_, one.name);
        auto& facts = one.background.facts;
        auto files = evidence.describing_files(one.instance);
        // A file that is given after the saved import may be for another server than its unnamed scripts.
        bool const is_needed = !has_common_file(files) || !facts.unnamed_scripts.empty();
        facts.describing_files = is_needed ? std::move(files) : decltype(files)();
        for (auto& file : evidence.questionable_files(import, one.instance))
            question.files.push_back(std::move(file));
        if (one.name != local_server || facts.server_name)
            question.servers.push_back(one.name == local_server ? facts.server_name->value : one.name);
    }
    if (!question.files.empty()) question.reason = "no server is named in " + short_list(question.files);
}

}  // namespace ssbroute::formats
