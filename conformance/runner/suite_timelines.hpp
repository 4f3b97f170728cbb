// The built-in timelines: the golden ones, and the derived ones that the suite lists.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// A derived timeline is built only when it is needed, so that a list or a shard is quick.
struct SuiteTimeline {
    std::string id;
    std::vector<delivery::RuleOverTime> rules;
    std::optional<formats::GoldenTimeline> golden = std::nullopt;

    [[nodiscard]] formats::GoldenTimeline built() const;
};

/// A filter that is the id of a valid derived timeline adds it, even if the suite does not list it.
std::vector<SuiteTimeline> suite_timelines(bool with_derived, std::vector<std::string> const& filters = {});

}  // namespace ssbroute::conformance
