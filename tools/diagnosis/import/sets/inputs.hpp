// The first step of an import: selects, orders and parses the given files.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "diagnosis/import/exports/exports.hpp"
#include "diagnosis/import/files/file_set.hpp"
#include "diagnosis/import/files/skipped.hpp"
#include "diagnosis/import/import.hpp"
#include "diagnosis/import/project/project.hpp"
#include "diagnosis/import/recognizer.hpp"

namespace ssbroute::formats {

struct InputFile {
    Source const* source = nullptr;
    /// Empty only while the inputs are being selected.
    std::variant<std::monostate, Skipped, ScriptText, Export, Json, Project> content = {};
    /// Set by assign_servers: one name for each server in an export, or a single name for any other file. The
    /// name is empty for rows that are not used.
    std::vector<std::string> servers = {};
    /// A script or project without Service Broker statements that is not known to affect the other files.
    bool is_unrelated = false;
    /// It was given without a server, but also with one, which takes precedence.
    bool is_given_for_a_server = false;
    /// A script that --fix wrote, even if it was edited since.
    bool is_fix = false;
    /// Its place in the reading order before `move_fixes_last`, which sets it if files can move.
    std::size_t original_position = 0;
    /// Why it, or each of a project's files, cannot be parsed. It is then skipped as unreadable.
    std::vector<Error> errors = {};
};

/// The files that were given for one server, or for none.
struct InputGroup {
    /// Empty if no server was named.
    std::string server;
    bool is_live = false;
    std::vector<InputFile> inputs = {};
};

/// The variables that every script starts with.
ScriptVariables initial_variables(ImportOptions const& options);

/// Parses the sources, and marks duplicates, members of projects, included scripts and unrelated files of
/// folders as skipped. The files in `related` are never unrelated. The result refers to `sources`.
Expected<std::vector<InputGroup>> select_inputs(std::vector<InstanceSources> const& sources,
                                                FileSet const& files, ImportOptions const& options,
                                                std::set<Source const*> const& related,
                                                std::vector<Reported>& reported);

}  // namespace ssbroute::formats
