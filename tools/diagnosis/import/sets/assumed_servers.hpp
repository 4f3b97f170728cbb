// Checks the server that assign_servers assumed for each file without a server name, once the files are read.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/exports/server_rows.hpp"
#include "diagnosis/import/sets/assignment.hpp"

namespace ssbroute::formats {

class AssumedServers {
public:
    /// Each of these records what one file says about one server.
    void add_export(std::string const& file, bool is_assumed, ServerRows const& rows, Server const& server);
    void add_script(ImportedSource const& source, bool is_assumed, ScriptResult const& script,
                    Changes const& attempts, Server& server);
    void add_saved(std::string const& file, ImportedInstance const& saved);

    /// The files that cannot be applied without a server name. `connected` has the lowercase names of the
    /// servers that only `:connect` names.
    [[nodiscard]] std::optional<ServerQuestion> required_names(ServerAssignment const& assignment,
                                                               Servers const& servers,
                                                               std::set<std::string> const& connected) const;

    /// Sets `describing_files` in the facts of each instance, and the import's `server_question`.
    void record(Import& import) const;

private:
    struct AssumedFile {
        std::string name;
        bool is_script = false;
        // Those that an export has, or that a script changes.
        std::set<std::string, LessWithoutCase> databases = {};
        // The servers of a script. It keeps them apart on purpose.
        std::vector<std::string> servers = {};
    };

    struct Evidence {
        std::vector<AssumedFile> assumed_files;
        // As in ServerFacts::describing_files.
        std::map<std::string, std::vector<std::string>, LessWithoutCase> files;
        std::set<std::string, LessWithoutCase> exported;
        // The databases that a script creates, or that a script with a server name adds to.
        std::set<std::string, LessWithoutCase> scripted;
        bool is_named = false;
        bool has_database_list = false;

        void add(std::string const& database, std::string const& file, bool is_assumed);
        [[nodiscard]] ByName<std::vector<std::string>> describing_files(Instance const& instance) const;
        [[nodiscard]] std::vector<std::string> questionable_files(Import const& import,
                                                                  Instance const& instance) const;
    };

    std::map<std::string, Evidence, LessWithoutCase> servers_;
};

}  // namespace ssbroute::formats
