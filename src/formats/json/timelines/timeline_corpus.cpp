#include <utility>

#include "formats/json/case_sources.hpp"
#include "formats/json/corpus.hpp"
#include "formats/json/object_reader.hpp"

namespace ssbroute::formats {
namespace {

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
    auto convention = reader.text("optional").value_or("");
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
    cases->front().convention = std::move(convention);
    return std::move(cases->front());
}

Expected<std::vector<GoldenTimeline>> timeline_cases_in(Source const& source) {
    return has_case_lines(source) ? read_case_lines(source, read_flat_timeline, "scenario")
                                  : timelines_of({source});
}

}  // namespace

Expected<std::vector<GoldenTimeline>> timeline_cases_of(std::vector<Source> const& sources) {
    return read_all_cases(sources, timeline_cases_in);
}

}  // namespace ssbroute::formats
