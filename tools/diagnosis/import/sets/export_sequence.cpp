#include "diagnosis/import/sets/export_sequence.hpp"

#include <set>
#include <utility>

#include "diagnosis/lookup.hpp"

namespace ssbroute::formats {

void ExportSequence::schedule(std::vector<InputGroup>& groups, ServerBinding const& binding) {
    for (auto& group : groups)
        for (auto& input : group.inputs) {
            auto const* content = std::get_if<Export>(&input.content);
            for (std::size_t i = 0; content != nullptr && i < content->servers.size(); ++i)
                if (auto const& time = content->servers[i].properties.utc_time;
                    time && !input.servers[i].empty())
                    servers_[binding.resolve(input.servers[i]).server].unapplied.emplace(
                        *time, ServerExport{group, input, i});
        }
}

std::vector<ServerExport> ExportSequence::take_due(ServerExport const& next, Server const& server) {
    auto const& time = next.rows().properties.utc_time;
    auto& unapplied = servers_[server.name()].unapplied;
    std::vector<ServerExport> due;
    auto const add = [&](ServerExport const& one) {
        if (!std::exchange(one.rows().is_applied, true)) due.push_back(one);
    };
    for (; !unapplied.empty() && unapplied.begin()->first < time; unapplied.erase(unapplied.begin()))
        add(unapplied.begin()->second);
    add(next);
    return due;
}

void ExportSequence::add_databases(Server const& server, std::size_t known) {
    auto const names = server.databases();
    for (auto i = known; i < names.size(); ++i) servers_[server.name()].databases.push_back(names[i]);
}

void ExportSequence::replace_older(ServerExport const& next, Server& server) {
    auto const& rows = next.rows();
    auto const& older = server.facts().exported_at;
    if (!rows.is_whole || !older || rows.properties.utc_time <= older) return;
    auto& history = servers_[server.name()];
    std::set<std::string, LessWithoutCase> listed;
    for (auto const& row : rows.databases) listed.insert(row.name);
    for (auto const& name : history.databases)
        if (!listed.contains(name) && !is_system_database(name)) server.forget_database(name);
    if (!rows.has_queue) return;
    history.queues[std::string(any_name)][*rows.properties.utc_time] = next.input.source->name;
    server.facts().are_queues_empty.reset();
}

// Rows without a status or a time cannot show whether the older messages are still stuck.
void ExportSequence::add_queues(std::vector<ImportedMessage> const& messages) {
    for (auto const& one : messages)
        if (auto const& origin = one.message.origin_database;
            origin && one.dialog.exported_at && one.dialog.enqueue_time && one.transmission_status)
            servers_[one.instance].queues[*origin].try_emplace(*one.dialog.exported_at, one.place.file);
}

std::string const* ExportSequence::replacement_of(ImportedMessage const& message) const {
    auto const& time = message.dialog.exported_at;
    if (!time) return nullptr;
    auto const& queues = diagnosis::values_of(servers_, message.instance).queues;
    for (auto const& database : {message.message.origin_database.value_or(""), std::string(any_name)})
        if (auto const& files = diagnosis::values_of(queues, database);
            !files.empty() && files.rbegin()->first > time && files.rbegin()->second != message.place.file)
            return &files.rbegin()->second;
    return nullptr;
}

}  // namespace ssbroute::formats
