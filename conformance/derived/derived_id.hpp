// The id of a derived case is `derived/ORIGINAL/FIRST+SECOND`: a golden case's id and its transformations.
#pragma once

#include <algorithm>
#include <string_view>

namespace ssbroute::conformance {

inline constexpr std::string_view derived_prefix = "derived/";

/// The slashes are counted so that a user's own group named `derived` does not match.
constexpr bool is_derived(std::string_view case_id) {
    return case_id.starts_with(derived_prefix) && std::count(case_id.begin(), case_id.end(), '/') >= 3;
}

/// The golden case that a case was derived from, or the case itself.
constexpr std::string_view original_of(std::string_view case_id) {
    if (!is_derived(case_id)) return case_id;
    case_id.remove_prefix(derived_prefix.size());
    return case_id.substr(0, case_id.rfind('/'));
}

/// The last transformation of a derived case, which is the one that it tests.
constexpr std::string_view last_transformation_of(std::string_view case_id) {
    return case_id.substr(case_id.find_last_of("/+") + 1);
}

/// False if the glob certainly matches no derived case.
constexpr bool may_match_derived(std::string_view glob) {
    auto const literal = glob.substr(0, glob.find_first_of("*?[\\"));
    return literal.starts_with(derived_prefix) || derived_prefix.starts_with(literal);
}

}  // namespace ssbroute::conformance
