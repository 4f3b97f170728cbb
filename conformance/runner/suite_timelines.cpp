#include "conformance/runner/suite_timelines.hpp"

#include <algorithm>
#include <utility>

#include "conformance/derived/built_in_cases.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {

formats::GoldenTimeline SuiteTimeline::built() const {
    auto const* row = std::get_if<generation::rows::Row>(&source);
    return row != nullptr ? derived_timeline(*row) : std::get<formats::GoldenTimeline>(source);
}

std::vector<SuiteTimeline> suite_timelines(bool with_derived, std::vector<std::string> const& filters) {
    namespace rows = generation::rows;
    std::vector<SuiteTimeline> all;
    auto golden = formats::timelines_of(golden_corpus()).value();
    for (auto& one : golden) all.push_back({one.id, one.rules, std::move(one)});
    if (!with_derived) return all;
    auto ids = rows::listed_ids();
    for (auto const& filter : filters)
        if (std::find(ids.begin(), ids.end(), filter) == ids.end()) ids.push_back(filter);
    for (auto& id : ids)
        if (auto const row = rows::row_with_id(id))
            all.push_back({std::move(id), rows::rules_of(*row), *row});
    return all;
}

delivery::Seconds longest_wait_for(DeclaredParameters const& declared, delivery::Timing timing) {
    // A row's activity lasts as long as the wait, so its history grows with it.
    constexpr delivery::Seconds limit = 3600;
    auto const own = formats::read_parameters(formats::Json(declared)).value();
    auto longest = std::max(own.match_again_after, generation::rows::Pace().longest_wait);
    for (auto const wait : own.resend_after) longest = std::max(longest, wait);
    return std::min(limit,
                    longest + timing.network_timeout + std::max<delivery::Seconds>(timing.tolerance - 1, 0));
}

formats::GoldenTimeline derived_timeline(generation::rows::Row const& row,
                                         generation::rows::Pace const& pace) {
    auto timeline = timeline_of(row, pace);
    formats::Json json = formats::write_timeline(timeline);
    return {id_of(row),
            title_of(row),
            "conformance/timelines.md, Derived timelines",
            std::move(timeline),
            std::move(json),
            rules_of(row),
            {},
            {}};
}

}  // namespace ssbroute::conformance
