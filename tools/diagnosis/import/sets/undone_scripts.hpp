// Detects an export that overwrites the changes of a script that was read before it.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "diagnosis/import/catalog/change.hpp"
#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/exports/server_rows.hpp"
#include "diagnosis/import/option_names.hpp"

namespace ssbroute::formats {

class UndoneScripts {
public:
    struct File {
        std::string name;
        std::string folder;
        /// Empty unless the caller named the file's server.
        std::string server;
    };

    /// Takes the changes that the script has just attempted on the server.
    void add_script(File const& script, Changes attempts, Server const& server);
    /// Calls `apply_rows`, and records the scripts whose changes do not survive it.
    std::vector<Reported> apply_export(File const& file, ServerRows& rows, Server& server);
    /// One warning for each such script. It names the last of the exports, which the script has to follow.
    [[nodiscard]] std::vector<Reported> warnings(OptionNames const& option_names) const;

private:
    // The last script to change each aspect of an object in a schema, as an index into `scripts_`.
    using LastWriters = std::map<std::tuple<Aspect, std::string, std::string>, std::size_t>;

    std::vector<File> scripts_;
    // By server and lowercase database, which is empty if it is not known.
    std::map<std::pair<std::string, std::string>, LastWriters> changes_;
    std::map<std::size_t, File> undone_by_;
};

}  // namespace ssbroute::formats
