#include "diagnosis/import/files/file_set.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>
#include <utility>

#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/quotation.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {

FileSet::FileSet(std::vector<InstanceSources> const& sources, ImportOptions const& options)
    : options_(options) {
    for (auto const& instance : sources)
        for (auto const& source : instance.sources) {
            bool const is_unread =
                source.unread_bytes > 0 || !source.read_error.empty() ||
                (!source.folder.empty() && source.text.empty() && !has_input_extension(source.name));
            if (!is_unread) by_path_.emplace(paths::key(source.name), &source);
        }
    std::map<std::string_view, std::string_view> folders;  // by file name
    for (auto const& [path, source] : by_path_) {
        auto& folder = folders.try_emplace(paths::file_name(path), path).first->second;
        folder = paths::common_folder(folder, path);
    }
    for (auto const& [path, source] : by_path_)
        by_ending_.emplace(path.substr(folders.at(paths::file_name(path)).size()), source);
}

Source const* FileSet::find(std::string const& path) const {
    auto const found = by_path_.find(paths::key(path));
    return found == by_path_.end() ? nullptr : found->second;
}

Expected<Source> FileSet::read(std::string const& path) const {
    auto const* given = find(path);
    return given == nullptr ? options_.read_included(path, "") : as_script_text(*given);
}

Source const* FileSet::substitute_for(std::string const& path) const {
    auto const key = paths::key(path);
    for (std::string_view ending = key;; ending.remove_prefix(ending.find('/') + 1)) {
        if (auto const found = by_ending_.find(ending); found != by_ending_.end()) return found->second;
        if (ending.find('/') == std::string_view::npos) return nullptr;
    }
}

Expected<Source> FileSet::included(std::string const& path, std::string const& including) const {
    auto on_disk = options_.read_included(path, including);
    if (on_disk) return on_disk;
    for (auto const& candidate : {path, paths::beside(including, path)})
        if (auto const* given = find(candidate)) return as_script_text(*given);
    auto const* substitute = substitute_for(path);
    if (substitute == nullptr || substitute->name == including) return on_disk;
    auto given = *substitute;
    given.remarks.push_back(path + " was not found; reading " + given.name + " instead");
    return as_script_text(std::move(given));
}

ReadIncluded FileSet::as_sqlcmd() const {
    return
        [this](std::string const& path, std::string const& including) { return included(path, including); };
}

ReadIncluded FileSet::as_project() const {
    return [this](std::string const& path, std::string const& including) {
        auto source = read(paths::beside(including, path));
        if (source) return source;
        return included(path, including);
    };
}

Expected<std::vector<std::string>> FileSet::matching(std::string const& pattern) const {
    if (options_.find_files) return options_.find_files(pattern);
    std::vector<std::string> files;
    auto const depth = static_cast<std::ptrdiff_t>(paths::parts(paths::wildcard_root(pattern)).size());
    for (auto const& [path, source] : by_path_) {
        auto const names = paths::parts(path);
        if (paths::matches(pattern, path) &&
            std::none_of(names.begin() + depth, names.end(), is_ignored_name))
            files.push_back(paths::normalized(source->name));
    }
    std::sort(files.begin(), files.end(), paths::precedes);
    return files;
}

Error FileSet::lost_character_error(Place const& place) const {
    return {known_as(place.file),
            fmt::format("line {}: {}", place.line,
                        read(place.file).map(lost_character_message).value_or(not_utf_8))};
}

Expected<Source> as_script_text(Source source) {
    if (source.file_size() > largest_source) return tl::unexpected(Error{source.name, too_large()});
    if (auto error = not_text_error(source)) return tl::unexpected(in_source(source, std::move(*error)));
    source.text = without_console_codes(std::move(source.text));
    return source;
}

std::vector<std::string> included_by(Source const& script, ScriptVariables& variables,
                                     ReadIncluded const& read_included) {
    std::vector<std::string> files;
    read_script(script, variables, [&](std::string const& path, std::string const& including) {
        auto source = read_included(path, including);
        if (source) files.push_back(source->name);
        return source;
    });
    return files;
}

}  // namespace ssbroute::formats
