#include "diagnosis/cli/text/remark_summary.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <string>
#include <unordered_map>
#include <utility>

namespace ssbroute::cli {
namespace {

constexpr std::size_t shown_per_kind = 3;

std::string kind_of_remark(formats::Reported const& remark) {
    constexpr std::size_t compared_length = 48;
    std::string kind(name(remark.weight()));
    char closing = '\0';
    char previous = ' ';
    for (char const c : remark.message) {
        if (closing != '\0')
            closing = c == closing ? '\0' : closing;
        else if (c == '(' || (c == '\'' && previous == ' '))
            closing = c == '(' ? ')' : c;
        else if (c < '0' || c > '9')
            kind += c;
        if (kind.size() == compared_length) break;
        previous = c;
    }
    return kind;
}

}  // namespace

std::vector<formats::Reported> summarized(std::vector<formats::Reported> reported) {
    std::stable_partition(reported.begin(), reported.end(),
                          [](formats::Reported const& one) { return !one.is_advisory; });
    struct Count {
        std::size_t all = 0;
        std::size_t seen = 0;
    };
    std::unordered_map<std::string, Count> counts;
    for (auto const& one : reported) ++counts[kind_of_remark(one)].all;
    std::vector<formats::Reported> result;
    for (auto& one : reported) {
        auto& [all, seen] = counts[kind_of_remark(one)];
        ++seen;
        bool const is_flood = all > shown_per_kind + 1;
        if (is_flood && seen > shown_per_kind) continue;
        if (is_flood && seen == shown_per_kind)
            one.message += fmt::format(" (and {} more like this; `ssbroute import` prints all)", all - seen);
        result.push_back(std::move(one));
    }
    return result;
}

}  // namespace ssbroute::cli
