// SSDT database projects: loading their files, and publishing them to a server.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/files/file_set.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"
#include "diagnosis/model/facts.hpp"
#include "io/source.hpp"

namespace ssbroute::formats {

struct Project {
    std::string file;
    std::string database = {};
    Fact<BrokerChange> broker_option = {};
    Fact<bool> is_trustworthy = {};
    ScriptVariables variables = {};
    std::vector<Source> pre_deployment = {};
    std::vector<Source> objects = {};
    std::vector<Source> post_deployment = {};
    /// Every file that publishing reads, including referenced projects and the targets of `:r`.
    std::vector<std::string> members = {};
    /// Scripts that the project lists with the build action None.
    std::vector<std::string> unbuilt = {};
    std::vector<Reported> reported = {};
    /// A referenced project is missing, so the database may have more services and routes.
    bool is_incomplete = false;
    /// Why the project may or may not have a file that concerns Service Broker.
    std::optional<Doubt> doubted_file = {};
    /// The listed files that exist but cannot be read. With any, the project must not be published.
    std::vector<Error> unreadable_files = {};
};

/// Loads a .sqlproj and the files that it lists. `variables` override the project's own. A missing file is
/// an Error, unless the project was found in a folder.
Expected<Project> load_project(Source const& source, FileSet const& files, ScriptVariables const& variables);

/// Publishes the project to `start.server`, as `start.database`. The database is created if the
/// server lacks it, and objects replace those of the same name.
ScriptResult publish(Project const& project, ScriptStart const& start, Servers& servers);

}  // namespace ssbroute::formats
