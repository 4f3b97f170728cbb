// The part of MSBuild that database projects use: properties, items, imports, wildcards and simple
// conditions.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/files/file_set.hpp"
#include "diagnosis/import/tsql/sqlcmd.hpp"
#include "diagnosis/model/facts.hpp"
#include "io/source.hpp"

namespace ssbroute::formats {

/// An evaluated .sqlproj file. Paths are normalized and relative to the working directory.
struct ProjectFile {
    std::map<std::string, Known<std::string>, LessWithoutCase> properties = {};
    ScriptVariables variables = {};
    std::vector<std::string> objects = {};
    std::vector<std::string> pre_deployment = {};
    std::vector<std::string> post_deployment = {};
    std::vector<std::string> unbuilt = {};
    /// Referenced projects whose objects go into the same database.
    std::vector<std::string> parts = {};
    /// The files that were read for `<Import>`.
    std::vector<std::string> imports = {};
    std::vector<Reported> reported = {};
    /// The properties and files that `<Choose>` or a condition that is not evaluated may set or include.
    std::map<std::string, Doubt, LessWithoutCase> doubted_properties = {};
    std::map<std::string, Doubt> doubted_files = {};

    /// Nothing if the property is unset or empty.
    [[nodiscard]] Fact<std::string> property(std::string_view name) const;
};

/// Evaluates a classic or SDK-style project, given in UTF-8.
Expected<ProjectFile> read_project_file(Source const& source, FileSet const& files);

}  // namespace ssbroute::formats
