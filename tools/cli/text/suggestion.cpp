#include "cli/text/suggestion.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>

#include "model/ascii.hpp"
#include "text/typos.hpp"

namespace ssbroute::cli {
namespace {

std::vector<std::string> closest_names(std::string const& typed, std::vector<std::string> const& names) {
    std::map<std::size_t, std::vector<std::string>> by_distance;
    for (auto const& name : names) {
        auto const limit = tolerated_typos(name.size());
        auto const distance = typing_errors(letters_of(ascii::lower(name)), letters_of(typed), limit);
        if (distance <= limit) by_distance[distance].push_back(name);
    }
    return by_distance.empty() ? std::vector<std::string>() : by_distance.begin()->second;
}

std::vector<std::string> abbreviated_names(std::string const& typed, std::vector<std::string> const& names) {
    constexpr std::size_t shortest_abbreviation = 3;
    auto const stem = typed.substr(std::min(typed.find_first_not_of('-'), typed.size()));
    std::vector<std::string> found;
    std::copy_if(names.begin(), names.end(), std::back_inserter(found), [&](std::string const& name) {
        return stem.size() >= shortest_abbreviation && ascii::lower(name).find(stem) != std::string::npos;
    });
    return found;
}

}  // namespace

std::string suggestion(std::string_view typed, std::vector<std::string> const& names) {
    auto const lower = ascii::lower(typed);
    auto found = closest_names(lower, names);
    if (found.empty()) found = abbreviated_names(lower, names);
    constexpr std::size_t most_suggestions = 8;
    if (found.empty() || found.size() > most_suggestions) return "";
    return fmt::format("; did you mean `{}`?", fmt::join(found, "` or `"));
}

}  // namespace ssbroute::cli
