// The parts of reading a corpus that decisions and timelines share.
#pragma once

#include <fmt/format.h>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "formats/json/corpus.hpp"

namespace ssbroute::formats {

inline Error in_case_line(Source const& source, std::size_t number, Error const& error) {
    return in_source(source, {fmt::format("line {}", number), place_and_message(error)});
}

// Lines that have the member `skipped` belong to the other suite.
template <typename Case>
Expected<std::vector<Case>> read_case_lines(Source const& source, Expected<Case> (*read)(Json const&),
                                            char const* skipped) {
    auto const lines = case_lines(source);
    if (!lines) return tl::unexpected(lines.error());
    std::vector<Case> cases;
    for (auto const& line : *lines) {
        if (line.value.contains(skipped)) continue;
        auto one = read(line.value);
        if (!one) return tl::unexpected(in_case_line(source, line.number, one.error()));
        cases.push_back(std::move(*one));
    }
    return cases;
}

template <typename Case>
Expected<std::vector<Case>> read_all_cases(std::vector<Source> const& sources,
                                           Expected<std::vector<Case>> (*read)(Source const&)) {
    std::vector<Case> corpus;
    std::set<std::string> ids;
    for (auto const& source : sources) {
        auto cases = read(source);
        if (!cases) return cases;
        for (auto& one : *cases) {
            if (!ids.insert(one.id).second)
                return tl::unexpected(
                    in_source(source, {has_case_lines(source) ? "" : "/group",
                                       "expected unique case ids, found " + one.id + " again"}));
            corpus.push_back(std::move(one));
        }
    }
    return corpus;
}

}  // namespace ssbroute::formats
