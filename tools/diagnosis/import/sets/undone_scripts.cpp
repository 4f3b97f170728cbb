#include "diagnosis/import/sets/undone_scripts.hpp"

#include <fmt/format.h>
#include <optional>
#include <set>

#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// The keys of the changes that the rows can overwrite. Changes to the endpoint are filed under master.
std::set<std::string> exported_databases(ServerRows const& rows) {
    std::set<std::string> names;
    auto const add = [&](auto const& view) { names.insert(ascii::lower(view.database)); };
    for (auto const& row : rows.databases) names.insert(ascii::lower(row.name));
    rows.routes.for_each(add);
    rows.services.for_each(add);
    rows.contracts.for_each(add);
    rows.bindings.for_each(add);
    if (!names.empty()) names.emplace();
    if (rows.endpoint.exists || !rows.tcp_endpoints.empty()) names.emplace("master");
    return names;
}

// Files without a server name are read before those with one, and a folder is read in the order of its names.
std::string reordering_advice(UndoneScripts::File const& script, UndoneScripts::File const& exported,
                              OptionNames const& option_names) {
    if (script.server.empty() && !exported.server.empty())
        return fmt::format("list it after the export, and name its server '{}' with {}", exported.server,
                           option_names.instance);
    if (!script.folder.empty() && script.folder == exported.folder)
        return "rename it so that it sorts after the export";
    return "list the export first";
}

}  // namespace

void UndoneScripts::add_script(File const& script, Changes attempts, Server const& server) {
    for (auto& change : attempts) {
        // A new object stays in the unnamed database. Any other change there may be meant for an exported
        // one.
        if (change.database == unnamed_database && change.action != Action::adds) change.database.clear();
        if (scripts_.empty() || scripts_.back().name != script.name) scripts_.push_back(script);
        auto& writers = changes_[{server.name(), ascii::lower(change.database)}];
        writers[{change.aspect, change.object, change.schema}] = scripts_.size() - 1;
    }
}

std::vector<Reported> UndoneScripts::apply_export(File const& file, ServerRows& rows, Server& server) {
    struct Watched {
        LastWriters* writers;
        Change change;
        std::optional<std::string> state;
    };
    std::vector<Watched> watched;
    for (auto const& database : changes_.empty() ? std::set<std::string>() : exported_databases(rows)) {
        auto& writers = changes_[{server.name(), database}];
        for (auto const& writer : writers) {
            auto const& [aspect, object, schema] = writer.first;
            Change const change{aspect, Action::alters, database, object, schema};
            watched.push_back({&writers, change, server.state_of(change)});
        }
    }
    auto reported = apply_rows(rows, server);
    for (auto const& [writers, change, state] : watched) {
        if (state && state == server.state_of(change)) continue;
        auto const writer = writers->extract({change.aspect, change.object, change.schema});
        undone_by_[writer.mapped()] = file;
    }
    return reported;
}

std::vector<Reported> UndoneScripts::warnings(OptionNames const& option_names) const {
    std::vector<Reported> found;
    found.reserve(undone_by_.size());
    for (auto const& [index, exported] : undone_by_) {
        auto const& script = scripts_[index];
        found.push_back(
            {.place = {script.name},
             .severity = Severity::warning,
             .message = fmt::format("changes in this script are overwritten by an export that is read later, "
                                    "{}; to apply the script, {}",
                                    exported.name, reordering_advice(script, exported, option_names)),
             .is_advisory = true});
    }
    return found;
}

}  // namespace ssbroute::formats
