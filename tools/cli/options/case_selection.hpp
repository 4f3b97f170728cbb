// The option --case of decide and simulate.
#pragma once

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/text/suggestion.hpp"
#include "conformance/runner/runner.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// Keeps the case whose id is `wanted`. Failing that, keeps those that match it as a group or a glob, or else
/// those whose id ends with it after a slash. Returns false if none matches. An empty `wanted` keeps all.
template <typename Case>
bool keep_cases(std::vector<Case>& cases, std::string Case::*id, std::string const& wanted) {
    auto const keep = [&](auto const& matches) {
        auto const is_match = [&](Case const& one) { return matches(one.*id); };
        if (std::none_of(cases.begin(), cases.end(), is_match)) return false;
        std::erase_if(cases, std::not_fn(is_match));
        return true;
    };
    auto const filter = conformance::filter_of({wanted});
    return wanted.empty() || keep([&](std::string const& one) { return one == wanted; }) ||
           keep([&](std::string const& one) { return filter.selects(one); }) ||
           keep([&](std::string const& one) { return one.ends_with("/" + wanted); });
}

/// Suggests the groups that begin with `wanted`. Empty if there are none, or too many.
template <typename Case>
std::string group_suggestion(std::vector<Case> const& cases, std::string Case::*id,
                             std::string const& wanted) {
    std::set<std::string> groups;
    for (auto const& one : cases)
        if (auto group = (one.*id).substr(0, (one.*id).rfind('/')); group.starts_with(wanted))
            groups.insert(std::move(group));
    return suggestion(wanted, {groups.begin(), groups.end()});
}

inline Error no_case_in_files(std::string const& wanted, std::string const& advice) {
    return {"--case " + wanted, "no such case in the input files" + advice};
}

/// `list_option` makes `conform --list` print the cases of the command.
inline Error no_built_in_case(std::string const& wanted, std::string const& list_option,
                              std::string const& advice) {
    return {"--case " + wanted,
            "no such built-in case; `ssbroute conform --list " + list_option + "` lists them" + advice};
}

}  // namespace ssbroute::cli
