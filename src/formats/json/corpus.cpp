#include "formats/json/corpus.hpp"

#include <sstream>
#include <utility>

#include "formats/json/case_sources.hpp"
#include "formats/json/own_formats.hpp"
#include "io/text_encoding.hpp"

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

}  // namespace ssbroute::formats
