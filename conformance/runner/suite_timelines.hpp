// The built-in timelines: the golden ones, and one derived timeline for each listed row.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "conformance/generation/timelines/row_script.hpp"
#include "conformance/protocol/declared_parameters.hpp"
#include "delivery/judge/check.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// A derived timeline is built only when it is needed, so that a list or a shard is quick.
struct SuiteTimeline {
    std::string id;
    std::vector<delivery::RuleOverTime> rules;
    std::variant<formats::GoldenTimeline, generation::rows::Row> source;

    [[nodiscard]] formats::GoldenTimeline built() const;
};

/// A filter that is the id of a valid row adds that row, even if the suite does not list it.
std::vector<SuiteTimeline> suite_timelines(bool with_derived, std::vector<std::string> const& filters = {});

/// The wait for which a row must allow, so that it stays as strong with these parameters and times.
delivery::Seconds longest_wait_for(DeclaredParameters const& declared, delivery::Timing timing);

/// The case lists no histories, so the rules judge it.
formats::GoldenTimeline derived_timeline(generation::rows::Row const& row,
                                         generation::rows::Pace const& pace = {});

}  // namespace ssbroute::conformance
