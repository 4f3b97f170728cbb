#include "diagnosis/import/files/disk.hpp"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <set>
#include <system_error>
#include <utility>

#include "diagnosis/import/files/file_set.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/files/skipped.hpp"
#include "io/files.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

namespace fs = std::filesystem;

fs::path or_current(fs::path const& folder) { return folder.empty() ? fs::path(".") : folder; }

// Paths that were written on Windows often differ in case from the files.
fs::path with_actual_case(fs::path const& path) {
    std::error_code fault;
    fs::path actual;
    for (auto name : path) {
        if (!fs::exists(actual / name, fault))
            for (fs::directory_iterator entry(or_current(actual), fault), end; !fault && entry != end;
                 entry.increment(fault))
                if (ascii::equal_without_case(entry->path().filename().string(), name.string()))
                    name = entry->path().filename();
        actual /= name;
    }
    return actual;
}

// sqlcmd resolves a path from its working directory, but many scripts mean their own folder. Does not read
// the file.
Source locate_included(std::string path, std::string const& including) {
    std::replace(path.begin(), path.end(), '\\', '/');
    auto const beside = with_actual_case(fs::path(including).parent_path() / path).generic_string();
    path = with_actual_case(path).generic_string();
    std::error_code ignored;
    if (!fs::exists(path, ignored)) return {fs::exists(beside, ignored) ? beside : path, ""};
    bool const is_ambiguous = fs::exists(beside, ignored) && !fs::equivalent(path, beside, ignored);
    if (!is_ambiguous) return {path, ""};
    return {path, "", {fmt::format("{} is read, as sqlcmd does, and not {}", path, beside)}};
}

bool is_unlistable_folder(fs::path const& path) {
    std::error_code fault;
    return fs::is_directory(path, fault) && fs::directory_iterator(path, fault) == fs::directory_iterator() &&
           static_cast<bool>(fault);
}

// Lists files and folders down to `depth` levels. Follows links, but visits each folder only once. A folder
// that cannot be listed stands for its contents.
Expected<std::vector<std::string>> entries_below(std::string const& folder, std::size_t depth) {
    if (is_unlistable_folder(folder)) return std::vector{folder};
    std::vector<std::string> entries;
    std::error_code fault;
    std::error_code ignored;
    std::set<fs::path> visited = {fs::canonical(or_current(folder), ignored)};
    fs::recursive_directory_iterator entry(or_current(folder),
                                           fs::directory_options::follow_directory_symlink, fault);
    for (; !fault && entry != fs::recursive_directory_iterator(); entry.increment(fault)) {
        bool const is_ignored = is_ignored_name(entry->path().filename().string());
        auto const real = entry->is_directory(ignored) ? fs::canonical(entry->path(), ignored) : fs::path();
        bool const is_at_limit = static_cast<std::size_t>(entry.depth()) + 1 >= depth;
        if (is_ignored || is_at_limit ||
            (!real.empty() && (!visited.insert(real).second || is_unlistable_folder(real))))
            entry.disable_recursion_pending();
        auto const path = entry->path().generic_string();
        if (!is_ignored) entries.push_back(path.starts_with("./") ? path.substr(2) : path);
    }
    if (fault)
        return tl::unexpected(
            Error{entries.empty() ? folder : entries.back(), "cannot read the folder: " + fault.message()});
    std::sort(entries.begin(), entries.end(), paths::precedes);
    return entries;
}

// Includes the folders that cannot be listed and may contain a match.
Expected<std::vector<std::string>> matching_entries(std::string const& pattern) {
    auto root = with_actual_case(paths::wildcard_root(pattern)).generic_string();
    for (std::error_code fault; !fs::is_directory(or_current(root), fault); root = paths::beside(root, ""))
        if (fault != std::errc::permission_denied || root.empty()) return std::vector<std::string>();
    bool const is_recursive = pattern.find("**") != std::string::npos;
    auto entries = entries_below(
        root, is_recursive ? std::string::npos : paths::parts(pattern).size() - paths::parts(root).size());
    if (entries)
        std::erase_if(*entries, [&](std::string const& path) {
            return !paths::matches(pattern, path) &&
                   (paths::pattern_below(pattern, path).empty() || !is_unlistable_folder(path));
        });
    return entries;
}

// Removes folders, and devices and pipes, which may never end. Keeps broken links and unreadable folders, so
// that they are reported.
std::vector<std::string> only_files(std::vector<std::string> entries) {
    std::error_code ignored;
    std::erase_if(entries, [&](std::string const& path) {
        return fs::exists(path, ignored) && !fs::is_regular_file(path, ignored) &&
               !is_unlistable_folder(path);
    });
    return entries;
}

Expected<std::vector<std::string>> expand_wildcard(std::string const& path) {
    std::error_code ignored;
    if (!paths::has_wildcard(path) || fs::exists(path, ignored)) return std::vector{path};
    auto entries = matching_entries(paths::normalized(path));
    if (entries && entries->empty()) return tl::unexpected(Error{path, "no file matches this wildcard"});
    return entries;
}

}  // namespace

Expected<Source> read_included_file(std::string const& path, std::string const& including) {
    auto source = locate_included(path, including);
    std::error_code ignored;
    if (!fs::is_regular_file(source.name, ignored))
        return tl::unexpected(Error{source.name, is_unlistable_folder(paths::wildcard_root(source.name))
                                                     ? "cannot read the folder"
                                                     : "cannot open the file"});
    // read_sources would treat `-` as standard input.
    auto sources =
        read_sources({source.name == "-" ? "./-" : source.name}, largest_source, InvalidBytes::replaced);
    if (!sources) return tl::unexpected(std::move(sources.error()));
    source.text = std::move(sources->front().text);
    return as_script_text(std::move(source));
}

Expected<std::vector<std::string>> find_matching_files(std::string const& pattern) {
    if (std::error_code ignored;
        !paths::has_wildcard(pattern) &&
        fs::symlink_status(with_actual_case(pattern), ignored).type() == fs::file_type::not_found)
        return std::vector<std::string>();  // without sorting a large folder for each missing file
    return matching_entries(pattern).map(only_files).map([&](std::vector<std::string> files) {
        for (auto& path : files)
            if (is_unlistable_folder(path)) path += "/" + paths::pattern_below(pattern, path);
        std::erase_if(files, [](std::string const& path) { return path.ends_with('/'); });
        return files;
    });
}

std::string InputReader::first_name(std::string const& path) {
    std::error_code fault;
    auto const canonical = fs::canonical(path, fault);
    return fault ? path : names_.emplace(canonical.string(), path).first->second;
}

Expected<Source> InputReader::read_one(std::string const& path) {
    auto sources = read_sources({path}, largest_source, InvalidBytes::replaced);
    if (!sources) return tl::unexpected(std::move(sources.error()));
    sources->front().name = first_name(path);
    return std::move(sources->front());
}

Source InputReader::read_in_folder(std::string const& path, std::string const& folder) {
    if (is_unlistable_folder(path))
        return {.name = path, .text = "", .folder = folder, .read_error = "cannot read the folder"};
    auto source = has_input_extension(path) ? read_beginning(path, screened_bytes) : Source{path, ""};
    source.folder = folder;
    if (skip_unread(source) || source.file_size() > largest_source) return source;
    if (source.unread_bytes == 0) {
        record_input(path);
        source.name = first_name(path);
        return source;
    }
    auto whole = read_one(path);
    if (!whole) return {.name = path, .text = "", .folder = folder, .read_error = whole.error().message};
    whole->folder = folder;
    return std::move(*whole);
}

Expected<std::vector<Source>> InputReader::read(std::string const& path) {
    auto const entries = expand_wildcard(path);
    if (!entries) return tl::unexpected(entries.error());
    std::vector<Source> sources;
    for (auto const& entry : *entries) {
        std::error_code ignored;
        bool const is_folder = entry != "-" && fs::is_directory(entry, ignored);
        Expected<std::vector<std::string>> files = std::vector{entry};
        if (is_folder) files = entries_below(entry, std::string::npos).map(only_files);
        if (!files) return tl::unexpected(files.error());
        if (files->empty()) return tl::unexpected(Error{entry, "the folder is empty"});
        for (auto const& file : *files) {
            auto source = is_folder ? read_in_folder(file, entry) : read_one(file);
            if (!source) return tl::unexpected(source.error());
            sources.push_back(std::move(*source));
        }
    }
    return sources;
}

}  // namespace ssbroute::formats
