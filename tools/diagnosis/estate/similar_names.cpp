#include "diagnosis/estate/similar_names.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <utf8proc.h>
#include <vector>

#include "model/ascii.hpp"
#include "text/typos.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::diagnosis {
namespace {

// utf8proc treats stray bytes, which lie beyond Unicode, as unassigned code points.
utf8proc_int32_t code_point(char32_t letter) { return static_cast<utf8proc_int32_t>(letter); }

// Going through uppercase also unifies letters with two lowercase forms, such as the Greek sigma.
char32_t lower(char32_t letter) {
    return static_cast<char32_t>(utf8proc_tolower(utf8proc_toupper(code_point(letter))));
}

bool is_width_variant(char32_t letter) {
    auto const type = utf8proc_get_property(code_point(letter))->decomp_type;
    return type == UTF8PROC_DECOMP_TYPE_WIDE || type == UTF8PROC_DECOMP_TYPE_NARROW;
}

// Separates accents and voicing marks from their letters, and replaces full-width and half-width forms on
// request.
Letters decomposed(Letters const& text, bool folds_width) {
    Letters result;
    for (char32_t const letter : text) {
        std::array<utf8proc_int32_t, 4> parts{};
        auto const options = folds_width && is_width_variant(letter)
                                 ? static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT)
                                 : UTF8PROC_DECOMPOSE;
        auto const count =
            utf8proc_decompose_char(code_point(letter), parts.data(), std::ssize(parts), options, nullptr);
        if (count < 0 || count > std::ssize(parts))
            result += letter;
        else
            std::transform(parts.begin(), parts.begin() + count, std::back_inserter(result),
                           [](utf8proc_int32_t part) { return static_cast<char32_t>(part); });
    }
    return result;
}

bool is_space_or_invisible(char32_t letter) {
    auto const category = utf8proc_category(code_point(letter));
    return category == UTF8PROC_CATEGORY_ZS || category == UTF8PROC_CATEGORY_CC ||
           category == UTF8PROC_CATEGORY_CF;
}

Letters without_space_at_the_ends(Letters const& text) {
    auto const first = std::find_if_not(text.begin(), text.end(), is_space_or_invisible);
    auto const last =
        std::find_if_not(text.rbegin(), std::make_reverse_iterator(first), is_space_or_invisible);
    return {first, last.base()};
}

// Nothing but ASCII is folded by far the most often.
bool is_ascii(std::string_view text) {
    return std::none_of(text.begin(), text.end(),
                        [](char c) { return static_cast<unsigned char>(c) >= 0x80U; });
}

std::string_view ascii_without_space_at_the_ends(std::string_view text) {
    auto const is_space = [](char c) { return c <= ' ' || c == 0x7F; };
    while (!text.empty() && is_space(text.front())) text.remove_prefix(1);
    while (!text.empty() && is_space(text.back())) text.remove_suffix(1);
    return text;
}

struct Folds {
    bool letter_case = true;
    bool width = true;
    bool space = true;
};

std::string folded_by(std::string_view name, Folds const& folds) {
    auto letters = letters_of(name);
    if (folds.space) letters = without_space_at_the_ends(letters);
    letters = decomposed(letters, folds.width);
    std::string result;
    result.reserve(letters.size());
    for (char32_t const letter : letters) append(result, folds.letter_case ? lower(letter) : letter);
    return result;
}

// The same for names that are equal when folded.
std::uint64_t folded_hash(std::string_view name) {
    if (is_ascii(name)) return ascii::hash_without_case(ascii_without_space_at_the_ends(name));
    return ascii::hash_without_case(folded_by(name, Folds{}));
}

std::string digits_in(std::string_view name) {
    std::string digits;
    std::copy_if(name.begin(), name.end(), std::back_inserter(digits),
                 [](char c) { return c >= '0' && c <= '9'; });
    return digits;
}

}  // namespace

std::string folded(std::string_view name) {
    if (is_ascii(name)) return ascii::lower(ascii_without_space_at_the_ends(name));
    return folded_by(name, Folds{});
}

LookAlikes::LookAlikes(std::vector<Numbered> texts) : texts_(std::move(texts)) {
    entries_.reserve(texts_.size());
    for (auto const& one : texts_)
        entries_.emplace_back(folded_hash(one.text), static_cast<std::uint32_t>(entries_.size()));
    std::sort(entries_.begin(), entries_.end());
}

std::span<LookAlikes::Entry const> LookAlikes::with_hash(std::uint64_t hash) const {
    auto const begin = std::lower_bound(entries_.begin(), entries_.end(), Entry{hash, 0});
    auto const end =
        std::find_if(begin, entries_.end(), [&](Entry const& entry) { return entry.first != hash; });
    return {entries_.data() + (begin - entries_.begin()), static_cast<std::size_t>(end - begin)};
}

bool LookAlikes::contain(std::string_view text) const {
    auto const entries = with_hash(folded_hash(text));
    return std::any_of(entries.begin(), entries.end(),
                       [&](Entry const& entry) { return texts_[entry.second].text == text; });
}

std::optional<std::uint32_t> LookAlikes::like(std::string_view text) const {
    std::optional<std::uint32_t> least;
    for (auto const& [hash, place] : with_hash(folded_hash(text))) {
        auto const& one = texts_[place];
        // Hashes may be equal by chance.
        if (folded(one.text) == folded(text)) least = std::min(one.number, least.value_or(one.number));
    }
    return least;
}

std::vector<std::vector<std::uint32_t>> LookAlikes::groups() const {
    std::vector<std::vector<std::uint32_t>> result;
    for (auto begin = entries_.begin(); begin != entries_.end();) {
        auto const end = std::find_if(begin, entries_.end(),
                                      [&](Entry const& entry) { return entry.first != begin->first; });
        std::map<std::string, std::vector<std::uint32_t>> by_folded_text;
        if (end - begin > 1)
            for (auto at = begin; at != end; ++at) {
                auto const& one = texts_[at->second];
                by_folded_text[folded(one.text)].push_back(one.number);
            }
        for (auto& [text, group] : by_folded_text) {
            if (group.size() == 1) continue;
            std::sort(group.begin(), group.end());
            result.push_back(std::move(group));
        }
        begin = end;
    }
    std::sort(result.begin(), result.end());
    return result;
}

bool only_look_alike(std::string_view a, std::string_view b) { return a != b && folded(a) == folded(b); }

std::string difference(std::string_view a, std::string_view b) {
    // What matters is what, left unfolded, keeps the names apart.
    auto const apart = [&](Folds const& folds) { return folded_by(a, folds) != folded_by(b, folds); };
    std::vector<std::string_view> parts;
    if (apart({.letter_case = false})) parts.emplace_back("case");
    if (apart({.width = false})) parts.emplace_back("width");
    if (apart({.space = false})) parts.emplace_back("leading or trailing space");
    if (parts.empty()) return "Unicode normalization";
    return fmt::format("{}", fmt::join(parts, " and "));
}

bool differ_by_typing(std::string_view a, std::string_view b) {
    auto const x = letters_of(a);
    auto const y = letters_of(b);
    auto const limit = std::min(tolerated_typos(x.size()), tolerated_typos(y.size()));
    return a != b && typing_errors(x, y, limit) <= limit;
}

// Walks a sorted list of names as a trie, spending one typo at each mismatch.
class NameIndex::TypoSearch {
public:
    using Names = std::span<Spelling const>;

    TypoSearch(std::string_view name, std::size_t at_most) : name_(name), at_most_(at_most) {}

    std::vector<std::string_view> among(Names names) && {
        auto const letters = letters_of(name_);
        for (typos_ = 1; typos_ <= tolerated_typos(letters.size()); ++typos_)
            descend(names, 0, letters, typos_);
        return std::move(found_);
    }

private:
    static std::u32string_view tail(Spelling const& spelling, std::size_t depth) {
        return std::u32string_view(spelling.letters).substr(depth);
    }

    // All `names` share their first `depth` letters. Returns those that continue with `next`.
    static Names continuing_with(Names names, std::size_t depth, std::u32string_view next) {
        auto const order = [&](Spelling const& one) {
            return tail(one, depth).substr(0, next.size()).compare(next);
        };
        auto const first =
            std::partition_point(names.begin(), names.end(), [&](auto const& one) { return order(one) < 0; });
        auto const last =
            std::partition_point(first, names.end(), [&](auto const& one) { return order(one) == 0; });
        return names.subspan(static_cast<std::size_t>(first - names.begin()),
                             static_cast<std::size_t>(last - first));
    }

    // Collects the names whose letters from `depth` on are within `budget` typos of `rest`.
    void descend(Names names, std::size_t depth, std::u32string_view rest, std::size_t budget) {
        if (budget == 0) {
            auto const exact = continuing_with(names, depth, rest);
            if (!exact.empty() && tail(exact.front(), depth) == rest) collect(exact.front());
            return;
        }
        if (!names.empty() && tail(names.front(), depth).empty()) {
            if (rest.size() <= budget) collect(names.front());
            names = names.subspan(1);
        }
        while (!names.empty() && found_.size() < at_most_) {
            auto const letter = tail(names.front(), depth).substr(0, 1);
            auto const branch = continuing_with(names, depth, letter);
            if (rest.starts_with(letter))
                descend(branch, depth + 1, rest.substr(1), budget);
            else
                try_each_typo(branch, depth, rest, budget - 1);
            names = names.subspan(branch.size());
        }
    }

    void try_each_typo(Names branch, std::size_t depth, std::u32string_view rest, std::size_t budget) {
        descend(branch, depth + 1, rest, budget);  // omitted
        if (rest.empty()) return;
        descend(branch, depth + 1, rest.substr(1), budget);               // replaced
        descend(branch, depth, rest.substr(1), budget);                   // added
        if (rest.size() > 1 && rest[1] == branch.front().letters[depth])  // transposed
            descend(continuing_with(branch, depth + 1, rest.substr(0, 1)), depth + 2, rest.substr(2), budget);
    }

    void collect(Spelling const& candidate) {
        if (found_.size() == at_most_ || typos_ > tolerated_typos(candidate.letters.size())) return;
        bool const is_new = std::find(found_.begin(), found_.end(), candidate.name) == found_.end();
        if (is_new && folded(candidate.name) != folded(name_)) found_.emplace_back(candidate.name);
    }

    std::string_view name_;
    std::size_t at_most_;
    std::size_t typos_ = 0;
    std::vector<std::string_view> found_;
};

NameIndex::NameIndex(std::vector<std::string> names) {
    std::map<Letters, std::string> sorted;
    for (auto& name : names) {
        auto letters = letters_of(name);
        sorted.emplace(std::move(letters), std::move(name));
    }
    for (auto const& [letters, name] : sorted) {
        by_folded_name_.emplace(folded(name), name);
        by_digits_[digits_in(name)].push_back({letters, name});
    }
}

std::vector<std::string_view> NameIndex::look_alikes(std::string_view name) const {
    std::vector<std::string_view> found;
    for (auto [at, end] = by_folded_name_.equal_range(folded(name)); at != end; ++at)
        if (at->second != name) found.emplace_back(at->second);
    return found;
}

std::vector<std::string_view> NameIndex::misspellings(std::string_view name, std::size_t at_most) const {
    auto const candidates = by_digits_.find(digits_in(name));
    if (candidates == by_digits_.end()) return {};
    return TypoSearch(name, at_most).among(candidates->second);
}

}  // namespace ssbroute::diagnosis
