#include "text/wildcard.hpp"

#include <cwctype>
#include <string>
#include <vector>

namespace ssbroute {
namespace {

// Removes and returns the first character, which a backslash may quote.
char take_character(std::string_view& glob) {
    if (glob.size() > 1 && glob.front() == '\\') glob.remove_prefix(1);
    char const result = glob.front();
    glob.remove_prefix(1);
    return result;
}

// Removes the first member of a set, and returns whether it includes `c`: `a`, `a-z` or `[:digit:]`.
bool take_member(std::string_view& set, char c) {
    auto const byte = [](char one) { return static_cast<unsigned char>(one); };
    if (auto const end = set.find(":]", 2); set.starts_with("[:") && end != std::string_view::npos) {
        auto const type = std::wctype(std::string(set.substr(2, end - 2)).c_str());
        set.remove_prefix(end + 2);
        return type != std::wctype_t{} && std::iswctype(byte(c), type) != 0;
    }
    char const first = take_character(set);
    if (set.size() < 2 || set.front() != '-' || set[1] == ']') return c == first;
    set.remove_prefix(1);
    char const last = take_character(set);
    return byte(first) <= byte(c) && byte(c) <= byte(last);
}

// Removes the first element of a glob, and returns whether it matches `c`. An unclosed `[` is literal.
bool take_element(std::string_view& glob, char c) {
    if (glob.front() == '[') {
        auto set = glob.substr(1);
        bool const is_negated = set.starts_with('!') || set.starts_with('^');
        if (is_negated) set.remove_prefix(1);
        for (bool is_member = false; !set.empty();) {
            is_member = take_member(set, c) || is_member;
            if (!set.starts_with(']')) continue;
            glob = set.substr(1);
            return is_member != is_negated;
        }
    }
    bool const matches_any = glob.front() == '?';
    return take_character(glob) == c || matches_any;
}

}  // namespace

bool matches_glob(std::string_view glob, std::string_view text) {
    // Most globs begin with literal text, which rejects most ids.
    if (!text.starts_with(glob.substr(0, glob.find_first_of("*?[\\")))) return false;
    std::vector<std::string_view> elements;
    while (!glob.empty()) {
        auto const before = glob;
        take_element(glob, '\0');
        elements.push_back(before.substr(0, before.size() - glob.size()));
    }
    return matches_sequence(elements, text, std::string_view("*"),
                            [](std::string_view element, char c) { return take_element(element, c); });
}

}  // namespace ssbroute
