#include "conformance/runner/suite_timelines.hpp"

#include <algorithm>
#include <utility>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/generation/timelines/rows.hpp"
#include "conformance/timelines/derived_timelines.hpp"

namespace ssbroute::conformance {

formats::GoldenTimeline SuiteTimeline::built() const {
    return golden ? *golden : derived_timeline(id, longest_wait_for({}, {}));
}

std::vector<SuiteTimeline> suite_timelines(bool with_derived, std::vector<std::string> const& filters) {
    std::vector<SuiteTimeline> all;
    auto golden = formats::timelines_of(golden_corpus()).value();
    for (auto& one : golden) all.push_back({one.id, one.rules, std::move(one)});
    if (!with_derived) return all;
    auto ids = derived_timeline_ids();
    for (auto const& filter : filters)
        if (std::find(ids.begin(), ids.end(), filter) == ids.end() && names_derived_timeline(filter))
            ids.push_back(filter);
    for (auto const& id : ids) {
        auto const row = generation::rows::row_with_id(id);
        all.push_back({id, row ? rules_of(*row) : std::vector<delivery::RuleOverTime>()});
    }
    return all;
}

}  // namespace ssbroute::conformance
