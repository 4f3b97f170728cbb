#include "cli/options/timeline_input.hpp"

#include <utility>

#include "cli/options/case_selection.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/runner/suite_timelines.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/own_formats.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "io/files.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::cli {
namespace {

std::vector<NamedTimeline> named_timelines(std::vector<formats::GoldenTimeline> cases) {
    std::vector<NamedTimeline> timelines;
    timelines.reserve(cases.size());
    for (auto& golden : cases)
        timelines.push_back({std::move(golden.id), std::move(golden.title), std::move(golden.timeline)});
    return timelines;
}

}  // namespace

Expected<std::vector<NamedTimeline>> timelines_in(formats::Source const& source, GroupPart part) {
    using formats::OwnFormat;
    if (auto error = formats::invalid_bytes_error(source))
        return tl::unexpected(formats::in_source(source, std::move(*error)));
    auto const parsed = formats::parse_json(source.text);
    // A single line of `cases --timelines` is a JSON document with a timeline.
    auto const other = formats::other_format(
        source.text, {OwnFormat::timeline, OwnFormat::timeline_group, OwnFormat::recording,
                      parsed ? OwnFormat::timeline_lines : OwnFormat::timeline});
    if (other || !parsed) return tl::unexpected(formats::in_source(source, other ? *other : parsed.error()));
    auto const& document = *parsed;
    if (part == GroupPart::base || !formats::is_timeline_group(document)) {
        bool const is_nested = document.contains("timeline");
        auto timeline = formats::read_timeline(is_nested ? document["timeline"] : document);
        if (timeline) return std::vector{NamedTimeline{"", "", std::move(*timeline)}};
        auto error = is_nested ? formats::below("/timeline", std::move(timeline.error()))
                               : std::move(timeline.error());
        return tl::unexpected(formats::in_source(source, std::move(error)));
    }
    auto cases = formats::read_timeline_group(document);
    if (!cases) return tl::unexpected(formats::in_source(source, std::move(cases.error())));
    return named_timelines(std::move(*cases));
}

Expected<std::vector<NamedTimeline>> built_in_timelines(std::string const& wanted) {
    auto listed = conformance::suite_timelines(wanted.starts_with(conformance::derived_prefix), {wanted});
    keep_cases(listed, &conformance::SuiteTimeline::id, wanted);
    std::vector<formats::GoldenTimeline> cases;
    for (auto const& one : listed) cases.push_back(one.built());
    return named_timelines(std::move(cases));
}

void TimelineFile::add_to(CLI::App& command, std::string const& what) {
    command.add_option("TIMELINE", file_, what + "; - is standard input");
}

Expected<std::vector<NamedTimeline>> TimelineFile::timelines() const {
    auto const sources = formats::read_sources({file_});
    if (!sources) return tl::unexpected(sources.error());
    if (sources->size() > 1)
        return tl::unexpected(Error{file_, "the folder has several files; name one of them"});
    return timelines_in(sources->front(), GroupPart::cases);
}

}  // namespace ssbroute::cli
