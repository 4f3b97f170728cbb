// Wildcard matching, for case ids, paths and LIKE.
#pragma once

#include <cstddef>
#include <string_view>

namespace ssbroute {

/// Matches a sequence against a pattern in which `star` stands for any number of elements.
template <typename Pattern, typename Sequence, typename Element, typename Equal>
bool matches_sequence(Pattern const& pattern, Sequence const& text, Element star, Equal equal) {
    std::size_t in_pattern = 0;
    std::size_t after_star = 0;
    std::size_t star_end = 0;
    for (std::size_t in_text = 0; in_text < text.size();) {
        if (in_pattern < pattern.size() && pattern[in_pattern] == star) {
            after_star = ++in_pattern;
            star_end = in_text;
        } else if (in_pattern < pattern.size() && equal(pattern[in_pattern], text[in_text])) {
            ++in_pattern;
            ++in_text;
        } else if (after_star > 0) {
            in_pattern = after_star;
            in_text = ++star_end;
        } else {
            return false;
        }
    }
    while (in_pattern < pattern.size() && pattern[in_pattern] == star) ++in_pattern;
    return in_pattern == pattern.size();
}

/// Matches a POSIX glob, on every system: `*`, `?`, sets such as `[a-c]` or `[!0]`, and a backslash that
/// quotes the next character. `*` also matches `/`.
bool matches_glob(std::string_view glob, std::string_view text);

}  // namespace ssbroute
