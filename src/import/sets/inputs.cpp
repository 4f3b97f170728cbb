#include "import/sets/inputs.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "import/catalog/servers.hpp"
#include "import/sets/folders.hpp"
#include "import/sets/paths.hpp"
#include "import/tsql/text_encoding.hpp"
#include "model/ascii.hpp"
#include "model/utf_8.hpp"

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

// It is often saved beside its results. Every release has this line in its header.
bool is_collection_query(std::string_view script) {
    return script.find("-i queries.sql -o export.json\n--   ssbroute ") != std::string_view::npos;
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

// Selects among the files of one group.
class InputSelector {
public:
    InputSelector(std::vector<Source> const& sources, FileSet const& files, ImportOptions const& options,
                  std::vector<Reported>& reported)
        : inputs_(in_reading_order(sources)), files_(files), options_(options), reported_(reported) {}

    // `taken` are the files that other groups have.
    Expected<std::vector<InputFile>> select(std::set<FileIdentity> taken) {
        for (auto& input : inputs_)
            if (!taken.insert(identity_of(*input.source)).second)
                input.content = Skipped{"given more than once"};
        for (auto& input : inputs_)
            if (is_pending(input) && is_project_file(input.source->name))
                if (auto fault = load(input)) return tl::unexpected(std::move(*fault));
        skip_members();
        for (auto& input : inputs_)
            if (is_pending(input))
                if (auto fault = parse(input))
                    return tl::unexpected(in_source(*input.source, std::move(*fault)));
        if (inputs_.size() > 1) find_included_scripts();
        skip_members();
        if (auto fault = report_unused()) return tl::unexpected(std::move(*fault));
        return std::move(inputs_);
    }

private:
    static bool is_pending(InputFile const& input) {
        return std::holds_alternative<std::monostate>(input.content);
    }

    std::optional<Error> load(InputFile& input) {
        auto project = load_project(*input.source, files_, initial_variables(options_));
        if (!project) return std::move(project.error());
        add_members(project->file, project->members);
        project_folders_.emplace(paths::beside(project->file, ""), project->file);
        input.content = std::move(*project);
        return std::nullopt;
    }

    void find_included_scripts() {
        auto variables = initial_variables(options_);
        for (auto const& input : inputs_)
            if (auto const* script = std::get_if<ScriptText>(&input.content))
                add_members(input.source->name,
                            included_by({input.source->name, script->text}, variables, files_.as_sqlcmd()));
    }

    // Of files that include each other, the first stays.
    void add_members(std::string const& owner, std::vector<std::string> const& members) {
        if (owners_.contains(paths::key(owner))) return;
        for (auto const& member : members) owners_.emplace(paths::key(member), owner);
        owners_.erase(paths::key(owner));
    }

    void skip_members() {
        for (auto& input : inputs_)
            if (auto const owner = owners_.find(paths::key(input.source->name)); owner != owners_.end())
                input.content = Skipped{"part of " + owner->second, owner->second};
    }

    // In the folder of a project, the project alone decides which scripts count.
    [[nodiscard]] std::optional<Skipped> excluded_by_project(Source const& source) const {
        if (source.folder.empty()) return std::nullopt;
        for (auto const& [folder, project] : project_folders_)
            if (paths::is_inside(paths::normalized(source.name), folder))
                return Skipped{"not built by " + project, project};
        return std::nullopt;
    }

    std::optional<Error> parse(InputFile& input) {
        auto const& source = *input.source;
        auto const excluded = excluded_by_project(source);
        if (!excluded && !source.folder.empty() && !has_input_extension(source.name)) {
            skip_unrelated(input, "not a script or an export");
            return std::nullopt;
        }
        auto recognised = recognise(source);
        bool const is_export = recognised ? std::holds_alternative<Tables>(recognised->content)
                                          : recognised.error().kind == Unrecognised::Kind::damaged;
        if (excluded &&
            !(is_export && has_input_extension(source.name) && !has_script_extension(source.name))) {
            input.content = *excluded;
            return std::nullopt;
        }
        if (!recognised) return skip_or_refuse(input, recognised.error());
        if (recognised->is_taken_for_windows_1252)
            reported_.push_back({{source.name}, Severity::warning, std::string(taken_for_windows_1252)});
        if (auto const* tables = std::get_if<Tables>(&recognised->content))
            return parse_export(input, *tables);
        auto* script = std::get_if<ScriptText>(&recognised->content);
        if (script != nullptr && inputs_.size() > 1 && is_collection_query(script->text))
            input.content = Skipped{"the collection query itself"};
        else if (script != nullptr)
            input.content.emplace<ScriptText>(std::move(*script));
        else
            input.content.emplace<Json>(std::move(std::get<Json>(recognised->content)));
        return std::nullopt;
    }

    std::optional<Error> skip_or_refuse(InputFile& input, Unrecognised const& fault) {
        auto const& source = *input.source;
        bool const is_script = has_script_extension(source.name);
        if (fault.kind == Unrecognised::Kind::empty && is_script && inputs_.size() > 1)
            input.content = Skipped{"empty"};
        else if (fault.kind != Unrecognised::Kind::damaged && !is_script && !source.folder.empty())
            skip_unrelated(input, fault.message);
        else
            return Error{fault.where, fault.message};
        has_unusable_file_ = true;
        return std::nullopt;
    }

    void skip_unrelated(InputFile& input, std::string reason) {
        unrelated_[input.source->folder].push_back(paths::file_name(input.source->name));
        input.content = Skipped{std::move(reason)};
        has_unusable_file_ = true;
    }

    std::optional<Error> parse_export(InputFile& input, Tables const& tables) {
        if (auto const [first, is_new] = exports_.emplace(input.source->text, input.source->name); !is_new) {
            input.content = Skipped{"a copy of " + first->second};
            return std::nullopt;
        }
        auto const& read = input.content.emplace<Export>(
            read_export(input.source->name, tables, options_.database, options_.option_names));
        return unreadable_row(read.reported, options_.strictness, options_.option_names);
    }

    std::optional<Error> report_unused() {
        bool const is_all_skipped = std::all_of(inputs_.begin(), inputs_.end(), [](InputFile const& input) {
            return std::holds_alternative<Skipped>(input.content);
        });
        if (is_all_skipped && has_unusable_file_) {
            auto const& source = *inputs_.front().source;
            return Error{source.folder.empty() ? source.name : source.folder,
                         fmt::format("found no script, export or database project to read ({}: {})",
                                     source.name, std::get<Skipped>(inputs_.front().content).reason)};
        }
        for (auto const& [folder, names] : unrelated_)
            reported_.push_back(
                {{folder},
                 Severity::warning,
                 fmt::format("skipped {} not recognized as a script or an export: {}",
                             names.size() == 1 ? "1 file" : fmt::format("{} files", names.size()),
                             shortened(fmt::format("{}", fmt::join(names, ", "))))});
        return std::nullopt;
    }

    std::vector<InputFile> inputs_;
    FileSet const& files_;
    ImportOptions const& options_;
    std::vector<Reported>& reported_;
    std::unordered_map<std::string, std::string> owners_;  // the project or script that reads a file
    std::map<std::string, std::string> project_folders_;
    std::unordered_map<std::string_view, std::string> exports_;       // file names, by content
    std::map<std::string, std::vector<std::string_view>> unrelated_;  // file names, by folder
    bool has_unusable_file_ = false;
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
    ScriptVariables variables(options.variables.begin(), options.variables.end());
    // The scripts of a database project use it without defining it.
    if (options.database) variables.emplace("DatabaseName", *options.database);
    return variables;
}

Expected<std::vector<InputGroup>> select_inputs(std::vector<InstanceSources> const& sources,
                                                FileSet const& files, ImportOptions const& options,
                                                std::vector<Reported>& reported) {
    std::vector<InputGroup> groups;
    for (auto const& instance : sources) {
        auto inputs =
            InputSelector(instance.sources, files, options, reported)
                .select(is_named(instance) ? std::set<FileIdentity>() : files_of_named_servers(sources));
        if (!inputs) return tl::unexpected(std::move(inputs.error()));
        groups.push_back({is_named(instance) ? instance.name : "", instance.is_live, std::move(*inputs)});
    }
    return groups;
}

}  // namespace ssbroute::formats
