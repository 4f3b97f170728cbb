#include "diagnosis/import/files/paths.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

#include "model/ascii.hpp"
#include "text/wildcard.hpp"

namespace ssbroute::formats::paths {
namespace {

constexpr std::string_view slashes = "/\\";

bool matches_name(std::string_view pattern, std::string_view name) {
    return matches_sequence(pattern, name, '*',
                            [](char a, char b) { return a == '?' || ascii::lower(a) == ascii::lower(b); });
}

// Numbers are padded to one width, and a slash sorts before every other character.
std::string sort_key(std::string_view path) {
    std::string result;
    while (!path.empty()) {
        auto const digits = path.substr(0, path.find_first_not_of("0123456789"));
        if (digits.empty())
            result +=
                slashes.find(path.front()) == std::string_view::npos ? ascii::lower(path.front()) : '\0';
        else
            result += fmt::format("{:0>20}", digits);
        path.remove_prefix(std::max<std::size_t>(digits.size(), 1));
    }
    return result;
}

}  // namespace

std::vector<std::string_view> parts(std::string_view path) {
    std::vector<std::string_view> result;
    for (auto at = path.find_first_not_of(slashes); at < path.size();
         at = path.find_first_not_of(slashes, at)) {
        result.push_back(path.substr(at, path.find_first_of(slashes, at) - at));
        at += result.back().size();
    }
    return result;
}

std::string normalized(std::string_view path) {
    std::vector<std::string_view> names;
    for (auto const name : parts(path)) {
        if (name == ".." && !names.empty() && names.back() != "..")
            names.pop_back();
        else if (name != ".")
            names.push_back(name);
    }
    std::string const root(std::min(path.find_first_not_of(slashes), path.size()), '/');
    return fmt::format("{}{}", root, fmt::join(names, "/"));
}

std::string key(std::string_view path) { return ascii::lower(normalized(path)); }

std::string beside(std::string_view file, std::string_view path) {
    bool const is_absolute = path.find_first_of(slashes) == 0 || path.find(':') == 1;
    if (is_absolute) return normalized(path);
    return normalized(fmt::format("{}{}", file.substr(0, file.size() - file_name(file).size()), path));
}

std::string_view file_name(std::string_view path) { return path.substr(path.find_last_of(slashes) + 1); }

std::string extension(std::string_view path) {
    auto const name = file_name(path);
    return ascii::lower(name.substr(std::min(name.rfind('.'), name.size())));
}

bool is_inside(std::string_view path, std::string_view folder) {
    if (folder.empty()) return !path.starts_with('/') && !path.starts_with("../");
    return path.starts_with(folder) && (folder.ends_with('/') || path.substr(folder.size()).starts_with('/'));
}

std::string_view common_folder(std::string_view a, std::string_view b) {
    auto const same = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
    auto const start = a.substr(0, static_cast<std::size_t>(same));
    return start.substr(0, start.rfind('/') + 1);
}

bool has_wildcard(std::string_view path) { return path.find_first_of("*?") != std::string_view::npos; }

std::string wildcard_root(std::string_view pattern) {
    return beside(pattern.substr(0, pattern.find_first_of("*?")), "");
}

bool matches(std::string_view pattern, std::string_view path) {
    return matches_sequence(parts(pattern), parts(path), std::string_view("**"), matches_name);
}

std::string pattern_below(std::string_view pattern, std::string_view folder) {
    auto const names = parts(pattern);
    auto rest = names.begin();
    for (auto const name : parts(folder)) {
        if (rest == names.end() || *rest == "**") break;
        if (!matches_name(*rest++, name)) return "";
    }
    return fmt::format("{}", fmt::join(rest, names.end(), "/"));
}

bool precedes(std::string_view a, std::string_view b) {
    return std::pair(sort_key(a), a) < std::pair(sort_key(b), b);
}

}  // namespace ssbroute::formats::paths
