#include "json/corpus.hpp"

#include <fmt/format.h>
#include <set>
#include <sstream>
#include <utility>

#include "files/text_encoding.hpp"
#include "json/object_reader.hpp"
#include "json/own_formats.hpp"

namespace ssbroute::formats {
namespace {

constexpr std::string_view json_whitespace = " \t\r\n";

// Windows PowerShell redirects output as UTF-16. Other encodings are left to the JSON parser, which rejects
// them instead of guessing the characters of a name.
std::string text_of_lines(Source const& source) {
    constexpr std::string_view utf_8_mark = "\xEF\xBB\xBF";
    if (source.text.starts_with(utf_8_mark)) return source.text.substr(utf_8_mark.size());
    bool const is_utf_16 = source.text.starts_with("\xFF\xFE") || source.text.starts_with("\xFE\xFF");
    if (!is_utf_16) return source.text;
    auto decoded = decode(source.text);
    return decoded ? std::move(decoded->text) : source.text;
}

Error in_case_line(Source const& source, std::size_t number, Error const& error) {
    return in_source(source, {fmt::format("line {}", number), place_and_message(error)});
}

// A line is a group of one case.
Expected<GoldenTimeline> read_flat_timeline(Json const& value) {
    ObjectReader reader(value,
                        {"id", "title", "source", "timeline", "rules", "permitted", "otherwise", "optional"});
    auto id = reader.required_text("id");
    Json one = {{"id", id}, {"title", reader.text("title").value_or("")}, {"rules", Json::array()}};
    for (auto const* name : {"rules", "permitted", "otherwise"})
        if (auto const* member = reader.find(name); member != nullptr && *member != Json::array())
            one[name] = *member;
    auto const source = reader.text("source").value_or("");
    auto const* timeline = reader.require("timeline");
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto cases = read_timeline_group(
        {{"group", ""}, {"source", source}, {"timeline", *timeline}, {"cases", Json::array({one})}});
    if (!cases) {
        constexpr std::string_view in_group = "/cases/0";
        auto& where = cases.error().where;
        if (where.starts_with(in_group)) where.erase(0, in_group.size());
        if (where == "/given") where = "/timeline";
        return tl::unexpected(std::move(cases.error()));
    }
    cases->front().id = std::move(id);
    return std::move(cases->front());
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

Expected<std::vector<GoldenCase>> decisions_in(Source const& source) {
    if (has_case_lines(source)) return read_case_lines(source, read_flat, "timeline");
    auto const document = parse_json(source.text);
    if (document && is_timeline_group(*document)) return {};
    return document.and_then(read_golden_group).map_error([&](Error error) {
        return in_source(source,
                         other_format(source.text, {OwnFormat::golden_group, OwnFormat::timeline_group})
                             .value_or(std::move(error)));
    });
}

Expected<std::vector<GoldenTimeline>> timeline_cases_in(Source const& source) {
    return has_case_lines(source) ? read_case_lines(source, read_flat_timeline, "scenario")
                                  : timelines_of({source});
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

}  // namespace

bool has_case_lines(Source const& source) {
    auto const format = own_format(text_of_lines(source));
    return format == OwnFormat::decision_lines || format == OwnFormat::timeline_lines;
}

Expected<std::vector<CaseLine>> case_lines(Source const& source) {
    std::vector<CaseLine> result;
    std::istringstream lines(text_of_lines(source));
    std::size_t number = 0;
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (line.find_first_not_of(json_whitespace) == std::string::npos) continue;
        auto value = parse_json(line);
        if (!value) return tl::unexpected(in_case_line(source, number, value.error()));
        result.push_back({number, std::move(*value)});
    }
    return result;
}

Expected<std::vector<GoldenCase>> decisions_of(std::vector<Source> const& sources) {
    return read_all_cases(sources, decisions_in);
}

Expected<std::vector<GoldenTimeline>> timeline_cases_of(std::vector<Source> const& sources) {
    return read_all_cases(sources, timeline_cases_in);
}

}  // namespace ssbroute::formats
