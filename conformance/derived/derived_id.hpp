// The id of a derived case is `derived/ORIGINAL/FIRST+SECOND`: a golden case's id and its transformations.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

namespace ssbroute::conformance {

inline constexpr std::string_view derived_prefix = "derived/";

/// The slashes are counted so that a user's own group named `derived` does not match.
constexpr bool is_derived(std::string_view case_id) {
    return case_id.starts_with(derived_prefix) && std::count(case_id.begin(), case_id.end(), '/') >= 3;
}

/// A derived timeline is a row or a replay. No line for a golden case covers it.
constexpr bool is_derived_timeline(std::string_view case_id) {
    return case_id.starts_with("derived/timelines/");
}

/// The golden case that a case was derived from, or the case itself.
constexpr std::string_view original_of(std::string_view case_id) {
    if (!is_derived(case_id) || is_derived_timeline(case_id)) return case_id;
    case_id.remove_prefix(derived_prefix.size());
    return case_id.substr(0, case_id.rfind('/'));
}

/// The transformations of a case, in the order of application. A golden case has none.
inline std::vector<std::string_view> transformations_of(std::string_view case_id) {
    std::vector<std::string_view> ids;
    if (!is_derived(case_id)) return ids;
    for (auto end = case_id.rfind('/'); end != std::string_view::npos;) {
        auto const start = end + 1;
        end = case_id.find('+', start);
        ids.push_back(case_id.substr(start, end - start));
    }
    return ids;
}

/// The last transformation of a derived case, which is the one that it tests.
constexpr std::string_view last_transformation_of(std::string_view case_id) {
    return case_id.substr(case_id.find_last_of("/+") + 1);
}

/// Whether a case tests a real value, a size, a JSON form or a sequence. The id of its last transformation is
/// `TOPIC.VARIANT`.
constexpr bool is_value_case(std::string_view case_id) {
    return is_derived(case_id) && last_transformation_of(case_id).find('.') != std::string_view::npos;
}

/// What a derived case tests: its last transformation without the `.VARIANT` suffix. The cases for one entry
/// of the value catalog share a topic, and so do the steps of a sequence.
constexpr std::string_view topic_of(std::string_view case_id) {
    auto const transformation = last_transformation_of(case_id);
    return transformation.substr(0, transformation.find('.'));
}

/// Whether a case must be sent to the same process as the case before it in the corpus, directly after it.
constexpr bool continues_sequence(std::string_view case_id) {
    return is_derived(case_id) && (case_id.ends_with(".changed") || case_id.ends_with(".restored"));
}

/// The part of a glob before its first special character.
constexpr std::string_view literal_prefix(std::string_view glob) {
    return glob.substr(0, glob.find_first_of("*?[\\"));
}

/// False if the glob certainly matches no derived case.
constexpr bool may_match_derived(std::string_view glob) {
    auto const literal = literal_prefix(glob);
    return literal.starts_with(derived_prefix) || derived_prefix.starts_with(literal);
}

}  // namespace ssbroute::conformance
