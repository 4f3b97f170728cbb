#include "diagnosis/import/sets/inputs.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/relevance.hpp"
#include "diagnosis/import/sets/default_database.hpp"
#include "diagnosis/import/sets/moved_scripts.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

using FileIdentity = std::pair<std::string, std::string_view>;

FileIdentity identity_of(Source const& source) { return {paths::normalized(source.name), source.text}; }

bool is_named(InstanceSources const& instance) {
    return instance.is_live ||
           !(instance.name.empty() || ascii::equal_without_case(instance.name, local_server));
}

bool is_hidden_in_folder(Source const& source) {
    auto const path = paths::normalized(source.name);
    auto const folder = paths::normalized(source.folder);
    if (source.folder.empty() || !paths::is_inside(path, folder)) return false;
    auto const names = paths::parts(std::string_view(path).substr(folder.size()));
    return std::any_of(names.begin(), names.end(), is_ignored_name);
}

// The query is often saved beside its results. Its header has had this line in every release.
bool is_collection_query(std::string_view script) {
    return script.find("-i queries.sql -o export.json\n--   ssbroute ") != std::string_view::npos;
}

bool is_build_output(std::string const& path, std::string const& project) {
    auto const key = paths::key(path);
    return paths::is_inside(key, paths::key(paths::beside(project, "bin"))) ||
           paths::is_inside(key, paths::key(paths::beside(project, "obj")));
}

std::vector<InputFile> in_reading_order(std::vector<Source> const& sources) {
    std::vector<InputFile> inputs;
    for (auto const& source : sources)
        if (!is_hidden_in_folder(source)) inputs.push_back({&source});
    for (auto begin = inputs.begin(), end = begin; begin != inputs.end(); begin = end) {
        auto const& folder = begin->source->folder;
        end = std::find_if(begin, inputs.end(),
                           [&](InputFile const& input) { return input.source->folder != folder; });
        if (!folder.empty())
            std::sort(begin, end, [](InputFile const& a, InputFile const& b) {
                return paths::precedes(a.source->name, b.source->name);
            });
    }
    return inputs;
}

bool is_left_out(InputFile const& input) {
    auto const* skipped = std::get_if<Skipped>(&input.content);
    return skipped != nullptr && skipped->kind != Skipped::Kind::unreadable;
}

// The files of one folder can be in several groups, because the bindings name the server of each file.
Neighbors neighbors_of(InstanceSources const& group,
                       std::map<std::string, Neighbors::Sources> const& folders) {
    Neighbors::Sources found;
    std::set<std::string> seen;
    for (auto const& source : group.sources)
        if (source.folder.empty())
            found.emplace_back(source);
        else if (auto const& files = folders.at(source.folder); seen.insert(source.folder).second)
            found.insert(found.end(), files.begin(), files.end());
    return Neighbors(std::move(found));
}

// The projects and scripts that decide whether other files are read.
struct Owners {
    std::unordered_map<std::string, std::string> by_file;
    // In descending order, so that a nested project comes before the one that contains it.
    std::map<std::string, std::string, std::greater<>> by_folder;
};

// Selects among the files of one group.
class InputSelector {
public:
    // `taken` holds the files that belong to other groups, and `owners` those groups' projects and scripts.
    InputSelector(InstanceSources const& group, Neighbors neighbors, std::set<FileIdentity> taken,
                  Owners owners, FileSet const& files, ImportOptions const& options,
                  std::vector<Reported>& reported)
        : server_(group.name),
          inputs_(in_reading_order(group.sources)),
          taken_(std::move(taken)),
          neighbors_(std::move(neighbors)),
          files_(files),
          options_(options),
          reported_(reported),
          owners_(std::move(owners)) {
        for (auto& input : inputs_) input.is_given_for_a_server = taken_.contains(identity_of(*input.source));
    }

    // `has_followers`: another group has files that a script of this one may include.
    // If the group has nothing to read, the error is added to `empty_groups`.
    std::vector<InputFile> select(std::set<Source const*> const& related, bool has_followers,
                                  std::vector<Error>& empty_groups) {
        for (auto& input : inputs_) input.is_unrelated = !related.contains(input.source);
        for (auto& input : inputs_)
            if (is_project_file(input.source->name)) read_once(input, &InputSelector::load);
        skip_members();
        for (auto& input : inputs_)
            if (std::holds_alternative<std::monostate>(input.content))
                read_once(input, &InputSelector::parse);
        find_included_scripts(has_followers || inputs_.size() > 1);
        skip_members();
        if (auto fault = require_input()) empty_groups.push_back(std::move(*fault));
        report_unpublished();
        return std::move(inputs_);
    }

    void add_owners_to(Owners& all) const {
        all.by_file.insert(owners_.by_file.begin(), owners_.by_file.end());
        all.by_folder.insert(owners_.by_folder.begin(), owners_.by_folder.end());
    }

private:
    // A file that is skipped in its folder still counts if the user also names it.
    void read_once(InputFile& input, std::optional<Error> (InputSelector::*read)(InputFile&)) {
        auto identity = identity_of(*input.source);
        if (taken_.contains(identity)) {
            input.content = Skipped{"given more than once"};
            has_duplicate_ = true;
            return;
        }
        if (auto error = (this->*read)(input)) input.errors.push_back(std::move(*error));
        if (!input.errors.empty()) input.content = Skipped{"unreadable", "", Skipped::Kind::unreadable};
        if (!input.errors.empty() || !std::holds_alternative<Skipped>(input.content))
            taken_.insert(std::move(identity));
    }

    std::optional<Error> load(InputFile& input) {
        auto const& source = *input.source;
        if (auto skipped = skip_unread(source)) {
            input.content = std::move(*skipped);
            return std::nullopt;
        }
        auto const folder = paths::beside(source.name, "");
        auto project = load_project(source, files_, initial_variables(options_));
        if (project) input.errors = project->unreadable_files;
        if (project && project->members.empty()) {
            if (source.folder.empty())
                return Error{source.name, "found no scripts in this project; give its whole folder"};
            input.content = Skipped::unrelated("a project without scripts");
            return std::nullopt;
        }
        owners_.by_folder.emplace(folder, source.name);
        if (!project) {
            if (source.folder.empty() || neighbors_.has_broker_script_in(folder))
                return std::move(project.error());
            input.content = Skipped::unrelated(project.error().message);
            return std::nullopt;
        }
        add_members(input, project->members);
        unpublished_[project->file] = project->unbuilt;
        input.content = std::move(*project);
        return std::nullopt;
    }

    [[nodiscard]] bool is_broker_script(std::string const& path) const {
        auto const script = files_.read(path);
        return script && has_broker_statement(script->text);
    }

    void find_included_scripts(bool has_other_files) {
        auto variables = initial_variables(options_);
        for (auto& input : inputs_) {
            auto const* script = std::get_if<ScriptText>(&input.content);
            if (script == nullptr || (!has_other_files && !input.is_unrelated)) continue;
            add_members(input,
                        included_by({input.source->name, script->text}, variables, files_.as_sqlcmd()));
        }
    }

    // If files include each other, the first one is run.
    void add_members(InputFile& input, std::vector<std::string> const& members) {
        auto const& owner = input.source->name;
        for (auto const& member : members)
            input.is_unrelated = input.is_unrelated && !is_broker_script(member);
        if (owners_.by_file.contains(paths::key(owner))) return;
        for (auto const& member : members) owners_.by_file.emplace(paths::key(member), owner);
        owners_.by_file.erase(paths::key(owner));
    }

    void skip_members() {
        for (auto& input : inputs_)
            if (auto const owner = owners_.by_file.find(paths::key(input.source->name));
                owner != owners_.by_file.end())
                input.content = Skipped{"part of " + owner->second, owner->second};
    }

    // In the folder of a project, the project decides which scripts count, unless the user names a subfolder.
    std::optional<Skipped> excluded_by_project(Source const& source) {
        if (source.folder.empty()) return std::nullopt;
        auto const path = paths::normalized(source.name);
        for (auto const& [folder, project] : owners_.by_folder) {
            if (!paths::is_inside(path, folder)) continue;
            if (!paths::is_inside(paths::normalized(project), paths::normalized(source.folder)) &&
                !is_build_output(path, project))
                continue;
            if (has_script_extension(path) && !is_build_output(path, project))
                unpublished_[project].push_back(path);
            return Skipped{"not built by " + project, project};
        }
        return std::nullopt;
    }

    std::optional<Error> parse(InputFile& input) {
        auto const& source = *input.source;
        auto skipped = skip_unread(source);
        auto const excluded =
            skipped && skipped->kind == Skipped::Kind::generated ? std::nullopt : excluded_by_project(source);
        // A project decides on its scripts, but not on exports and subfolders.
        auto const skip = [&] {
            bool const is_unreadable = skipped && skipped->kind == Skipped::Kind::unreadable;
            input.content =
                excluded && (!is_unreadable || has_script_extension(source.name)) ? *excluded : *skipped;
            return std::nullopt;
        };
        if (skipped || (excluded && has_script_extension(source.name))) return skip();
        auto recognized = recognize(source);
        skipped = skip_recognized(source, recognized, neighbors_);
        bool const is_export = !recognized || std::holds_alternative<Tables>(recognized->content);
        if (skipped || (excluded && !is_export)) return skip();
        if (recognized) return accept(input, std::move(*recognized));
        if (recognized.error().kind != Unrecognized::Kind::empty || !has_script_extension(source.name) ||
            inputs_.size() == 1)
            return in_source(source, {recognized.error().where, recognized.error().message});
        input.content = Skipped{"empty"};
        return std::nullopt;
    }

    std::optional<Error> accept(InputFile& input, Recognized recognized) {
        auto* script = std::get_if<ScriptText>(&recognized.content);
        input.is_unrelated = input.is_unrelated && script != nullptr && !has_broker_statement(script->text) &&
                             !is_generated_script(script->text);
        input.is_fix = script != nullptr && sql::is_fix_script(script->text);
        if (auto const* tables = std::get_if<Tables>(&recognized.content))
            return parse_export(input, *tables);
        if (script != nullptr && inputs_.size() > 1 && is_collection_query(script->text))
            input.content = Skipped{"the collection query itself"};
        else if (script != nullptr)
            input.content.emplace<ScriptText>(std::move(*script));
        else
            input.content.emplace<Json>(std::move(std::get<Json>(recognized.content)));
        return std::nullopt;
    }

    std::optional<Error> parse_export(InputFile& input, Tables const& tables) {
        auto const& name = input.source->name;
        auto database = scoped_database(options_, server_, name);
        if (!database) database = options_.database;
        auto& same_text = exports_[input.source->text];
        if (auto const [first, is_new] = same_text.emplace(database.value_or(""), name); !is_new) {
            input.content = Skipped{"a copy of " + first->second};
            return std::nullopt;
        }
        auto const& read =
            input.content.emplace<Export>(read_export(name, tables, database, options_.option_names));
        auto error = unreadable_row(read.reported, options_.strictness, options_.option_names);
        return error ? std::optional(in_source(*input.source, std::move(*error))) : std::nullopt;
    }

    [[nodiscard]] std::optional<Error> require_input() const {
        if (!std::all_of(inputs_.begin(), inputs_.end(), is_left_out) || has_duplicate_) return std::nullopt;
        for (auto const& input : inputs_) {
            auto const& source = *input.source;
            if (auto const& skipped = std::get<Skipped>(input.content); skipped.part_of.empty())
                return Error{source.folder.empty() ? source.name : source.folder,
                             fmt::format("found no script, export or database project to read ({}: {})",
                                         source.name, skipped.reason)};
        }
        return std::nullopt;
    }

    void report_unpublished() {
        std::set<std::string> seen;
        for (auto const& [path, text] : taken_) seen.insert(paths::key(path));
        for (auto& [project, scripts] : unpublished_) {
            std::erase_if(scripts, [&](std::string const& path) {
                auto const key = paths::key(path);
                return owners_.by_file.contains(key) || !seen.insert(key).second || !is_broker_script(path);
            });
            if (scripts.empty()) continue;
            reported_.push_back({.place = {project},
                                 .severity = Severity::warning,
                                 .message = fmt::format(
                                     "skipped Service Broker scripts that the project does not publish: {}; "
                                     "if they are run by hand, name them after the project",
                                     some_file_names(scripts)),
                                 .is_advisory = true,
                                 .is_omission = true});
        }
    }

    std::string const& server_;
    std::vector<InputFile> inputs_;
    std::set<FileIdentity> taken_;
    Neighbors neighbors_;
    FileSet const& files_;
    ImportOptions const& options_;
    std::vector<Reported>& reported_;
    Owners owners_;
    std::map<std::string, std::vector<std::string>> unpublished_;  // scripts, by project
    // File names, by content and by the database of rows that name none.
    std::unordered_map<std::string_view, std::map<std::string, std::string, LessWithoutCase>> exports_;
    bool has_duplicate_ = false;
};

// A file that is given both with and without a server belongs to that server.
std::set<FileIdentity> files_of_named_servers(std::vector<InstanceSources> const& sources) {
    std::set<FileIdentity> files;
    for (auto const& instance : sources)
        if (is_named(instance))
            for (auto const& source : instance.sources) files.insert(identity_of(source));
    return files;
}

}  // namespace

ScriptVariables initial_variables(ImportOptions const& options) {
    ScriptVariables variables;
    for (auto const& [name, value] : options.variables) variables.emplace(name, without_markers(value));
    // The scripts of a database project use it without defining it.
    if (options.database) variables.emplace("DatabaseName", without_markers(*options.database));
    return variables;
}

Expected<std::vector<InputGroup>> select_inputs(std::vector<InstanceSources> const& sources,
                                                FileSet const& files, ImportOptions const& options,
                                                std::set<Source const*> const& related,
                                                std::vector<Reported>& reported) {
    std::vector<InputGroup> groups(sources.size());
    std::map<std::string, Neighbors::Sources> folders;
    for (auto const& instance : sources)
        for (auto const& source : instance.sources) folders[source.folder].emplace_back(source);
    std::vector<Error> empty_groups;
    std::set<std::string> read_folders;
    // The named groups come first, because a file without a server follows its project or including script.
    Owners named_owners;
    bool const has_unnamed_files =
        std::any_of(sources.begin(), sources.end(),
                    [](InstanceSources const& one) { return !is_named(one) && !one.sources.empty(); });
    for (bool const has_name : {true, false})
        for (std::size_t i = 0; i < sources.size(); ++i) {
            auto const& instance = sources[i];
            if (is_named(instance) != has_name) continue;
            InputSelector selector(instance, neighbors_of(instance, folders),
                                   has_name ? std::set<FileIdentity>() : files_of_named_servers(sources),
                                   has_name ? Owners() : named_owners, files, options, reported);
            auto inputs = selector.select(related, has_name && has_unnamed_files, empty_groups);
            for (auto const& input : inputs)
                if (!input.source->folder.empty() && !is_left_out(input))
                    read_folders.insert(input.source->folder);
            if (has_name) selector.add_owners_to(named_owners);
            groups[i] = {has_name ? instance.name : "", instance.is_live, std::move(inputs)};
        }
    for (auto const& fault : empty_groups)
        if (!read_folders.contains(fault.where)) return tl::unexpected(fault);
    if (options.reads_fixes_last) move_fixes_last(groups);
    return groups;
}

}  // namespace ssbroute::formats
