// Selects derived cases by id, before they are built.
#pragma once

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::conformance {

/// By default, selects every case.
struct CaseFilter {
    /// A selected id starts with one of these. They rule out whole families without listing their ids.
    std::vector<std::string> prefixes = {""};
    /// A further condition, if there is one.
    std::function<bool(std::string const&)> condition = nullptr;

    [[nodiscard]] bool selects(std::string const& case_id) const {
        auto const is_prefix = [&](std::string const& one) { return case_id.starts_with(one); };
        return std::any_of(prefixes.begin(), prefixes.end(), is_prefix) && (!condition || condition(case_id));
    }

    /// False if no selected id can start with `prefix`.
    [[nodiscard]] bool may_select_under(std::string_view prefix) const {
        return std::any_of(prefixes.begin(), prefixes.end(), [&](std::string const& one) {
            return one.starts_with(prefix) || prefix.starts_with(one);
        });
    }
};

}  // namespace ssbroute::conformance
