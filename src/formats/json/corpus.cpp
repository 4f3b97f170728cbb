#include "formats/json/corpus.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "formats/json/case_sources.hpp"
#include "formats/json/outline.hpp"
#include "formats/json/own_formats.hpp"
#include "io/text_encoding.hpp"
#include "text/trim.hpp"

namespace ssbroute::formats {
namespace {

Expected<std::vector<GoldenCase>> decisions_in(Source const& source) {
    if (has_case_lines(source)) return read_case_lines(source, read_flat, "timeline");
    auto const document = parse_json(source.text);
    if (document && is_timeline_group(*document)) return {};
    return document.and_then(read_golden_group).map_error([&](Error error) {
        return in_source(source,
                         other_format(source.text, {OwnFormat::golden_group, OwnFormat::timeline_group,
                                                    OwnFormat::decision_log})
                             .value_or(std::move(error)));
    });
}

bool starts_with_case(std::string_view text) {
    auto const format = own_format(text);
    return format == OwnFormat::decision_lines || format == OwnFormat::timeline_lines;
}

// The lines up to the one that closes the first value. A case that is cut off ends before a line that is a
// case itself, so that the error is not reported there.
std::string_view lines_of_first_case(std::string_view text) {
    auto end = std::min(text.find('\n'), text.size());
    auto depth = nesting_change(text.substr(0, end));
    while (depth > 0 && std::cmp_less_equal(depth, deepest_nesting) && end + 1 < text.size()) {
        auto const line = text.substr(end + 1, text.find('\n', end + 1) - end - 1);
        if (line.starts_with("{\"") && line.find("\"id\"") != std::string_view::npos &&
            starts_with_case(line))
            break;
        depth += nesting_change(line);
        end += line.size() + 1;
    }
    return text.substr(0, end);
}

// The parser counts the lines of a syntax error from the start of the case.
Error in_case_at(Source const& source, std::size_t first_line, Error const& error) {
    constexpr std::string_view label = "line ";
    if (!error.message.starts_with(label)) return in_case_line(source, first_line, error);
    auto const line = first_line - 1 + std::stoul(error.message.substr(label.size()));
    return in_source(source,
                     {"", fmt::format("line {}{}", line, error.message.substr(error.message.find(',')))});
}

}  // namespace

bool has_case_lines(Source const& source) { return starts_with_case(source.text); }

Expected<std::vector<CaseLine>> case_lines(Source const& source) {
    std::vector<CaseLine> result;
    std::string_view const text = source.text;
    for (std::size_t start = 0, number = 1; start < text.size();) {
        auto const lines = lines_of_first_case(text.substr(start));
        if (!trim(without_leading_marks(lines)).empty()) {
            auto value = parse_json(lines);
            if (!value) return tl::unexpected(in_case_at(source, number, value.error()));
            result.push_back({number, std::move(*value)});
        }
        start += lines.size() + 1;
        number += 1 + static_cast<std::size_t>(std::count(lines.begin(), lines.end(), '\n'));
    }
    return result;
}

Expected<std::vector<GoldenCase>> decisions_of(std::vector<Source> const& sources) {
    return read_all_cases(sources, decisions_in);
}

}  // namespace ssbroute::formats
