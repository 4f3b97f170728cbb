#include "diagnosis/import/project/project.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string_view>
#include <unordered_set>
#include <utility>

#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/files/skipped.hpp"
#include "diagnosis/import/project/project_file.hpp"
#include "diagnosis/import/relevance.hpp"
#include "diagnosis/import/tsql/broker_text.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

class ProjectLoader {
public:
    ProjectLoader(Source const& source, FileSet const& files)
        : files_(files),
          project_{source.name},
          seen_{paths::key(source.name)},
          is_named_(source.folder.empty()),
          lost_message_(lost_character_message(source)) {}

    Expected<Project> load(ProjectFile const& file, ScriptVariables const& overrides) {
        read_options(file);
        auto const& doubts = file.doubted_properties;
        if (auto const doubt = doubts.find("ServiceBrokerOption"); doubt != doubts.end())
            project_.broker_option.put_in_doubt(doubt->second);
        if (auto const doubt = doubts.find("Trustworthy"); doubt != doubts.end())
            project_.is_trustworthy.put_in_doubt(doubt->second);
        project_.variables = overrides;
        project_.variables.insert(file.variables.begin(), file.variables.end());
        project_.pre_deployment = read_deployment_scripts(file.pre_deployment);
        project_.post_deployment = read_deployment_scripts(file.post_deployment);
        read_objects(file);
        require_intact_variables();
        if (fault_ && project_.unreadable_files.empty()) return tl::unexpected(*fault_);
        project_.unbuilt = file.unbuilt;
        std::sort(project_.objects.begin(), project_.objects.end(),
                  [](Source const& a, Source const& b) { return paths::precedes(a.name, b.name); });
        return std::move(project_);
    }

private:
    void read_options(ProjectFile const& file) {
        Fact<std::string> database;
        for (auto const* name : {"MSBuildProjectName", "Name", "TargetDatabase"})
            if (auto const property = file.property(name)) database = property;
        if (database) project_.database = database->value;
        if (project_.database.empty()) fault_ = {project_.file, "the project has no <Name>"};
        for (auto const& used : {database, file.property("Trustworthy"), file.property("ServiceBrokerOption"),
                                 file.property("EnableDefaultSqlItems")})
            if (used && has_lost_characters(used->value))
                fault_ = files_.lost_character_error(used->place.file.empty() ? Place{project_.file}
                                                                              : used->place);
        if (auto const option = file.property("Trustworthy"))
            project_.is_trustworthy = {ascii::equal_without_case(option->value, "true"), option->place};
        auto const option = file.property("ServiceBrokerOption");
        if (!option || fault_) return;
        auto const value = ascii::lower(option->value);
        if (value == "enablebroker" || value == "errorbrokerconversations")
            project_.broker_option = {BrokerChange::enable, option->place};
        else if (value == "disablebroker")
            project_.broker_option = {BrokerChange::disable, option->place};
        else if (value == "newbroker")
            project_.broker_option = {BrokerChange::renew, option->place};
        else
            fault_ = {project_.file, fmt::format("line {}: unknown ServiceBrokerOption '{}'",
                                                 option->place.line, option->value)};
    }

    void require_intact_variables() {
        for (auto const& [name, value] : project_.variables) {
            if (!has_lost_characters(name + value)) continue;
            auto const uses_it = [&, use = ascii::lower("$(" + name + ")")](std::string const& path) {
                auto const member = files_.read(path);
                return member && !is_project_file(path) &&
                       ascii::lower(member->text).find(use) != std::string::npos;
            };
            if (has_lost_characters(name) ||
                std::any_of(project_.members.begin(), project_.members.end(), uses_it))
                fault_ = {project_.file, fmt::format("variable {}: {}", name, lost_message_)};
        }
    }

    // False if the file is a member already.
    bool add_member(std::string const& path) {
        bool const is_new = seen_.insert(paths::key(path)).second;
        if (is_new) project_.members.push_back(path);
        return is_new;
    }

    std::vector<Source> read_members(std::vector<std::string> const& listed) {
        std::vector<Source> sources;
        for (auto const& path : listed) {
            if (fault_ || !add_member(path)) continue;
            auto source = files_.read(path);
            if (source) {
                sources.push_back(std::move(*source));
                continue;
            }
            auto message =
                fmt::format("cannot read {}, which the project lists: {}", path, source.error().message);
            bool const is_missing =
                files_.find(path) == nullptr && files_.matching(path) == std::vector<std::string>();
            if (!is_missing) project_.unreadable_files.push_back({path, source.error().message});
            if (is_missing && is_named_) fault_ = {project_.file, message};
            project_.reported.push_back({{project_.file}, Severity::warning, std::move(message)});
            if (is_project_file(path))
                project_.is_incomplete = true;
            else
                project_.doubted_file = {{project_.file, 1}, "a missing script"};
        }
        return sources;
    }

    // Files that a deployment script includes are not objects, even if a wildcard matches them.
    std::vector<Source> read_deployment_scripts(std::vector<std::string> const& listed) {
        auto scripts = read_members(listed);
        auto variables = project_.variables;
        for (auto const& script : scripts)
            for (auto const& path : included_by(script, variables, files_.as_project())) add_member(path);
        return scripts;
    }

    void read_objects(ProjectFile const& file) {
        project_.reported.insert(project_.reported.end(), file.reported.begin(), file.reported.end());
        project_.variables.insert(file.variables.begin(), file.variables.end());
        for (auto const& path : file.imports) add_member(path);
        for (auto const& [path, doubt] : file.doubted_files)
            if (auto const source = files_.read(path); !source || is_project_file(path) ||
                                                       mentions_broker(source->text) ||
                                                       has_phrase(source->text, ":r"))
                project_.doubted_file = doubt;
        // The wildcard of an SDK-style project also matches a fix that was saved in its folder.
        for (auto& object : read_members(file.objects)) {
            if (is_generated_script(object.text))
                project_.reported.push_back(
                    skip_summary(project_.file, Skipped::Kind::generated, {object.name}));
            else
                project_.objects.push_back(std::move(object));
        }
        for (auto const& source : read_members(file.parts)) {
            if (source.text.empty()) continue;  // excluded
            auto const part = read_project_file(source, files_);
            if (!part) {
                fault_ = part.error();
                return;
            }
            // Publishing does not run the deployment scripts of a referenced project.
            auto const doubt = project_.doubted_file;
            read_deployment_scripts(part->pre_deployment);
            read_deployment_scripts(part->post_deployment);
            project_.doubted_file = doubt;
            read_objects(*part);
        }
    }

    FileSet const& files_;
    Project project_;
    std::unordered_set<std::string> seen_;
    bool is_named_;
    std::string_view lost_message_;
    std::optional<Error> fault_;
};

}  // namespace

Expected<Project> load_project(Source const& source, FileSet const& files, ScriptVariables const& variables) {
    auto const file =
        as_script_text(source).and_then([&](Source const& text) { return read_project_file(text, files); });
    if (!file) return tl::unexpected(file.error());
    return ProjectLoader(source, files).load(*file, variables);
}

}  // namespace ssbroute::formats
